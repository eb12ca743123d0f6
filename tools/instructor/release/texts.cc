#include "tools/instructor/release/texts.h"

#include <algorithm>
#include <optional>
#include <regex>
#include <set>
#include <utility>

#include "runtime/read_file.h"
#include "tools/shared/files/files.h"
#include "tools/shared/files/tree_files.h"
#include "tools/shared/project/graded_tests.h"

namespace octet::release {
namespace {

namespace fs = std::filesystem;
using Lines = std::vector<std::string>;
using Stages = std::vector<lab::StageFolder>;

using Targets = std::set<fs::path>;

/// Replaces links to absent files with their link text, and adds every link target to `targets`.
std::string without_dead_links(std::string rest, const fs::path& folder, Targets& targets) {
  static const std::regex link(R"(!?\[([^\]]+)\]\(([\w./-]+)(#[\w.-]*)?\))");
  std::smatch found;
  std::string text;
  while (std::regex_search(rest, found, link)) {
    const fs::path& target = *targets.insert((folder / found.str(2)).lexically_normal()).first;
    text += found.prefix().str() + found.str(fs::exists(target) ? 0 : 1);
    const fs::path lesson = target.parent_path(), all = lesson.parent_path();
    if (all.filename() == "lessons" && exists(all) && !exists(lesson)) text += " [not assigned]";
    rest = found.suffix();
  }
  return text + rest;
}

const lab::StageFolder* released_stage(const fs::path& tree, const Stages& stages, int number) {
  const auto stage = std::ranges::find(stages, number, &lab::StageFolder::number);
  const bool is_there =
      stage != stages.end() && fs::exists(tree / stage->folder.filename() / "README.md");
  return is_there ? &*stage : nullptr;
}

/// Implements can_run() for a single command, given the `words` after `./lab`.
bool has_all(const std::string& words, const fs::path& tree, const Stages& stages) {
  static const std::regex head(R"(([a-z][a-z-]*)(?: (\d)[a-z]?\b)?.*)");
  static const std::regex part(
      R"((?:^view |^(?:grade|compare|quiz) (?=\d[a-z])|--part |--only |,)((\d)[a-z]?)\b)");
  static const std::regex test(R"(\b(?!My\.)[A-Z]\w+\.[A-Z]\w+\b(?!\*))");

  std::smatch found;
  if (!std::regex_match(words, found, head)) return true;
  if (!fs::exists(tree / "tools/help" / (found.str(1) + ".txt"))) return false;

  if (words.contains("bench build") || words.contains("bench runtime") ||
      words.contains("bench histories"))
    return false;

  for (std::sregex_iterator at(words.begin(), words.end(), part), end; at != end; ++at) {
    const lab::StageFolder* const stage = released_stage(tree, stages, std::stoi(at->str(2)));
    const auto is_released = [&](const lab::Part& each) {
      return each.id.starts_with(at->str(1)) &&
             fs::exists(tree / stage->folder.filename() / each.page());
    };
    const bool names_parts =
        found.str(1) == "plan" || at->position() == 0 || words.contains("--part");
    if (names_parts && (!stage || std::ranges::none_of(stage->parts, is_released))) return false;
  }

  if (!found[2].matched) return true;
  const lab::StageFolder* const stage = released_stage(tree, stages, std::stoi(found[2]));
  if (stage == nullptr) return false;
  const bool has_ours = fs::exists(tree / stage->folder.filename() / "reference");
  if (words.contains(" --reference") && !has_ours) return false;
  return !std::regex_search(words, found, test) || lab::tests_of(tree, *stage).contains(found[0]);
}

/// Drops --reference from demo commands unless our solution to that stage is released.
std::string with_own_solution(const std::string& line, const fs::path& tree, const Stages& stages) {
  static const std::regex demo(R"((\./lab (?:run|cluster|up) (\d)[^`]*?) --reference)");
  std::smatch found;
  if (!line.contains("./lab ") || !std::regex_search(line, found, demo)) return line;
  const lab::StageFolder* const stage = released_stage(tree, stages, std::stoi(found[2]));
  const bool has_ours =
      stage != nullptr && fs::exists(tree / stage->folder.filename() / "reference");
  return has_ours ? line : std::regex_replace(line, demo, "$1");
}

constexpr std::string_view needs_mark = "<!-- needs ";

/// Turns a line such as "<!-- needs 1c, which this demo runs. -->" into a notice, unless the tree
/// has that part.
std::optional<std::string> notice_for(std::string line, const fs::path& tree,
                                      const Stages& stages) {
  constexpr std::string_view end_mark = " -->";
  constexpr std::size_t id_length = 2;
  line.erase(0, needs_mark.size());
  line.resize(line.size() - end_mark.size());

  const std::string part = line.substr(0, id_length);
  if (has_all("plan --only " + part, tree, stages)) return std::nullopt;
  return "> **Your course leaves out part " + part + "**" + line.substr(id_length);
}

/// Processes the HTML comment directives described in texts.h.
Lines visible_lines(const Lines& lines, const fs::path& tree, const Stages& stages) {
  constexpr std::string_view stage_mark = "<!-- stage ";
  Lines kept;
  std::string hidden_until;

  for (const std::string& line : lines) {
    if (!hidden_until.empty()) {
      if (line == hidden_until) hidden_until.clear();
    } else if (line == "<!-- staff -->") {
      hidden_until = "<!-- /staff -->";
    } else if (line.starts_with(needs_mark)) {
      if (const auto notice = notice_for(line, tree, stages)) {
        kept.insert(kept.end(), {"<!-- left out -->", *notice});
      }
    } else if (line.starts_with(stage_mark)) {
      const int number = std::stoi(line.substr(stage_mark.size()));
      if (!released_stage(tree, stages, number)) hidden_until = "<!-- /stage -->";
    } else if (line != "<!-- /stage -->" && line != "<!-- students" && line != "students -->") {
      kept.push_back(with_own_solution(line, tree, stages));
    }
  }
  return kept;
}

/// Removes commands that can't run, along with their continuation lines, their output (after a "$ "
/// prompt) and any code block left empty.
Lines without_commands_that_fail(const Lines& lines, const fs::path& tree, const Stages& stages) {
  static const std::regex command(R"( *(\$ )?\./lab .*)");
  Lines kept;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (!std::regex_match(lines[i], command) || can_run(lines[i], tree, stages)) {
      kept.push_back(lines[i]);
      continue;
    }

    const bool has_output = lines[i].starts_with("$ ");
    const auto next_is = [&](const char* begin) {
      return i + 1 == lines.size() || lines[i + 1].starts_with(begin);
    };
    while (has_output ? !next_is("$ ") && !next_is("```") : lines[i].ends_with('\\')) ++i;
    if (!kept.empty() && kept.back() == "```" && next_is("```")) {
      kept.pop_back();
      ++i;
    }
  }
  return kept;
}

std::string to_string(const Lines& lines, const fs::path& folder, Targets& targets) {
  std::string text;
  std::string paragraph;  // buffered because a link can span lines
  bool is_code = false;
  for (const std::string& line : lines) {
    if (line.starts_with("```")) is_code = !is_code;
    if (is_code || line.empty())
      text += without_dead_links(std::exchange(paragraph, ""), folder, targets);
    const bool is_second_gap = line.empty() && text.ends_with("\n\n") && !is_code;
    if (!is_second_gap) (is_code || line.empty() ? text : paragraph) += line + '\n';
  }
  return text + without_dead_links(paragraph, folder, targets);
}

}  // namespace

bool can_run(const std::string& line, const fs::path& tree, const Stages& stages) {
  static const std::regex command(R"(\./lab ((?:[^` ]| (?! ))*))");
  return std::all_of(std::sregex_iterator(line.begin(), line.end(), command), {},
                     [&](const std::smatch& found) { return has_all(found[1], tree, stages); });
}

void write_for_students(const fs::path& tree, const Stages& stages) {
  const auto names_missing = [&](const std::string& line) {
    // We can't remove prose line by line, since a sentence can span several lines.
    return (line.starts_with("- ") || line.starts_with("| ")) &&
           std::ranges::any_of(stages, [&](const lab::StageFolder& stage) {
             return line.contains(stage.folder.filename().string()) &&
                    !released_stage(tree, stages, stage.number);
           });
  };
  const auto is_missing_subcommand = [&](const std::string& line) {
    // A line either describes one subcommand, or lists several after a label.
    static const std::regex entry(R"((?:  |\S.*: )([a-z-]+)[ ,].*)");
    std::smatch found;
    return std::regex_match(line, found, entry) && !can_run("./lab " + found.str(1), tree, stages);
  };

  Targets shown = {(tree / "tools/student/book/icon.svg").lexically_normal()};
  for (const fs::path& file : lab::tree_files(tree, {".md", ".txt"})) {
    if (file.extension() == ".txt" && file.parent_path() != tree / "tools/help") continue;

    Lines lines = visible_lines(lab::lines_of(read_file(file)), tree, stages);
    if (file == tree / "README.md" || file == tree / "docs/learn/introduction.md")
      std::erase_if(lines, names_missing);
    if (file == tree / "tools/help/lab.txt") std::erase_if(lines, is_missing_subcommand);

    lines = without_commands_that_fail(lines, tree, stages);
    lab::write_file(file, to_string(lines, file.parent_path(), shown));
  }

  for (const fs::path& file : lab::tree_files(tree, {".svg", ".png"})) {
    if (!shown.contains(file.lexically_normal())) fs::remove(file);
  }
}

}  // namespace octet::release
