#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/maintainer/selftest/check.h"

namespace octet::selftest {

/// Returns the name of an installed browser, or "" if there is none.
std::string find_browser();

/// Returns an empty page that passes `names` to its test script.
std::string index_of(const std::vector<std::string>& names);

/// Tests the pages in a folder by injecting scripts into them in a headless browser.
class Browser {
 public:
  /// Empties `folder`, in which the caller then puts the pages. `root` is the top of the tree.
  Browser(std::filesystem::path root, std::filesystem::path folder);

  std::filesystem::path file(const std::string& name) const { return folder_ / name; }

  /// Makes a copy of the page NAME.html that executes `script` when run_tests() opens it. A
  /// relative path starts in viewer/tests/.
  void add_test(const std::string& name, const std::filesystem::path& script = "diagram.js");

  /// Runs all tests in one browser, which takes seconds to start.
  Checks run_tests() const;

 private:
  std::string test_script(const std::filesystem::path& name) const;

  std::filesystem::path root_;
  std::filesystem::path folder_;
  std::vector<std::string> tests_;
};

}  // namespace octet::selftest
