#include "runtime/tcp/endpoints.h"

#include <stdexcept>
#include <string_view>
#include "runtime/parse.h"

namespace octet::tcp {

std::map<NodeId, net::Address> parse_endpoints(const std::vector<std::string>& texts) {
  std::map<NodeId, net::Address> nodes;
  for (const std::string& text : texts) {
    const std::string_view all = text;
    const auto equals = all.find('=');
    const auto id = to_integer<std::uint32_t>(all.substr(0, equals));
    if (equals == std::string::npos || !id) {
      throw std::invalid_argument("\"" + text +
                                  "\" is not a valid node; expected NUMBER=HOST:PORT");
    }

    const net::Address address = net::parse_address(all.substr(equals + 1));
    if (is_wildcard(address) || address.port == 0) {
      throw std::invalid_argument("peers cannot connect to " + text +
                                  "; give a specific host and port");
    }
    if (!nodes.emplace(*id, address).second) {
      throw std::invalid_argument("node " + std::to_string(*id) + " is named twice");
    }
  }
  return nodes;
}

}  // namespace octet::tcp
