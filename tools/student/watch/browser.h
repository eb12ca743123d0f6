#pragma once

#include <string>

namespace octet::watch {

/// Finds the web page that a command's `output` names, and opens it if the user has a browser here.
/// Returns a line that says where the page is, or "" if the output names none.
std::string open_in_browser(const std::string& output);

}  // namespace octet::watch
