#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/shared/submission/submission.h"

/// Finds what a student has handed in that no test will see. We don't try to recognize misplaced
/// work. Instead, a file counts as ungraded unless we know it to be one of these:
///
///   - code that we compile, or work on another stage in its starter/;
///   - a file that a release has given her, or an exact copy of code in either of these groups;
///   - her own tests or drills, a note, a hidden file, or a tool's output.
namespace octet::classroom {

struct SubmittedFile {
  std::filesystem::path path;  // relative to the submission
  std::string blob = {};       // git's hash of the contents, or "" for a link or a large file
};

/// True for a text, a picture or data, which can't be a solution.
bool is_note(const std::filesystem::path& file, const lab::StageFolder& stage);

/// Lists the files in a folder without following links.
std::vector<SubmittedFile> files_in_folder(const std::filesystem::path& folder);

/// Returns the first few ungraded paths, given what read_submission() has made of the files.
std::vector<std::string> ungraded_files(const std::vector<SubmittedFile>& files,
                                        const lab::Submission& submission,
                                        const lab::StageFolder& stage);

}  // namespace octet::classroom
