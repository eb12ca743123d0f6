#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// What a message says in its headers, its target and its form.
namespace octet::service::demo {

using HeaderList = std::vector<std::pair<std::string, std::string>>;

/// The value of the last header with this name. A balancer adds its headers behind those of the
/// client. Upper and lower case do not matter.
std::optional<std::string> find_header(const HeaderList& headers, std::string_view name);

/// The value of a cookie in the headers of a request, or an empty text.
std::string cookie_value(const HeaderList& headers, const std::string& name);

/// The value of a field in a form or in the query of a target, or an empty text. In
/// "text=two+words%21&x=1", the value of "text" is "two words!".
std::string form_value(std::string_view form, std::string_view field);

/// The opposite: "two words!" as "two%20words%21".
std::string url_encode(std::string_view value);

/// Whether these bytes are a text that every database can store: UTF-8 without zero bytes.
bool is_text(std::string_view bytes);

/// The part of a target before its query, and the query: {"/notes", "search=milk"}.
std::pair<std::string_view, std::string_view> split_target(std::string_view target);

}  // namespace octet::service::demo
