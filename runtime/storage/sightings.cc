#include "runtime/storage/sightings.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>
#include <utility>

#include "runtime/check.h"
#include "runtime/codec/bytes.h"
#include "runtime/read_file.h"
#include "runtime/storage/file_format.h"
#include "runtime/storage/record_file.h"
#include "runtime/storage/replace_file.h"

namespace octet {
namespace {

constexpr std::size_t slot_bytes = 128;
static_assert(record_file::sector_bytes % slot_bytes == 0);

struct SightingSlot {
  NodeId observer;
  NodeId node;
  Sighting sighting;
};

std::optional<SightingSlot> decode_slot(std::string_view bytes) {
  const auto records = record_file::scan(bytes, 0).records;
  SightingSlot slot;
  if (records.empty() || !codec::try_decode(records.front(), slot)) return std::nullopt;
  return slot;
}

}  // namespace

Sightings::Sightings(std::filesystem::path path, NodeId observer)
    : path_(std::move(path)), observer_(observer) {
  const FileFormat format{.name = "sightings"};
  const std::string contents = exists(path_) ? read_file(path_) : "";
  const bool has_header = format.version_of(contents, path_) != 0;

  for (std::size_t index = 1; (index + 1) * slot_bytes <= contents.size(); ++index) {
    const auto slot = decode_slot(contents.substr(index * slot_bytes, slot_bytes));
    if (!slot || slot->observer != observer_) continue;
    latest_[slot->node] = slot->sighting;
    slots_[slot->node] = index;
    next_slot_ = index + 1;
  }

  file_ = Descriptor(open(path_.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0644));
  check(file_.is_open());
  if (has_header) return;
  write_slot(0, format.header());
  flush_folder_of(path_);
}

Sighting Sightings::of(NodeId node) const {
  const auto found = latest_.find(node);
  return found == latest_.end() ? Sighting() : found->second;
}

void Sightings::store(NodeId node, const Sighting& sighting) {
  if (sighting == of(node)) return;
  if (!slots_.contains(node)) slots_[node] = next_slot_++;

  std::string bytes;
  record_file::append(bytes, encode(SightingSlot{observer_, node, sighting}));
  write_slot(slots_.at(node), std::move(bytes));
  latest_[node] = sighting;
}

void Sightings::start_over(NodeId observer) {
  check(ftruncate(file_.number(), slot_bytes) == 0);
  observer_ = observer;
  latest_.clear();
  slots_.clear();
  next_slot_ = 1;
}

void Sightings::flush() const {
  check(fdatasync(file_.number()) == 0);
}

void Sightings::write_slot(std::size_t slot, std::string bytes) {
  OCTET_CHECK(bytes.size() <= slot_bytes, "a sighting has a bounded size");
  bytes.resize(slot_bytes);

  errno = ENOSPC;  // a short write sets no error
  const auto offset = static_cast<off_t>(slot * slot_bytes);
  check(pwrite(file_.number(), bytes.data(), slot_bytes, offset) == std::ssize(bytes));
}

void Sightings::check(bool succeeded) const {
  if (succeeded) return;
  const int error = errno;
  throw std::system_error(error, std::generic_category(), "cannot write " + path_.string());
}

}  // namespace octet
