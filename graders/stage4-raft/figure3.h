#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "runtime/sim/world.h"
#include "stage4-raft/api/raft.h"

namespace octet::raft::trial {

/// Checks the properties of Figure 3, and some that follow from them, after every event. A
/// violation fails the world. Remembers the last View of each server.
class Figure3 {
 public:
  /// Watches these servers. They must be in the world already.
  Figure3(sim::World& world, std::vector<NodeId> servers);
  Figure3(const Figure3&) = delete;
  Figure3& operator=(const Figure3&) = delete;

  /// A server reports a command as Committed.
  void hear(NodeId id, const Committed& committed);

  /// A snapshot gives the application of a server its state after this number of commands.
  void skip(NodeId id, std::size_t commands) { known(id).told = commands; }

  /// From now on nobody knows which servers are a majority, so no property depends on that.
  void let_members_change() { has_fixed_members_ = false; }
  bool has_fixed_members() const { return has_fixed_members_; }

  /// All committed commands, in log order.
  const std::vector<Committed>& committed() const { return committed_; }

  /// How many commands this server has reported as Committed, or skipped, in its current life.
  std::size_t committed_at(NodeId id) const;

  /// All leaders so far, by term.
  const std::map<Term, NodeId>& leaders() const { return leaders_; }

 private:
  /// The last View of a server. It stays while the server is down.
  struct Known {
    std::uint64_t life = 0;
    std::uint64_t handled = 0;
    bool is_new = true;  // no View of this life yet
    Role role = Role::follower;
    Term term{};
    std::optional<NodeId> voted_for = {};
    Index first{};
    Index commit_index{};
    std::vector<Entry> log = {};
    std::size_t told = 0;
  };

  /// An entry that was seen in a log, and the term of the entry before it.
  struct Seen {
    NodeId at;
    Entry entry;
    std::optional<Term> before;
  };

  Known& known(NodeId id);
  std::string look();
  std::string look_at(NodeId id);
  void take_over(Known& known, const View& view, std::size_t same);

  // Each returns what is wrong with the new View of the server, or "". The first `same` entries of
  // its log have not changed.
  std::string wrong_term(NodeId id, const Known& known, const View& now) const;
  std::string wrong_vote(NodeId id, const Known& known, const View& now) const;
  std::string wrong_commit_index(NodeId id, const Known& known, const View& now) const;
  std::string wrong_change_of_log(NodeId id, const Known& known, const View& now,
                                  std::size_t same) const;
  std::string wrong_order(NodeId id, const View& now, std::size_t from) const;
  std::string wrong_leader(NodeId id, const View& now);
  std::string wrong_match(NodeId id, const View& now, std::size_t same);

  std::optional<Term> committed_term_at(Index index) const;
  static bool has(const View& view, const Committed& committed);
  bool is_on_majority(const Committed& committed) const;

  sim::World& world_;
  std::map<NodeId, Known> servers_;
  std::map<Term, NodeId> leaders_;
  std::map<std::pair<Index, Term>, Seen> seen_;
  bool has_fixed_members_ = true;
  std::vector<Committed> committed_;
  /// For each committed command, the term of the server that reported it first. A leader of an
  /// earlier term may have been elected before the commit, so it need not have the entry.
  std::vector<Term> committed_in_;
};

}  // namespace octet::raft::trial
