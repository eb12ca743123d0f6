#include "runtime/html/templates.h"

#include <fmt/format.h>

#include <stdexcept>

#include "runtime/text/untrusted_text.h"

namespace octet::html {
namespace {

using nlohmann::json;

/// The value of a section, within those that enclose it.
struct Scope {
  const json& value;
  const Scope* outer = nullptr;

  const json& find(std::string_view name) const {
    if (name == ".") return value;

    if (name.ends_with(".0")) {
      static const json none;
      const json& list = find(name.substr(0, name.size() - 2));
      return list.empty() ? none : list.front();
    }

    if (const auto found = value.find(name); found != value.end()) return *found;
    if (outer == nullptr) throw std::logic_error(fmt::format("a template lacks {}", name));
    return outer->find(name);
  }
};

bool is_false(const json& value) {
  if (value.is_string()) return value.get_ref<const std::string&>().empty();
  return value.empty() || value == false || value == 0;
}

std::string text_of(const json& value) {
  if (value.is_string()) return value.get<std::string>();
  return value.is_number_float() ? fmt::to_string(value.get<double>()) : value.dump();
}

/// Removes and returns the text before `mark`, and also removes the mark.
std::string_view take_until(std::string_view& text, std::string_view mark) {
  const std::size_t end = text.find(mark);
  if (end == text.npos) throw std::logic_error(fmt::format("a template lacks {}", mark));

  const std::string_view taken = text.substr(0, end);
  text.remove_prefix(end + mark.size());
  return taken;
}

struct Renderer {
  const Templates& templates;
  std::string page = {};

  void add(std::string_view text, const Scope& scope) {
    while (text.contains("{{")) {
      page += take_until(text, "{{");
      const std::string_view tag = take_until(text, "}}");
      const std::string_view name = tag.substr(1);

      if (tag.starts_with('#') || tag.starts_with('^')) {
        const std::string_view body = take_until(text, "{{/" + std::string(name) + "}}");
        const json& value = scope.find(name);
        if (is_false(value) == tag.starts_with('^')) add_section(body, value, scope);
      } else if (tag.starts_with('>')) {
        add(templates.files.at(name), scope);
      } else if (tag.starts_with('&')) {
        page += text_of(scope.find(name));
      } else {
        page += xml_escaped(printable(text_of(scope.find(tag))));
      }
    }
    page += text;
  }

  void add_section(std::string_view body, const json& value, const Scope& scope) {
    if (value.is_array() && !value.empty()) {
      for (const json& element : value) add(body, {element, &scope});
    } else {
      add(body, {value, &scope});
    }
  }
};

}  // namespace

std::string Templates::render(std::string_view file, const json& data) const {
  Renderer renderer{*this};
  renderer.add(files.at(file), {data});
  return renderer.page + '\n';
}

}  // namespace octet::html
