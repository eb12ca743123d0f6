#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <string_view>
#include <vector>

/// Defines the input to the linearizability checker.
namespace octet::checker {

/// Supported types of objects and their operations.
enum class Model : std::uint8_t {
  value,  // key or register: get, put, append, cas, read, write
  queue,  // FIFO queue, initially empty: enqueue, dequeue
  lock,   // initially free: acquire, release
};

/// Stands for the absence of a value, as opposed to "", in an object that starts_as_nil. No valid
/// UTF-8 contains this byte.
inline constexpr std::string_view nil = "\xff";

/// One operation on one object, which either returned or has an unknown outcome. In the latter
/// case, it can take effect at any time after its call, or never. Operations that definitely failed
/// are left out of the history.
struct Operation {
  enum class Kind : std::uint8_t {
    get,      // returns the value
    put,      // sets the value to `argument`
    append,   // adds `argument` to the end of the value
    cas,      // sets the value to `argument` if it was `expected` (compare and swap)
    read,     // synonym for get
    write,    // synonym for put
    enqueue,  // queue: adds `argument` at the end
    dequeue,  // takes the first value, or finds the queue empty
    acquire,  // lock: takes the lock, or finds it taken
    release,  // frees the lock, which the client has to hold
  };

  static constexpr std::size_t never = std::numeric_limits<std::size_t>::max();

  std::uint64_t client = 0;
  Kind kind = Kind::get;
  bool succeeded = true;         // whether a cas swapped, a dequeue got a value, or an acquire got
                                 // the lock; always true for the others
  std::size_t called = 0;        // position of its call in the order of all calls and returns
  std::size_t returned = never;  // position of its return; `never` if the outcome is unknown
  std::string_view argument = {};
  std::string_view expected = {};
  std::string_view result = {};  // of a get, read or dequeue
  std::size_t line = 0;          // its line in the file, or its event in the trace
  /// Whether a key or register is initially nil rather than "". An object's operations all agree.
  bool starts_as_nil = false;

  bool is_known() const { return returned != never; }
  bool may_succeed() const { return succeeded || !is_known(); }
  bool only_reads() const { return kind == Kind::get || kind == Kind::read; }
  bool only_writes() const { return kind == Kind::put || kind == Kind::write; }
  /// Whether it has an argument and no result.
  bool only_stores() const {
    return only_writes() || kind == Kind::append || kind == Kind::enqueue;
  }
};

/// History of one object. The strings that the operations point to must outlive it.
using Operations = std::vector<Operation>;

/// Returns the index of the last operation to return, or `operations.size()` if none did.
constexpr std::size_t last_to_return(const Operations& operations) {
  std::size_t last = operations.size();
  for (std::size_t i = 0; i < operations.size(); ++i) {
    if (!operations[i].is_known()) continue;
    if (last == operations.size() || operations[i].returned > operations[last].returned) last = i;
  }
  return last;
}

/// Returns true if the operations are interchangeable: legal in the same states and with the same
/// effect.
constexpr bool are_equal(const Operation& one, const Operation& other) {
  using Kind = Operation::Kind;
  if (one.kind != other.kind || one.argument != other.argument) return false;
  if (one.only_stores()) return true;
  if (one.kind >= Kind::acquire && one.client != other.client) return false;
  if (one.expected != other.expected || one.is_known() != other.is_known()) return false;
  return !one.is_known() || (one.succeeded == other.succeeded && one.result == other.result);
}

constexpr Model model_of(Operation::Kind kind) {
  using Kind = Operation::Kind;
  if (kind <= Kind::write) return Model::value;
  return kind <= Kind::dequeue ? Model::queue : Model::lock;
}

}  // namespace octet::checker
