#include "graders/harness/world/shadow_restart.h"

#include <map>
#include <memory>

#include "graders/harness/sandbox/report.h"
#include "runtime/check.h"
#include "runtime/describe.h"
#include "runtime/support/print_buffer.h"
#include "runtime/text/untrusted_text.h"
#include "runtime/type_erasure/invalid_record.h"

namespace octet::grading {
namespace {

struct Shadow {
  std::shared_ptr<AnyNode> node;
  std::vector<Bytes> records;     // what `node` started from
  std::uint64_t incarnation = 0;  // of the real node at the latest check
  std::uint64_t due = 0;          // value of World::handled() at which to check again
};

/// Starts the shadow from its records, and returns why that failed, or "".
std::string start_shadow(const sim::World& world, NodeId id, Shadow& shadow) try {
  const Duration now = world.now();
  const sim::InHandler here(report() != nullptr ? &report()->progress : nullptr, id.value,
                            now.count(), world.seed());
  const HandlerPrints discarded(nullptr);
  sim::Host host(id, id, {}, world.seed(), now);
  std::vector<AnyEffect> effects;
  if (shadow.node->start(shadow.records, host, effects)) return "";
  return invalid_record(*shadow.node, shadow.records);
} catch (const NotWritten&) {
  throw;
} catch (const std::exception& error) {
  return "start() fails: " + printable(error.what());
}

/// Spaces the checks further apart as the records grow, since each check replays all of them.
std::uint64_t handlers_between_checks(const std::vector<Bytes>& records) {
  std::uint64_t bytes = 0;
  for (const Bytes& record : records) bytes += record.size();
  return 1 + records.size() / 4 + bytes / 2'000;
}

}  // namespace

void check_shadow_restarts(sim::World& world, const std::vector<NodeId>& nodes, sim::Factory make,
                           ShadowCheck check) {
  auto check_all = [&world, nodes, make = std::move(make), check = std::move(check),
                    shadows = std::map<NodeId, Shadow>()]() mutable -> Violation {
    for (const NodeId id : nodes) {
      Shadow& shadow = shadows[id];
      if (world.handled(id) < shadow.due && world.incarnation(id) == shadow.incarnation) continue;
      if (!world.is_up(id) || !world.is_durable(id)) continue;

      std::vector<Bytes> records = world.durable_records(id);
      shadow.incarnation = world.incarnation(id);
      shadow.due = world.handled(id) + handlers_between_checks(records);

      if (!shadow.node || records != shadow.records) {
        shadow.node = make();
        shadow.records = std::move(records);
        if (const std::string why = start_shadow(world, id, shadow); !why.empty())
          return describe("if node {} crashed now, it could not restart: {}", id, why);
      }

      if (Violation problem = check(id, *shadow.node); !problem.empty()) return problem;
    }
    return "";
  };
  world.always("a node can recover at any time", std::move(check_all));
}

}  // namespace octet::grading
