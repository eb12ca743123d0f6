#include <fmt/format.h>

#include "stage8-capstone/apps/postgres/client.h"
#include "stage8-capstone/apps/service/application/note_repository.h"

namespace octet::service::demo {
namespace {

using postgres::Rows;
using postgres::Values;

/// The lock lets one backend after the other look for the table and create it.
constexpr const char* create_table =
    "do $$ begin perform pg_advisory_xact_lock(8); if to_regclass('notes') is null then "
    "create table notes (id bigint generated always as identity primary key, text text not null); "
    "end if; end $$";

class SqlNoteRepository final : public NoteRepository {
 public:
  SqlNoteRepository(asio::io_context& io, const net::Address& at)
      : database_(io, fmt::format("host={} port={} user=notes dbname=notes", at.host, at.port)) {}

  asio::awaitable<std::uint64_t> add(const std::string& text) override {
    const Values values = {text};
    const Rows rows = co_await query("insert into notes (text) values ($1) returning id", values);
    co_return std::stoull(rows.at(0).at(0));
  }

  asio::awaitable<std::vector<Note>> latest(const NoteFilter& filter) override {
    const Values values = {filter.word, std::to_string(filter.before), std::to_string(page_size)};
    const Rows rows = co_await query(
        "select id, text from notes where position($1 in text) > 0 and id < $2 "
        "order by id desc limit $3",
        values);
    std::vector<Note> notes;
    for (const Values& row : rows) notes.push_back({std::stoull(row.at(0)), row.at(1)});
    co_return notes;
  }

  asio::awaitable<Summary> summarise() override {
    const Values values;
    const Rows rows = co_await query(
        "select count(*), coalesce(avg(octet_length(text)), 0), "
        "coalesce(max(octet_length(text)), 0) from notes",
        values);
    const Values& row = rows.at(0);
    co_return Summary{.notes = std::stoull(row.at(0)),
                      .mean_length = std::stod(row.at(1)),
                      .max_length = std::stoull(row.at(2))};
  }

 private:
  /// Looks for the table before it creates one, because a read has to do without the primary.
  asio::awaitable<Rows> query(const char* sql, const Values& values) {
    if (!has_table_) {
      const Values none;
      const Rows table = co_await database_.query("select to_regclass('notes')", none);
      if (table.at(0).at(0).empty()) co_await database_.query(create_table, none);
      has_table_ = true;
    }
    co_return co_await database_.query(sql, values);
  }

  postgres::Client database_;
  bool has_table_ = false;
};

}  // namespace

std::unique_ptr<NoteRepository> make_sql_repository(asio::io_context& io, const net::Address& at) {
  return std::make_unique<SqlNoteRepository>(io, at);
}

}  // namespace octet::service::demo
