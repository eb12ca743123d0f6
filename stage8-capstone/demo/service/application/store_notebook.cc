#include <fmt/format.h>
#include <hiredis/hiredis.h>

#include <algorithm>
#include <array>
#include <asio/buffer.hpp>
#include <asio/connect.hpp>
#include <asio/error.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/write.hpp>
#include <iterator>
#include <optional>
#include <stdexcept>
#include <system_error>
#include <utility>

#include "stage8-capstone/demo/service/application/notebook.h"

namespace octet::service::demo {
namespace {

constexpr std::uint64_t max_shown = 20;
constexpr std::uint64_t max_read = 500;

using Command = std::vector<std::string>;   // {"GET", "note:7"}
using Answer = std::optional<std::string>;  // nothing if there is no such key

std::string encoded(const std::vector<Command>& commands) {
  std::string bytes;
  const auto out = std::back_inserter(bytes);
  for (const Command& command : commands) {
    fmt::format_to(out, "*{}\r\n", command.size());
    for (const std::string& word : command) fmt::format_to(out, "${}\r\n{}\r\n", word.size(), word);
  }
  return bytes;
}

using Reader = std::unique_ptr<redisReader, decltype(&redisReaderFree)>;

/// The next answer among the bytes that were fed. Nothing if it has not come as a whole.
std::optional<Answer> next(const Reader& reader) {
  void* found = nullptr;
  if (redisReaderGetReply(reader.get(), &found) != REDIS_OK) {
    throw std::runtime_error("the database answers in another protocol");
  }
  if (found == nullptr) return std::nullopt;
  const std::unique_ptr<void, decltype(&freeReplyObject)> owner(found, freeReplyObject);
  const auto& reply = *static_cast<const redisReply*>(found);
  if (reply.type == REDIS_REPLY_ERROR) throw std::runtime_error(std::string(reply.str, reply.len));
  if (reply.type == REDIS_REPLY_NIL) return Answer();
  if (reply.type == REDIS_REPLY_INTEGER) return std::to_string(reply.integer);
  return std::string(reply.str, reply.len);
}

/// A client of the replicated store, through its gateways, which speak Redis' protocol. Each call
/// uses a connection of its own, and idle connections are used again.
class StoreClient {
 public:
  using Gateways = std::vector<asio::ip::tcp::endpoint>;

  /// Uses the first gateway that accepts a connection.
  StoreClient(asio::io_context& io, Gateways gateways) : io_(io), gateways_(std::move(gateways)) {}

  /// Sends all commands at once and returns their answers. If the gateway ends meanwhile, sends
  /// them again, so they must be harmless if they take effect twice. Throws std::runtime_error if
  /// the store cannot be reached or refuses a command.
  asio::awaitable<std::vector<Answer>> ask(const std::vector<Command>& commands);

 private:
  using Socket = std::unique_ptr<asio::ip::tcp::socket>;
  asio::awaitable<std::vector<Answer>> ask_once(const std::vector<Command>& commands);
  asio::awaitable<Socket> connect();

  asio::io_context& io_;
  Gateways gateways_;
  std::vector<Socket> idle_;
};

asio::awaitable<StoreClient::Socket> StoreClient::connect() {
  if (!idle_.empty()) {
    Socket socket = std::move(idle_.back());
    idle_.pop_back();
    co_return socket;
  }
  auto socket = std::make_unique<asio::ip::tcp::socket>(io_);
  co_await asio::async_connect(*socket, gateways_, asio::use_awaitable);
  socket->set_option(asio::ip::tcp::no_delay(true));
  co_return socket;
}

asio::awaitable<std::vector<Answer>> StoreClient::ask(const std::vector<Command>& commands) {
  // A gateway that is being killed may still accept a connection, so one more try may not be
  // enough.
  for (std::size_t tries = 0; tries < gateways_.size(); ++tries) {
    try {
      co_return co_await ask_once(commands);
    } catch (const std::system_error& error) {
      if (error.code() == asio::error::operation_aborted) throw;  // the caller wants no answer
      idle_.clear();  // these connections have ended with their gateway, too
    }
  }
  co_return co_await ask_once(commands);
}

asio::awaitable<std::vector<Answer>> StoreClient::ask_once(const std::vector<Command>& commands) {
  const std::string bytes = encoded(commands);
  Socket socket = co_await connect();
  co_await asio::async_write(*socket, asio::buffer(bytes), asio::use_awaitable);
  const Reader reader(redisReaderCreate(), redisReaderFree);
  std::vector<Answer> answers;
  std::array<char, 16 << 10> buffer;
  while (answers.size() < commands.size()) {
    const std::size_t size =
        co_await socket->async_read_some(asio::buffer(buffer), asio::use_awaitable);
    redisReaderFeed(reader.get(), buffer.data(), size);
    while (auto answer = next(reader)) answers.push_back(std::move(*answer));
  }
  idle_.push_back(std::move(socket));
  co_return answers;
}

std::string key_of(std::uint64_t id) {
  return "note:" + std::to_string(id);
}

/// The number of notes is a key of its own. A note that is being written may still be missing. If
/// the number is increased twice for one note, an id is missing forever, which harms nobody.
class StoreNotebook final : public Notebook {
 public:
  StoreNotebook(asio::io_context& io, const std::vector<asio::ip::tcp::endpoint>& gateways)
      : store_(io, gateways) {}

  asio::awaitable<std::uint64_t> add(const std::string& text) override {
    std::vector<Command> commands = {{"INCR", "notes"}};
    const std::vector<Answer> count = co_await store_.ask(commands);
    const std::uint64_t id = std::stoull(count.at(0).value_or("0"));
    commands = {{"SET", key_of(id), text}};
    co_await store_.ask(commands);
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
    const std::vector<Answer> written = co_await store_.ask(commands);
    const std::uint64_t last = std::stoull(written.at(0).value_or("0"));
    commands.clear();
    for (std::uint64_t id = last; id > 0 && id + count > last; --id) {
      commands.push_back({"GET", key_of(id)});
    }
    std::vector<Answer> texts = co_await store_.ask(commands);
    std::vector<Note> notes;
    for (std::size_t i = 0; i < texts.size(); ++i) {
      if (texts[i]) notes.push_back({.id = last - i, .text = std::move(*texts[i])});
    }
    co_return notes;
  }

  StoreClient store_;
};

}  // namespace

std::unique_ptr<Notebook> store_notebook(asio::io_context& io,
                                         const std::vector<asio::ip::tcp::endpoint>& gateways) {
  return std::make_unique<StoreNotebook>(io, gateways);
}

}  // namespace octet::service::demo
