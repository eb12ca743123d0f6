#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace octet::service::demo {

struct Note {
  std::uint64_t id = 0;
  std::string text;
};

struct Summary {
  std::uint64_t notes = 0;
  double mean_length = 0;  // in bytes
  std::uint64_t max_length = 0;
};

/// The notes, wherever they are stored. All functions throw std::runtime_error if the database does
/// not answer.
class NoteRepository {
 public:
  virtual ~NoteRepository() = default;

  /// Returns the id of the new note.
  virtual asio::awaitable<std::uint64_t> add(const std::string& text) = 0;

  /// The latest notes, 20 at most, the latest one first. With a word, only notes that contain it.
  virtual asio::awaitable<std::vector<Note>> latest(const std::string& word) = 0;

  virtual asio::awaitable<Summary> summarise() = 0;
};

/// Keeps the notes in the store of stage 4 or of part 5h, which speaks Redis' protocol at its
/// gateways. The first one that works is used. The store cannot search, so searches and summaries
/// read the latest 500 notes.
std::unique_ptr<NoteRepository> make_kv_repository(
    asio::io_context& io, const std::vector<asio::ip::tcp::endpoint>& gateways);

/// Keeps the notes in the database servers behind this port, which speaks PostgreSQL's protocol.
std::unique_ptr<NoteRepository> make_sql_repository(asio::io_context& io,
                                                    const asio::ip::tcp::endpoint& at);

}  // namespace octet::service::demo
