#include "tools/instructor/class/submissions/upload_name.h"

#include <fmt/format.h>

#include <climits>
#include <regex>

namespace octet::classroom {

/// Canvas uses leeann_LATE_12345_678910_stage2, with the student's name and ID followed by a file
/// ID that changes on each attempt, or leeann_12345_link.html and leeann_12345_text.html for what
/// she has typed. Moodle uses "Ann Lee_12345_assignsubmission_file_", with onlinetext instead of
/// file for text entries. We take the first ID in the name because students control the rest.
std::optional<UploadName> parse_upload_name(const std::string& name, bool is_folder) {
  static const std::regex pattern(
      R"((.+?)(_LATE|_late)?_(\d+)_(?:(\d+)_.+|(link|text)\.html|assignsubmission_(file)?.*))");
  enum Group { full_name = 1, late_mark, student_id, canvas_file_id, canvas_text, moodle_file };
  std::smatch found;
  static const std::regex anonymous(R"((LATE_)?anon(_LATE)?_[A-Za-z0-9]{5}_\d+_.+)");
  if (!std::regex_match(name, found, pattern))
    return std::regex_match(name, anonymous) ? std::optional(UploadName()) : std::nullopt;

  const bool is_canvas = found[canvas_file_id].matched || found[canvas_text].matched;
  if (is_folder && is_canvas) return std::nullopt;  // Canvas exports only files

  const std::string id = found.str(student_id);
  const Identity canvas_user{.name = found.str(full_name), .canvas_id = id};
  const Identity participant{fmt::format("{} ({})", found.str(full_name), id)};

  return UploadName{.account = (is_canvas ? "Canvas user " : "Moodle participant ") + id,
                    .in_assignment = is_canvas ? canvas_user : participant,
                    .in_course = is_canvas ? canvas_user : Identity{found.str(full_name)},
                    .file_id = fmt::format("{:0>{}}", found.str(canvas_file_id), NAME_MAX),
                    .is_text = !found[canvas_file_id].matched && !found[moodle_file].matched,
                    .is_marked_late = found[late_mark].matched};
}

}  // namespace octet::classroom
