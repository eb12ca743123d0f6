#include "runtime/http/allowed_hosts.h"

#include <algorithm>
#include <asio/ip/address.hpp>
#include <asio/ip/host_name.hpp>
#include <sstream>

#include "runtime/http/reader.h"

namespace octet::http {
namespace {

bool is_ip_address(std::string_view name) {
  if (name.starts_with('[') && name.ends_with(']')) name = name.substr(1, name.size() - 2);

  asio::error_code error;
  asio::ip::make_address(std::string(name), error);
  return !error;
}

bool matches(std::string_view name, std::string_view allowed) {
  const bool is_subdomain = allowed.starts_with('.') && name.size() > allowed.size();
  return is_same(is_subdomain ? name.substr(name.size() - allowed.size()) : name, allowed);
}

}  // namespace

AllowedHosts::AllowedHosts(std::string_view list) : names_{"localhost", ".localhost"} {
  asio::error_code has_no_name;
  names_.push_back(asio::ip::host_name(has_no_name));

  std::string words(list);
  std::ranges::replace(words, ',', ' ');
  std::istringstream entries(words);
  for (std::string entry; entries >> entry;) {
    names_.emplace_back(without_port(entry));
    has_list_ = true;
  }
}

bool AllowedHosts::contains(std::string_view host) const {
  std::string_view name = without_port(host);
  if (is_ip_address(name)) return true;
  if (is_open_ && (!has_list_ || !name.contains('.'))) return true;

  if (name.ends_with('.')) name.remove_suffix(1);  // the root of a fully qualified name
  return std::ranges::any_of(names_, [&](const std::string& each) { return matches(name, each); });
}

std::string_view without_port(std::string_view host) {
  return host.ends_with(']') ? host : host.substr(0, host.rfind(':'));
}

}  // namespace octet::http
