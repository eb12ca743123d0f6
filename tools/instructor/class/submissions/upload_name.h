#pragma once

#include <optional>
#include <string>

#include "tools/instructor/class/roster/identity.h"

namespace octet::classroom {

/// Canvas's ID of a file, which is higher for later uploads. Students can make it arbitrarily long,
/// so we compare the lengths and then the digits instead of converting it.
struct FileId {
  std::size_t length = 0;
  std::string digits = {};

  auto operator<=>(const FileId&) const = default;
};

/// Fields parsed from the name that Canvas or Moodle gives to an upload.
struct UploadName {
  std::string account = {};  // "Canvas user 12345", or "" if the download is anonymous
  Identity in_assignment = {};
  Identity in_course = {};  // without Moodle's number, which differs between assignments
  FileId file_id = {};
  bool is_text = false;  // she has typed a text or a link instead of uploading a file
  bool is_marked_late = false;
};

/// Returns nothing unless `name` follows the pattern of one of these platforms.
std::optional<UploadName> parse_upload_name(const std::string& name, bool is_folder);

}  // namespace octet::classroom
