#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "runtime/erase/bytes.h"
#include "stage5-membership/api/locks.h"

namespace octet::locks::demo {

/// A lock table that can be saved in a snapshot, if its class has a serialize() as nodes have.
class SavedTable {
 public:
  virtual ~SavedTable() = default;
  virtual std::vector<Event> apply(const Command& command) = 0;

  /// Nothing if the class has no serialize().
  virtual std::optional<Bytes> save() const = 0;
  virtual void load(const Bytes& state) = 0;
};

template <class Table>
class SavedTableOf final : public SavedTable {
 public:
  std::vector<Event> apply(const Command& command) override { return table_.apply(command); }

  std::optional<Bytes> save() const override {
    if constexpr (is_saved) return encode(table_);
    return std::nullopt;
  }

  void load(const Bytes& state) override {
    if constexpr (is_saved) decode(state, table_);
  }

 private:
  static constexpr bool is_saved = erase::SerializesItself<Table, erase::Writer>;

  Table table_;
};

}  // namespace octet::locks::demo
