#include "tools/student/hints/compile_command.h"

#include <fmt/format.h>

#include <regex>

#include "runtime/read_file.h"
#include "tools/shared/files/files.h"

namespace octet::hints {
namespace {

namespace fs = std::filesystem;

/// tools/compile-commands.awk writes an entry per line, which spares us from parsing megabytes.
std::optional<std::string> entry_for(const fs::path& database, const fs::path& file) {
  const std::string ending = fmt::format(R"("file": "{}"}})", file.string());
  for (const std::string& line : lab::lines_of(read_file(database))) {
    if (line.ends_with(ending)) return line.substr(1);  // after a bracket or a comma
  }
  return std::nullopt;
}

}  // namespace

std::optional<CompileCommand> compile_command_for(const fs::path& root, const fs::path& file,
                                                  const std::string& analyzer) {
  const std::optional<std::string> entry = entry_for(root / "build/compile_commands.json", file);
  if (!entry) return std::nullopt;

  const bool has_same_version = analyzer == "clang-tidy-22" && entry->contains("/clang++-22 ");
  if (!has_same_version) return CompileCommand{*entry};

  // Given to the driver, this option prefers the precompiled header beside the one that it names.
  CompileCommand command{
      std::regex_replace(*entry, std::regex(" -Xclang -include -Xclang "), " -include ")};
  if (std::smatch overlay;
      std::regex_search(*entry, overlay, std::regex(R"(build/dev/overlays/\w+\.json)"))) {
    command.overlay = root / overlay.str();
  }
  return command;
}

}  // namespace octet::hints
