#include <fmt/format.h>

#include <algorithm>
#include <iostream>
#include <optional>
#include <sstream>

#include "runtime/read_file.h"
#include "runtime/trace/json_lines.h"
#include "runtime/trace/text.h"
#include "tools/shared/files/files.h"
#include "tools/shared/replay/origin.h"
#include "tools/student/subcommands/ssh_advice.h"
#include "tools/student/subcommands/subcommand.h"
#include "tools/student/view/drawings.h"
#include "tools/student/view/pages.h"
#include "tools/student/view/recording_file.h"
#include "viewer/formats.h"
#include "viewer/recording.h"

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

/// Returns the path of the recorded tour or puzzle `name`, such as 4a or 4c-two-leaders. Returns
/// nullopt if `name` is an existing file or does not start with a part's id.
std::optional<fs::path> find_recording(const Project& project, const std::string& name) {
  if (fs::exists(name)) return std::nullopt;
  const std::string id = name.substr(0, name.find('-'));
  const std::string file = name == id ? "tour.js" : name.substr(id.size() + 1) + ".puzzle.js";
  for (const StageFolder& stage : project.stages()) {
    const auto part = std::ranges::find(stage.parts, id, &Part::id);
    if (part == stage.parts.end()) continue;
    fs::path recording = stage.folder / part->lesson() / file;
    if (!exists(recording)) throw UsageError("there is no file, tour or puzzle named " + name);
    return recording;
  }
  return std::nullopt;
}

trace::Trace read(const Project& project, const std::string& file) {
  if (const auto recording = find_recording(project, file)) {
    if (recording->filename() == "tour.js") return view::trace_in(read_file(*recording));
    throw UsageError(file + " is a puzzle rather than a run, so only --out applies");
  }

  std::istringstream in(read_recording(file, "trace"));
  in.exceptions(std::ios::badbit);  // a lack of memory must not look like the end of the file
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

  if (format == "picture" || format == "shiviz") check_drawable(trace);

  std::ostringstream text;
  text.exceptions(std::ios::badbit);
  found->write(text, trace);
  write_file(file, text.str());
  fmt::print("{}\n", file.string());
  return 0;
}

int save_page(const std::string& file, const std::string& page) {
  write_page(file, page);
  fmt::print("{}\n", file);
  suggest_scp(file);
  return 0;
}

int view_trace(const Project& project, Options options) {
  if (options.trace.empty()) {
    if (!exists(project.latest_failure()))
      throw Failure(
          "your last ./lab grade left no failed run to show; name a trace, or a part such as 2c");
    options.trace = fs::proximate(project.latest_failure());
  }
  if (options.out.empty()) options.out = fs::path(options.trace).replace_extension(".html");

  const bool needs_trace = options.text || !options.export_as.empty() || !options.other.empty();
  if (const auto recording = find_recording(project, options.trace); recording && !needs_trace) {
    return save_page(options.out,
                     viewer_page(project, read_file(*recording), recording->parent_path()));
  }

  const trace::Trace trace = read(project, options.trace);
  if (options.text) {
    trace::write_text(std::cout, trace);
    return 0;
  }
  if (!options.export_as.empty()) {
    return export_trace(trace, options.export_as[0], options.export_as[1]);
  }

  std::optional<trace::Trace> other;
  if (!options.other.empty()) other = read(project, options.other);
  check_drawable(trace);
  if (other) check_drawable(*other);

  const std::string recording =
      view::script_of(trace, other ? &*other : nullptr, {.handlers = handlers_of(project, trace)});
  return save_page(options.out, viewer_page(project, recording, lesson_of(project, trace)));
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
