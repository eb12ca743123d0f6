#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "graders/harness/results/results.h"

namespace octet::grading {

/// Reports progress on stderr, using a live status line on a terminal and one line per completed
/// part otherwise.
class Progress {
 public:
  explicit Progress(const std::vector<RegisteredTest>& tests);
  ~Progress();  // clears the line

  void show(const RegisteredTest& started, std::uint64_t seed);
  void finish(const TestResult& result);

  /// Shows a report above the status line while the remaining tests run.
  void preview(const std::string& report);

  /// Makes room for the scorecard, if the terminal allows that.
  void erase_preview();

 private:
  bool terminal_;
  std::size_t total_;
  std::size_t done_ = 0;
  std::map<const Part*, int> remaining_;  // number of unfinished tests
  std::string status_;
  std::size_t preview_rows_ = 0;
};

}  // namespace octet::grading
