#pragma once

#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "tools/student/hints/symptoms.h"

namespace octet::hints {

/// Describes a mutant and how it fails, without revealing the code.
struct Mistake {
  std::string sentence;
  std::set<std::string> must_fail;      // tests that catch it, as verified by ./lab test mutants
  Symptoms symptoms = {};               // may be incomplete or out of date
  std::vector<std::string> rules = {};  // those that it violates

  /// Whether this mistake is known to fail the test.
  bool fails(const std::string& test) const;
};

/// Reads a stage's known mistakes from the released hints or else the mutant catalogs, throwing if
/// the files are malformed.
std::vector<Mistake> read_mistakes(const std::filesystem::path& stage);

/// The same, for only those that fail one of the `tests`. This is quicker.
std::vector<Mistake> read_mistakes(const std::filesystem::path& stage,
                                   const std::vector<std::string>& tests);

/// Writes the mistakes into a stage of a students' tree. We remove all mentions of tests that are
/// not in `tests`, and drop a mistake if that leaves its `must_fail` empty.
void release_mistakes(std::vector<Mistake> mistakes, const std::set<std::string>& tests,
                      const std::filesystem::path& stage);

}  // namespace octet::hints
