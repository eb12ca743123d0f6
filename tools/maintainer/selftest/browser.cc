#include "tools/maintainer/selftest/browser.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <fstream>
#include <sstream>
#include <utility>

#include "runtime/read_file.h"
#include "tools/shared/process/subprocess.h"

namespace octet::selftest {
namespace {

namespace fs = std::filesystem;

/// Converts each PASS or FAIL line in the report of test `name` into a check.
Checks checks_of(const std::string& name, const std::string& dom) {
  Checks checks;
  bool is_finished = false;
  std::istringstream lines(dom.substr(std::min(dom.size(), dom.find("<pre id=\"" + name + "\">"))));
  for (std::string line; std::getline(lines, line) && !is_finished;) {
    const std::size_t colon = line.find(": ");
    if (line.starts_with("PASS ")) checks.push_back({name + ": " + line.substr(5), ""});
    if (line.starts_with("FAIL ")) {
      checks.push_back({name + ": " + line.substr(5, colon - 5), line.substr(colon + 2)});
    }
    if (line.starts_with("INFO ")) fmt::print("  {}: {}\n", name, line.substr(5));
    is_finished = line.starts_with("DONE");
  }

  checks.push_back({name + " is tested to completion",
                    is_finished ? "" : "the test script stopped before printing DONE"});
  return checks;
}

}  // namespace

std::string find_browser() {
  for (const char* const name : {"chromium", "chromium-browser", "google-chrome"}) {
    if (lab::is_installed(name)) return name;
  }
  return "";
}

std::string index_of(const std::vector<std::string>& names) {
  return fmt::format("<!doctype html><body><script>window.ready = '{}'.split(' ');</script>",
                     fmt::join(names, " "));
}

Browser::Browser(fs::path root, fs::path folder)
    : root_(std::move(root)), folder_(std::move(folder)) {
  fs::remove_all(folder_);
  fs::create_directories(folder_);
}

void Browser::add_test(const std::string& name, const fs::path& script) {
  tests_.push_back(name + '.' + script.stem().string());
  std::ofstream(file(tests_.back() + ".html"))
      << read_file(file(name + ".html")) << test_script(script);
}

Checks Browser::run_tests() const {
  const fs::path tested = file("all.html");
  std::ofstream(tested) << index_of(tests_) << test_script("all.js");
  // Without --kiosk, even a headless browser spends CPU time animating the tab's loading icon.
  // The options about web security, proxies and game.test let a sandbox's test talk to ./lab
  // play.
  const lab::Captured shown =
      lab::capture({find_browser(), "--headless", "--no-sandbox", "--disable-gpu",
                    "--allow-file-access-from-files", "--disable-web-security", "--no-proxy-server",
                    "--host-resolver-rules=MAP game.test 127.0.0.1", "--kiosk",
                    "--window-size=1400,900", "--user-data-dir=" + (folder_ / "profile").string(),
                    "--dump-dom", "file://" + tested.string()});

  Checks checks;
  for (const std::string& name : tests_) {
    std::ranges::move(checks_of(name, shown.output), std::back_inserter(checks));
  }
  return checks;
}

std::string Browser::test_script(const fs::path& name) const {
  const fs::path script = root_ / "viewer/tests" / name;
  return fmt::format("<script type=\"module\" src=\"{}\"></script>\n",
                     script.lexically_relative(folder_).string());
}

}  // namespace octet::selftest
