#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace octet::grading {

/// Counts how often a test gets into the rare situations that it is meant to exercise.
class Coverage {
 public:
  struct Situation {
    std::uint64_t hits = 0;
    std::string location = {};  // where the test has asked for it
  };

  void expect(std::string_view name, std::string location = {}) {
    if (!situations_.contains(name)) situations_.emplace(name, Situation{0, std::move(location)});
  }

  /// Has no effect unless the situation is expected.
  void hit(std::string_view name) {
    if (const auto found = situations_.find(name); found != situations_.end()) ++found->second.hits;
  }

  const std::map<std::string, Situation, std::less<>>& situations() const { return situations_; }

 private:
  std::map<std::string, Situation, std::less<>> situations_;
};

}  // namespace octet::grading
