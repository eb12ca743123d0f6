#pragma once

#include <cstdint>
#include <deque>
#include <span>
#include <string>
#include <vector>

#include "runtime/model_checker/ids.h"

namespace octet::model_checker {

/// One node's share of a state, including timers, disk and outputs. Each event modifies at most one
/// host and affects the others only through messages.
struct Host {
  enum class Status : std::uint8_t { unstarted, up, down };

  bool is_up() const { return status == Status::up; }

  /// Discards the node's memory, timers and pending application responses.
  void crash();

  void set_timer(Id timer);
  void cancel_timer(Id timer);
  void add_answer(Id input);
  void take_answer(Id input);  // removes a single occurrence

  Id index = 0;  // index in Model::nodes
  Status status = Status::unstarted;
  Id node = none;              // id in NodeStates; `none` unless the host is up
  Id inputs_given = 0;         // number of this node's scripted inputs consumed so far
  bool has_open_call = false;  // see Model::clients
  std::uint32_t clock = 0;     // what now() returns, in milliseconds
  std::vector<Id> timers;      // sorted and unique
  std::vector<Id> records;
  std::vector<Id> outputs;
  std::vector<Id> answers;  // pending application responses, sorted
};

/// Remaining number of faults of each kind.
struct Budgets {
  std::uint8_t crashes = 0;
  std::uint8_t losses = 0;
  std::uint8_t duplicates = 0;
};

/// Global state, consisting of interned hosts, in-flight messages and fault budgets. The
/// fingerprint is maintained incrementally.
class State {
 public:
  State() = default;
  State(std::vector<Id> hosts, Budgets budgets);

  Id host(Id index) const { return hosts_[index]; }
  std::span<const Id> hosts() const { return hosts_; }
  std::span<const Id> messages() const { return messages_; }  // sorted
  const Budgets& budgets() const { return budgets_; }
  Id history() const { return history_; }  // in Catalog::histories, or `none` while it is empty
  const Fingerprint& fingerprint() const { return fingerprint_; }

  void set_host(Id index, Id host);
  void set_budgets(Budgets budgets);
  void set_history(Id history);

  /// Has no effect if `max_copies` of the message are already in flight.
  void add_message(Id message, std::size_t max_copies);
  void remove_message(Id message);

 private:
  std::vector<Id> hosts_;
  std::vector<Id> messages_;
  Budgets budgets_;
  Id history_ = none;
  Fingerprint fingerprint_;
};

/// Set of visited states. Each costs 24 bytes for the fingerprint and parent link, plus 16 to 32
/// bytes in the hash table, whose load factor we keep low because every probe is a cache miss.
class Visited {
 public:
  struct Known {
    Fingerprint fingerprint;
    Id parent = none;      // number of the predecessor state
    Id transition = none;  // index among the parent's transitions
  };
  struct Found {
    Id number;  // states are numbered from 0
    bool is_new;
  };

  Found insert(const Known& state);
  bool contains(const Fingerprint& fingerprint) const;
  const Known& operator[](Id number) const { return known_[number]; }

 private:
  /// Returns the slot containing the fingerprint, or the free slot where it belongs.
  std::size_t slot_of(const Fingerprint& fingerprint) const;
  void grow();

  /// With a part of the fingerprint at hand, we rarely have to fetch a state that doesn't match.
  struct Slot {
    Id number = none;
    std::uint32_t tag = 0;
  };

  std::deque<Known> known_;
  /// Open-addressing hash table of state numbers, whose size is a power of two.
  std::vector<Slot> slots_ = std::vector<Slot>(1024);
};

/// FIFO queue of states waiting to be expanded, packed into words to save memory.
class Frontier {
 public:
  /// `number` is the state's number in Visited.
  void push(Id number, const State& state);
  Id pop(State& into);
  bool empty() const { return words_.empty(); }

 private:
  Id pop_word();

  std::deque<Id> words_;  // releases memory as states are popped
};

}  // namespace octet::model_checker
