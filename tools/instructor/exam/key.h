#pragma once

#include <filesystem>
#include <string>
#include <vector>

/// Reads and writes an exam's key.yaml, which records who was dealt which bugs.
namespace octet::exam {

struct DealtBug {
  std::string folder;  // "bug-1"
  std::string part;    // "2c"
  std::string mutant;  // its name in the part's mutants.md

  /// The digests of the folder as it was dealt (dealt.h). Both are empty in a key from Octet 5.2,
  /// which therefore can't show whether a student has changed her folder.
  std::string dealt = {};
  std::string incident = {};
};

struct Hand {
  std::string student;
  std::vector<DealtBug> bugs = {};
  std::string where = {};  // such as "key.yaml:5"; set only by read_key()
};

/// Returns the hands in a key of this or any earlier version, sorted by student. Throws Failure if
/// the file is malformed or comes from a newer Octet.
std::vector<Hand> read_key(const std::filesystem::path& file);

/// Writes a key that only its owner can read.
void write_key(const std::filesystem::path& file, const std::vector<Hand>& hands);

}  // namespace octet::exam
