#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/instructor/class/roster/identity.h"
#include "tools/student/plan/timestamp.h"

namespace octet::classroom {

/// Gradescope's metadata for one submission.
struct ExportedSubmission {
  std::vector<Identity> students;
  std::optional<plan::Timestamp> time;
};

/// Parses an export's submission_metadata.yml into a map keyed by submission folder. Returns an
/// empty map if the file doesn't exist, and throws lab::Failure if it is malformed.
std::map<std::string, ExportedSubmission> read_gradescope_export(
    const std::filesystem::path& folder);

}  // namespace octet::classroom
