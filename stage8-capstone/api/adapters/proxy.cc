#include "proxy/proxy.h"

#include "stage8-capstone/api/solution.h"

namespace octet::service {
namespace {

class ErasedProxy final : public AnyProxy {
 public:
  ErasedProxy(asio::io_context& io, asio::ip::tcp::endpoint at, const ProxyConfig& config)
      : proxy_(io, at, config) {}
  std::uint16_t port() const override { return proxy_.port(); }
  void set_upstreams(const std::vector<Upstream>& upstreams, Algorithm algorithm) override {
    proxy_.set_upstreams(upstreams, algorithm);
  }
  std::vector<UpstreamState> upstreams() const override { return proxy_.upstreams(); }
  void stop() override { proxy_.stop(); }

 private:
  Proxy proxy_;
};

}  // namespace

std::unique_ptr<AnyProxy> make_proxy(asio::io_context& io, asio::ip::tcp::endpoint at,
                                     const ProxyConfig& config) {
  return std::make_unique<ErasedProxy>(io, at, config);
}

}  // namespace octet::service
