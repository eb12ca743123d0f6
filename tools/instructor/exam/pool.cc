#include "tools/instructor/exam/pool.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "tools/shared/console/errors.h"

namespace octet::exam {
namespace {

namespace fs = std::filesystem;

/// The exam's tree has no solutions to earlier stages for a part to run on.
bool stands_alone(const lab::StageFolder& stage, const lab::Part& part) {
  return std::ranges::find_first_of(part.needs, stage.uses) == part.needs.end();
}

void check_own_folder(const fs::path& own, const std::set<std::string>& usable) {
  if (!is_directory(own)) throw lab::Failure("there is no folder " + own.string());
  for (const fs::path& folder : fs::directory_iterator(own)) {
    if (!exists(folder / drill::exam_file) || usable.contains(folder.filename())) continue;
    throw lab::Failure(fmt::format("{} is not named after a part of this exam; expected one of {}",
                                   folder.string(), fmt::join(usable, ", ")));
  }
}

int count_lines(const variants::Sources& sources) {
  std::ptrdiff_t lines = 0;
  for (const auto& [name, text] : sources) lines += std::ranges::count(text, '\n');
  return static_cast<int>(lines);
}

}  // namespace

std::vector<Question> read_questions(const std::vector<lab::StageFolder>& stages,
                                     const fs::path& own) {
  std::vector<Question> questions;
  std::set<std::string> usable;
  for (const lab::StageFolder& stage : stages) {
    for (const lab::Part& part : stage.parts) {
      if (!stands_alone(stage, part)) continue;
      usable.insert(part.folder);

      const fs::path folder = (own.empty() ? stage.grader() : own) / part.folder;
      for (const drill::Drill& each : drill::read_pool_file(folder / drill::exam_file).drills)
        questions.push_back(
            {stage, part, each, count_lines(drill::sources_with(stage, part, each.bug))});
    }
  }

  if (!own.empty()) check_own_folder(own, usable);
  return questions;
}

}  // namespace octet::exam
