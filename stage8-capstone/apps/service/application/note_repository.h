#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "runtime/net/address.h"

namespace octet::service::demo {

struct Note {
  std::uint64_t id = 0;
  std::string text;
};

/// The most notes in one answer.
constexpr std::size_t page_size = 20;

/// Selects notes.
struct NoteFilter {
  std::string word = {};             // that they contain
  std::uint64_t before = INT64_MAX;  // their ids are smaller; at least 1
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

  /// The latest notes that pass the filter, `page_size` at most, the latest one first.
  virtual asio::awaitable<std::vector<Note>> latest(const NoteFilter& filter) = 0;

  virtual asio::awaitable<Summary> summarise() = 0;
};

/// Keeps the notes in the store of stage 4 or of part 5h, which speaks Redis' protocol at its
/// gateways. The first one that works is used. The store cannot search, so searches and summaries
/// may have to read all notes.
std::unique_ptr<NoteRepository> make_kv_repository(const std::vector<net::Address>& gateways);

/// Keeps the notes in the database servers behind this port, which speaks PostgreSQL's protocol.
std::unique_ptr<NoteRepository> make_sql_repository(asio::io_context& io, const net::Address& at);

}  // namespace octet::service::demo
