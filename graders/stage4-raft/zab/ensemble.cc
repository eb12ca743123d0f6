#include "graders/stage4-raft/zab/ensemble.h"

#include "graders/harness/world/audit.h"

namespace octet::zab::grader {

Ensemble::Ensemble(World& world, const Config& config)
    : CheckedLogCluster(world, config),
      epochs_(config.majority(),
              {.term = "epoch", .one_log = cite("4l.2"), .commit = cite("4l.3")}) {
  world.always("what the disks hold", [this] {
    for (auto& [id, known] : known_) {
      if (world_.is_up(id) && world_.is_durable(id)) known.durable = known.now;
    }
    return "";
  });
  watch<View>(grading::audited<make_zab, View>,
              [this](const StepOf<View>& step) { observe(step); });
}

bool Ensemble::holds(NodeId id, const Committed& committed) const {
  return has(known_.at(id).history, committed);
}

void Ensemble::observe(const StepOf<View>& step) {
  const View& now = step.view;
  Observed& known = known_[step.id];
  check_epochs(step, known);
  if (now.current_epoch > known.now.current)
    check_elected(step.id, now.current_epoch, "accepts the history of");

  known.now = {now.status.term, now.current_epoch};
  copy_changes(now.history, known.history);

  // Skip servers that have promised a later epoch, which might hold part of the new leader's
  // history.
  if (now.current_epoch == now.status.term) {
    report_violation(epochs_.join(step.id, now.current_epoch, now.history));
  }

  check_broadcast(step);
  report_violation(epochs_.check_commit_index(step.id, now.status.commit_index));
}

void Ensemble::check_epochs(const StepOf<View>& step, const Observed& known) {
  const bool starts = step.cause == AnyStep::Cause::start;
  const Epochs& before = starts ? known.durable : known.now;
  const Epochs now = {step.view.status.term, step.view.current_epoch};
  if (now.promised < before.promised || now.current < before.current) {
    report_violation(fmt::format("{} had promised epoch {} and accepted the history of epoch {}, "
                                 "but {} these epochs are {} and {}; neither may decrease",
                                 name(step.id), number(before.promised), number(before.current),
                                 starts ? "after its restart" : "now", number(now.promised),
                                 number(now.current)) +
                     cite("4l.1"));
  }

  if (now.current > now.promised) {
    report_violation(fmt::format("{} has the history of epoch {}, but has promised only epoch {}",
                                 name(step.id), number(now.current), number(now.promised)) +
                     cite("4l.1"));
  }
}

void Ensemble::check_broadcast(const StepOf<View>& step) {
  const Status& now = step.view.status;
  const bool leads = now.role == Role::leader;
  const Epoch newest = step.view.history.empty() ? Epoch{0} : step.view.history.back().term;
  const Epoch broadcast = leads ? now.term : newest;
  if ((leads || newest > Epoch{0}) && epochs_.members(broadcast) < majority()) {
    report_violation(
        fmt::format("{} {} epoch {}, although no majority has accepted the history of that epoch",
                    name(step.id), leads ? "broadcasts in" : "has a transaction of",
                    number(broadcast)) +
        cite("4l.3"));
    return;
  }

  if (!leads) return;
  check_leader_completeness(step.id, now.term, cite("4l.2"));
  if (number(now.commit_index) < epochs_.inherited(now.term)) {
    report_violation(fmt::format("{} broadcasts in epoch {}, but has delivered only {} of the {} "
                                 "transactions of earlier epochs in its history",
                                 name(step.id), number(now.term), number(now.commit_index),
                                 epochs_.inherited(now.term)) +
                     cite("4l.4"));
  }

  if (step.cause != AnyStep::Cause::input) return;
  Input input;
  decode(step.bytes, input);
  undelivered_[now.term].push_back(std::get<Propose>(input).command);
}

void Ensemble::on_output(NodeId id, const Bytes& bytes) {
  const std::size_t before = committed().size();
  LogCluster::on_output(id, bytes);
  if (committed().size() == before) return;

  const Committed& delivered = committed().back();
  std::deque<std::string>& undelivered = undelivered_[delivered.term];
  if (!undelivered.empty() && undelivered.front() == delivered.command) {
    undelivered.pop_front();
    return;
  }

  world_.fail("primary order",
              fmt::format("{} delivers {} out of order: the leader of that epoch accepted {} next",
                          name(id), entry_at(delivered),
                          undelivered.empty() ? "nothing" : in_quotes(undelivered.front())) +
                  cite("4l.4"));
}

}  // namespace octet::zab::grader
