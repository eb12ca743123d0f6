#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "tools/shared/project/project.h"

/// Determines which parts need to be compiled.
namespace octet::lab {

/// Returns the parts in `ids` whose suites could match one of `patterns` (such as "Election.*"),
/// where an empty list means no restriction. If every pattern starts with "My.", selects the
/// student's own tests instead.
std::vector<Part> select_parts(const StageFolder& stage, const std::vector<std::string>& ids,
                               const std::vector<std::string>& patterns = {});

/// Throws UsageError unless every id refers to one of the stage's parts.
void check_part_ids(const StageFolder& stage, const std::vector<std::string>& ids);

/// Whether select_parts() returned the student's own tests, which are always selected alone.
bool are_my_tests(const std::vector<Part>& parts);

/// Contents of the starter.digests files, computed from the current starter. Each part's digest
/// goes in the file next to the solution.h that declares the part's functions. The other
/// folders in which students write have digests too.
using Digests = std::map<std::filesystem::path, std::string>;
Digests starter_digests(const StageFolder& stage);

/// Returns the folders in which students write, such as "clocks" or "my-tests", that have files but
/// no matching digest.
std::vector<std::string> edited_folders(const StageFolder& stage);

/// Returns the parts whose own starter files differ from the recorded digest.
std::vector<Part> edited_parts(const StageFolder& stage);

/// Returns the parts that could earn points: the edited ones and those that extend them.
std::vector<Part> started_parts(const StageFolder& stage);

/// Returns a copy of the stage in which all parts but `parts` are marked as left out.
StageFolder with_only(const StageFolder& whole, std::vector<Part> parts);

}  // namespace octet::lab
