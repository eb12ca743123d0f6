#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <stdexcept>
#include <string_view>

#include "runtime/parse.h"
#include "stage8-capstone/apps/service/application/note_repository.h"
#include "stage8-capstone/apps/service/application/store_client.h"

namespace octet::service::demo {
namespace {

using Command = StoreClient::Command;
using Answer = StoreClient::Answer;

constexpr const char* counter_key = "notes";
constexpr std::uint64_t page_buckets = 2;   // that hold one page
constexpr std::uint64_t scan_buckets = 10;  // in a further round: 2 MB if all notes are long

/// Bucket 1 has the notes 1 to 20, and so on.
std::uint64_t bucket_of(std::uint64_t id) {
  return (id + page_size - 1) / page_size;
}

std::string key_of(std::uint64_t bucket) {
  return "notes:" + std::to_string(bucket);
}

/// A note in its bucket, where it is stored as its id, a space, its text and a zero byte.
struct StoredNote {
  std::uint64_t id = 0;
  std::string_view text;
};

/// The latest note comes first. Backends append in any order, and twice if they retry.
std::vector<StoredNote> notes_in(std::string_view bucket) {
  std::vector<StoredNote> notes;
  while (!bucket.empty()) {
    const std::size_t space = bucket.find(' ');
    const std::size_t end = bucket.find('\0', space);
    const auto id = to_integer<std::uint64_t>(bucket.substr(0, space));
    if (!id || end == bucket.npos) throw std::runtime_error("the database has a damaged note");
    notes.push_back({*id, bucket.substr(space + 1, end - space - 1)});
    bucket.remove_prefix(end + 1);
  }
  std::ranges::sort(notes, std::greater(), &StoredNote::id);
  notes.erase(std::ranges::unique(notes, {}, &StoredNote::id).begin(), notes.end());
  return notes;
}

/// Notes that are read together share a key, their *bucket*. One more key counts the notes. If it
/// is increased twice for one note, an id is missing forever, which harms nobody.
class KvNoteRepository final : public NoteRepository {
 public:
  explicit KvNoteRepository(const std::vector<net::Address>& gateways) : store_(gateways) {}

  asio::awaitable<std::uint64_t> add(const std::string& text) override {
    std::vector<Command> commands = {{"INCR", counter_key}};
    const std::vector<Answer> count = co_await store_.execute(commands);
    const std::uint64_t id = learn_count(count.at(0));
    commands = {{"APPEND", key_of(bucket_of(id)), fmt::format("{} {}", id, text) + '\0'}};
    co_await store_.execute(commands);
    co_return id;
  }

  asio::awaitable<std::vector<Note>> latest(const NoteFilter& filter) override {
    std::vector<Note> notes;
    const Visit collect = [&](const StoredNote& note) {
      const bool matches = note.text.find(filter.word) != note.text.npos;
      if (matches) notes.push_back({note.id, std::string(note.text)});
      return notes.size() < page_size;
    };
    co_await scan(filter.before, collect);
    co_return notes;
  }

  asio::awaitable<Summary> summarise() override {
    Summary summary;
    double total_length = 0;
    const Visit count = [&](const StoredNote& note) {
      total_length += static_cast<double>(note.text.size());
      summary.mean_length = total_length / static_cast<double>(++summary.notes);
      summary.max_length = std::max(summary.max_length, note.text.size());
      return true;
    };
    co_await scan(INT64_MAX, count);
    co_return summary;
  }

 private:
  using Visit = std::function<bool(const StoredNote&)>;  // false ends the scan

  /// Visits the notes with smaller ids, the latest one first. The first round guesses the top
  /// bucket, and reads the counter along with it. So a page needs one round, unless another backend
  /// has begun a new bucket.
  asio::awaitable<void> scan(std::uint64_t before, const Visit& visit) {
    const auto top_bucket = [&] { return bucket_of(std::min(known_count_, before - 1)); };
    std::uint64_t top = top_bucket();
    std::vector<Answer> buckets = co_await read(top, page_buckets);
    if (top != top_bucket()) {
      top = top_bucket();
      buckets = co_await read(top, page_buckets);
    }
    for (;;) {
      for (const Answer& bucket : buckets) {
        for (const StoredNote& note : notes_in(bucket.value())) {
          if (note.id < before && !visit(note)) co_return;
        }
      }
      top -= buckets.size();
      if (top == 0) co_return;
      buckets = co_await read(top, scan_buckets);
    }
  }

  /// Reads the counter and up to `count` buckets, from `top` downwards, in one round.
  asio::awaitable<std::vector<Answer>> read(std::uint64_t top, std::uint64_t count) {
    std::vector<Command> commands = {{"GETEACH", counter_key}};
    for (std::uint64_t i = 0; i < std::min(top, count); ++i) commands[0].push_back(key_of(top - i));
    std::vector<Answer> answers = co_await store_.execute(commands);
    learn_count(answers.at(0));
    answers.erase(answers.begin());
    co_return answers;
  }

  std::uint64_t learn_count(const Answer& counter) {
    const std::uint64_t count = to_integer<std::uint64_t>(counter.value()).value_or(0);
    known_count_ = std::max(known_count_, count);
    return count;
  }

  StoreClient store_;
  std::uint64_t known_count_ = 0;  // the highest value of the counter that this backend has seen
};

}  // namespace

std::unique_ptr<NoteRepository> make_kv_repository(const std::vector<net::Address>& gateways) {
  return std::make_unique<KvNoteRepository>(gateways);
}

}  // namespace octet::service::demo
