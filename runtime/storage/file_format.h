#pragma once

#include <filesystem>
#include <string>
#include <string_view>

namespace octet {

/// A versioned format of stored data, which a file announces in its first line: "octet ledger 1".
struct FileFormat {
  std::string name;
  int version = 1;          // the version that we write, and the latest that we can read
  std::string detail = {};  // optional last words of the line, such as a node's protocol

  /// The first line of a file, including the line break.
  std::string header() const;

  /// Returns the version that `contents` announce, or 0 if they don't begin with this format's
  /// name. Throws a DiskError that names `file` if the version is newer than ours.
  int version_of(std::string_view contents, const std::filesystem::path& file) const;
};

/// Creates `folder` if necessary, and records the version of its layout in the file `format`.
/// Throws DiskError, without changing anything, if that file announces any other layout.
void claim_folder(const std::filesystem::path& folder, const FileFormat& layout);

}  // namespace octet
