#include "tools/shared/project/parts.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <fnmatch.h>

#include <algorithm>

#include "runtime/random.h"
#include "runtime/read_file.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/project/sources.h"

namespace octet::lab {
namespace {

/// Tests are named "Suite.Name". We conservatively let a pattern without a dot match any suite.
bool may_match(const std::string& suite, const std::string& pattern) {
  const std::size_t dot = pattern.find('.');
  return dot == std::string::npos || fnmatch(pattern.substr(0, dot).c_str(), suite.c_str(), 0) == 0;
}

std::string digest_line(const std::string& folder, const SolutionFiles& files) {
  std::string all;
  for (const auto& [name, text] : files) {
    if (name.starts_with(folder + "/")) all += name + '\0' + text + '\0';
  }
  return fmt::format("{:016x} {}\n", hash_of(all), folder);
}

std::filesystem::path digests_file(const StageFolder& stage, const Part& part) {
  const std::filesystem::path own = stage.folder / "api" / part.folder;
  return (exists(own / "solution.h") ? own : own.parent_path()) / "starter.digests";
}

/// Returns the files of starter/, along with the student's own tests.
SolutionFiles students_files(const StageFolder& stage) {
  SolutionFiles files = read_sources(stage.folder / "starter");
  for (const auto& [name, text] : read_sources(stage.folder / my_tests_folder))
    files[std::filesystem::path(my_tests_folder) / name] = text;
  return files;
}

bool has_folder(const SolutionFiles& files, const std::string& folder) {
  return std::ranges::any_of(
      files, [&](const auto& file) { return file.first.starts_with(folder + "/"); });
}

/// Returns the stage's parts, and a stand-in for each other folder in which students write.
std::vector<Part> with_other_folders(const StageFolder& stage, const SolutionFiles& files) {
  std::vector<Part> parts = stage.compiled_parts();
  for (const char* const folder : {"python", my_tests_folder}) {
    if (has_folder(files, folder)) parts.push_back({.id = {}, .folder = folder, .title = {}});
  }
  return parts;
}

bool matches_digest(const StageFolder& stage, const Part& part, const SolutionFiles& files) {
  const std::string given = try_read_file(digests_file(stage, part)).value_or("");
  return given.contains(digest_line(part.folder, files));
}

}  // namespace

std::vector<Part> select_parts(const StageFolder& stage, const std::vector<std::string>& ids,
                               const std::vector<std::string>& patterns) {
  const auto is_mine = [](const std::string& pattern) { return pattern.starts_with("My."); };
  if (std::ranges::contains(ids, my_tests_id) ||
      (!patterns.empty() && std::ranges::all_of(patterns, is_mine))) {
    return {{.id = my_tests_id, .folder = my_tests_folder, .title = {}}};
  }

  const auto is_named = [&](const std::string& suite) {
    return std::ranges::any_of(patterns, [&](const auto& each) { return may_match(suite, each); });
  };
  std::vector<Part> parts;
  for (const Part& part : stage.parts) {
    if (!ids.empty() && !std::ranges::contains(ids, part.id)) continue;
    if (patterns.empty() || std::ranges::any_of(part.suites, is_named)) parts.push_back(part);
  }
  return parts;
}

void check_part_ids(const StageFolder& stage, const std::vector<std::string>& ids) {
  for (const std::string& id : ids) {
    if (std::ranges::contains(stage.parts, id, &Part::id)) continue;
    throw UsageError(fmt::format("stage {} has no part {}; it has {}", stage.number, id,
                                 fmt::join(ids_of(stage.parts), ", ")));
  }
}

bool are_my_tests(const std::vector<Part>& parts) {
  return !parts.empty() && parts.front().id == my_tests_id;
}

Digests starter_digests(const StageFolder& stage) {
  const SolutionFiles files = students_files(stage);
  Digests digests;
  for (const Part& part : with_other_folders(stage, files)) {
    digests[digests_file(stage, part)] += digest_line(part.folder, files);
  }
  return digests;
}

std::vector<std::string> edited_folders(const StageFolder& stage) {
  const SolutionFiles files = students_files(stage);
  std::vector<std::string> folders;
  for (const Part& part : with_other_folders(stage, files)) {
    if (has_folder(files, part.folder) && !matches_digest(stage, part, files))
      folders.push_back(part.folder);
  }
  return folders;
}

std::vector<Part> edited_parts(const StageFolder& stage) {
  const SolutionFiles files = read_sources(stage.folder / "starter");
  std::vector<Part> parts = stage.compiled_parts();
  std::erase_if(parts, [&](const Part& part) { return matches_digest(stage, part, files); });
  return parts;
}

std::vector<Part> started_parts(const StageFolder& stage) {
  const std::vector<Part> edited = edited_parts(stage);
  std::vector<Part> begun;
  for (const Part& part : stage.parts) {
    const auto holds_its_code = [&](const Part& other) {
      return other.id == part.id || std::ranges::contains(part.extends, other.id);
    };
    if (std::ranges::any_of(edited, holds_its_code)) begun.push_back(part);
  }
  return begun;
}

StageFolder with_only(const StageFolder& whole, std::vector<Part> parts) {
  StageFolder stage = whole;
  stage.parts = std::move(parts);
  for (const Part& part : whole.parts) {
    if (!std::ranges::contains(stage.parts, part.id, &Part::id)) stage.left_out.push_back(part);
  }
  return stage;
}

}  // namespace octet::lab
