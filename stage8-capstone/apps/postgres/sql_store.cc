#include <fmt/format.h>

#include <string>

#include "stage8-capstone/apps/postgres/client.h"
#include "stage8-capstone/apps/postgres/database_tier.h"

namespace octet::service::app::postgres {
namespace {

/// The advisory lock prevents two servers from creating the table concurrently.
constexpr const char* create_table =
    "do $$ begin perform pg_advisory_xact_lock(8); if to_regclass('store') is null then "
    "create table store (key bytea primary key, value bytea not null); end if; end $$";

/// PostgreSQL's hex format, such as \x6869.
std::string to_bytea(const std::string& bytes) {
  std::string text = "\\x";
  for (const char byte : bytes) text += fmt::format("{:02x}", static_cast<unsigned char>(byte));
  return text;
}

std::string from_bytea(const std::string& text) {
  std::string bytes;
  for (std::size_t i = 2; i < text.size(); i += 2) {
    bytes += static_cast<char>(std::stoi(text.substr(i, 2), nullptr, 16));
  }
  return bytes;
}

struct Query {
  std::string sql;
  Values values;
};

struct ToQuery {
  /// We use "for update" to make the balancer choose the primary, since a replica could be stale.
  Query operator()(const kv::Get& get) const {
    return {"select value from store where key = $1 for update", {get.key}};
  }
  Query operator()(const kv::Put& put) const { return {upsert("$2"), {put.key, put.value}}; }
  Query operator()(const kv::Append& append) const {
    return {upsert("store.value || $2"), {append.key, append.value}};
  }
  Query operator()(const kv::Cas& cas) const {
    if (cas.expected.empty()) {  // also matches a missing key
      return {upsert("$2 where store.value = '' returning 1"), {cas.key, cas.value}};
    }
    return {"update store set value = $2 where key = $1 and value = $3 returning 1",
            {cas.key, cas.value, cas.expected}};
  }

  static std::string upsert(const std::string& value) {
    return "insert into store values ($1, $2) on conflict (key) do update set value = " + value;
  }
};

class SqlStore final : public Store {
 public:
  SqlStore(asio::io_context& io, const net::Address& at)
      : database_(io, fmt::format("host={} port={} user=notes dbname=notes", at.host, at.port)) {}

  asio::awaitable<kv::Result> execute(kv::Operation operation) override {
    const Values none;
    if (!has_table_) co_await database_.query(create_table, none);
    has_table_ = true;

    Query query = std::visit(ToQuery(), operation);
    for (std::string& value : query.values) value = to_bytea(value);
    const Rows rows = co_await database_.query(query.sql.c_str(), query.values);

    if (std::holds_alternative<kv::Cas>(operation)) co_return kv::Swapped{!rows.empty()};
    if (!std::holds_alternative<kv::Get>(operation)) co_return kv::Stored{};
    co_return kv::Value{rows.empty() ? "" : from_bytea(rows.at(0).at(0))};
  }

 private:
  Client database_;
  bool has_table_ = false;
};

}  // namespace

std::unique_ptr<Store> DatabaseTier::connect(asio::io_context& io, const net::Address& at) const {
  return std::make_unique<SqlStore>(io, at);
}

}  // namespace octet::service::app::postgres
