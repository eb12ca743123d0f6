#include "resolver.h"

namespace octet::service {

Resolver::Resolver(Clock::duration retry_interval) : retry_interval_(retry_interval) {}

/// Old addresses are better than none, so they are used until there are new ones.
Resolved Resolver::resolve(const std::string& name, Clock::time_point now) {
  Entry& known = names_[name];
  const bool should_query = now >= known.refresh_at;
  if (should_query) known.refresh_at = now + retry_interval_;  // one question at a time
  return {known.addresses, should_query};
}

void Resolver::answered(const std::string& name, const std::optional<DnsAnswer>& answer,
                        Clock::time_point now) {
  Entry& known = names_[name];
  if (!answer || answer->addresses.empty()) {
    known.refresh_at = now + retry_interval_;
    return;
  }
  known = {answer->addresses, now + answer->ttl};
}

}  // namespace octet::service
