#include "checker/transactions/versions.h"

#include <algorithm>
#include <unordered_map>
#include <utility>

#include "checker/transactions/proof.h"

namespace octet::checker {
namespace {

/// Infers the version order of one key in several passes, stopping at the first anomaly.
class Inference {
 public:
  Inference(const Transactions& history, const Accesses& key) : history_(history), key_(key) {
    versions_.resize(key.writes.size() + 1);
    for (std::size_t version = 1; version < versions_.size(); ++version) {
      versions_[version].write = write_of(version).step_id;
      Writers& writers = writers_[write_of(version).value];
      if (can_be_seen(version)) ++writers.count;
      if (can_be_seen(version) || writers.count == 0) writers.version = version;
    }
  }

  std::optional<Isolation> run(Level level) {
    if (auto found = key_.is_list ? follow_longest_read() : check_values()) return found;
    if (is_ambiguous_) return std::nullopt;
    if (auto found = find_readers()) return found;
    return level == Level::read_committed ? std::nullopt : follow_updates();
  }

  bool is_ambiguous() const { return is_ambiguous_; }
  std::vector<Version> take_versions() { return std::move(versions_); }

 private:
  struct Writers {
    std::size_t version = 0;  // a version with this value, preferably a visible one
    std::size_t count = 0;    // number of visible versions with this value
    std::size_t listed = 0;   // occurrences in the longest list read
  };

  const Accesses::Write& write_of(std::size_t version) const { return key_.writes[version - 1]; }

  bool is_aborted(std::size_t version) const {
    return history_[write_of(version).step_id.transaction].outcome == Transaction::Outcome::aborted;
  }

  bool can_be_seen(std::size_t version) const {
    return !is_aborted(version) && (key_.is_list || write_of(version).is_last);
  }

  std::optional<Isolation> check_value(std::uint64_t value, StepId read) {
    const auto writers = writers_.find(value);
    if (writers == writers_.end()) {
      return anomaly(history_, garbage_read, {read}, to_string(read.in(history_), value));
    }
    const auto [version, count, listed] = writers->second;
    is_ambiguous_ |= count > 1;
    if (!is_aborted(version)) return std::nullopt;
    return anomaly(history_, aborted_read, {write_of(version).step_id, read});
  }

  std::optional<Isolation> check_values() {
    for (const auto& [step_id, values] : key_.reads) {
      if (values.empty()) continue;
      if (auto found = check_value(values.back(), step_id)) return found;
    }
    return std::nullopt;
  }

  /// The prefixes of a list are its earlier versions, so the longest read reveals their order
  /// (Kingsbury and Alvaro 2020, "traceability").
  std::optional<Isolation> follow_longest_read() {
    if (key_.reads.empty()) return std::nullopt;
    const auto [longest, list] =
        std::ranges::max(key_.reads, {}, [](const auto& read) { return read.values.size(); });

    for (const std::uint64_t value : list) {
      if (auto found = check_value(value, longest)) return found;
      Writers& writers = writers_.at(value);
      if (++writers.listed <= writers.count) continue;
      return anomaly(history_, duplicated_element, {longest},
                     to_string(longest.in(history_), value));
    }

    for (const auto& [step_id, values] : key_.reads) {
      if (starts_with(list, values)) continue;
      const auto differs = std::ranges::mismatch(values, list).in1 - values.begin();
      return anomaly(history_, incompatible_orders, {step_id, longest},
                     std::to_string(differs + 1));
    }
    return is_ambiguous_ ? std::nullopt : link_elements(list, longest);
  }

  std::optional<Isolation> link_elements(Values list, StepId read) {
    std::size_t previous = 0;
    for (const std::uint64_t value : list) {
      const std::size_t version = writers_.at(value).version;

      // A transaction's appends must appear in order, so its previous one must be linked already.
      if (version > 1 && !write_of(version - 1).is_last && !versions_[version - 1].witness) {
        return anomaly(history_, reordered_appends,
                       {write_of(version - 1).step_id, write_of(version).step_id, read});
      }
      link(std::exchange(previous, version), version, read);
    }
    return std::nullopt;
  }

  std::optional<Isolation> find_readers() {
    for (const auto& [step_id, values] : key_.reads) {
      const std::size_t version = values.empty() ? 0 : writers_.at(values.back()).version;
      versions_[version].readers.push_back(step_id);
      if (version == 0) continue;

      const Accesses::Write& write = write_of(version);
      if (write.step_id.transaction == step_id.transaction) {
        return anomaly(history_, read_of_own_future, {step_id, write.step_id});
      }
      if (!write.is_last) {
        return anomaly(history_, intermediate_read,
                       {write.step_id, write_of(version + 1).step_id, step_id});
      }
    }
    return std::nullopt;
  }

  /// Links each read-modify-write directly after the version that it read, since an intervening
  /// write would be a lost update.
  std::optional<Isolation> follow_updates() {
    for (std::size_t version = 0; version < versions_.size(); ++version) {
      std::vector<StepId> updates;  // the read and write of each updater
      for (const StepId read : versions_[version].readers) {
        const std::size_t written = last_version_of(read.transaction);
        if (written == 0) continue;
        updates.insert(updates.end(), {read, write_of(written).step_id});
        const bool has_two_updaters = updates.size() > 2;
        if (has_two_updaters) return lost_update(history_, updates);
        if (versions_[version].next == 0 && !versions_[written].witness) {
          link(version, written, read);
        }
      }
    }
    return std::nullopt;
  }

  /// Returns 0 if the transaction doesn't write the key.
  std::size_t last_version_of(std::uint32_t transaction) const {
    const auto writer = [](const Accesses::Write& write) { return write.step_id.transaction; };
    const auto own = std::ranges::equal_range(key_.writes, transaction, {}, writer);
    return own.empty() ? 0 : own.end() - key_.writes.begin();
  }

  void link(std::size_t version, std::size_t next, StepId witness) {
    versions_[version].next = next;
    versions_[next].witness = witness;
  }

  const Transactions& history_;
  const Accesses& key_;
  std::vector<Version> versions_;
  std::unordered_map<std::uint64_t, Writers> writers_;  // by value
  bool is_ambiguous_ = false;
};

Chain chain_from(std::size_t first, const std::vector<Version>& versions) {
  Chain chain{first, first};
  while (versions[chain.last].next != 0) chain.last = versions[chain.last].next;
  return chain;
}

/// Marks the transactions that definitely took effect, because they committed or were observed.
std::vector<bool> effective(const Transactions& history, const Versions& inferred) {
  std::vector<bool> all;
  for (const Transaction& one : history) {
    all.push_back(one.outcome == Transaction::Outcome::committed);
  }
  for (const VersionOrder& key : inferred.keys) {
    for (const Version& version : key.versions) {
      const bool is_seen = version.witness || !version.readers.empty();
      if (version.write && is_seen) all[version.write->transaction] = true;
    }
  }
  return all;
}

void find_chains(VersionOrder& key, const std::vector<bool>& is_effective) {
  const std::vector<Version>& versions = key.versions;
  key.known = chain_from(0, versions);
  for (std::size_t i = 1; i < versions.size(); ++i) {
    const std::uint32_t writer = versions[i].write->transaction;
    const bool is_last = i + 1 == versions.size() || versions[i + 1].write->transaction != writer;
    if (is_last && is_effective[writer] && !versions[i].witness) {
      key.open.push_back(chain_from(i, versions));
    }
  }
}

}  // namespace

std::optional<Isolation> infer_versions(const Transactions& history, Level level,
                                        const std::vector<Accesses>& keys, Versions& inferred) {
  for (const Accesses& key : keys) {
    Inference inference(history, key);
    if (auto found = inference.run(level)) return found;
    inferred.is_ambiguous |= inference.is_ambiguous();
    if (!inference.is_ambiguous()) inferred.keys.push_back({inference.take_versions()});
  }

  const std::vector<bool> is_effective = effective(history, inferred);
  for (VersionOrder& key : inferred.keys) find_chains(key, is_effective);
  return std::nullopt;
}

}  // namespace octet::checker
