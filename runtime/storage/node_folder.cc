#include "runtime/storage/node_folder.h"

#include <fmt/format.h>

#include <utility>

#include "runtime/check.h"
#include "runtime/storage/fingerprint.h"
#include "runtime/storage/first_members.h"

namespace octet {

NodeFolder::NodeFolder(Options options) : options_(std::move(options)) {
  open_log();
  check_layouts();
  remember_first_members(options_.path, options_.first_members);

  doubt_ = find_doubt();
  if (!options_.trusts_peers) return;
  if (origin() != RollbackDetector::Origin::accepted && doubt_) awaited_ = options_.group;

  open_disk_ids();
  rollbacks_.emplace(RollbackDetector::Options{.file = options_.path / "sightings",
                                               .self = options_.self,
                                               .author = label_ ? label_->author : options_.self,
                                               .position = log_->position(),
                                               .origin = origin(),
                                               .group = options_.group,
                                               .is_gateway = options_.is_gateway,
                                               .can_copy_leader = options_.can_copy_leader});
}

void NodeFolder::open_log() {
  // We create the log first, so its absence from a used folder is never the result of a crash.
  const std::filesystem::path& path = options_.path;
  const bool is_used = exists(path / "first-members") || exists(path / "disk-ids");
  if (is_used && !exists(path / "records")) {
    throw LostRecords(
        fmt::format("{} is missing, so this node must not take part", (path / "records").string()));
  }

  const bool can_ask_peers = options_.trusts_peers && !options_.group.empty();
  log_ = std::make_shared<FileDisk>(path, options_.protocol, Survives::power_failure,
                                    can_ask_peers ? WithoutMark::open : WithoutMark::refuse);
  if (!log_->label().empty()) decode(log_->label(), label_.emplace());
}

void NodeFolder::check_layouts() const {
  if (!label_ || label_->layouts == options_.layouts) return;
  const auto change = codec::find_change(label_->layouts, options_.layouts, log_->read());
  if (!change) return;

  throw DiskError(fmt::format(
      "the records in {} were written with other types: {}; nothing was changed, so undo the edit, "
      "or remove the folders of all nodes to start afresh",
      options_.path.string(), *change));
}

void NodeFolder::open_disk_ids() {
  const std::filesystem::path folder = options_.path / "disk-ids";
  if (label_ && exists(options_.path / "sightings") && !exists(folder / "records")) {
    throw LostRecords(fmt::format("{} is missing, so this node must not take part",
                                  (folder / "records").string()));
  }

  // These records can do without their mark, since peers notice if this node's own id is gone.
  auto disk =
      std::make_unique<FileDisk>(folder, "disk ids", Survives::power_failure, WithoutMark::open);
  disk_ids_.emplace(options_.self, std::move(disk), options_.is_gateway);
}

std::optional<std::string> NodeFolder::find_doubt() const {
  const AppendLog& log = log_->log();
  const std::string path = options_.path.string();

  if (log.is_older_version()) return path + " was written by an older release";
  if (log.mark_state() != MarkState::valid) return log.mark_problem();
  if (!label_) return std::nullopt;  // no node has started here yet
  if (label_->author != options_.self) {
    return fmt::format("{} is a copy of node {}'s folder", path, label_->author.value);
  }
  if (label_->fingerprint != fingerprint_of(options_.path)) return path + " has been copied";
  return std::nullopt;
}

RollbackDetector::Origin NodeFolder::origin() const {
  using enum RollbackDetector::Origin;
  if (log_->log().mark_state() == MarkState::waived) return accepted;
  if (label_ && label_->author != options_.self) return foreign;
  return doubt_ ? doubtful : original;
}

std::string NodeFolder::reason_to_wait() const {
  return fmt::format(
      "{}, so this node waits for {} {} to confirm that it has everything it acknowledged; if a "
      "peer is gone for good, {}",
      doubt_.value(), awaited_.size() == 1 ? "node" : "nodes",
      list_of_members({awaited_.begin(), awaited_.end()}), log_->log().how_to_waive_mark());
}

NodeFolder::Greeting NodeFolder::greeting_for(NodeId peer) const {
  if (!options_.trusts_peers) return {};
  return {.disks = disk_ids_->pair_for(peer), .rollbacks = rollbacks_->report_for(peer)};
}

bool NodeFolder::admit(NodeId peer, const Greeting& greeting) {
  if (!options_.trusts_peers) return true;
  if (!disk_ids_->admit(peer, greeting.disks)) return false;
  if (!rollbacks_->admit(peer, greeting.rollbacks)) return false;

  awaited_.erase(peer);
  return true;
}

void NodeFolder::confirm() {
  OCTET_CHECK(awaited_.empty(), "a node starts only when no doubt remains");
  const bool is_known = label_ && !doubt_;
  if (is_known && label_->layouts == options_.layouts) return;

  const Label label{
      .author = options_.self,
      .fingerprint = is_known ? label_->fingerprint : renew_fingerprint(options_.path),
      .layouts = options_.layouts};
  const bool is_new_lineage = rollbacks_ && rollbacks_->is_new_lineage();
  log_->relabel(encode(label), is_new_lineage ? rollbacks_->next_generation() : 0);
  label_ = label;

  if (!rollbacks_) return;
  rollbacks_->take_over();
  rollbacks_->note_write(log_->position());
}

}  // namespace octet
