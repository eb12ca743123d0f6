#pragma once

#include <optional>
#include <string>

#include "tools/instructor/class/roster/identity.h"

namespace octet::classroom {

/// Fields parsed from the name that Canvas or Moodle gives to an upload.
struct UploadName {
  std::string account = {};  // "Canvas user 12345", or "" if the download is anonymous
  Identity in_assignment = {};
  Identity in_course = {};   // without Moodle's number, which differs between assignments
  std::string file_id = {};  // padded with zeros, so that later uploads to Canvas sort last
  bool is_text = false;      // she has typed a text or a link instead of uploading a file
  bool is_marked_late = false;
};

/// Returns nothing unless `name` follows the pattern of one of these platforms.
std::optional<UploadName> parse_upload_name(const std::string& name, bool is_folder);

}  // namespace octet::classroom
