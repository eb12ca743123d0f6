#include "tools/student/subcommands/warnings.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <optional>
#include <regex>
#include <set>

#include "runtime/read_file.h"
#include "runtime/text/count_of.h"
#include "runtime/text/untrusted_text.h"
#include "tools/shared/building/build.h"
#include "tools/shared/files/files.h"
#include "tools/shared/project/sources.h"
#include "tools/shared/submission/classes.h"
#include "tools/student/subcommands/moves.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t max_warning_size = 1'000;

/// Ranks a warning by its option, such as "sign-compare". Returns nullopt if it is about style, or
/// if unfinished starter code causes it.
std::optional<Warning::Rank> rank_of_option(const std::string& option) {
  static const std::regex harmless(
      "unused-(function|const|lambda|local|member).*|unneeded-.*|missing-.*-initializers|"
      "pedantic|extra-semi|gnu-.*|c(99|\\+\\+..)-.*|deprecated-.*");
  static const std::regex often_harmless(
      "unused-(variable|but-set.*)|sign-compare|shorten-.*|reorder.*");
  static const std::regex undefined(
      "(sometimes-)?uninitialized|dangling(-field|-gsl|-assignment.*)?|return-(stack-address|"
      "type)");

  if (std::regex_match(option, harmless)) return std::nullopt;
  if (std::regex_match(option, undefined)) return Warning::Rank::near_certain_bug;
  return std::regex_match(option, often_harmless) ? Warning::Rank::possible_bug
                                                  : Warning::Rank::likely_bug;
}

/// Whether `source` has been edited or deleted since the compiler's `output` was saved.
bool has_changed_since(const fs::path& source, const fs::path& output) {
  return !exists(source) || last_write_time(source) > last_write_time(output);
}

/// Parses a line of the compiler's saved `output`, if it is a warning about a file in `starter`
/// that is still the same.
std::optional<Warning> parse_warning(const std::string& line, const fs::path& output,
                                     const fs::path& starter) {
  static const std::regex warning(R"(([^:]+):(\d+):\d+: warning: (.*) \[-W([^\]=]+)=?\])");
  const std::string prefix = (starter / "").string();
  if (!line.starts_with(prefix) || line.size() > prefix.size() + max_warning_size) {
    return std::nullopt;
  }

  const std::string rest = line.substr(prefix.size());
  std::smatch found;
  if (!std::regex_match(rest, found, warning)) return std::nullopt;
  const std::optional<Warning::Rank> rank = rank_of_option(found[4]);
  if (!rank) return std::nullopt;

  const std::string file = fs::path(found.str(1)).lexically_normal();
  if (has_changed_since(starter / file, output)) return std::nullopt;

  std::string text = fmt::format("{}:{}: {}", file, found.str(2), found.str(3));
  const bool has_coroutines = try_read_file(starter / file).value_or("").contains("co_await");
  if (has_coroutines && text.contains("nodiscard")) text += "; is a co_await missing?";
  return Warning{*rank, text};
}

/// Returns the files that are compiled for one folder of the solution, relative to the stage.
std::vector<fs::path> compiled_files(const SolutionFiles& files, const SolutionFiles& api,
                                     const std::string& folder) {
  std::vector<fs::path> paths;
  for (const auto& [name, text] : files) {
    if (name.starts_with(folder + "/")) paths.emplace_back("starter/" + name);
  }
  for (const auto& [name, text] : api) {
    const std::string adapter = "adapters/" + folder;
    if (name.starts_with(adapter + ".") || name.starts_with(adapter + "/")) {
      paths.emplace_back("api/" + name);
    }
  }
  return paths;
}

Warning warning_about(const Member& member) {
  return {member.is_of_plain_struct ? Warning::Rank::unset_field : Warning::Rank::near_certain_bug,
          fmt::format("{}: {}::{} has no initial value, so it is uninitialized", member.location,
                      member.owner, member.name)};
}

Warning warning_about(const source::RepeatedMove& move, const std::string& file) {
  return {Warning::Rank::likely_bug,
          fmt::format("{}:{}: this loop uses '{}' again after std::move() may have emptied it",
                      file, move.line, move.variable)};
}

}  // namespace

std::vector<Warning> find_warnings(const Project& project, const StageFolder& stage,
                                   const std::vector<Part>& parts) {
  std::set<std::string> folders;
  for (const Part& part : parts) folders.insert(part.links.begin(), part.links.end());

  const fs::path starter = stage.folder / "starter";
  const SolutionFiles api = read_sources(stage.folder / "api");
  SolutionFiles files = read_sources(starter);
  std::erase_if(files, [&](const auto& file) {
    return !folders.contains(file.first.substr(0, file.first.find('/')));
  });

  std::set<Warning> warnings;  // several files can include the same header
  for (const Member& member : uninitialized_members(files, api)) {
    warnings.insert(warning_about(member));
  }
  for (const auto& [name, text] : files) {
    for (const source::RepeatedMove& move : source::repeated_moves(text)) {
      warnings.insert(warning_about(move, name));
    }
  }

  const fs::path saved = build_folder(project, "dev") / "warnings" / stage.folder.filename();
  for (const std::string& folder : folders) {
    for (const fs::path& file : compiled_files(files, api, folder)) {
      // A file that is borrowed or left out isn't compiled again after an edit.
      const fs::path output = saved / file += ".txt";
      if (!exists(output) || has_changed_since(stage.folder / file, output)) continue;

      for (const std::string& line : lines_of(read_file(output))) {
        if (const auto warning = parse_warning(line, output, starter)) warnings.insert(*warning);
      }
    }
  }

  std::vector<Warning> sorted(warnings.begin(), warnings.end());
  for (Warning& warning : sorted) {
    warning.text.insert(0, stage.folder.filename().string() + "/starter/");
  }
  return sorted;
}

std::string warnings_text(const std::vector<Warning>& warnings, std::size_t max) {
  if (warnings.empty()) return {};

  std::string text = "Warnings about your code, which may be related";
  if (warnings.size() > max)
    text += fmt::format(" ({} of {}; --full shows all)", max, warnings.size());
  text += ":\n";
  for (std::size_t i = 0; i < std::min(max, warnings.size()); ++i) {
    text += fmt::format("  {}\n", printable_line(warnings[i].text));
  }
  return text;
}

std::string in_one_row(const Warning& warning, std::size_t columns) {
  const std::size_t file_name = warning.text.rfind('/', warning.text.find(':')) + 1;
  std::string line = "Warning: " + printable_line(warning.text.substr(file_name));
  if (line.size() <= columns) return line;

  const std::string ellipsis = "...";
  const std::size_t room = columns - std::min(columns, ellipsis.size());
  return wrap_line(line, room, /*indent=*/0).front() + ellipsis;
}

std::string warnings_within(const std::vector<Warning>& warnings, Screen room) {
  constexpr std::size_t max_on_screen = 2;
  if (warnings.empty() || room.rows == 0) return "";

  for (std::size_t count = max_on_screen; count > 0; --count) {
    std::string text = wrap_text(warnings_text(warnings, count), room.columns);
    if (lines_of(text).size() <= room.rows) return text;
  }
  return in_one_row(warnings.front(), room.columns) + '\n';
}

std::string advice_row(const std::string& standing, std::size_t unshown_warnings,
                       const std::string& offer, std::size_t columns) {
  const std::string count =
      unshown_warnings > 0 ? fmt::format("--full shows {}.", count_of(unshown_warnings, "warning"))
                           : "";

  std::string row;
  for (const std::string& sentence : {standing, count, offer}) {
    if (row.empty()) {
      row = sentence;
    } else if (!sentence.empty() && row.size() + 1 + sentence.size() <= columns) {
      row += " " + sentence;
    }
  }
  return row;
}

}  // namespace octet::lab
