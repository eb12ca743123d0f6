#include "driver.h"

#include <algorithm>

namespace octet::lineage {

void Driver::on(const Declare& dataset, Context&) {
  datasets_[dataset.dataset] = dataset;
}

void Driver::on(const Collect& request, Context& ctx) {
  requested_.insert(request.dataset);
  schedule(ctx);
}

void Driver::on(const Joined& event, Context& ctx) {
  executors_.insert(event.executor);
  schedule(ctx);
}

void Driver::on(const Lost& event, Context& ctx) {
  executors_.erase(event.executor);
  std::erase_if(locations_, [&](const auto& entry) {
    const auto& [partition, location] = entry;
    const bool is_durable = location.is_stored && datasets_.at(partition.dataset).is_checkpointed;
    return location.executor == event.executor && !is_durable;
  });
  schedule(ctx);
}

void Driver::on(const Computed& result, Context& ctx) {
  const auto location = running(result.attempt);
  if (location == locations_.end()) return;  // we have abandoned this attempt
  location->second.is_stored = true;
  schedule(ctx);
}

void Driver::on(const Missing& result, Context& ctx) {
  const auto location = running(result.attempt);
  if (location == locations_.end()) return;

  locations_.erase(location);

  // If we recomputed the input after issuing the failed attempt, the report could be about the old
  // copy and must not discard the new one.
  const auto input = locations_.find(result.input);
  if (input != locations_.end() && input->second.attempt < result.attempt) locations_.erase(input);
  schedule(ctx);
}

/// Starts every runnable computation that a requested dataset needs, and reports complete datasets.
void Driver::schedule(Context& ctx) {
  std::set<Partition> seen;
  std::erase_if(requested_, [&](DatasetId dataset) {
    bool is_complete = true;
    for (std::uint32_t number = 0; number < datasets_.at(dataset).partitions; ++number) {
      materialize({dataset, number}, seen, ctx);
      is_complete = is_complete && is_stored({dataset, number});
    }
    if (is_complete) ctx.emit(Collected{dataset});
    return is_complete;
  });
}

/// Computes a missing partition if all inputs are stored, and otherwise recurses into the inputs.
/// Because partitions can share an input, we use `seen` to visit each only once.
void Driver::materialize(const Partition& wanted, std::set<Partition>& seen, Context& ctx) {
  if (locations_.contains(wanted) || !seen.insert(wanted).second) return;

  bool is_ready = true;
  for (const Partition& input : inputs_of(wanted)) {
    materialize(input, seen, ctx);
    is_ready = is_ready && is_stored(input);
  }
  if (is_ready) compute(wanted, ctx);
}

void Driver::compute(const Partition& what, Context& ctx) {
  if (executors_.empty()) return;

  if (datasets_.at(what.dataset).is_nondeterministic) invalidate_descendants(what);
  locations_[what] = {++last_attempt_, next_executor(), false};
  ctx.emit(Compute{last_attempt_, what, last_executor_});
}

/// Picks executors in round-robin order.
ExecutorId Driver::next_executor() {
  const auto next = executors_.upper_bound(last_executor_);
  last_executor_ = next == executors_.end() ? *executors_.begin() : *next;
  return last_executor_;
}

std::vector<Partition> Driver::inputs_of(const Partition& partition) const {
  std::vector<Partition> inputs;
  for (const Dependency& dependency : datasets_.at(partition.dataset).parents) {
    const std::uint32_t size = datasets_.at(dependency.parent).partitions;
    for (std::uint32_t number = 0; number < size; ++number) {
      const bool is_needed = dependency.is_wide || number + dependency.first == partition.number;
      if (is_needed) inputs.push_back({dependency.parent, number});
    }
  }
  return inputs;
}

bool Driver::is_stored(const Partition& partition) const {
  const auto location = locations_.find(partition);
  return location != locations_.end() && location->second.is_stored;
}

/// Returns the location that `attempt` is computing, or end() if it finished or was abandoned.
Driver::Locations::iterator Driver::running(std::uint64_t attempt) {
  return std::ranges::find_if(locations_, [&](const auto& entry) {
    return entry.second.attempt == attempt && !entry.second.is_stored;
  });
}

/// Discards every partition derived from `changed`. One pass is enough because parents have lower
/// IDs than their children.
void Driver::invalidate_descendants(const Partition& changed) {
  std::set<Partition> stale = {changed};
  const auto is_stale = [&](const Partition& input) { return stale.contains(input); };
  for (const auto& [id, dataset] : datasets_) {
    for (std::uint32_t number = 0; number < dataset.partitions; ++number) {
      const Partition partition{id, number};
      if (!std::ranges::any_of(inputs_of(partition), is_stale)) continue;
      stale.insert(partition);
      locations_.erase(partition);
    }
  }
}

}  // namespace octet::lineage
