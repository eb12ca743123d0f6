#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/shared/project/project.h"

namespace octet::release {

/// Scans the course repository's history up to `commit` for files that the ReleaseList marks as
/// secret, for solutions that no release has named, for starters that have been filled in, and for
/// lines from unreleased solutions in code, documents and SVG figures. Returns one message per
/// finding.
///
/// We ignore lines that also appear in the starter, api/ or a released solution, as well as the
/// history up to `known`, which students already have. Releases by other versions of Octet were
/// compared with the solutions of their time, so we check only their starters.
std::vector<std::string> find_leaks(const lab::Project& project,
                                    const std::filesystem::path& course, const std::string& commit,
                                    const std::string& known = "");

/// Like find_leaks(), but only for the commits that the next push would publish.
std::vector<std::string> find_unpushed_leaks(const lab::Project& project,
                                             const std::filesystem::path& course);

}  // namespace octet::release
