#include "tools/maintainer/selftest/texts/shown_commands.h"

#include <algorithm>
#include <regex>
#include <utility>

#include "runtime/read_file.h"
#include "tools/shared/files/tree_files.h"
#include "tools/shared/lessons/page.h"

namespace octet::selftest {
namespace {

constexpr std::string_view prompt = "$ ";

bool begins_with_program(const std::string& line) {
  static const std::regex program(R"((\./lab|git|cmake|ctest|cd|python3) .*|build/.*/.*)");
  return std::regex_match(line, program);
}

/// Removes a trailing remark, which starts at the first two consecutive spaces outside quotes.
std::string without_remark(const std::string& line) {
  static const std::regex command(R"((?:'[^']*'|"[^"]*"|[^ ]| (?! ))*)");
  std::smatch found;
  std::regex_search(line, found, command);
  return found.str();
}

/// Whether the shell waits for another line.
bool is_incomplete(const std::string& command) {
  return std::ranges::count(command, '\'') % 2 == 1 || command.ends_with('\\') ||
         command.ends_with('|');
}

std::size_t indentation_of(const std::string& line) {
  return std::min(line.find_first_not_of(' '), line.size());
}

}  // namespace

std::vector<ShownCommand> shown_commands(const std::string& text) {
  const std::vector<lab::Page::Line> lines = lab::Page(text).lines();
  std::vector<ShownCommand> found;
  bool is_paragraph = false;  // the previous line belongs to the same paragraph of code
  bool has_only_commands = false;
  bool is_in_section = false;
  bool is_left_out = false;

  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (lines[i].text.starts_with("## ")) {
      if (is_in_section) is_left_out = false;
      is_in_section = true;
    }
    is_left_out |= lines[i].text == "<!-- left out -->";
    if (is_left_out && !is_in_section) break;
    if (is_left_out) continue;

    const std::size_t indentation = indentation_of(lines[i].text);
    std::string line = lines[i].text.substr(indentation);
    if (!is_paragraph) has_only_commands = begins_with_program(line);
    // Skip code blocks that are tagged with a language, such as ```cpp, since they contain no
    // commands.
    const bool is_code = lines[i].fence.empty() ? indentation >= 2 : lines[i].fence == "```";
    is_paragraph = is_code && !lines[i].is_fence && !line.empty();
    if (!is_paragraph || !(has_only_commands || line.starts_with(prompt))) continue;

    if (line.starts_with(prompt)) line.erase(0, prompt.size());
    ShownCommand& command =
        found.emplace_back(ShownCommand{static_cast<int>(i) + 1, without_remark(line)});
    while (is_incomplete(command.text) && ++i < lines.size()) {
      command.text +=
          '\n' + lines[i].text.substr(std::min(indentation, indentation_of(lines[i].text)));
    }
  }
  return found;
}

std::vector<PageCommands> pages_with_commands(const std::filesystem::path& tree) {
  std::vector<std::filesystem::path> files = lab::tree_files(tree, {".md"});
  for (const auto& help : lab::tree_files(tree / "tools/help", {".txt"})) files.push_back(help);
  std::vector<PageCommands> pages;
  for (const auto& file : files) {
    const PageCommands page{file.lexically_relative(tree), shown_commands(read_file(file))};
    if (!page.commands.empty()) pages.push_back(page);
  }
  return pages;
}

}  // namespace octet::selftest
