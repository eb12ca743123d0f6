#include "stage3-partitioning/apps/store/gateway.h"

#include <functional>
#include <utility>
#include <variant>

#include "runtime/resp/replies.h"

namespace octet::store::demo {

Gateway::Gateway(asio::io_context& io, const asio::ip::tcp::endpoint& listen, tcp::Runner& runner,
                 Duration call_timeout)
    : calls_(io, runner, call_timeout),
      values_(io, std::bind_front(&Gateway::set, this)),
      server_(io, listen, [this] {
        return [this, connection = Connection()](const resp::Request& request) mutable {
          return answer_to(request, connection);
        };
      }) {}

asio::awaitable<std::string> Gateway::answer_to(const resp::Request& request,
                                                Connection& connection) {
  const auto what = parse_command(request);
  if (const auto* ready = std::get_if<std::string>(&what)) co_return *ready;
  co_return co_await std::visit(
      [&](const auto& operation) { return execute(operation, connection); },
      std::get<Operation>(what));
}

asio::awaitable<std::string> Gateway::execute(const Read& read, Connection& connection) {
  const Output end = co_await this->read(read.key, connection);
  const auto* got = std::get_if<GetResult>(&end);
  co_return got == nullptr ? failure(end) : answer(read, *got);
}

asio::awaitable<std::string> Gateway::execute(const Overwrite& what, Connection& connection) {
  if (connection.level == Level::eventual && what.value) {
    co_return co_await values_.reply_to(what.key, *what.value);
  }
  co_return co_await overwrite(what, connection);
}

/// Executes a batch of SETs by writing just the last value, which supersedes the rest.
asio::awaitable<std::vector<std::string>> Gateway::set(std::string key,
                                                       std::vector<std::string> values) {
  const Overwrite last{std::move(key), values.back()};
  Connection connection;
  const std::string reply = co_await overwrite(last, connection);
  co_return std::vector(values.size(), reply);
}

/// Reads the key and then replaces the values found. A strong SET skips the read because it needs
/// no context, but a strong DEL still reads in order to report whether there was a value.
asio::awaitable<std::string> Gateway::overwrite(const Overwrite& what, Connection& connection) {
  const bool deletes = !what.value;
  std::string context;
  if (connection.level == Level::strong && !deletes)
    co_return co_await write(what, context, connection);

  const Output end = co_await read(what.key, connection);
  const auto* got = std::get_if<GetResult>(&end);
  if (got == nullptr)
    co_return resp::error("FAILED nothing was written, because the read before it failed");
  if (deletes && got->values.empty()) co_return resp::integer(0);

  if (connection.level != Level::strong) context = got->context;
  const std::string written = co_await write(what, context, connection);
  const bool is_deleted = deletes && written == resp::simple("OK");
  co_return is_deleted ? resp::integer(1) : written;
}

asio::awaitable<std::string> Gateway::execute(const Replace& replace, Connection& connection) {
  if (connection.level == Level::strong) {
    co_return resp::error("ERR a strong write replaces what it finds and takes no context");
  }
  const Overwrite what{replace.key, replace.value};
  co_return co_await write(what, replace.context, connection);
}

/// Changing the level resets the session.
asio::awaitable<std::string> Gateway::execute(const UseLevel& use, Connection& connection) {
  connection.level = use.level;
  connection.session.clear();
  co_return resp::simple("OK");
}

asio::awaitable<std::string> Gateway::execute(const ShowLevel&, Connection& connection) {
  co_return resp::bulk(name_of(connection.level));
}

asio::awaitable<Output> Gateway::read(const std::string& key, Connection& connection) {
  const auto get = [&](std::uint64_t number) {
    return Input(Get{number, key, connection.level, connection.session});
  };
  const Output end = (co_await calls_.call(get)).value_or(Unknown{});
  if (const auto* got = std::get_if<GetResult>(&end)) connection.session = got->session;
  co_return end;
}

asio::awaitable<std::string> Gateway::write(const Overwrite& what, const std::string& context,
                                            Connection& connection) {
  const auto put = [&](std::uint64_t number) -> Input {
    if (!what.value) return Delete{number, what.key, context, connection.level, connection.session};
    return Put{number, what.key, *what.value, context, connection.level, connection.session};
  };
  const Output end = (co_await calls_.call(put)).value_or(Unknown{});
  const auto* stored = std::get_if<Stored>(&end);
  if (stored == nullptr) co_return failure(end);
  connection.session = stored->session;
  co_return resp::simple("OK");
}

}  // namespace octet::store::demo
