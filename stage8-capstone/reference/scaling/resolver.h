#pragma once

#include <map>
#include <optional>
#include <string>

#include "stage8-capstone/api/scaling.h"

namespace octet::service {

/// Remembers the addresses of names. The proxy asks the name server when told so.
class Resolver {
 public:
  /// After a failure, asks again after this time.
  explicit Resolver(Clock::duration retry_interval);

  /// The addresses of a name; none if they are not known yet.
  Resolved resolve(const std::string& name, Clock::time_point now);

  /// The name server's answer, or nothing if it has not answered.
  void answered(const std::string& name, const std::optional<DnsAnswer>& answer,
                Clock::time_point now);

 private:
  struct Entry {
    std::vector<std::string> addresses;
    Clock::time_point refresh_at = Clock::time_point::min();
  };

  Clock::duration retry_interval_;
  std::map<std::string, Entry> names_;
};

}  // namespace octet::service
