#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

namespace octet::html {

/// The files in a folder `templates/`, by name, along with head.html and page.css from this folder.
/// They use a subset of Mustache:
///
///     {{name}}               a string or a number, escaped; {{.}} is the innermost value
///     {{&name}}              markup that we have generated, such as a picture
///     {{#name}}...{{/name}}  once per element of a list, or once for any other value
///     {{^name}}...{{/name}}  only for null, false, 0, "" and [], which the previous form skips
///     {{>file}}              another template
///
/// `list.0` is a list's first element. Two sections with the same name can't be nested.
struct Templates {
  std::map<std::string_view, std::string_view> files;

  /// Throws std::logic_error if the template uses a name that `data` lacks.
  std::string render(std::string_view file, const nlohmann::json& data) const;
};

}  // namespace octet::html
