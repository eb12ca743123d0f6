#include "stage8-capstone/apps/service/hall/store_reader.h"

#include <fmt/format.h>

#include <asio/experimental/awaitable_operators.hpp>
#include <chrono>
#include <nlohmann/json.hpp>
#include <optional>

#include "runtime/text/untrusted_text.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/fleet/helper_process.h"
#include "stage8-capstone/apps/service/fleet/sql_database.h"
#include "stage8-capstone/apps/service/stages/4-raft/store.h"

namespace octet::service::app {
namespace {

/// Ends an audit that is stuck although the store responds.
constexpr std::chrono::seconds max_audit_time(120);

/// A paused client of the store never responds, so we have to give up on it and try the next.
constexpr Clock::duration read_timeout = std::chrono::seconds(3);
constexpr Clock::duration read_retry_interval = std::chrono::milliseconds(200);

std::vector<net::Address> store_addresses(const Fleet& fleet) {
  if (fleet.config().database == "postgres") return {fleet.tier("database").back()->address()};

  std::vector<net::Address> addresses;
  for (const auto& client : fleet.tier("store-clients")) addresses.push_back(client->address());
  return addresses;
}

asio::awaitable<std::optional<std::string>> try_get(Store& store, const std::string& key) {
  const kv::Operation get = kv::Get{key};
  try {
    co_return std::get<kv::Value>(co_await store.execute(get)).value;
  } catch (const std::runtime_error&) {
    co_return std::nullopt;
  }
}

asio::awaitable<std::string> get_with_retries(Store& store, std::string key,
                                              std::chrono::seconds timeout) {
  using asio::experimental::awaitable_operators::operator||;

  for (const Clock::time_point deadline = Clock::now() + timeout; Clock::now() < deadline;) {
    const auto first = co_await (try_get(store, key) || wait_for(read_timeout));
    if (first.index() == 0 && std::get<0>(first)) co_return *std::get<0>(first);
    co_await wait_for(read_retry_interval);
  }
  throw std::runtime_error(fmt::format("the store hasn't responded for {} s", timeout.count()));
}

/// Starts with a line break, in case the student's code has printed an unfinished line.
void report(const nlohmann::json& message) {
  fmt::print("\n{}\n", message.dump());
}

}  // namespace

asio::awaitable<StoreContents> read_store(asio::io_context& io, const Fleet& fleet,
                                          std::vector<std::uint64_t> orders,
                                          std::chrono::seconds timeout) {
  std::vector<std::string> command = {this_program, "--database=" + fleet.config().database,
                                      "audit", fmt::format("--timeout={}", timeout.count())};
  for (const net::Address& address : store_addresses(fleet)) {
    command.push_back("--next=" + to_string(address));
  }
  for (const std::uint64_t order : orders) command.push_back(std::to_string(order));

  StoreContents contents;
  std::string mistake;
  const auto on_message = [&](const nlohmann::json& message) {
    if (message.contains("mistake")) message.at("mistake").get_to(mistake);
    if (message.contains("taken")) message.at("taken").get_to(contents.taken);
    if (message.contains("holder")) contents.holders[message.at("order")] = message.at("holder");
  };

  HelperProcess audit(io, "reading the store");
  co_await audit.run(command, max_audit_time, on_message);
  if (!mistake.empty()) throw SolutionError(mistake);
  for (const std::uint64_t order : orders) {
    if (!contents.holders.contains(order)) throw std::runtime_error("the audit has ended early");
  }
  co_return contents;
}

void run_audit(const AuditOptions& options, const FleetConfig& config) try {
  asio::io_context io(1);
  const auto keeps_running = asio::make_work_guard(io);
  const std::unique_ptr<Store> store = config.database == "postgres"
                                           ? config.sql->connect(io, options.store.front())
                                           : make_raft_store(options.store);
  const auto read_key = [&](const std::string& key) {
    return block_on(io, get_with_retries(*store, key, std::chrono::seconds(options.timeout_s)));
  };

  const StoreContents contents = audit_store(read_key, options.orders);
  report({{"taken", contents.taken}});
  for (const auto& [order, holder] : contents.holders) {
    report({{"order", order}, {"holder", holder}});
  }
} catch (const SolutionError& error) {
  report({{"mistake", printable_line(error.what())}});
}

}  // namespace octet::service::app
