#include "tools/student/compare/step_diffs.h"

#include <algorithm>
#include <string_view>

#include "graders/catalog/checkpoints.h"
#include "graders/catalog/unwritten.h"
#include "tools/shared/files/files.h"
#include "tools/student/drill/drills.h"

namespace octet::compare {
namespace {

namespace fs = std::filesystem;
using variants::Sources;

/// Removes the surplus blank lines that deleted code leaves behind.
std::string without_gaps(const std::string& source) {
  std::string text;
  bool follows_blank = false;
  for (const std::string& line : lab::lines_of(source)) {
    const std::size_t begin = line.find_first_not_of(' ');
    if (begin == std::string::npos) {
      follows_blank = true;
      continue;
    }

    const bool is_inside_block = !text.ends_with("{\n") && line[begin] != '}';
    const bool borders_namespace = begin == 0 && line != "}" && line != "};";
    if (follows_blank && (is_inside_block || borders_namespace)) text += '\n';
    follows_blank = false;
    text += line + '\n';
  }
  return text;
}

/// Returns the definition of the function that `code` begins with, or "" if it begins otherwise.
std::string_view leading_function(std::string_view code) {
  const std::size_t body = code.find_first_of("{;");
  const bool is_function = body != code.npos && code[body] == '{' && code.find('(') < body;
  if (!is_function) return "";

  const std::size_t end_of_line = code.find('\n', body);
  if (code[end_of_line - 1] == '}') return code.substr(0, end_of_line);

  const std::string closing = '\n' + std::string(code.find_first_not_of(' '), ' ') + '}';
  return code.substr(0, code.find(closing) + closing.size());
}

/// Returns the files that a student has touched when she reaches the checkpoint.
Sources written_files(const variants::Checkpoint& checkpoint, const Sources& finished) {
  Sources written;
  for (const auto& file : checkpoint.sources) {
    const auto is_it = [&](const auto& name) { return variants::names_file(name, file.first); };
    if (std::ranges::none_of(checkpoint.unwritten, is_it)) {
      written[file.first] = without_premature_comments(without_gaps(file.second),
                                                       without_gaps(finished.at(file.first)));
    }
  }
  return written;
}

/// Returns what exists before the `first` step of a part that doesn't continue another one: the
/// files of the other parts that it uses.
Sources files_of_others(const variants::Checkpoint& first, const Sources& finished,
                        const lab::Part& part) {
  Sources others = written_files(first, finished);
  std::erase_if(others, [&](const auto& file) {
    const std::string& name = file.first;
    return name.starts_with(part.folder + '/') || first.sources.at(name) != finished.at(name);
  });
  return others;
}

StepChanges diff_of(Sources before, const Sources& after) {
  StepChanges changes;
  for (const auto& [name, text] : after) {
    if (before[name] != text) changes[name] = {.before = before[name], .after = text};
  }
  return changes;
}

}  // namespace

std::string without_premature_comments(const std::string& source, const std::string& finished) {
  std::string text;
  std::string comment;
  for (std::string_view rest = source; !rest.empty();) {
    const std::string_view line = rest.substr(0, std::min(rest.find('\n'), rest.size() - 1) + 1);
    if (line.substr(std::min(line.find_first_not_of(' '), line.size())).starts_with("///")) {
      comment += line;
    } else {
      const bool is_true = comment.empty() || finished.contains(leading_function(rest));
      if (is_true) text += comment;
      text += line;
      comment.clear();
    }
    rest.remove_prefix(line.size());
  }
  return text + comment;
}

std::vector<StepChanges> step_diffs(const lab::StageFolder& stage, const lab::Part& part) {
  const fs::path folder = stage.grader() / part.folder;
  if (!exists(folder / variants::checkpoints_file)) return {};

  const Sources finished = drill::finished_sources(stage, part);
  const std::vector<variants::Checkpoint> checkpoints =
      variants::read_checkpoints(folder, finished);

  std::vector<StepChanges> diffs;
  Sources before = files_of_others(checkpoints.front(), finished, part);
  for (const variants::Checkpoint& checkpoint : checkpoints) {
    const Sources after = written_files(checkpoint, finished);
    if (checkpoint.step > 0) diffs.push_back(diff_of(before, after));
    before = after;
  }
  return diffs;
}

void release_step_diffs(const lab::StageFolder& stage, const lab::Part& part,
                        const fs::path& tree) {
  int step = 0;
  for (const StepChanges& diff : step_diffs(stage, part)) {
    lab::write_with_folders(tree / stage.folder.filename() / released_step_diff(part, ++step),
                            nlohmann::json(diff).dump());
  }
}

}  // namespace octet::compare
