#include <string_view>
#include <utility>

#include "text.h"
#include "varint.h"

namespace octet::crdt {
namespace {

/// Format used by save(), which encodes each run as three varints: the length with two flags,
/// followed by the clock and the replica as deltas from the id that would continue the previous
/// run.
struct SavedText {
  std::string text;
  Bytes runs;
  std::vector<Change> buffered;
};

}  // namespace

Bytes Text::save() const {
  SavedText saved{.text = text(), .runs = {}, .buffered = buffered_};
  CharacterId expected;

  runs_.for_each([&](const Run& run) {
    const std::uint64_t is_left = run.side == Side::left ? 1 : 0;
    const std::uint64_t is_erased = run.is_erased() ? 1 : 0;
    write_varint(run.length << 2 | is_left << 1 | is_erased, saved.runs);
    write_delta(run.id.clock, expected.clock, saved.runs);
    write_delta(run.id.replica, expected.replica, saved.runs);
    expected = {run.id.clock + run.length, run.id.replica};
  });

  return encode(saved);
}

Text::Text(ReplicaId replica, const Bytes& bytes) : replica_(replica) {
  SavedText saved;
  decode(bytes, saved);

  std::string_view text = saved.text;
  std::string_view runs = saved.runs;
  CharacterId expected;

  while (!runs.empty()) {
    const std::uint64_t head = read_varint(runs);
    Run run{.side = (head & 2) != 0 ? Side::left : Side::right, .length = head >> 2};
    run.id.clock = read_delta(expected.clock, runs);
    run.id.replica = read_delta(expected.replica, runs);

    if ((head & 1) == 0) {
      run.text = text.substr(0, run.length);
      text.remove_prefix(run.text.size());
    }

    expected = {run.id.clock + run.length, run.id.replica};
    observe(run.last());
    runs_.insert(std::move(run));
  }

  buffered_ = std::move(saved.buffered);
}

}  // namespace octet::crdt
