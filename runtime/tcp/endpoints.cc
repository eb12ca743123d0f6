#include "runtime/tcp/endpoints.h"

#include <stdexcept>
#include <string_view>
#include "runtime/parse.h"

namespace octet::tcp {

std::map<NodeId, asio::ip::tcp::endpoint> parse_endpoints(const std::vector<std::string>& texts) {
  std::map<NodeId, asio::ip::tcp::endpoint> nodes;
  for (const std::string& text : texts) {
    const std::string_view all = text;
    const auto equals = all.find('=');
    const auto id = to_integer<std::uint32_t>(all.substr(0, equals));
    const auto port = to_integer<std::uint16_t>(all.substr(equals + 1));
    if (equals == std::string::npos || !id || !port) {
      throw std::runtime_error("\"" + text + "\" is no node; write NUMBER=PORT");
    }
    if (!nodes.emplace(*id, asio::ip::tcp::endpoint(asio::ip::address_v4::loopback(), *port))
             .second) {
      throw std::runtime_error("node " + std::to_string(*id) + " is named twice");
    }
  }
  return nodes;
}

}  // namespace octet::tcp
