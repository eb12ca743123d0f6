#include <fmt/ranges.h>

#include <nlohmann/json.hpp>
#include <regex>
#include <set>

#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "tools/maintainer/selftest/suite.h"
#include "tools/shared/building/build.h"
#include "tools/shared/files/files.h"
#include "tools/shared/lessons/page.h"
#include "tools/shared/process/subprocess.h"

namespace octet::selftest {
namespace {

namespace fs = std::filesystem;

/// Pinned because checks differ between versions, and older ones are slow on system headers. The
/// preset `lint` names the compiler of the same version.
constexpr const char* clang_tidy = "clang-tidy-22";

/// True if we lint the file that `command` compiles. We skip student code, as well as generated
/// variants and drills (compiled with -w).
bool is_ours(const std::string& command) {
  return command.find("/starter") == command.npos && command.find(" -w ") == command.npos;
}

/// Returns the source files of a compile command, expanding unity groups.
std::vector<std::string> files_of(const nlohmann::json& command) {
  const std::string file = command.at("file");
  if (file.find("/Unity/") == file.npos) return {file};
  return lab::Page::load(file).find_all("#include \"(.*)\"");
}

/// Returns the compiler and the options of `command`, with a smaller precompiled header than
/// common.h. Since clang-tidy loads all of such a header, it saves time only if the code needs most
/// of it. Doing without also exposes a missing #include, which would break the preset `release`.
std::string compiler_for(const std::string& file, const std::string& command) {
  static const std::regex common(R"(( -Xclang -include\S* -Xclang \S*/header_)common(\S*))");

  const std::string compiler = command.substr(0, command.rfind(" -c "));
  if (!file.ends_with("_test.cc")) return regex_replace(compiler, common, "");
  return regex_replace(compiler, common, " -O1$1optimized$2");  // it has GoogleTest
}

/// Returns clang-tidy's diagnostics for `files` and the project headers they include. We combine
/// the files into one translation unit to avoid parsing library headers repeatedly.
std::string run_clang_tidy(const fs::path& root, nlohmann::json command,
                           const std::vector<std::string>& files) {
  const TemporaryFolder folder;
  const std::string group =
      folder.path() / "UnifiedSource.cc";  // the analyzer follows includes only under this name

  std::string includes;
  for (const std::string& file : files)
    includes += fmt::format("#include \"{}\"  // NOLINT\n", (root / file).string());
  lab::write_file(group, includes);

  command["command"] = compiler_for(files.front(), command.at("command")) + " -c " + group;
  command["file"] = group;
  lab::write_file(folder.path() / "compile_commands.json", "[" + command.dump() + "]");

  const std::string configuration = "--config-file=" + (root / ".clang-tidy").string();
  const char* const huge_pages = "GLIBC_TUNABLES=glibc.malloc.hugetlb=1";  // fewer page faults
  const lab::Captured tidy = lab::capture({"env", huge_pages, "nice", "-n19", clang_tidy, "--quiet",
                                           configuration, "-p", folder.path(), group});
  return tidy.status == 0 ? "" : tidy.output;
}

}  // namespace

Checks check_lint(const Request& request) {
  if (!lab::is_installed(clang_tidy)) return {skipped(fmt::format("{} is missing", clang_tidy))};
  lab::build(request.project, {.preset = "lint",
                               .files = {"header_optimized", "header_nodes", "header_sockets",
                                         "header_sockets_optimized"},
                               .owner = "the tree",
                               .title = "the headers for clang-tidy"});
  const fs::path& root = request.project.root();
  const fs::path build = lab::build_folder(request.project, "lint");

  std::set<std::string> seen;  // lint each file once, even if it has several compile commands
  std::vector<Job> jobs;
  for (const auto& entry : nlohmann::json::parse(read_file(build / "compile_commands.json"))) {
    if (!is_ours(entry.at("command"))) continue;
    std::vector<std::string> files;
    for (const fs::path path : files_of(entry)) {
      const fs::path file = path.lexically_normal().lexically_relative(root);
      const bool is_wanted = request.has_name(file) && *file.begin() != "build";
      if (is_wanted && seen.insert(file).second) files.push_back(file);
    }
    if (files.empty()) continue;
    jobs.emplace_back(files.front() + " and the files compiled with it pass clang-tidy", [=] {
      fmt::print(stderr, "{}\n", fmt::join(files, "\n"));
      return run_clang_tidy(root, entry, files);
    });
  }

  if (jobs.empty()) return {skipped("this build compiles no such file; packages may be missing")};
  return run_in_parallel(jobs);
}

}  // namespace octet::selftest
