#include "backups.h"

#include <algorithm>
#include <functional>

namespace octet::vr {

std::span<const Entry> Batch::after(const raft::RaftLog& log) const {
  const Index next = log.last_index() + 1;
  if (next < first || next >= first + entries.size()) return {};
  return std::span(entries).subspan(next - first);
}

void Backups::acknowledge(NodeId backup, Index last) {
  Progress& progress = backups_[backup];
  progress.acknowledged = std::max(progress.acknowledged, last);
}

bool Backups::needs_batch(NodeId backup, const raft::RaftLog& log) const {
  if (!contains(backup)) return false;
  const Progress& progress = backups_.at(backup);
  return progress.sent <= progress.acknowledged && progress.acknowledged < log.last_index();
}

Batch Backups::next_batch(NodeId backup, const raft::RaftLog& log, const Config& config) {
  Progress& progress = backups_.at(backup);
  Batch batch{progress.acknowledged + 1, log.read(progress.acknowledged + 1, config.max_bytes)};
  progress.sent = progress.acknowledged + batch.entries.size();

  // While we back off from resending a large batch, the message serves only as a heartbeat.
  std::size_t bytes = 0;
  for (const Entry& entry : batch.entries) bytes += entry.command.size();
  if (!progress.backoff.admits(batch.first, bytes)) batch.entries.clear();
  return batch;
}

std::optional<Index> Backups::quorum_index(const raft::RaftLog& log, const Config& config) const {
  std::vector<Index> ends = {log.last_index()};
  for (const auto& [backup, progress] : backups_) ends.push_back(progress.acknowledged);
  if (ends.size() < config.majority()) return std::nullopt;
  std::ranges::sort(ends, std::greater());
  return ends[config.majority() - 1];
}

}  // namespace octet::vr
