#include "stage8-capstone/apps/service/application/fields.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <charconv>
#include <iterator>
#include <optional>

#include "runtime/http/reader.h"
#include "runtime/utf8.h"

namespace octet::service::demo {
namespace {

std::string url_decode(std::string_view value) {
  std::string text;
  for (std::size_t i = 0; i < value.size(); ++i) {
    unsigned char code = value[i] == '+' ? ' ' : static_cast<unsigned char>(value[i]);
    if (value[i] == '%' && i + 2 < value.size()) {
      std::from_chars(value.data() + i + 1, value.data() + i + 3, code, 16);
      i += 2;
    }
    text += static_cast<char>(code);
  }
  return text;
}

}  // namespace

std::optional<std::string> find_header(const HeaderList& headers, std::string_view name) {
  const auto found = std::find_if(headers.rbegin(), headers.rend(), [&](const auto& header) {
    return http::is_same(header.first, name);
  });
  if (found == headers.rend()) return std::nullopt;
  return found->second;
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
      return url_decode(pair.substr(field.size() + 1));
    }
  }
  return {};
}

std::string url_encode(std::string_view value) {
  std::string text;
  for (const char c : value) {
    const auto code = static_cast<unsigned char>(c);
    if (std::isalnum(code) != 0) {
      text += c;
    } else {
      fmt::format_to(std::back_inserter(text), "%{:02X}", code);
    }
  }
  return text;
}

bool is_text(std::string_view bytes) {
  while (!bytes.empty()) {
    const std::optional<Character> next = first_character(bytes);
    if (!next || next->code == 0) return false;
    bytes.remove_prefix(next->bytes);
  }
  return true;
}

std::pair<std::string_view, std::string_view> split_target(std::string_view target) {
  const std::size_t mark = std::min(target.find('?'), target.size());
  return {target.substr(0, mark), target.substr(std::min(mark + 1, target.size()))};
}

}  // namespace octet::service::demo
