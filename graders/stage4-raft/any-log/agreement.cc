#include "graders/stage4-raft/any-log/agreement.h"

#include <algorithm>
#include <utility>

#include "graders/stage4-raft/text.h"
#include "runtime/describe.h"
#include "runtime/text/count_of.h"

namespace octet::raft::grader {

AgreementChecker::AgreementChecker(sim::World& world, std::vector<NodeId> servers,
                                   Citations citations, Holds holds)
    : world_(world),
      servers_(std::move(servers)),
      citations_(std::move(citations)),
      holds_(std::move(holds)) {}

void AgreementChecker::on_output(NodeId id, const NotLeader& refused) {
  const bool was_proposed = proposed_.contains(refused.command);
  if (proposed_[refused.command] == 0) {
    world_.fail("only proposals are refused, once each",
                describe("{} rejects {}, which was {}", name(id), in_quotes(refused.command),
                         was_proposed ? "already rejected" : "never proposed") +
                    citations_.refusal);
    return;
  }
  --proposed_[refused.command];
  check_proposed(id, refused.command);
}

void AgreementChecker::on_output(NodeId id, const Committed& committed, Term term) {
  const std::size_t position = committed_at(id);
  skip(id, position + 1);
  if (position >= committed_.size()) {
    add(id, committed, term);
    return;
  }

  const Committed& agreed = committed_[position];
  if (agreed == committed) return;

  const Commit& first = commits_[position];
  const Description conflict =
      about_entry(id, committed.index) +
      describe("{} applies {} as command number {}, but {} applied {}", name(id),
               entry_at(committed), position + 1, name(first.by), entry_at(agreed));
  world_.fail("state machine safety",
              conflict + citations_.agreement + witnessed_by({first.step, world_.latest_step()}));
}

void AgreementChecker::add(NodeId id, const Committed& committed, Term term) {
  committed_.push_back(committed);
  commits_.push_back({id, term, world_.latest_step()});

  if (!is_on_majority(committed)) {
    world_.fail(
        "committed entries are on a majority",
        about_entry(id, committed.index) +
            describe(
                "{} commits {}, but fewer than a majority of the servers have it at that index",
                name(id), entry_at(committed)) +
            citations_.majority);
  }

  ++commit_counts_[committed.command];
  check_proposed(id, committed.command);
}

void AgreementChecker::check_proposed(NodeId id, const std::string& command) {
  const bool was_proposed = proposed_.contains(command);
  if (commit_counts_[command] <= proposed_[command]) return;

  Violation earlier;
  for (std::size_t position = 0; position < committed_.size(); ++position) {
    const std::uint64_t step = commits_[position].step;
    if (committed_[position].command == command && step != world_.latest_step())
      earlier += witnessed_by({step});
  }

  Violation violation = describe("{} is committed {} (detected at {}), but was proposed only {}",
                                 in_quotes(command), count_of(commit_counts_[command], "time"),
                                 name(id), count_of(proposed_[command], "time")) +
                        citations_.agreement + ", not counting rejected proposals" +
                        citations_.refusal;
  if (proposed_[command] == 0) {
    violation = grading::about({id}) + in_quotes(command) + " is committed" + citations_.agreement +
                (was_proposed ? ", but was also rejected" : ", but was never proposed") +
                citations_.refusal;
  }
  world_.fail("only proposals are committed, once each",
              violation + earlier + witnessed_by({world_.latest_step()}));
}

const AgreementChecker::Commit& AgreementChecker::commit_of(const Committed& committed) const {
  const auto found = std::ranges::find(committed_, committed);
  return commits_.at(static_cast<std::size_t>(found - committed_.begin()));
}

std::size_t AgreementChecker::committed_at(NodeId id) const {
  const auto reported = reported_.find(id);
  return reported != reported_.end() && reported->second.incarnation == world_.incarnation(id)
             ? reported->second.commands
             : 0;
}

bool AgreementChecker::is_on_majority(const Committed& committed) const {
  if (!has_fixed_members_) return true;
  const auto holds = [&](NodeId id) { return holds_(id, committed); };
  return static_cast<std::size_t>(std::ranges::count_if(servers_, holds)) > servers_.size() / 2;
}

std::optional<Committed> AgreementChecker::first_missing(
    Term term, const std::function<bool(const Committed&)>& in_its_log) const {
  for (std::size_t position = 0; position < committed_.size(); ++position) {
    if (commits_[position].term <= term && !in_its_log(committed_[position]))
      return committed_[position];
  }
  return std::nullopt;
}

}  // namespace octet::raft::grader
