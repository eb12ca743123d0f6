#pragma once

#include <string>
#include <utility>
#include <vector>

namespace octet::http {

/// Fully buffered request, for clients and servers that don't need streaming.
struct Request {
  std::string method = "GET";
  std::string target = "/";
  std::vector<std::pair<std::string, std::string>> headers = {};
  std::string body = {};
  std::string client_address = {};  // the sender's IP address, filled in by a Server
};

struct Response {
  unsigned status = 200;
  std::vector<std::pair<std::string, std::string>> headers = {};
  std::string body = {};
};

}  // namespace octet::http
