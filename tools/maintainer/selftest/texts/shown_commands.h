#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace octet::selftest {

/// An example command from the documentation.
struct ShownCommand {
  int line = 0;      // where it begins
  std::string text;  // includes continuation lines, but not the trailing remark
  bool operator==(const ShownCommand&) const = default;
};

/// Extracts commands from Markdown code blocks or help examples. We recognize a command by a "$ "
/// prompt, or by a paragraph that starts with a known program such as ./lab. Text after two spaces
/// is treated as a remark. After a release's marker "<!-- left out -->", we skip the rest of the
/// section, or the whole page if the marker precedes all sections.
std::vector<ShownCommand> shown_commands(const std::string& text);

struct PageCommands {
  std::string name;  // its path in the tree
  std::vector<ShownCommand> commands;
};

/// The pages and help texts of a tree that show commands.
std::vector<PageCommands> pages_with_commands(const std::filesystem::path& tree);

}  // namespace octet::selftest
