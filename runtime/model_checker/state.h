#pragma once

#include <cstdint>
#include <deque>
#include <span>
#include <string>
#include <vector>

#include "runtime/model_checker/ids.h"

namespace octet::model_checker {

/// One node's part of a state: the node itself, its timers, its disk and its outputs. An event
/// changes one host; other hosts only get messages from it.
struct Host {
  enum class Status : std::uint8_t { unstarted, up, down };

  bool is_up() const { return status == Status::up; }

  /// Drops the node's state, its timers and the answers that its application has not given yet.
  void crash();

  void set_timer(Id timer);
  void cancel_timer(Id timer);
  void add_answer(Id input);
  void take_answer(Id input);  // removes one of several equal ones

  Id index = 0;  // index in Model::nodes
  Status status = Status::unstarted;
  Id node = none;           // in NodeStates, while the host is up
  Id inputs_given = 0;      // how many of the model's inputs for this node it has got
  std::uint32_t clock = 0;  // what now() returns, in milliseconds
  std::vector<Id> timers;   // sorted, each once
  std::vector<Id> records;
  std::vector<Id> outputs;
  std::vector<Id> answers;  // inputs that its application will give, sorted
};

/// How many faults may still happen.
struct Budgets {
  std::uint8_t crashes = 0;
  std::uint8_t losses = 0;
  std::uint8_t duplicates = 0;
};

/// A state of the whole world, as ids: the host of each node, the messages in flight and the
/// budgets. Its fingerprint is always up to date.
class State {
 public:
  State() = default;
  State(std::vector<Id> hosts, Budgets budgets);

  Id host(Id index) const { return hosts_[index]; }
  std::span<const Id> hosts() const { return hosts_; }
  std::span<const Id> messages() const { return messages_; }  // sorted
  const Budgets& budgets() const { return budgets_; }
  const Fingerprint& fingerprint() const { return fingerprint_; }

  void set_host(Id index, Id host);
  void set_budgets(Budgets budgets);

  /// Does nothing when `max_copies` of the message are in flight already.
  void add_message(Id message, std::size_t max_copies);
  void remove_message(Id message);

 private:
  std::vector<Id> hosts_;
  std::vector<Id> messages_;
  Budgets budgets_;
  Fingerprint fingerprint_;
};

/// The states that the model checker has seen. Each costs 24 bytes for its fingerprint and the
/// transition that reached it first, and 8 to 16 bytes in the hash table. Fuller tables are slower,
/// since every probe is a cache miss.
class Visited {
 public:
  struct Known {
    Fingerprint fingerprint;
    Id parent = none;      // number of the state before it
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
  /// The slot of this fingerprint, or the free slot where it belongs.
  std::size_t slot_of(const Fingerprint& fingerprint) const;
  void grow();

  std::deque<Known> known_;
  std::vector<Id> slots_ = std::vector<Id>(1024, none);  // a power of two; open addressing
};

/// The queue of states whose transitions have not been taken yet, packed into words.
class Frontier {
 public:
  /// `number` is the state's number in Visited.
  void push(Id number, const State& state);
  Id pop(State& into);
  bool empty() const { return words_.empty(); }

 private:
  Id pop_word();

  std::deque<Id> words_;  // frees its memory while it is read
};

}  // namespace octet::model_checker
