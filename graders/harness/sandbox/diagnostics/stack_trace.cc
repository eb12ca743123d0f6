#include "graders/harness/sandbox/diagnostics/stack_trace.h"

#include <algorithm>
#include <filesystem>
#include <memory>
#include <optional>

#include "graders/harness/sandbox/locations.h"
#include "graders/harness/text.h"
#include "runtime/crash/symbolizer.h"

namespace octet::grading {
namespace {

constexpr std::size_t max_frames = 100;  // a function can be inlined any number of times

/// Whether a demangled name, such as "void std::sort<int*>(int*, int*)", belongs to the standard
/// library. Merely returning or taking one of its types doesn't count.
bool is_of_standard_library(std::string_view function) {
  std::string name;  // the last word before the parameters, without template arguments
  int depth = 0;
  for (const char each : function) {
    if (each == '<') ++depth;
    if (depth == 0 && each == '(') break;
    if (depth == 0) name = each == ' ' ? "" : name + each;
    if (each == '>' && depth > 0) --depth;
  }
  return name.starts_with("std::") || name.starts_with("__gnu_cxx::");
}

bool is_hidden_function(std::string_view function) {
  if (function == "main" || function.ends_with("_Test::TestBody()")) return true;
  // Hide check_failed() by name, since addr2line can report the wrong file for it in a unity build.
  if (function.starts_with("octet::check_failed(")) return true;
  // If the library has inlined a student's function, addr2line can pair its name with her file.
  return is_of_standard_library(function);
}

/// Precompiled code has this stand-in for the tree in its debug information (cmake/precompiled).
constexpr const char* any_tree = "/proc/self/cwd";

std::optional<std::string> path_in_tree(std::string_view absolute) {
  const std::string path = std::filesystem::path(absolute).lexically_normal().string();
  for (const std::string root : {source_folder, any_tree}) {
    if (path.starts_with(root + "/")) return path.substr(root.size() + 1);
  }
  return std::nullopt;
}

/// Makes a frame relative to the tree, or returns nullopt to hide it.
std::optional<StackFrame> shown_frame(const Symbolizer::Frame& frame) {
  const std::optional<std::string> file = path_in_tree(frame.path);
  if (!file || is_hidden_function(frame.function)) return std::nullopt;

  const auto contains_file = [&](std::string_view source) { return file->starts_with(source); };
  if (std::ranges::any_of(hidden_sources, contains_file)) return std::nullopt;
  return StackFrame{.function = std::string(frame.function), .file = *file, .line = frame.line};
}

/// Since a worker's binary is untrusted, addr2line has to run in the same jail.
std::vector<const char*> wrapper_of(const std::vector<std::string>& command) {
  std::vector<const char*> wrapper = {"env", "-u", "TMPDIR"};  // or the jail would get access to it
  for (const std::string& word : command) wrapper.push_back(word.c_str());
  wrapper.pop_back();  // the program
  return wrapper;
}

}  // namespace

std::string to_string(const StackFrame& frame) {
  const std::string line = frame.line > 0 ? std::to_string(frame.line) : "?";
  return shortened(frame.function, StackFrame::max_shown_length) +
         shortened(" at " + frame.file + ":" + line, StackFrame::max_shown_length);
}

std::vector<StackFrame> stack_trace(const CallStack& stack,
                                    const std::vector<std::string>& started_by) {
  if (stack.depth == 0) return {};

  const auto symbolizer = std::make_unique<Symbolizer>();
  if (started_by.back().empty()) {
    symbolizer->resolve(stack);
  } else {
    symbolizer->resolve(stack, started_by.back().c_str(), wrapper_of(started_by));
  }

  std::vector<StackFrame> frames;
  while (const std::optional<Symbolizer::Frame> resolved = symbolizer->next()) {
    const std::optional<StackFrame> frame = shown_frame(*resolved);
    if (!frame || (!frames.empty() && frames.back() == *frame)) continue;

    frames.push_back(*frame);
    if (frames.size() == max_frames) break;
  }
  return frames;
}

}  // namespace octet::grading
