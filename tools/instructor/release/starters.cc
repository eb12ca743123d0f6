#include "tools/instructor/release/starters.h"

#include <fmt/format.h>

#include <algorithm>

#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/project/parts.h"

namespace octet::release {
namespace {

namespace fs = std::filesystem;

bool is_recorded(const lab::StageFolder& stage, const std::string& folder) {
  return std::ranges::any_of(lab::starter_digests(stage), [&](const auto& digests) {
    return try_read_file(digests.first).value_or("").contains(" " + folder + "\n");
  });
}

ChangedStarter describe_change(const lab::StageFolder& stage, const std::string& folder) {
  const std::vector<lab::Part> parts = stage.compiled_parts();
  const auto part = std::ranges::find(parts, folder, &lab::Part::folder);
  const fs::path parent = folder == lab::my_tests_folder ? "" : "starter";
  return {.folder = stage.folder.filename() / parent / folder,
          .selection =
              part != parts.end() ? part->id : fmt::format("{} --only {}", stage.number, folder),
          .has_digest = is_recorded(stage, folder)};
}

}  // namespace

std::vector<ChangedStarter> changed_starters(const Git& git, const std::string& commit,
                                             const Stages& stages) {
  lab::Command listing = {"ls-tree", "--name-only", commit, "--"};
  for (const lab::StageFolder& stage : stages) {
    for (const char* const name : {"api", "starter", lab::my_tests_folder})
      listing.push_back(stage.folder.filename() / name);
  }
  const std::vector<std::string> present = git.lines(listing);
  if (present.empty()) return {};

  const TemporaryFolder tree;
  git.extract(commit, present, tree.path());

  std::vector<ChangedStarter> changed;
  for (lab::StageFolder stage : stages) {
    stage.folder = tree.path() / stage.folder.filename();
    for (const std::string& folder : lab::edited_folders(stage))
      changed.push_back(describe_change(stage, folder));
  }
  return changed;
}

void check_starters(const Git& git, const Stages& stages) {
  std::string advice;
  for (const ChangedStarter& each : changed_starters(git, "HEAD", stages)) {
    advice += fmt::format(
        "\n{0}/\n  to find the commit to undo:  git log -- {0}\n"
        "  if students should get it:   ./lab test digests {1} --rewrite",
        each.folder.string(), each.selection);
  }
  if (advice.empty()) return;

  throw lab::Failure(
      "nothing was written, because these folders have changed and might contain your own work; "
      "settle each one and commit:" +
      advice);
}

void rewrite_digests(const Stages& stages, const fs::path& tree) {
  for (lab::StageFolder stage : stages) {
    stage.folder = tree / stage.folder.filename();
    if (!fs::exists(stage.folder / "api")) continue;
    for (const auto& [file, digests] : lab::starter_digests(stage)) lab::write_file(file, digests);
  }
}

}  // namespace octet::release
