#include <algorithm>
#include <iterator>
#include <vector>

#include "election/raft.h"

/// Membership changes. Adding or removing one server at a time ensures that any majority of the old
/// configuration overlaps any majority of the new one (dissertation, chapter 4).
namespace octet::raft {
namespace {

/// Number of catch-up rounds after which the leader gives up on a new server.
constexpr int max_rounds = 10;

/// Restarts replication from `match` + 1 if we are sending entries beyond that point. This can
/// happen when a delayed reply from an earlier attempt to add the server raises `match`. Without
/// the restart, we could discard all of the server's rejections as stale and never catch it up.
void resume_after_match(Progress& progress) {
  const Index probed = progress.window.empty() ? progress.next : progress.window.front();
  if (progress.match > Index{0} && probed > progress.match + 1) {
    progress.on_rejected(progress.match + 1);
  }
}

}  // namespace

void Raft::on(const ChangeMembers& change, Context& ctx) {
  std::vector<NodeId> different;
  std::ranges::set_symmetric_difference(members(), change.members, std::back_inserter(different));

  if (!may_change() || different.size() != 1 || change.members.empty()) {
    ctx.emit(ChangeRefused{change.members});
    return;
  }

  const NodeId server = different.front();
  if (members().contains(server)) {
    change_to(change.members, ctx);
    return;
  }

  learner_ = {.id = server, .goal = log_.last_index(), .begun = ctx.now()};
  followers_[server] = {.next = log_.last_index() + 1};
  send_entries(server, ctx);
  ctx.set_timer(LearnerTimeout{}, 2 * config_.election_timeout);
}

/// Returns whether a change can start now. Concurrent changes could produce disjoint majorities.
bool Raft::may_change() const {
  if (transferee_) return false;  // the log must not grow during a transfer
  // Until we have committed an entry in our own term, an earlier leader's uncommitted change could
  // survive on another server and compete with ours (Ongaro 2015).
  return role_ == Role::leader && !learner_ && is_change_committed() &&
         log_.term_at(commit_index_) == current_term_;
}

bool Raft::is_change_committed() const {
  return log_.last_change(log_.last_index()) <= commit_index_;
}

/// Returns whether an uncommitted change removed `server`, which must not be a member. We check
/// that it was a member before that change, because a restarted learner is also a non-member whose
/// log can end with a change that appears to be uncommitted.
bool Raft::is_being_removed(NodeId server) const {
  if (is_change_committed()) return false;
  return log_.members_at(log_.last_change(log_.last_index()) - 1).contains(server);
}

/// Appends a configuration, which takes effect immediately rather than when committed.
void Raft::change_to(const std::set<NodeId>& members, Context& ctx) {
  std::erase_if(followers_, [&](const auto& each) { return !members.contains(each.first); });
  append(command_of({.members = members}));
  replicate(ctx);
}

/// Promotes the learner once it has nearly caught up, because adding a lagging voter could stall
/// commits. Each round replicates the log as of the start of that round, and a round that finishes
/// within an election timeout shows that few entries remain (dissertation, §4.2.1).
void Raft::maybe_promote(NodeId server, Context& ctx) {
  if (!learner_ || learner_->id != server) return;

  ctx.set_timer(LearnerTimeout{}, 2 * config_.election_timeout);
  resume_after_match(followers_.at(server));
  if (followers_.at(server).match < learner_->goal) return;

  if (ctx.now() > learner_->begun + config_.election_timeout) {
    if (learner_->round == max_rounds) {
      reject_learner(ctx);
      return;
    }
    learner_ = {
        .id = server, .goal = log_.last_index(), .begun = ctx.now(), .round = learner_->round + 1};
    return;
  }

  std::set<NodeId> members = this->members();
  members.insert(server);
  learner_.reset();
  ctx.cancel_timer(LearnerTimeout{});
  change_to(members, ctx);
}

void Raft::on(const LearnerTimeout&, Context& ctx) {
  reject_learner(ctx);
}

void Raft::reject_learner(Context& ctx) {
  if (!learner_) return;
  std::set<NodeId> members = this->members();
  members.insert(learner_->id);
  followers_.erase(learner_->id);
  learner_.reset();
  ctx.emit(ChangeRefused{std::move(members)});
}

bool Raft::is_majority(const std::set<NodeId>& servers) const {
  const auto votes = std::ranges::count_if(
      members(), [&](const NodeId member) { return servers.contains(member); });
  return static_cast<std::size_t>(votes) >= majority();
}

}  // namespace octet::raft
