#include "tools/student/watch/browser.h"

#include <fmt/format.h>

#include <cstdlib>
#include <filesystem>
#include <optional>

#include "tools/shared/files/files.h"
#include "tools/shared/process/subprocess.h"

namespace octet::watch {
namespace {

/// The path can contain spaces, and other words can precede it.
std::optional<std::filesystem::path> find_page(const std::string& line) {
  constexpr std::string_view extension = ".html";
  if (!line.contains(extension)) return std::nullopt;

  std::string text = line.substr(0, line.find(extension) + extension.size());
  for (std::error_code missing; !std::filesystem::is_regular_file(text, missing);) {
    if (!text.contains(' ')) return std::nullopt;
    text.erase(0, text.find(' ') + 1);
  }
  return std::filesystem::absolute(text);
}

/// Editors set BROWSER in a remote terminal. Without it or a desktop, xdg-open would start a text
/// browser.
std::string find_browser() {
  if (const char* const browser = std::getenv("BROWSER")) return browser;
  const bool has_desktop =
      std::getenv("DISPLAY") != nullptr || std::getenv("WAYLAND_DISPLAY") != nullptr;
  return has_desktop && lab::is_installed("xdg-open") ? "xdg-open" : "";
}

}  // namespace

std::string open_in_browser(const std::string& output) {
  for (const std::string& line : lab::lines_of(output)) {
    const std::optional<std::filesystem::path> page = find_page(line);
    if (!page) continue;

    const std::string browser = find_browser();
    if (browser.empty()) return fmt::format("Open this in a browser:\nfile://{}\n", page->string());

    lab::capture({"sh", "-c", R"(setsid "$@" </dev/null >/dev/null 2>&1 &)", "sh", browser, *page});
    return fmt::format("We have asked your browser to open\nfile://{}\n", page->string());
  }
  return "";
}

}  // namespace octet::watch
