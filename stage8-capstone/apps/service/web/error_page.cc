#include "stage8-capstone/apps/service/web/error_page.h"

#include <nlohmann/json.hpp>

#include "runtime/http/reader.h"
#include "stage8-capstone/apps/service/web/fields.h"
#include "stage8-capstone/apps/service/web/templates.h"

namespace octet::service::app {
namespace {

bool names_html(const HeaderList& headers, std::string_view name) {
  return find_header(headers, name).value_or("").contains("text/html");
}

/// Reads the result of error_response(), or else the first line of the body.
std::string reason_in(const http::Response& response) {
  const auto json = nlohmann::json::parse(response.body, nullptr, /*allow_exceptions=*/false);
  if (json.contains("error") && json.at("error").is_string()) return json.at("error");

  const std::string line = response.body.substr(0, response.body.find('\n'));
  return line.empty() ? "error " + std::to_string(response.status) : line;
}

}  // namespace

std::string error_page(const std::string& reason) {
  return templates.render("error.html", {{"reason", reason}});
}

http::Response with_error_page(const http::Request& request, http::Response response) {
  if (response.status < 400 || !names_html(request.headers, "Accept")) return response;
  if (names_html(response.headers, "Content-Type")) return response;

  response.body = error_page(reason_in(response));
  std::erase_if(response.headers,
                [](const auto& header) { return http::is_same(header.first, "Content-Type"); });
  response.headers.emplace_back("Content-Type", "text/html; charset=utf-8");
  return response;
}

}  // namespace octet::service::app
