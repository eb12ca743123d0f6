#include "graders/stage4-raft/figure3.h"

#include <algorithm>
#include <iterator>

#include "graders/stage4-raft/text.h"
#include "runtime/describe.h"
#include "runtime/text/count_of.h"

namespace octet::raft::grader {
namespace {

/// Returns the length of the longest common prefix of two logs.
std::size_t common_length(std::span<const Entry> one, std::span<const Entry> other) {
  const auto differ = std::ranges::mismatch(one, other);
  return static_cast<std::size_t>(differ.in1 - one.begin());
}

/// Says where two commands differ, if they look the same once to_string() has shortened them.
std::string hidden_difference(const Entry& one, const Entry& other) {
  if (to_string(one) != to_string(other)) return "";
  const auto differ = std::ranges::mismatch(one.command, other.command).in1;
  return ", which differ after " +
         count_of(static_cast<std::size_t>(differ - one.command.begin()), "byte");
}

}  // namespace

Figure3Checker::Figure3Checker(sim::World& world, std::vector<NodeId> servers,
                               const AgreementChecker& agreement, std::size_t min_votes)
    : world_(world), agreement_(agreement), min_votes_(min_votes) {
  for (const NodeId id : servers) servers_[id];
  world.always("the properties of Figure 3", [this] { return check(); });
}

View Figure3Checker::view(NodeId id) const {
  if (world_.is_up(id)) return world_.view<View>(id);
  const Observed& last = servers_.at(id);
  return {last.role, last.term, last.voted_for, last.first, last.log, last.commit_index};
}

Figure3Checker::Observed& Figure3Checker::known(NodeId id) {
  Observed& known = servers_.at(id);
  if (known.incarnation != world_.incarnation(id)) {
    known.incarnation = world_.incarnation(id);
    known.is_new = true;
  }
  return known;
}

Violation Figure3Checker::check() {
  for (const auto& [id, server] : servers_) {
    if (!world_.is_up(id) || world_.handled(id) == server.handled) continue;
    if (Violation violation = check_node(id); !violation.empty()) return violation;
  }
  return "";
}

Violation Figure3Checker::check_node(NodeId id) {
  Observed& known = this->known(id);
  known.handled = world_.handled(id);
  const View now = world_.view<View>(id);
  const std::size_t common_prefix =
      known.first == now.first ? common_length(known.log, now.log) : std::size_t{0};

  if (Violation wrong = check_term(id, known, now); !wrong.empty()) return wrong;
  if (Violation wrong = check_truncation(id, known, now, common_prefix); !wrong.empty())
    return wrong;
  if (Violation wrong = check_commit_index(id, known, now); !wrong.empty()) return wrong;
  if (Violation wrong = check_leader(id, now); !wrong.empty()) return wrong;
  if (Violation wrong = check_first_index(id, now); !wrong.empty()) return wrong;

  const bool has_restarted = known.is_new;
  update(known, now, common_prefix);

  // Check that a restart has not lost a committed entry. Looking for the last one is enough,
  // because Log Matching then implies all earlier ones.
  const std::vector<Committed>& committed = agreement_.committed();
  const bool is_lost = has_restarted && !committed.empty() && !has(now, committed.back()) &&
                       !agreement_.is_on_majority(committed.back());
  if (is_lost) return lost_on_disk(id, committed.back());

  Violation violation = check_log_matching(id, now, common_prefix);
  if (violation.empty() || !has_restarted) return violation;
  return name(id) + " restarted with an impossible log" + cite("4c.2", "4c.3") + ": " + violation;
}

void Figure3Checker::update(Observed& known, const View& view, std::size_t common_prefix) {
  known.voted_for = view.voted_for;
  known.is_new = false;
  known.role = view.role;
  if (known.term != view.term) known.senders.clear();
  known.term = view.term;
  known.commit_index = view.commit_index;
  known.first = view.first;

  known.log.resize(common_prefix);
  std::ranges::copy(view.log.subspan(common_prefix), std::back_inserter(known.log));
}

Violation Figure3Checker::lost_on_disk(NodeId id, const Committed& committed) const {
  return along_with(
      agreement_.commit_of(committed).step,
      about_entry(id, committed.index) +
          describe(
              "{} restarted without {}, which is committed, and now fewer than a majority of the "
              "servers have it",
              name(id), entry_at(committed)) +
          cite("4c.1", "4c.3").see("Figure 2"));
}

/// Detects reports that count entries from 0. The first command then has index 0, or the index of a
/// leader's empty entry.
Violation Figure3Checker::check_first_index(NodeId id, const View& now) const {
  if (agreement_.committed().empty()) return "";
  const Committed& first = agreement_.committed().front();

  if (first.index == Index{0}) {
    return describe("{} is reported as committed, but no log starts below index 1",
                    entry_at(first)) +
           cite("4b.4") + witnessed_by({agreement_.commit_of(first).step});
  }

  const bool is_in_log = first.index >= now.first && has(now, first);
  if (!is_in_log || !now.log[first.index - now.first].command.empty()) return "";
  return along_with(
      agreement_.commit_of(first).step,
      about_entry(id, first.index) +
          describe("{} is reported as committed, but {} has an empty entry at that index",
                   entry_at(first), name(id)) +
          cite("4b.4"));
}

Violation Figure3Checker::check_term(NodeId id, const Observed& known, const View& now) const {
  if (!known.is_new && now.term < known.term) {
    return about_field(id, "term") +
           describe("terms never decrease, but {} went back from term {} to term {}", name(id),
                    number(known.term), number(now.term)) +
           cite("4a.2").see("§5.1");
  }
  if (!now.log.empty() && now.log.back().term > now.term) {
    return about_field(id, "term") + about_entry(id, now.first + now.log.size() - 1) +
           describe("{} is in term {}, but its last log entry is of the later term {}", name(id),
                    number(now.term), number(now.log.back().term)) +
           cite("4a.2").see("§5.1");
  }
  return "";
}

Violation Figure3Checker::check_commit_index(NodeId id, const Observed& known,
                                             const View& now) const {
  if (!known.is_new && now.commit_index < known.commit_index) {
    return about_field(id, "commit_index") +
           describe("the commit index never decreases, but that of {} went back from {} to {}",
                    name(id), number(known.commit_index), number(now.commit_index)) +
           cite("4b.5").see("Figure 2");
  }
  if (now.commit_index >= now.first + now.log.size()) {
    return about_field(id, "commit_index") + about_field(id, "log") +
           describe("the commit index of {} is {}, which is past the end of its log", name(id),
                    number(now.commit_index)) +
           cite("4b.5");
  }
  return "";
}

Violation Figure3Checker::check_truncation(NodeId id, const Observed& known, const View& now,
                                           std::size_t common_prefix) const {
  if (known.is_new || known.first != now.first) return "";
  if (common_prefix == known.log.size()) return check_term_order(id, now, common_prefix);

  const Index index = known.first + common_prefix;
  const auto entry = [&] {
    return about_entry(id, index) +
           describe("{} at index {}", to_string(known.log[common_prefix]), number(index));
  };
  if (index <= known.commit_index) {
    return describe("{} removed {} from its log, although its commit index was {}", name(id),
                    entry(), number(known.commit_index)) +
           about_field(id, "commit_index") + cite("4b.2").see("§5.4");
  }

  const bool has_led = known.role == Role::leader && now.role == Role::leader;
  if (has_led && known.term == now.term) {
    return describe("{} leads in term {} and removed {} from its own log", name(id),
                    number(now.term), entry()) +
           cite("4b.1").see("Leader Append-Only, §5.3");
  }
  return check_term_order(id, now, common_prefix);
}

/// Checks that terms never decrease along the log, which holds because a leader never has entries
/// from a term later than its own. Positions before `from` have already been checked.
Violation Figure3Checker::check_term_order(NodeId id, const View& now, std::size_t from) const {
  for (std::size_t at = std::max<std::size_t>(from, 1); at < now.log.size(); ++at) {
    if (now.log[at - 1].term <= now.log[at].term) continue;
    return about_entry(id, now.first + at) + about_entry(id, now.first + at - 1) +
           describe(
               "terms never decrease along a log, but {} has {} at index {} after an entry of term "
               "{}",
               name(id), to_string(now.log[at]), number(now.first + at),
               number(now.log[at - 1].term)) +
           cite("4b.2").see("§5.3");
  }
  return "";
}

Violation Figure3Checker::check_leader(NodeId id, const View& now) {
  if (now.role != Role::leader) return "";

  const auto [leader, is_new] = leaders_.emplace(now.term, id);
  if (leader->second != id) {
    return along_with(elections_.at(now.term),
                      describe("{} and {} both lead in term {}", name(leader->second), name(id),
                               number(now.term)) +
                          cite("4a.1").see("Election Safety, §5.2"));
  }

  if (!is_new) return "";
  elections_[now.term] = world_.latest_step();
  const auto missing =
      agreement_.first_missing(now.term, [&](const Committed& each) { return has(now, each); });
  if (!missing) return check_voters(id, now);

  const AgreementChecker::Commit& commit = agreement_.commit_of(*missing);
  return along_with(commit.step, about_entry(id, missing->index) +
                                     describe("{} leads in term {}, but its log lacks {}, which {} "
                                              "reported as committed in term {}",
                                              name(id), number(now.term), entry_at(*missing),
                                              name(commit.by), number(commit.term)) +
                                     cite("4b.3").see("Leader Completeness, §5.4"));
}

/// Names an earlier event as a witness of the violation, in addition to the current one.
Violation Figure3Checker::along_with(std::uint64_t earlier_step, Violation violation) const {
  return std::move(violation) + witnessed_by({earlier_step, world_.latest_step()});
}

/// Checks that a new leader and the servers that it has heard from in its term form a majority. We
/// count delivered messages instead of trusting the role that the solution reports in its View.
Violation Figure3Checker::check_voters(NodeId id, const View& now) const {
  const Observed& known = servers_.at(id);
  const std::size_t others =
      known.term == now.term ? known.senders.size() - known.senders.count(id) : 0;
  if (others + 1 >= min_votes_ || !agreement_.has_fixed_members()) return "";
  return about_field(id, "role") + about_field(id, "term") +
         describe(
             "{} became leader of term {} after hearing from only {}, which is too few for a "
             "majority",
             name(id), number(now.term), count_of(others, "other server")) +
         cite("4a.4").see("§5.2");
}

/// Checks that any two entries with the same index and term are equal and follow entries with the
/// same term. By induction, the two logs are identical up to that point.
Violation Figure3Checker::check_log_matching(NodeId id, const View& now,
                                             std::size_t common_prefix) {
  // We skip single-server clusters, where a crash can legitimately lead to reusing a term.
  if (servers_.size() == 1) return "";
  for (std::size_t at = common_prefix; at < now.log.size(); ++at) {
    const Entry& entry = now.log[at];
    const Index index = now.first + at;

    const auto before =
        at == 0 ? committed_term_at(index - 1) : std::optional(now.log[at - 1].term);
    Seen& seen = seen_.try_emplace({index, entry.term}, Seen{id, entry, before}).first->second;
    if (!seen.before) seen.before = before;
    if (seen.entry == entry && (!before || before == seen.before)) continue;

    if (seen.entry != entry) {
      return about_entry(id, index) + about_entry(seen.at, index) +
             describe(
                 "entries with the same index and term must be equal, but at index {}, {} had {} "
                 "and {} has {}{}",
                 number(index), name(seen.at), to_string(seen.entry), name(id), to_string(entry),
                 hidden_difference(entry, seen.entry)) +
             cite("4b.2").see("Log Matching, §5.3");
    }

    return about_entry(id, index) + about_entry(id, index - 1) + about_entry(seen.at, index - 1) +
           describe(
               "{} has an entry of term {} at index {}, where {} had one of term {}; the two logs "
               "must match there, because both have {} at index {}",
               name(id), number(*before), number(index - 1),
               seen.at == id ? "its earlier log" : name(seen.at), number(*seen.before),
               to_string(entry), number(index)) +
           cite("4b.2").see("Log Matching, §5.3");
  }
  return "";
}

/// Returns the term of the command committed at `index`, if any.
std::optional<Term> Figure3Checker::committed_term_at(Index index) const {
  const std::vector<Committed>& committed = agreement_.committed();
  const auto found = std::ranges::lower_bound(committed, index, {}, &Committed::index);
  if (found == committed.end() || found->index != index) return std::nullopt;
  return found->term;
}

bool Figure3Checker::has(const View& view, const Committed& committed) {
  if (committed.index < view.first) return true;
  const std::size_t at = committed.index - view.first;
  return at < view.log.size() && view.log[at].term == committed.term;
}

}  // namespace octet::raft::grader
