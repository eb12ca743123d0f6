// Bounded model checking of all orders of events in a failover.
#include <algorithm>
#include <optional>

#include "graders/stage3-partitioning/single-leader/model.h"
#include "graders/stage3-partitioning/single-leader/replica_model.h"
#include "graders/stage3-partitioning/single-leader/replicas.h"
#include "graders/stage3-partitioning/verdicts/verdicts.h"

namespace octet::single_leader::grader {
namespace {

using model_checker::Snapshot;

bool leads_in(const Snapshot& at, NodeId id, std::uint64_t epoch) {
  const View* const view = at.view<View>(id);
  return view != nullptr && view->role == Role::leader && number(view->epoch) == epoch;
}

bool somebody_leads_in(const Snapshot& at, std::uint64_t epoch) {
  return std::ranges::any_of(at.nodes(), [&](NodeId id) { return leads_in(at, id, epoch); });
}

/// Sets the model's prefix to the shortest run that elects a leader in epoch 1, and returns that
/// leader.
NodeId start_with_a_leader(model_checker::Model& model) {
  std::optional<NodeId> leader;
  model_checker::Model election = model;
  election.allows = sim::Leniency::everything();
  election.goal("somebody leads in epoch 1", [&](const Snapshot& at) {
    for (const NodeId id : at.nodes()) {
      if (leads_in(at, id, /*epoch=*/1)) leader = id;
    }
    return leader.has_value();
  });

  const model_checker::Result result =
      model_checker::explore(election, {.max_states = 50'000, .until_goals = true});
  if (result.end != model_checker::Result::End::goals) {
    fail("the failover of epoch 1 must produce a leader, but no order of messages does" +
         cite("3c.10", "3c.12") + ": " + result.summary());
  }

  model.prefix = result.trace;
  return *leader;
}

/// Explores two replicas that compete for one epoch, one of which gets its FailOver twice.
void check_one_epoch() {
  const auto ids = ids_of_size(3);
  model_checker::Model model =
      three_replicas({given(ids[0], FailOver{Epoch{1}}), given(ids[1], FailOver{Epoch{1}}),
                      given(ids[0], FailOver{Epoch{1}})});
  model.max_crashes = 1;
  model.goal("somebody leads, and somebody is down", [](const Snapshot& at) {
    return somebody_leads_in(at, /*epoch=*/1) &&
           std::ranges::any_of(at.nodes(), [&](NodeId id) { return !at.is_up(id); });
  });
  check_model(model, /*max_states=*/60'000, cite("3c.12"));
}

/// Explores a write that races with the next failover.
void check_two_epochs() {
  const auto ids = ids_of_size(3);
  model_checker::Model model = three_replicas({given(ids[0], FailOver{Epoch{1}})});
  const NodeId leader = start_with_a_leader(model);
  const NodeId next = leader == ids[2] ? ids[1] : ids[2];

  model.inputs.push_back(given(leader, Submit{1, Put{"x", "1"}}));
  model.inputs.push_back(given(next, FailOver{Epoch{2}}));
  model.max_crashes = 1;
  model.goal("epoch 2 begins with the write", [](const Snapshot& at) {
    return std::ranges::any_of(at.nodes(), [&](NodeId id) {
      if (!leads_in(at, id, /*epoch=*/2)) return false;
      const auto has_write = [](const Entry& entry) { return entry.write.has_value(); };
      return std::ranges::any_of(at.view<View>(id)->log, has_write);
    });
  });
  check_model(model, /*max_states=*/60'000, cite("3c.12"));
}

GRADED_TEST(FailOver, ModelCheck, 3,
            "in every order of messages, timers and a crash, an epoch has at most one leader, "
            "which has every acknowledged write" +
                cite("3c.4", "3c.5")) {
  check_one_epoch();
  check_two_epochs();
}

}  // namespace
}  // namespace octet::single_leader::grader
