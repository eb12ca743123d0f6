#include "tools/shared/project/compiler_errors.h"

#include <algorithm>
#include <filesystem>
#include <regex>
#include <set>
#include <utility>

#include "tools/shared/project/sources.h"
#include "tools/shared/submission/classes.h"

namespace octet::lab {
namespace {

/// We truncate lines to this many bytes, since longer ones would overflow the stack in std::regex.
constexpr std::size_t max_line = 4'000;

/// Whether a compiler, assembler or linker reports running out of memory or disk space.
bool reports_resource_exhaustion(std::string_view line) {
  constexpr std::string_view signs[] = {"Killed signal terminated program",
                                        "Killed (program",
                                        "[Killed]",
                                        "command: Killed",
                                        "out of memory allocating",
                                        "LLVM ERROR: out of memory",
                                        "memory exhausted",
                                        "Cannot allocate memory",
                                        "No space left on device",
                                        "Disk quota exceeded"};

  // Ignore warnings, whose text a student can forge using #warning.
  if (line.find(": warning: ") != std::string_view::npos) return false;
  return line == "Killed" || std::ranges::any_of(signs, [&](std::string_view sign) {
           return line.find(sign) != std::string_view::npos;
         });
}

/// Removes the first argument from "A<B, C>, D>" and returns it.
std::string take_template_argument(std::string_view& rest) {
  std::size_t end = 0;
  for (int depth = 0; end < rest.size(); ++end) {
    if (depth == 0 && (rest[end] == ',' || rest[end] == '>')) break;
    if (rest[end] == '<') ++depth;
    if (rest[end] == '>') --depth;
  }

  const std::string argument(rest.substr(0, end));
  rest.remove_prefix(std::min(end + 2, rest.size()));
  return argument;
}

std::string unqualified(const std::string& type) {
  static const std::regex scope(R"(\boctet::(\w+::)*)");
  return std::regex_replace(type, scope, "");
}

void replace_first(std::string& text, std::string_view old, const std::string& by) {
  if (const auto at = text.find(old); at != std::string::npos) text.replace(at, old.size(), by);
}

/// Strips the leading ../../ that results from compiling inside build/PRESET.
std::string normalized_path(const std::string& path) {
  constexpr std::string_view to_root = "../../";
  const std::string location = std::filesystem::path(path).lexically_normal();
  return location.starts_with(to_root) ? location.substr(to_root.size()) : location;
}

/// Abbreviates std::string's full name and strips the boilerplate from static_assert failures.
std::string readable(const std::string& message) {
  static const std::regex string_type(
      R"(std::__cxx11::basic_string<char, std::char_traits<char>, std::allocator<char> >)");
  static const std::regex assertion("^static assertion failed(?: due to requirement '[^']*')?: ");
  return std::regex_replace(std::regex_replace(message, string_type, "std::string"), assertion, "");
}

}  // namespace

void CompilerErrors::read(std::string_view full_line) {
  // These patterns must run in linear time, because students can influence the compiler's output.
  //
  // GCC and Clang print FILE:LINE:COLUMN: error: MESSAGE. Notes and "required from here" lead from
  // a header back to the student's code. With #line, FILE can be anything.
  static const std::regex diagnostic(
      R"((:[0-9]+):(?:[0-9]+:)?\s+(fatal error|error|note|  required from)\b:?\s*(.*)$)");
  // GNU ld prints FILE:LINE: undefined reference to `NAME'. Without debug information, the object
  // file's name replaces FILE:LINE.
  static const std::regex undefined(
      R"((?:(?:^|\s)([^\s:]+:[0-9]+))?: ((?:undefined reference to|multiple definition of) .*)$)");
  // ld.lld: error: undefined symbol: NAME; or ld.lld: error: FILE.o: MESSAGE
  static const std::regex lld(R"(^ld\.lld(?:-\d+)?: error: (?:\S*\.o: )?(.*)$)");

  if (full_line.starts_with(' ')) return;  // quoted source code
  const std::string text = with_relative_paths(full_line.substr(0, max_line));
  const std::string_view line = text;

  std::match_results<std::string_view::const_iterator> match;
  if (std::regex_search(line.begin(), line.end(), match, diagnostic)) {
    const std::string file = match.prefix();
    const std::string location = normalized_path(file.substr(file.rfind(' ') + 1) + match[1].str());
    locations_.push_back(location);

    if (match[3].str().starts_with("in instantiation of template class ")) {
      read_instantiation(match[3]);
      if (!errors_.empty()) name_handler(errors_.back());
    }

    if (!match[2].str().ends_with("error")) return;
    if (match[2] == "fatal error" && match[3].str().starts_with("error writing to ")) {
      is_out_of_resources_ = true;
      return;
    }

    errors_.push_back({location, readable(match[3])});
    name_handler(errors_.back());
  } else if (std::regex_search(line.begin(), line.end(), match, undefined)) {
    const std::string location = match[1].matched ? normalized_path(match[1]) : "";
    if (!location.empty()) locations_.push_back(location);
    errors_.push_back({location, readable(match[2])});
  } else if (line.find("In instantiation of ") != std::string_view::npos) {
    read_instantiation(text);
  } else if (reports_resource_exhaustion(line)) {
    is_out_of_resources_ = true;
  } else if (line.starts_with("packages are missing: ")) {
    missing_packages_ = line;
  } else if (std::regex_match(line.begin(), line.end(), match, lld)) {
    errors_.push_back({"", readable(match[1])});
  }
}

void CompilerErrors::locate_handlers(const std::string& folder) {
  constexpr std::size_t max_located = 10;  // bounds the work for hostile input
  std::set<std::string> seen;
  for (CompilerError& error : std::exchange(errors_, {})) {
    if (!error.node.empty() && seen.size() < max_located) {
      if (!seen.insert(error.message).second) continue;
      const auto place =
          find_handler(read_sources(root_ + "/" + folder), error.node, error.content);
      if (place) {
        error.location = folder + place->location;
        replace_first(error.message, "Context& ctx", place->context + "& ctx");
        if (errors_.empty()) locations_ = {error.location};
      }
    }
    errors_.push_back(std::move(error));
  }
}

std::optional<std::string> CompilerErrors::first_location(std::string_view folder) const {
  const auto inside = std::ranges::find_if(
      locations_, [&](const auto& location) { return location.starts_with(folder); });
  return inside == locations_.end() ? std::nullopt : std::optional(*inside);
}

/// GCC prints the instantiation before the error, whereas Clang prints it in a note afterward.
void CompilerErrors::read_instantiation(const std::string& line) {
  constexpr std::string_view name = "octet::type_erasure::MissingHandler<";
  const std::size_t at = line.find(name);
  if (at == std::string::npos) return;

  std::string_view arguments = std::string_view(line).substr(at + name.size());
  node_ = take_template_argument(arguments);
  content_ = unqualified(take_template_argument(arguments));
}

/// Fills in the NODE and CONTENT placeholders of a missing-handler error.
void CompilerErrors::name_handler(CompilerError& error) {
  if (node_.empty() || !error.message.starts_with("NODE needs ")) return;

  error.node = node_.substr(0, node_.find('<'));
  error.content = content_;
  node_.clear();
  replace_first(error.message, "CONTENT", error.content);
  replace_first(error.message, "NODE", unqualified(error.node));
}

/// Strips the root from all paths, which simplifies parsing if the root contains spaces.
std::string CompilerErrors::with_relative_paths(std::string_view line) const {
  std::string text(line);
  const std::string prefix = root_ + "/";
  for (auto at = text.find(prefix); at != std::string::npos; at = text.find(prefix, at)) {
    text.erase(at, prefix.size());
  }
  return text;
}

}  // namespace octet::lab
