#include "tools/shared/project/release_list.h"

#include <fmt/format.h>
#include <fnmatch.h>

#include <algorithm>
#include <iterator>
#include <sstream>

#include "runtime/read_file.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

/// Parses a line's first word, returning 0 if it is invalid.
int stage_named(const std::string& word) {
  if (word == "never") return ReleaseList::never;
  if (word == "secret") return ReleaseList::secret;
  return word.size() == 1 && word >= "1" && word <= "9" ? std::stoi(word) : 0;
}

bool matches(const std::string& pattern, const std::string& text) {
  const int flags = pattern.contains("**") ? 0 : FNM_PATHNAME;
  return fnmatch(pattern.c_str(), text.c_str(), flags) == 0;
}

/// Folder path with stage and part names replaced by placeholders, as in "STAGE/lessons/PART/".
struct GenericFolder {
  GenericFolder(const fs::path& folder, const std::vector<StageFolder>& stages) {
    for (const fs::path& name : folder) path += placeholder_for(name, stages) + "/";
  }

  std::string placeholder_for(const std::string& name, const std::vector<StageFolder>& stages) {
    for (const StageFolder& each : stages) {
      if (name == each.folder.filename() || name == "stage" + std::to_string(each.number)) {
        stage = each.number;
        return "STAGE";
      }
      if (each.number != stage || path.starts_with("STAGE/apps/")) continue;
      for (const Part& part : each.compiled_parts()) {
        if (name == part.folder || "lessons/" + name == part.lesson()) return "PART";
      }
    }
    return name;
  }

  std::string path;
  int stage = 0;
};

}  // namespace

ReleaseList::ReleaseList(const Project& project) : stages_(project.stages()) {
  int number = 0;
  for (const std::string& line : lines_of(read_file(project.root() / file))) {
    ++number;
    std::istringstream words(line.substr(0, line.find('#')));
    std::string when, folder;
    if (!(words >> when) || when == "private") continue;  // only the book cares about those
    words >> folder;

    rules_.push_back({stage_named(when), folder, {std::istream_iterator<std::string>(words), {}}});
    const bool is_folder = folder.ends_with('/') || folder.ends_with("**");
    if (rules_.back().stage == 0 || !is_folder || rules_.back().names.empty()) {
      throw Failure(fmt::format(
          "{}:{}: expected a stage, a folder and file names, such as \"4 docs/ slides.pdf\"", file,
          number));
    }
  }
}

int ReleaseList::first_stage_of(const fs::path& path) const {
  const fs::path parent = path.has_parent_path() ? path.parent_path() : ".";
  const GenericFolder generic(parent, stages_);
  const std::string folder = parent / "";
  const std::string name = path.filename();

  for (const Rule& rule : rules_) {
    if ((matches(rule.folder, folder) || matches(rule.folder, generic.path)) &&
        std::ranges::any_of(rule.names, [&](const auto& each) { return matches(each, name); })) {
      return std::max(rule.stage, generic.stage);
    }
  }
  return unlisted;
}

}  // namespace octet::lab
