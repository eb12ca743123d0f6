#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace octet::http {

/// The environment variable that lists further names for our servers, separated by commas. A name
/// that starts with a dot stands for all subdomains.
inline constexpr const char* allowed_hosts_variable = "OCTET_ALLOWED_HOSTS";

/// Decides which Host headers a server answers, as a defense against DNS rebinding. In that attack,
/// a website points its own name at our address, after which the browser treats us as that site.
///
/// We always allow what no website can redirect: IP addresses, localhost and its subdomains, and
/// this machine's name. We also allow the listed names.
class AllowedHosts {
 public:
  /// `list` has the format of the environment variable.
  explicit AllowedHosts(std::string_view list);

  /// For a server whose clients are on other machines, and may know it by any name. Without a list,
  /// we allow them all. With one, we add only names without a dot, such as those of containers.
  void open_to_network() { is_open_ = true; }

  /// `host` is the value of a Host header, with or without a port.
  bool contains(std::string_view host) const;

 private:
  std::vector<std::string> names_;
  bool has_list_ = false;
  bool is_open_ = false;
};

/// Turns "shop:8080" into "shop", and "[::1]:8080" into "[::1]".
std::string_view without_port(std::string_view host);

}  // namespace octet::http
