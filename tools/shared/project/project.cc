#include "tools/shared/project/project.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <nlohmann/json.hpp>

#include "runtime/read_file.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/parse_json.h"
#include "tools/shared/files/parse_once.h"
#include "tools/shared/project/plain.h"

namespace octet::lab {

namespace fs = std::filesystem;

std::vector<Part> StageFolder::compiled_parts() const {
  std::vector<Part> all = parts;
  all.insert(all.end(), left_out.begin(), left_out.end());
  return all;
}

int StageFolder::points() const {
  int sum = 0;
  for (const Part& part : parts) sum += part.challenge ? 0 : part.points;
  return sum;
}

std::vector<std::string> ids_of(const std::vector<Part>& parts) {
  std::vector<std::string> ids;
  for (const Part& part : parts) ids.push_back(part.id);
  return ids;
}

fs::path Project::state() const {
  const char* const folder = std::getenv("LAB_STATE");
  return folder != nullptr ? folder : root_ / ".lab";
}

std::vector<StageFolder> Project::stages() const {
  const fs::path file = root_ / "build/dev/stages.json";
  const std::string text = try_read_file(file).value_or("");
  return parse_once(file.string() + text, [&] { return parse_stages(file, text); });
}

std::vector<StageFolder> Project::parse_stages(const fs::path& file,
                                               const std::string& text) const {
  const nlohmann::json json = parse_json(text);
  if (!json.is_array()) {
    throw Failure(fmt::format("cannot read {}: remove build/ and run this again", file.string()));
  }

  std::vector<StageFolder> stages;
  for (const auto& each : json) {
    StageFolder& stage = stages.emplace_back();
    stage.number = each.at("number");
    stage.name = each.at("name");
    stage.folder = root_ / fmt::format("stage{}-{}", stage.number, stage.name);
    stage.nodes = each.at("nodes");
    stage.files = each.value("files", false);
    stage.sockets = each.value("sockets", false);
    stage.uses = each.at("uses");

    for (const auto& part : each.at("parts")) {
      auto& parts = part.value("left_out", false) ? stage.left_out : stage.parts;
      parts.push_back({.id = part.at("id"),
                       .folder = part.at("folder"),
                       .title = part.at("title"),
                       .points = part.at("points"),
                       .hours = part.at("hours"),
                       .on_main_path = part.value("main_path", false),
                       .is_headline = part.value("headline", false),
                       .is_recommended = part.value("recommended", false),
                       .challenge = part.at("challenge"),
                       .has_folders = part.value("has_folders", false),
                       .has_quiz = !part.value("no_quiz", false),
                       .suites = part.at("suites"),
                       .needs = part.value("needs", std::vector<std::string>()),
                       .links = part.value("links", std::vector<std::string>()),
                       .extends = part.value("extends", std::vector<std::string>()),
                       .safety = part.value("safety", std::vector<std::string>())});
    }
  }
  return stages;
}

StageFolder Project::stage(const std::string& asked) const {
  std::vector<std::string> known;
  for (const StageFolder& stage : stages()) {
    if (asked == std::to_string(stage.number)) return stage;
    known.push_back(fmt::format("{} ({})", stage.number, stage.name));
  }
  throw UsageError(
      fmt::format("there is no stage \"{}\"; this tree has {}", asked, fmt::join(known, ", ")));
}

fs::path Project::solution(const StageFolder& stage, SolutionKind kind) const {
  const fs::path folder = stage.folder / name_of(kind);
  if (kind == SolutionKind::drill && !exists(folder / incident_file))
    throw Failure("this stage has no open drill; ./lab drill lists them");
  if (fs::is_directory(folder)) return folder;
  throw Failure(fmt::format("this tree has no {} for stage {}: {}/{}/ is missing", name_of(kind),
                            stage.number, stage.folder.filename().string(), name_of(kind)));
}

Project find_project() {
  const char* root = std::getenv("LAB_ROOT");
  if (root == nullptr) throw Failure("start this program with the script ./lab");
  return Project(root);
}

void check_has_parts(const StageFolder& stage) {
  if (!stage.parts.empty()) return;
  throw UsageError(
      fmt::format("your course leaves out stage {}; its code is here because later stages need it",
                  stage.number));
}

bool has_reference(const Project& project, const std::string& part) {
  const StageFolder stage = project.stage(part.substr(0, 1));

  const auto is_withheld = [&](const Part& each) {
    const auto is_missing = [&](const std::string& folder) {
      return exists(stage.folder / "starter" / folder) &&
             !exists(reference_for(stage, each) / folder);
    };
    return each.id == part &&
           (is_missing(each.folder) || std::ranges::any_of(each.links, is_missing));
  };

  return exists(stage.folder / "reference") &&
         std::ranges::none_of(stage.compiled_parts(), is_withheld);
}

void check_reference(const Project& project, const std::string& part) {
  if (has_reference(project, part)) return;
  throw Failure(fmt::format("your course has not released our solution of part {}", part));
}

void check_earlier_references(const Project& project, const StageFolder& stage) {
  std::vector<std::string> own = stage.uses;
  std::erase_if(own, [&](const std::string& part) { return has_reference(project, part); });
  if (own.empty()) return;
  fmt::print(stderr, "Using your own {}, because ours is not released.\n", fmt::join(own, " and "));
}

fs::path app_of(const StageFolder& stage, const std::string& program) {
  std::error_code is_missing;
  for (const auto& app : fs::directory_iterator(stage.folder / "apps", is_missing)) {
    if (fs::exists(app.path() / "programs" / (program + ".cc"))) return app;
  }
  return stage.folder / "apps/demo";
}

std::vector<std::string> demos_of(const StageFolder& stage) {
  std::vector<std::string> names;
  std::error_code is_missing;
  for (const auto& app : fs::directory_iterator(stage.folder / "apps", is_missing)) {
    for (const auto& entry : fs::directory_iterator(app.path() / "programs", is_missing)) {
      if (entry.path().extension() == ".cc") names.push_back(entry.path().stem());
    }
  }
  std::ranges::sort(names);
  return names;
}

}  // namespace octet::lab
