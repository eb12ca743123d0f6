// Receives the servers' log records through your Listener, Connection and FrameDecoder (part 1a).
#include <CLI/CLI.hpp>
#include <asio/io_context.hpp>
#include <asio/signal_set.hpp>
#include <csignal>
#include <cstdlib>

#include "echo/frame_codec.h"
#include "echo/listener.h"
#include "runtime/net/options.h"
#include "runtime/net/resolve.h"
#include "runtime/parse.h"
#include "runtime/process/watchdog.h"
#include "runtime/support/run_main.h"
#include "stage8-capstone/apps/service/sidecar/host.h"
#include "stage8-capstone/apps/service/stages/1-sockets/collector_protocol.h"
#include "stage8-capstone/apps/service/stages/1-sockets/log_file.h"

namespace octet::service::app {
namespace {

class LogCollector {
 public:
  LogCollector(const std::filesystem::path& folder, const std::string& secret)
      : file_(folder), seal_(collector_seal(secret)) {}

  /// Answers each request in order, and hangs up after an invalid one.
  asio::awaitable<void> serve(std::shared_ptr<sockets::Connection> client) try {
    sockets::FrameDecoder requests(max_collector_request);
    for (;;) {
      const std::vector<std::string> batch = co_await next_requests(*client, requests);
      const std::vector<std::string> replies = answer(batch);

      for (const std::string& reply : replies) {
        std::string frame;
        sockets::append_frame(frame, seal_.close(reply));
        client->send(frame);
        co_await client->drain();
      }
      if (batch.empty() || replies.size() < batch.size()) co_return;
    }
  } catch (const std::exception& error) {
    crash_if_from_solution(error);
    throw;
  }

 private:
  /// Returns the appends that have arrived, up to and including the first other request. Returns
  /// nothing if the client has left or has announced an oversized request.
  asio::awaitable<std::vector<std::string>> next_requests(sockets::Connection& client,
                                                          sockets::FrameDecoder& requests) const {
    constexpr std::size_t max_batch_requests = 128;

    std::vector<std::string> batch;
    while (batch.size() < max_batch_requests) {
      if (const std::optional<std::string> sealed = requests.next()) {
        batch.push_back(seal_.open(*sealed).value_or(""));
        if (batch.back().starts_with(append_verb)) continue;
      }
      if (!batch.empty() || requests.too_long()) break;

      const std::string_view received = co_await client.read();
      if (received.empty()) break;
      requests.feed(received);
    }
    co_return batch;
  }

  /// Returns a reply for each valid request. All appends share one flush.
  std::vector<std::string> answer(const std::vector<std::string>& batch) {
    LogFile::Lines lines;
    for (const std::string& request : batch) {
      if (request.starts_with(append_verb)) lines.push_back(request.substr(append_verb.size()));
    }
    file_.append(lines);

    std::vector<std::string> replies(lines.size());
    if (batch.empty() || !batch.back().starts_with(read_verb)) return replies;

    const auto max_bytes = to_integer<std::size_t>(batch.back().substr(read_verb.size()));
    if (max_bytes) replies.push_back(file_.tail(*max_bytes));
    return replies;
  }

  LogFile file_;
  Seal seal_;
};

void collect(const net::Address& address, const std::string& folder,
             const std::string& secret) try {
  asio::io_context io(1);
  const Watchdog watchdog(io, max_handler_time);

  // Process 1 of a container ignores any signal that it doesn't handle. There is nothing to save,
  // since every acknowledged record has been written.
  asio::signal_set stop(io, SIGINT, SIGTERM);
  stop.async_wait([](asio::error_code, int) { std::_Exit(0); });

  LogCollector collector(folder, secret);
  const sockets::Listener listener(io, net::endpoint_of(address),
                                   std::bind_front(&LogCollector::serve, &collector));
  io.run();
} catch (const std::exception& error) {
  crash_if_from_solution(error);
  throw;
}

}  // namespace
}  // namespace octet::service::app

int main(int argc, char** argv) {
  using namespace octet;
  using namespace octet::service::app;
  begin_piece();

  net::Address address;
  std::string folder;
  std::string secret;
  CLI::App app("Collect the log records of the service's servers.");
  net::add_address(app, "--listen", address, "address for the servers")->required();
  app.add_option("--data", folder, "the folder for the records")->required();
  app.add_option("--secret", secret, "authenticates the servers")->envname("OCTET_SECRET");

  return run_main(app, argc, argv, [&] {
    if (secret.empty() && !is_loopback(address)) {
      throw std::runtime_error("other machines could forge records: set OCTET_SECRET");
    }

    collect(address, folder, secret);
  });
}
