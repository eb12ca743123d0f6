#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/testing/graders/verdict.h"
#include "tools/testing/suite.h"
#include "tools/variants/catalogue.h"

namespace octet::selftest {

/// A variant and its results.
struct Trial {
  variants::Variant variant = {};
  Graded graded = {};
  std::vector<std::string> tests = {};  // to grade it with; "Suite.*" for a whole suite
  bool one_failure_is_enough = false;   // the tests run in their order, until one fails
};

/// Grades all trials with a program that holds their variants.
void grade(const Request& request, const std::filesystem::path& program,
           std::vector<Trial>& trials);

}  // namespace octet::selftest
