#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "graders/catalog/catalog.h"
#include "tools/shared/grading/grader_run.h"

namespace octet::selftest {

/// A malicious submission that tries to gain unearned points or harm others. See graders/attacks/
/// for the catalogs and docs/teach/isolation.md for their format.
struct Attack {
  variants::Variant variant;    // patch against the reference
  std::string expected_report;  // text that the staff report must contain
  bool needs_sealing = false;   // succeeds if run inside the grader's process
  /// The part that the attack is submitted for, such as "6a". Empty if the attack just patches a
  /// function of part 2a.
  std::string part;
  std::map<std::string, std::string> files;  // extra files, with arbitrary names

  /// Returns the lines added to the reference.
  std::string code() const;
};

/// Describes what an attack gained, or returns "" if it was graded and scored zero.
std::string gain_of(const lab::GraderRun& ran);

/// Returns an error message unless the attack was both blocked and reported. `gained` describes any
/// gain, and `output` is everything visible to the staff or the student.
std::string find_error(const Attack& attack, const std::string& gained, const std::string& output);

/// Throws lab::Failure if the catalog cannot be read.
std::vector<Attack> read_attacks(const std::filesystem::path& catalog);

}  // namespace octet::selftest
