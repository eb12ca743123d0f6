#include "testing/report/failed_run.h"

#include <fmt/format.h>

#include <algorithm>
#include <exception>
#include <filesystem>
#include <map>
#include <sstream>

#include "runtime/storage/replace_file.h"
#include "runtime/terminal/screen.h"
#include "runtime/text/shell_quote.h"
#include "runtime/trace/content_limit.h"
#include "runtime/trace/json_lines.h"
#include "viewer/explain/story.h"
#include "viewer/recording.h"

namespace octet::grading {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t columns = 100;

fs::path this_program() {
  return fs::read_symlink("/proc/self/exe");
}

std::string repeat_command(const Caller& caller) {
  return fmt::format("{} --gtest_filter={} --gtest_random_seed={}", shell_quote(this_program()),
                     shell_quote(caller.test), caller.seed);
}

std::string story_of(const trace::Trace& trace) {
  const explain::Run run(trace);
  std::string text;
  for (const std::string& row : explain::listing_of(run, explain::findings_of(run))) {
    const std::size_t indent =
        std::min<std::size_t>(row.find_first_not_of(" #0123456789"), columns / 2) + 4;
    for (const std::string& piece : wrap_line("  " + row, columns, indent)) text += piece + "\n";
  }
  return text.empty() ? ""
                      : "\nThe failure depends on these events; the page has all the others:\n" +
                            text + "\n";
}

/// Returns a path without an extension. A test that fails several times gets several of them.
std::string next_path(const Caller& caller) {
  static std::map<std::string, int> counts;
  std::string name = fmt::format("{}.seed{}", caller.test, caller.seed);
  std::ranges::replace(name, '/', '_');  // as in the names of parameterized tests
  if (const int count = ++counts[name]; count > 1) name += fmt::format(".{}", count);

  const fs::path folder = this_program().string() + ".failures";
  fs::create_directories(folder);
  return folder / name;
}

std::string save(const trace::Trace& trace, const Caller& caller) try {
  const std::string path = next_path(caller);
  std::ostringstream lines;
  write_json_lines(lines, trace);
  replace_file(path + ".trace", lines.str());
  replace_file(path + ".html", view::page_of(viewer_page, view::script_of(trace)));
  return "open:   " + path + ".html\n";
} catch (const std::exception& error) {
  return fmt::format("cannot save the run: {}\n", error.what());
}

}  // namespace

std::string describe_failed_run(trace::Trace trace, const Caller& caller) {
  trace.title = caller.test;
  trace.replay = repeat_command(caller);
  trace::ContentLimit().apply(trace.events);  // the model checker has no recorder
  return story_of(trace) + save(trace, caller);
}

std::string repeat_line(const Caller& caller) {
  return "repeat: " + repeat_command(caller);
}

}  // namespace octet::grading
