#pragma once

#include <filesystem>

namespace octet::classroom {

/// Stands for an attempt's ungraded files, which format 1 didn't record.
inline constexpr const char* unlisted_files = "files that an earlier version of Octet didn't list";

/// Checks that we understand every record in a term's results folder, and converts those of earlier
/// releases. Throws before changing anything if we don't, and can be repeated after a crash.
void migrate_records(const std::filesystem::path& results);

}  // namespace octet::classroom
