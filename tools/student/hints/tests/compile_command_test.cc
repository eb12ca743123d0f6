#include "tools/student/hints/compile_command.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "runtime/temporary_folder.h"
#include "tools/shared/files/files.h"
#include "tools/shared/process/subprocess.h"

namespace octet::hints {
namespace {

class CompileCommands : public testing::Test {
 protected:
  /// Has our script convert a database in which CMake compiles a.cc and b.cc with `compiler`.
  void configure(const std::string& compiler) const {
    nlohmann::ordered_json entries;
    for (const char* const file : {"/tree/a.cc", "/tree/b.cc"}) {
      const std::string command = fmt::format(
          "{} -Xclang -include-pch -Xclang h.pch -Xclang -include -Xclang h -o x.o -c {}", compiler,
          file);
      entries.push_back({{"directory", "/tree"}, {"command", command}, {"file", file}});
    }

    const std::filesystem::path original = root_.path() / "cmake.json";
    lab::write_file(original, entries.dump(2));
    create_directory(root_.path() / "build");
    lab::write_file(
        root_.path() / "build/compile_commands.json",
        lab::capture({"awk", "-f", OCTET_ROOT "/tools/compile-commands.awk", original}).output);
  }

  std::string command_for(const char* file, const char* analyzer) const {
    const CompileCommand found = compile_command_for(root_.path(), file, analyzer).value();
    return nlohmann::json::parse(found.entry).at("command");
  }

  TemporaryFolder root_;
};

TEST_F(CompileCommands, AreFoundByTheirFile) {
  configure("/usr/bin/clang++-22");
  EXPECT_TRUE(command_for("/tree/a.cc", "clang-tidy").ends_with(R"("/tree/a.cc")"));
  EXPECT_TRUE(command_for("/tree/b.cc", "clang-tidy").ends_with(R"("/tree/b.cc")"));
  EXPECT_FALSE(compile_command_for(root_.path(), "/tree/c.cc", "clang-tidy"));
}

TEST_F(CompileCommands, OnlyTheCompilersVersionReadsThePrecompiledHeader) {
  configure("/usr/bin/clang++-22");
  EXPECT_TRUE(command_for("/tree/a.cc", "clang-tidy-22").contains("-22 -include h "));
  EXPECT_TRUE(command_for("/tree/a.cc", "clang-tidy").contains(" -Xclang h "));

  configure("/usr/bin/clang++");
  EXPECT_TRUE(command_for("/tree/a.cc", "clang-tidy-22").contains(" -Xclang h "));
}

TEST_F(CompileCommands, AnImportedHeaderHasAnOverlay) {
  const std::filesystem::path overlay = root_.path() / "build/dev/overlays/1f.json";
  configure("/usr/bin/clang++-22 -ivfsoverlay" + overlay.string());
  EXPECT_EQ(compile_command_for(root_.path(), "/tree/a.cc", "clang-tidy-22").value().overlay,
            overlay);
}

}  // namespace
}  // namespace octet::hints
