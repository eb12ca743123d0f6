#include <algorithm>
#include <utility>

#include "stage8-capstone/apps/service/application/note_repository.h"
#include "stage8-capstone/apps/service/application/store_client.h"

namespace octet::service::demo {
namespace {

constexpr std::uint64_t max_shown = 20;
constexpr std::uint64_t max_read = 500;

using Command = StoreClient::Command;
using Answer = StoreClient::Answer;

std::string key_of(std::uint64_t id) {
  return "note:" + std::to_string(id);
}

/// The number of notes is a key of its own. A note that is being written may still be missing. If
/// the number is increased twice for one note, an id is missing forever, which harms nobody.
class KvNoteRepository final : public NoteRepository {
 public:
  KvNoteRepository(asio::io_context& io, const std::vector<asio::ip::tcp::endpoint>& gateways)
      : store_(io, gateways) {}

  asio::awaitable<std::uint64_t> add(const std::string& text) override {
    std::vector<Command> commands = {{"INCR", "notes"}};
    const std::vector<Answer> count = co_await store_.execute(commands);
    const std::uint64_t id = std::stoull(count.at(0).value_or("0"));
    commands = {{"SET", key_of(id), text}};
    co_await store_.execute(commands);
    co_return id;
  }

  asio::awaitable<std::vector<Note>> latest(const std::string& word) override {
    std::vector<Note> notes = co_await read(word.empty() ? max_shown : max_read);
    std::erase_if(notes, [&](const Note& note) { return note.text.find(word) == note.text.npos; });
    notes.resize(std::min<std::size_t>(notes.size(), max_shown));
    co_return notes;
  }

  asio::awaitable<Summary> summarise() override {
    const std::vector<Note> notes = co_await read(max_read);
    Summary summary{.notes = notes.size()};
    for (const Note& note : notes) {
      const auto length = static_cast<double>(note.text.size());
      summary.mean_length += length / static_cast<double>(notes.size());
      summary.max_length = std::max(summary.max_length, note.text.size());
    }
    co_return summary;
  }

 private:
  asio::awaitable<std::vector<Note>> read(std::uint64_t count) {
    std::vector<Command> commands = {{"GET", "notes"}};
    const std::vector<Answer> written = co_await store_.execute(commands);
    const std::uint64_t last = std::stoull(written.at(0).value_or("0"));
    commands.clear();
    for (std::uint64_t id = last; id > 0 && id + count > last; --id) {
      commands.push_back({"GET", key_of(id)});
    }
    std::vector<Answer> texts = co_await store_.execute(commands);
    std::vector<Note> notes;
    for (std::size_t i = 0; i < texts.size(); ++i) {
      if (texts[i]) notes.push_back({.id = last - i, .text = std::move(*texts[i])});
    }
    co_return notes;
  }

  StoreClient store_;
};

}  // namespace

std::unique_ptr<NoteRepository> make_kv_repository(
    asio::io_context& io, const std::vector<asio::ip::tcp::endpoint>& gateways) {
  return std::make_unique<KvNoteRepository>(io, gateways);
}

}  // namespace octet::service::demo
