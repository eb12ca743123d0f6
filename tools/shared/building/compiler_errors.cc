#include "tools/shared/building/compiler_errors.h"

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

/// Returns the fault that a compiler, assembler or linker reports in this line.
BuildFault fault_in(std::string_view line) {
  constexpr std::pair<std::string_view, BuildFault> signs[] = {
      {"Killed signal terminated program", BuildFault::killed},
      {"Killed (program", BuildFault::killed},
      {"[Killed]", BuildFault::killed},
      {"command: Killed", BuildFault::killed},
      {"out of memory allocating", BuildFault::memory},
      {"LLVM ERROR: out of memory", BuildFault::memory},
      {"memory exhausted", BuildFault::memory},
      {"Cannot allocate memory", BuildFault::memory},
      {"No space left on device", BuildFault::disk_space},
      {"Disk quota exceeded", BuildFault::disk_space},
      {"Input/output error", BuildFault::file_system},
      {"Read-only file system", BuildFault::file_system},
      {"Permission denied", BuildFault::file_system},
      {"Too many open files", BuildFault::file_system}};

  // Ignore warnings, whose text a student can forge using #warning.
  if (line.find(": warning: ") != std::string_view::npos) return BuildFault::none;
  if (line == "Killed") return BuildFault::killed;
  for (const auto& [sign, fault] : signs) {
    if (line.find(sign) != std::string_view::npos) return fault;
  }
  return BuildFault::none;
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

bool is_in_cereal(const CompilerError& error) {
  return error.location.find("/cereal/") != std::string::npos;
}

bool is_in_codec(const CompilerError& error) {
  return is_in_cereal(error) || error.location.find("runtime/codec/") != std::string::npos;
}

/// Returns the token that a member of this type has in its declaration, such as "unique_ptr".
std::string token_of_type(const std::string& type) {
  if (type.ends_with('*')) return "*";
  std::string name = type.substr(0, type.find('<'));
  name.erase(0, name.rfind(':') + 1);
  replace_first(name, "basic_", "");
  return name;
}

/// Rewrites an error in the codec so that it names the student's type or member and the remedy.
void explain_encoding(CompilerError& error, const SolutionFiles& files, const std::string& folder) {
  const std::string type = unqualified(error.encoded);
  const bool is_unsupported =
      is_in_cereal(error) || error.message.find("member named") != std::string::npos;

  std::string name = error.encoded;
  for (const char* const unnamed : {"(anonymous namespace)::", "{anonymous}::"}) {
    replace_first(name, unnamed, "");
  }
  const std::optional<std::string> definition = find_class(files, name);
  if (definition) error.location = folder + *definition;

  if (!is_unsupported) {
    error.message = type + " cannot be encoded: " + error.message;
  } else if (definition) {
    error.message = type +
                    " cannot be encoded, because it is not a plain struct: remove its constructors "
                    "and private members, or give it a public serialize()";
  } else {
    error.message =
        type +
        " cannot be encoded: use a number, std::string, container, optional, variant or "
        "plain struct instead";
    if (const std::optional<Member> member = find_member(files, token_of_type(name))) {
      error.location = folder + member->location;
      error.message.insert(0, "in " + member->owner + "::" + member->name + ", ");
    }
  }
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
  // If Clang can't decode a file, it names that file only in the message.
  static const std::regex wrong_encoding(
      R"(fatal error: (UTF-[^']{1,10}) byte order mark detected in '([^']{1,500})', but encoding)");

  if (full_line.starts_with(' ')) return;  // quoted source code
  const std::string text = with_relative_paths(full_line.substr(0, max_line));
  const std::string_view line = text;
  read_encoded_type(text);

  std::match_results<std::string_view::const_iterator> match;
  if (std::regex_search(line.begin(), line.end(), match, wrong_encoding)) {
    locations_.push_back(normalized_path(match[2].str() + ":1"));
    errors_.push_back({locations_.back(), match[1].str() + " is not supported; use UTF-8"});
  } else if (std::regex_search(line.begin(), line.end(), match, diagnostic)) {
    const std::string file = match.prefix();
    const std::string location = normalized_path(file.substr(file.rfind(' ') + 1) + match[1].str());
    locations_.push_back(location);

    if (match[3].str().starts_with("in instantiation of template class ")) {
      read_instantiation(match[3]);
      if (!errors_.empty()) name_handler(errors_.back());
    }

    if (!match[2].str().ends_with("error")) return;
    if (match[2] == "fatal error" && match[3].str().starts_with("error writing to ")) {
      machine_fault_ = fault_in(line) == BuildFault::disk_space ? BuildFault::disk_space
                                                                : BuildFault::file_system;
      return;
    }

    errors_.push_back({location, readable(match[3])});
    if (is_in_codec(errors_.back())) errors_.back().encoded = encoded_;
    encoded_.clear();
    name_handler(errors_.back());
  } else if (std::regex_search(line.begin(), line.end(), match, undefined)) {
    const std::string location = match[1].matched ? normalized_path(match[1]) : "";
    if (!location.empty()) locations_.push_back(location);
    errors_.push_back({location, readable(match[2])});
  } else if (line.find("In instantiation of ") != std::string_view::npos) {
    read_instantiation(text);
  } else if (const BuildFault fault = fault_in(line); fault != BuildFault::none) {
    machine_fault_ = fault;
  } else if (line.starts_with("packages are missing: ")) {
    missing_packages_ = line;
  } else if (std::regex_match(line.begin(), line.end(), match, lld)) {
    errors_.push_back({"", readable(match[1])});
  }
}

void CompilerErrors::locate_in_solution(const std::string& folder) {
  locate_encoded_type(folder);
  locate_handlers(folder);
}

/// One unsupported type causes many errors in the codec, of which we keep only the first.
void CompilerErrors::locate_encoded_type(const std::string& folder) {
  const auto first = std::ranges::find_if(errors_, is_in_codec);
  if (first == errors_.end() || first->encoded.empty()) return;

  errors_.erase(std::remove_if(first + 1, errors_.end(), is_in_codec), errors_.end());
  explain_encoding(*first, read_sources(root_ + "/" + folder), folder);
  if (first == errors_.begin() && !is_in_codec(*first)) locations_ = {first->location};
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

/// Notes the innermost type that the codec was instantiated for. Both compilers begin with that
/// one, GCC before the error and Clang after it.
void CompilerErrors::read_encoded_type(const std::string& line) {
  static const std::regex function(
      R"(octet::codec::(?:Writer::encode_value|Reader::decode_value|write_json)([<(]))");
  std::smatch found;
  if (line.find("octet::codec::") == line.npos || !std::regex_search(line, found, function)) return;

  const std::string rest = found.suffix();
  if (found[1] == "<") {
    if (errors_.empty() || !is_in_codec(errors_.back()) || !errors_.back().encoded.empty()) return;
    std::string_view arguments = rest;
    errors_.back().encoded = take_template_argument(arguments);
    return;
  }

  constexpr std::string_view with = "[with T = ";
  if (!encoded_.empty() || rest.find(with) == rest.npos) return;
  const std::size_t begin = rest.find(with) + with.size();
  encoded_ = rest.substr(begin, rest.find_first_of(";]", begin) - begin);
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
