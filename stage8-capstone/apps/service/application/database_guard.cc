#include "stage8-capstone/apps/service/application/database_guard.h"

#include <algorithm>
#include <chrono>

#include "stage8-capstone/apps/service/parts.h"

namespace octet::service::demo {
namespace {

constexpr Clock::duration query_timeout = std::chrono::seconds(3);

}  // namespace

DatabaseGuard::DatabaseGuard() {
  if (breaker_part.is_written()) breaker_ = make_breaker({});
}

DatabaseGuard::Admission DatabaseGuard::admit(const CallContext& context) {
  const Clock::time_point now = Clock::now();
  if (now >= context.deadline) throw std::runtime_error("no time is left for this request");
  const std::optional<Ticket> ticket = breaker_ ? breaker_->admit(now) : Ticket();
  is_open_ = is_open_ || !ticket;
  if (!ticket) throw std::runtime_error("the database has failed too often; try again soon");
  return {.ticket = *ticket,
          .limit = std::min(context.deadline, now + query_timeout),
          .has_short_deadline = context.deadline < now + query_timeout};
}

/// A query that ended early because its client has a short deadline says nothing about the
/// database.
void DatabaseGuard::finish(const Admission& admission, bool has_failed, bool timed_out) {
  is_open_ = is_open_ && has_failed;
  if (!breaker_) return;
  const Outcome outcome = timed_out && admission.has_short_deadline ? Outcome::client_error
                          : has_failed                              ? Outcome::failure
                                                                    : Outcome::success;
  breaker_->finished(admission.ticket, outcome, Clock::now());
}

}  // namespace octet::service::demo
