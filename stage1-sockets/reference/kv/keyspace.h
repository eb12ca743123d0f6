#pragma once

#include <cstddef>
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "runtime/clock.h"

namespace octet::sockets {

/// The keys, their values and their expiry times. A key does not exist for any of these functions
/// once `now` has reached its expiry time. No timer is needed: the caller says what time it is.
class Keyspace {
 public:
  using Time = Clock::time_point;
  static constexpr Time never = Time::max();

  Keyspace();

  /// Returns the value of a key, or nullptr if there is no such key. The caller may change the
  /// value in place; its expiry time stays. The pointer is valid until the next call that changes
  /// keys.
  std::string* find(std::string_view key, Time now);

  /// Returns when a key expires: `never` if it has no expiry time or does not exist.
  Time expiry(std::string_view key, Time now) const;

  /// Stores a value and its expiry time. Both replace the old ones.
  void set(std::string_view key, std::string_view value, Time expiry, Time now);

  /// Changes the expiry time of a key. If `expiry` is not after `now`, the key is deleted. Returns
  /// false if there is no such key.
  bool expire(std::string_view key, Time expiry, Time now);

  /// Deletes a key. Returns false if there is no such key.
  bool erase(std::string_view key, Time now);

  /// Returns the number of keys that exist.
  std::size_t size(Time now);

  /// Deletes all keys.
  void clear();

 private:
  struct Entry {
    std::string value;
    Time expiry = never;
  };
  struct Hash {
    using is_transparent = void;  // looks up a string_view without a copy
    // This is not noexcept, so that libstdc++ stores the hash of each key. Otherwise it hashes the
    // keys of a bucket again in each look-up, which takes a third of a server's time.
    std::size_t operator()(std::string_view key) const {
      return std::hash<std::string_view>()(key);
    }
  };
  using Entries = std::unordered_map<std::string, Entry, Hash, std::equal_to<>>;

  void schedule(Entries::value_type& entry, Time expiry);
  void remove(Entries::iterator entry);
  void reclaim(Time now, std::size_t at_most);

  Entries entries_;
  std::set<std::pair<Time, std::string_view>> expiries_;  // each view points to a key in entries_
};

}  // namespace octet::sockets
