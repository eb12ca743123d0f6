#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <system_error>

#include "runtime/descriptor.h"

namespace octet::classroom {

/// True if the file's extension indicates a zip or tar archive.
bool is_archive(const std::filesystem::path& file);

/// Strips the archive extension, returning "ann" for both ann.zip and ann.tar.gz.
std::string name_of_archive(const std::filesystem::path& file);

/// True for errors that the file names in an archive can cause, as opposed to machine faults.
bool is_path_error(const std::error_code& error);

/// Remaining extraction budget for a submission, which protects us from zip bombs (a 40 kB archive
/// can expand to terabytes).
struct Quota {
  std::uintmax_t bytes = 200'000'000;
  int files = 20'000;
  std::uintmax_t read = 20'000'000'000;  // bytes scanned, including skipped files
};

/// Extracts the regular files of `archive`, which can be a pipe, without ever writing outside
/// `folder`. Build artifacts and unusable paths are skipped, and oversized files are truncated just
/// past the size that read_submission() will reject. Deducts the work from `quota`, and throws
/// lab::Failure if the quota runs out or the archive is corrupt.
void unpack_archive(const Descriptor& archive, const std::filesystem::path& folder, Quota& quota);

}  // namespace octet::classroom
