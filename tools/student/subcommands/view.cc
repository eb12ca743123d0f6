#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <iostream>
#include <optional>
#include <sstream>

#include "runtime/trace/json_lines.h"
#include "runtime/trace/text.h"
#include "tools/shared/system/files.h"
#include "tools/shared/view/formats.h"
#include "tools/shared/view/page.h"
#include "tools/student/subcommands/subcommand.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

struct Options {
  std::string trace;
  std::string out;
  std::string other;
  std::vector<std::string> export_as;  // a format and a file
  bool text = false;
};

trace::Trace read(const std::string& file) {
  if (fs::is_directory(file)) throw Failure(fmt::format("{} is a folder, not a trace", file));
  std::ifstream in(file, std::ios::binary);
  if (!in) throw Failure(fmt::format("cannot read {}: does the file exist?", file));
  try {
    return trace::read_json_lines(in);
  } catch (const trace::ParseError& error) {
    throw Failure(fmt::format("{}: {}", file, error.what()));
  }
}

int export_trace(const trace::Trace& trace, const std::string& format, const fs::path& file) {
  const auto found = std::ranges::find(view::formats, format, &view::Format::name);
  if (found == view::formats.end()) {
    throw UsageError(fmt::format(
        "there is no format \"{}\"; the formats are picture, shiviz, history, jsonl and text",
        format));
  }
  if (fs::exists(file)) {
    throw Failure(fmt::format("{} exists already; name another file", file.string()));
  }
  std::ostringstream text;
  found->write(text, trace);
  write_file(file, text.str());
  fmt::print("{}\n", file.string());
  return 0;
}

int view_trace(const Project& project, Options options) {
  if (options.trace.empty()) {
    if (!exists(project.latest_failure()))
      throw Failure(
          "your last ./lab grade left no failed run to show; name a trace, or a part such as 2c");
    options.trace = fs::proximate(project.latest_failure());
  }
  const trace::Trace trace = read(options.trace);
  if (options.text) {
    trace::write_text(std::cout, trace);
    return 0;
  }
  if (!options.export_as.empty()) {
    return export_trace(trace, options.export_as[0], options.export_as[1]);
  }
  std::optional<trace::Trace> other;
  if (!options.other.empty()) other = read(options.other);
  if (options.out.empty()) options.out = fs::path(options.trace).replace_extension(".html");
  view::write_page(options.out, view::page(trace, other ? &*other : nullptr, {},
                                           view::drawings_of(project, trace)));
  fmt::print("{}\n", options.out);
  return 0;
}

void define(CLI::App& app, Options& options) {
  app.add_option("TRACE", options.trace);
  app.add_option("--out", options.out);
  app.add_option("--compare", options.other);
  app.add_flag("--text", options.text);
  app.add_option("--export", options.export_as)->expected(2);
}

const Subcommand subcommand("view", define, view_trace);

}  // namespace
}  // namespace octet::lab
