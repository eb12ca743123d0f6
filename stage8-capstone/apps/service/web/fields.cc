#include "stage8-capstone/apps/service/web/fields.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <stdexcept>

#include "runtime/http/reader.h"
#include "runtime/parse.h"

namespace octet::service::app {

std::optional<std::string> find_header(const HeaderList& headers, std::string_view name) {
  const auto found = std::find_if(headers.rbegin(), headers.rend(), [&](const auto& header) {
    return http::is_same(header.first, name);
  });
  if (found == headers.rend()) return std::nullopt;
  return found->second;
}

void keep_headers(HeaderList& headers, const std::vector<std::string_view>& names) {
  std::erase_if(headers, [&](const auto& header) {
    return std::ranges::none_of(names, std::bind_front(http::is_same, header.first));
  });
}

http::Response forwarded(http::Response response) {
  keep_headers(response.headers, {"Content-Type", "Cache-Control", "Passed", "Retry-After", "Allow",
                                  "Location", "Set-Cookie", timestamp_header});
  return response;
}

std::string visitor_of(const http::Request& request) {
  if (const auto client = find_header(request.headers, "Client")) return *client;
  return find_header(request.headers, "X-Forwarded-For").value_or(request.client_address);
}

std::string cookie_value(const HeaderList& headers, const std::string& name) {
  const std::string cookies = "; " + find_header(headers, "Cookie").value_or("");
  const std::size_t found = cookies.find("; " + name + "=");
  if (found == std::string::npos) return {};

  const std::size_t begin = cookies.find('=', found) + 1;
  return cookies.substr(begin, cookies.find(';', begin) - begin);
}

std::string form_value(std::string_view form, std::string_view field) {
  while (!form.empty()) {
    const std::string_view pair = form.substr(0, form.find('&'));
    form.remove_prefix(std::min(pair.size() + 1, form.size()));
    if (pair.starts_with(field) && pair.substr(field.size()).starts_with('=')) {
      return std::string(pair.substr(field.size() + 1));
    }
  }
  return {};
}

std::uint32_t form_number(std::string_view form, std::string_view field, std::uint32_t min,
                          std::uint32_t max) {
  const auto number = to_integer<std::uint32_t>(form_value(form, field));
  if (number && *number >= min && *number <= max) return *number;
  throw BadRequest(fmt::format("{} must be a number from {} to {}", field, min, max));
}

std::pair<std::string_view, std::string_view> split_target(std::string_view target) {
  const std::size_t mark = std::min(target.find('?'), target.size());
  return {target.substr(0, mark), target.substr(std::min(mark + 1, target.size()))};
}

}  // namespace octet::service::app
