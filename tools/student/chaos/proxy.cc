#include "tools/student/chaos/proxy.h"

namespace octet::chaos {

Proxy::Proxy(asio::io_context& io, ProxyOptions options)
    : options_(std::move(options)), acceptor_(io, options_.listen), retry_timer_(io) {
  accept();
}

void Proxy::accept() {
  acceptor_.async_accept([this](std::error_code error, asio::ip::tcp::socket client) {
    if (error) {  // probably out of descriptors
      options_.log("cannot accept: " + error.message(), /*is_error=*/true);
      retry_timer_.expires_after(std::chrono::milliseconds(100));
      retry_timer_.async_wait([this](std::error_code) { accept(); });
      return;
    }

    const std::string name = "connection " + std::to_string(++connection_count_);
    const Log log = [this, name](const std::string& line, bool is_error) {
      options_.log(name + "  " + line, is_error);
    };
    const Random random(options_.seed, name);
    std::make_shared<Connection>(std::move(client), options_.faults, random, log)
        ->start(options_.server);
    accept();
  });
}

}  // namespace octet::chaos
