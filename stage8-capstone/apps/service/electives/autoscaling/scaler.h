#pragma once

#include <memory>
#include <optional>
#include <string>

#include "stage8-capstone/api/solution.h"
#include "stage8-capstone/apps/service/dashboard/scraper.h"

namespace octet::service::app {

/// Lets the student's autoscaler (part 8h) decide how many frontends there should be.
class Scaler {
 public:
  bool is_on() const { return is_on_; }
  void set_on(bool is_on);

  /// Reports the frontends' load, and returns the dashboard's action that adds or removes one of
  /// them, if any. An exception in the autoscaler turns scaling off.
  std::optional<std::string> next_action(const Fleet& fleet, const Scraper& scraper);

  /// Why scaling has turned itself off, or an empty string.
  const std::string& problem() const { return problem_; }

 private:
  bool is_on_ = false;
  std::unique_ptr<AnyAutoscaler> autoscaler_;
  std::string problem_;
};

}  // namespace octet::service::app
