#include "graders/stage2-clocks-rpc/queue/consumers.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/audit.h"
#include "runtime/describe.h"
#include "runtime/text/untrusted_text.h"
#include "stage2-clocks-rpc/api/solution.h"

namespace octet::queue::grader {
namespace {

/// Longer than a disk write but much shorter than the visibility timeout.
constexpr Duration settle_time = 5ms;

Description quoted(const std::string& body) {
  return body.size() > 40 ? fmt::format("{} bytes", body.size()) : quote(printable(body));
}

/// Returns the citation to append, which is empty if `why` already has one.
Citation rule_unless_in(const Violation& why, const Citation& rule) {
  return why.rules.empty() ? rule : Citation();
}

}  // namespace

Consumers::Consumers(sim::World& world, std::uint32_t max_deliveries, Duration timeout)
    : world_(world) {
  const Config config{.visibility_timeout = timeout, .max_deliveries = max_deliveries};
  world.add(id, [config] { return grading::audited<make_queue>(config); });
  world.listen<Output>(id, [this](const Output& output) {
    std::visit([this](const auto& content) { on_output(content); }, output);
  });
}

void Consumers::submit(const Input& input) {
  world_.input(id, input);
  world_.run_for(settle_time);
}

bool Consumers::enqueue(const std::string& body, std::uint64_t tag) {
  if (tag == 0) tag = ++last_tag_;
  submit(Enqueue{tag, body});
  if (accepted_.contains(tag)) return true;
  if (world_.is_up(id)) {
    world_.fail("an Enqueue is answered",
                describe("{} was enqueued and must be accepted, but the queue emitted no Accepted",
                         quoted(body)) +
                    cite("2h.1"));
  }
  return false;
}

std::optional<Delivery> Consumers::receive() {
  const std::uint64_t tag = ++last_tag_;
  submit(Receive{tag});
  const auto answer = answered_.find(tag);
  if (answer != answered_.end()) return answer->second;
  if (world_.is_up(id))
    world_.fail("a Receive is answered",
                "a Receive must be answered at once, but there was no answer" + cite("2h.2"));
  return std::nullopt;
}

void Consumers::acknowledge(std::uint64_t receipt) {
  submit(Acknowledge{receipt});
}

void Consumers::on_output(const Delivery& delivery) {
  if (delivery.receipt == 0)
    world_.fail("no receipt is 0",
                describe("a receipt must not be 0, but the queue delivered {} with receipt 0",
                         quoted(delivery.body)) +
                    cite("2h.3"));
  if (!receipts_.insert(delivery.receipt).second) {
    world_.fail("every delivery has its own receipt",
                fmt::format("every delivery needs its own receipt, but receipt {} was used twice",
                            delivery.receipt) +
                    cite("2h.3"));
  }
  answer(delivery.tag, delivery);
}

void Consumers::answer(std::uint64_t tag, std::optional<Delivery> delivery) {
  ++answers_;
  if (answered_.emplace(tag, std::move(delivery)).second) return;
  world_.fail("a Receive has one answer",
              fmt::format("a Receive must have one answer, but the one with tag {} has two", tag) +
                  cite("2h.2").as(FailureKind::safety));
}

Delivery Consumers::expect_delivery(const std::string& body, const Violation& why) {
  const auto delivery = receive();
  if (delivery && delivery->body == body) return *delivery;

  const Citation rules = cite("2h.1", "2h.2");
  world_.fail("the right message is delivered",
              delivery ? describe("a Receive must get {}, since ", quoted(body)) + why +
                             describe(", but it gets {}", quoted(delivery->body)) +
                             rule_unless_in(why, rules)
                       : "a Receive returned nothing" + rules +
                             describe(", but it must return {}, since ", quoted(body)) + why);
  return {};
}

void Consumers::expect_nothing(const Violation& why) {
  const auto delivery = receive();
  if (!delivery) return;
  world_.fail("hidden and removed messages are not delivered",
              "a Receive must get nothing, since " + why +
                  describe(", but it gets {}", quoted(delivery->body)) +
                  rule_unless_in(why, cite("2h.2").as(FailureKind::safety)));
}

void Consumers::expect_dead(const std::vector<std::string>& bodies, const Violation& why) {
  if (std::ranges::is_permutation(dead_, bodies)) return;
  world_.fail("the right messages are dead",
              fmt::format("the dead messages must be {}, since ", bodies) + why +
                  fmt::format(", but they are {}", dead_) + rule_unless_in(why, cite("2h.5")));
}

void Consumers::restart() {
  world_.run_for(max_write_delay + settle_time);
  world_.crash(id);
  world_.restart(id);
}

}  // namespace octet::queue::grader
