#include "heads.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "runtime/http/fields.h"

namespace octet::service {
namespace {

constexpr std::size_t typical_head_size = 1'000;  // reserved to avoid reallocation

/// Returns whether the comma-separated `list` contains `name`, ignoring case.
bool is_listed(std::string_view list, std::string_view name) {
  while (!list.empty()) {
    const std::size_t comma = std::min(list.find(','), list.size());
    std::string_view word = list.substr(0, comma);
    list.remove_prefix(std::min(comma + 1, list.size()));
    while (word.starts_with(' ') || word.starts_with('\t')) word.remove_prefix(1);
    while (word.ends_with(' ') || word.ends_with('\t')) word.remove_suffix(1);
    if (http::is_same(word, name)) return true;
  }
  return false;
}

/// Joins the values of all Connection headers into one comma-separated list.
std::string connection_options(const http::Head& head) {
  std::string list;
  for (const http::Header& header : head.headers) {
    if (http::is_same(header.name, "Connection")) list.append(header.value).append(",");
  }
  return list;
}

/// Appends the end-to-end headers of `head`, with `overrides` taking precedence. We treat
/// Transfer-Encoding as end-to-end because the body is relayed without decoding.
void append_headers(std::string& out, const http::Head& head,
                    const std::vector<http::Header>& overrides) {
  constexpr std::array<std::string_view, 5> hop_by_hop{"Connection", "Keep-Alive",
                                                       "Proxy-Connection", "TE", "Upgrade"};
  // We keep the framing headers even if Connection lists them, because the upstream would otherwise
  // parse the body as another request (request smuggling).
  constexpr std::array<std::string_view, 2> lengths{"Content-Length", "Transfer-Encoding"};

  const std::string list = connection_options(head);
  for (const http::Header& header : head.headers) {
    const auto is_in = [&](const auto& names) {
      return std::ranges::any_of(
          names, [&](std::string_view name) { return http::is_same(name, header.name); });
    };
    const bool is_named = !is_in(lengths) && is_listed(list, header.name);
    const bool is_hop_by_hop = is_in(hop_by_hop) || is_named;
    const bool is_replaced = std::ranges::any_of(
        overrides, [&](const http::Header& each) { return http::is_same(each.name, header.name); });
    if (is_hop_by_hop || is_replaced) continue;
    out.append(header.name).append(": ").append(header.value).append("\r\n");
  }

  for (const http::Header& header : overrides) {
    if (header.value.empty()) continue;
    out.append(header.name).append(": ").append(header.value).append("\r\n");
  }
}

}  // namespace

/// We forward HTTP/1.0 requests as HTTP/1.0 to prevent the upstream from using chunked encoding,
/// which the client would not understand.
std::string forwarded_request(const http::Head& request, const Client& client,
                              const std::vector<http::Header>& overrides) {
  std::string out;
  out.reserve(typical_head_size);
  out.append(request.method).append(" ").append(request.target);
  out.append(request.is_http_1_0 ? " HTTP/1.0\r\n" : " HTTP/1.1\r\n");

  append_headers(out, request, overrides);
  out.append(http::connection_line(request, /*closes=*/false));
  out.append(request.is_http_1_0 ? "Via: 1.0 octet\r\n" : "Via: 1.1 octet\r\n");
  out.append("X-Forwarded-For: ").append(client.address).append("\r\n\r\n");
  return out;
}

std::string forwarded_response(const http::Head& response, std::string_view connection_line) {
  std::string out;
  out.reserve(typical_head_size);
  out.append("HTTP/1.1 ").append(std::to_string(response.status)).append(" ");
  out.append(http::reason_phrase(response.status)).append("\r\n");
  append_headers(out, response, {});
  out.append(connection_line).append("\r\n");
  return out;
}

std::string local_reply(const http::Head& request, unsigned status, std::string_view text) {
  std::string out = fmt::format(
      "HTTP/1.1 {} {}\r\nContent-Type: text/plain\r\nContent-Length: {}\r\nConnection: close\r\n",
      status, http::reason_phrase(status), text.size() + 1);
  if (status < 500) out.append("Date: ").append(http::date()).append("\r\n");
  if (status == 503) out.append("Retry-After: 1\r\n");

  out.append("\r\n");
  if (request.method != "HEAD") out.append(text).append("\n");
  return out;
}

std::optional<std::uint64_t> max_forwards_of(const http::Head& request) {
  const std::string_view* const value = request.find("Max-Forwards");
  return value == nullptr ? std::nullopt : http::max_forwards(request.method, *value);
}

bool is_idempotent(std::string_view method) {
  constexpr std::array<std::string_view, 6> methods{"GET", "HEAD",   "OPTIONS",
                                                    "PUT", "DELETE", "TRACE"};
  return std::ranges::contains(methods, method);
}

}  // namespace octet::service
