#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "tools/instructor/class/grading/grading.h"

namespace octet::classroom {

/// True if `folder` contains class results, which an instructor might store next to the
/// submissions.
bool has_results(const std::filesystem::path& folder);

/// Atomically replaces a file that only its owner may read, unless it already has these contents.
/// Throws std::system_error if the write fails, for example on a full disk.
void write_private(const std::filesystem::path& file, const std::string& text);

/// Like write_private() for JSON, substituting replacement characters for invalid UTF-8.
void replace_json(const std::filesystem::path& file, const nlohmann::json& json);

/// Returns a hash of `text` as forty hexadecimal digits.
std::string hex_digest(const std::string& text);

/// Returns nullopt if the file is missing or unreadable, in which case we grade again.
std::optional<AttemptResults> load_results(const std::filesystem::path& file, int safety_cap);

/// Content-addressed store for a class's results. Because each grade is keyed by the files
/// that can affect it and the grader version, an interrupted run can resume where it stopped and
/// will only grade new or changed work, whereas a new grader version invalidates every grade.
///
/// Feedback, which comes from a run of only the visible tests, is keyed by the student's own files
/// alone. It has to outlive an update, because we can't repeat that run after the hidden tests.
class ResultsFolder {
 public:
  /// Throws lab::Failure if `folder` is unwritable or contains anything other than this stage's
  /// results.
  ResultsFolder(std::filesystem::path folder, lab::StageFolder stage, bool is_sealed,
                std::string version = "");

  /// Returns the path of an attempt's grade file, relative to the folder.
  std::string name_of(const Attempt& attempt, const GradingOptions& options) const;

  /// Returns the attempt's complete results or, failing that, an upper bound that doesn't exceed
  /// the score of `options.rival`.
  std::optional<AttemptResults> find(const Attempt& attempt, const GradingOptions& options) const;
  void save(const Attempt& attempt, const GradingOptions& options,
            const AttemptResults& grade) const;

  void write(const std::filesystem::path& name, const std::string& text) const {
    write_private(folder_ / name, text);
  }

  /// Returns the contents of a file, or "" if it does not exist.
  std::string read(const std::filesystem::path& name) const;

  const std::filesystem::path& path() const { return folder_; }

 private:
  std::filesystem::path folder_;
  lab::StageFolder stage_;
  std::string kind_;     // file name prefix, such as "stage1-sealed"
  std::string version_;  // see grader_version()
};

}  // namespace octet::classroom
