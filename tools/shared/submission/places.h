#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/shared/project/project.h"

/// A submission can hold several copies of starter/, such as a backup. We call each one a *place*.
namespace octet::lab {

struct PlaceChoice {
  std::vector<std::filesystem::path> files = {};    // those of the places that count
  std::vector<std::filesystem::path> chosen = {};   // those places, if there was a choice
  std::vector<std::filesystem::path> ignored = {};  // the other places
  bool is_ambiguous = false;                        // the chosen places contradict each other
};

/// Decides which of the `files` in `folder` are the student's solution. A documented place wins if
/// it holds any work: STAGE/starter/, starter/, or else the top folder, in each case ignoring any
/// folders that wrap all places. Otherwise, we take the other places that hold work. All paths are
/// relative to `folder`, except for `known`, which lists the starter's files.
PlaceChoice choose_place(const std::filesystem::path& folder,
                         std::vector<std::filesystem::path> files,
                         const std::vector<std::filesystem::path>& known, const StageFolder& stage);

}  // namespace octet::lab
