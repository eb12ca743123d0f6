#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace octet::grading {

/// Why a test failed, for programs. A field is empty if the failure does not name it.
struct Violation {
  std::string rule = {};      // of the part's page, "4b.3", or a section of its paper, "§5.4"
  std::string property = {};  // equal for simulated runs that fail in the same way
  std::vector<std::uint32_t> nodes = {};
  std::vector<std::string> values = {};
};

/// The rule that a text cites in brackets, as in "(4b.3)". If there are several, the first one.
std::string cited_rule(const std::string& text);

}  // namespace octet::grading
