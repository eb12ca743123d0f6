#include "stage3-partitioning/apps/store/gateway.h"

#include <utility>
#include <variant>

#include "runtime/resp/answers.h"

namespace octet::store::demo {
namespace {

Input write_of(std::uint64_t number, const Overwrite& what, const std::string& context, Level level,
               const std::string& session) {
  if (!what.value) return Delete{number, what.key, context, level, session};
  return Put{number, what.key, *what.value, context, level, session};
}

}  // namespace

Gateway::Gateway(asio::io_context& io, const asio::ip::tcp::endpoint& listen, tcp::Runner& runner,
                 Duration longest_call)
    : calls_(io, runner, longest_call),
      values_(io,
              [this](std::string key, std::vector<std::string> values) {
                return set(std::move(key), std::move(values));
              }),
      server_(io, listen, [this] {
        return [this, talk = Talk()](const resp::Request& request) mutable {
          return answer_to(request, talk);
        };
      }) {}

asio::awaitable<std::string> Gateway::answer_to(const resp::Request& request, Talk& talk) {
  const auto what = wanted(request);
  if (const auto* ready = std::get_if<std::string>(&what)) co_return *ready;
  co_return co_await std::visit([&](const auto& operation) { return act(operation, talk); },
                                std::get<Operation>(what));
}

asio::awaitable<std::string> Gateway::act(const Read& read, Talk& talk) {
  const Output end = co_await this->read(read.key, talk);
  const auto* got = std::get_if<Got>(&end);
  co_return got == nullptr ? failure(end) : answer(read, *got);
}

asio::awaitable<std::string> Gateway::act(const Overwrite& what, Talk& talk) {
  if (talk.level == Level::eventual && what.value) {
    co_return co_await values_.reply_to(what.key, *what.value);
  }
  co_return co_await overwrite(what, talk);
}

/// Each value replaces the one before it, so only the last one has to be written.
asio::awaitable<std::vector<std::string>> Gateway::set(std::string key,
                                                       std::vector<std::string> values) {
  const Overwrite last{std::move(key), values.back()};
  Talk talk;
  const std::string reply = co_await overwrite(last, talk);
  co_return std::vector(values.size(), reply);
}

/// A strong write needs no context. A deletion reads first all the same, to tell whether there was
/// a value.
asio::awaitable<std::string> Gateway::overwrite(const Overwrite& what, Talk& talk) {
  const bool deletes = !what.value;
  std::string context;
  if (talk.level == Level::strong && !deletes) co_return co_await write(what, context, talk);
  const Output end = co_await read(what.key, talk);
  const auto* got = std::get_if<Got>(&end);
  if (got == nullptr)
    co_return resp::error("FAILED nothing was written, because the read before it failed");
  if (deletes && got->values.empty()) co_return resp::integer(0);
  if (talk.level != Level::strong) context = got->context;
  const std::string written = co_await write(what, context, talk);
  const bool is_deleted = deletes && written == resp::simple("OK");
  co_return is_deleted ? resp::integer(1) : written;
}

asio::awaitable<std::string> Gateway::act(const Replace& replace, Talk& talk) {
  if (talk.level == Level::strong) {
    co_return resp::error("ERR a strong write replaces everything and takes no context");
  }
  const Overwrite what{replace.key, replace.value};
  co_return co_await write(what, replace.context, talk);
}

/// A new level starts with an empty session.
asio::awaitable<std::string> Gateway::act(const UseLevel& use, Talk& talk) {
  talk.level = use.level;
  talk.session.clear();
  co_return resp::simple("OK");
}

asio::awaitable<std::string> Gateway::act(const TellLevel&, Talk& talk) {
  co_return resp::bulk(name_of(talk.level));
}

asio::awaitable<Output> Gateway::read(const std::string& key, Talk& talk) {
  const auto get = [&](std::uint64_t number) {
    return Input(Get{number, key, talk.level, talk.session});
  };
  const Output end = (co_await calls_.call(get)).value_or(Unknown{});
  if (const auto* got = std::get_if<Got>(&end)) talk.session = got->session;
  co_return end;
}

asio::awaitable<std::string> Gateway::write(const Overwrite& what, const std::string& context,
                                            Talk& talk) {
  const auto put = [&](std::uint64_t number) {
    return write_of(number, what, context, talk.level, talk.session);
  };
  const Output end = (co_await calls_.call(put)).value_or(Unknown{});
  const auto* stored = std::get_if<Stored>(&end);
  if (stored == nullptr) co_return failure(end);
  talk.session = stored->session;
  co_return resp::simple("OK");
}

}  // namespace octet::store::demo
