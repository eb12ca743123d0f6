#include "tools/shared/building/compiler_errors.h"

#include <filesystem>
#include <regex>
#include <utility>

namespace octet::lab {
namespace {

/// We truncate lines to this many bytes, since longer ones would overflow the stack in std::regex.
/// All of our patterns must run in linear time, because students can influence the output.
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
  if (line.contains(": warning: ")) return BuildFault::none;
  if (line == "Killed") return BuildFault::killed;
  for (const auto& [sign, fault] : signs) {
    if (line.contains(sign)) return fault;
  }
  return BuildFault::none;
}

/// Resolves "..", and strips the leading ../../ that results from compiling inside build/PRESET.
std::string normalized_path(const std::string& path) {
  constexpr std::string_view to_root = "../../";
  const std::string location = std::filesystem::path(path).lexically_normal();
  return location.starts_with(to_root) ? location.substr(to_root.size()) : location;
}

/// Returns the FILE:LINE that ends a line such as "In file included from x.cc:3:" or
/// ">>> referenced by x.cc:3 (starter/x.cc:3)", or else "".
std::string last_location(const std::string& line) {
  static const std::regex location(R"(\(?([^:]+:[0-9]+)[:,)]?)");
  const std::string word = line.substr(line.rfind(' ') + 1);
  std::smatch match;
  return std::regex_match(word, match, location) ? normalized_path(match[1]) : "";
}

/// Whether one of Clang's notes says how it got to the error, rather than what is wrong.
bool is_backtrace(const Diagnostic& note) {
  const std::string_view line = std::string_view(note.text).substr(0, note.text.find('\n'));
  return line.ends_with(" requested here") || line.ends_with(" required here") ||
         line.contains(": note: while ");
}

}  // namespace

void CompilerErrors::read(std::string_view full_line) {
  // GCC and Clang print FILE:LINE:COLUMN: error: MESSAGE. With #line, FILE can be anything.
  static const std::regex diagnostic(
      R"((:[0-9]+):(?:[0-9]+:)?\s+(fatal error|error|warning|note|required (?:from|by))\b:?\s*(.*)$)");

  const std::string line = with_short_paths(full_line.substr(0, max_line));
  if (line.starts_with(' ') || line.starts_with(">>>")) {
    add_continuation(line);
    return;
  }

  std::smatch match;
  if (line.contains(" byte order mark detected in ") ||
      !std::regex_search(line, match, diagnostic)) {
    read_unlocated(line);
    return;
  }

  const std::string file = match.prefix();
  const std::string location = file.substr(file.rfind(' ') + 1) + match.str(1);
  const std::string kind = match[2];
  if (kind == "note") {
    add_note({location, line + '\n'});
  } else if (kind.starts_with("required")) {  // GCC prints the backtrace before the error
    next_.backtrace.push_back({location, line + '\n'});
    open_ = Open::context;
  } else if (kind == "warning") {
    next_ = {};
    open_ = Open::none;
    is_in_error_ = false;
  } else if (kind == "fatal error" && match.str(3).starts_with("error writing to ")) {
    const bool is_full = fault_in(line) == BuildFault::disk_space;
    machine_fault_ = is_full ? BuildFault::disk_space : BuildFault::file_system;
  } else {
    add_error(location, match[3], line);
  }
}

/// Reads a line that doesn't have the usual form of a compiler's diagnostic.
void CompilerErrors::read_unlocated(const std::string& line) {
  // If Clang can't decode a file, it names that file only in the message.
  static const std::regex wrong_encoding(
      R"(fatal error: (UTF-[^']{1,10} byte order mark detected in '([^']{1,500})', but .*))");
  // GNU ld prints FILE:LINE: undefined reference to `NAME'. Without debug information, the object
  // file's name replaces FILE:LINE.
  static const std::regex undefined(
      R"((?:(?:^|\s)([^\s:]+:[0-9]+))?: ((?:undefined reference to|multiple definition of) .*)$)");
  // ld.lld: error: undefined symbol: NAME; or ld.lld: error: FILE.o: MESSAGE
  static const std::regex lld(R"(^ld\.lld(?:-\d+)?: error: (?:\S*\.o: )?(.*)$)");

  open_ = Open::none;
  std::smatch match;
  if (line.starts_with("In file included from ")) {
    next_.includes.insert(next_.includes.begin(), {last_location(line), line + '\n'});
  } else if (line.contains(": In instantiation of ") || line.contains(": In substitution of ")) {
    next_.backtrace.push_back({"", line + '\n'});
  } else if (std::regex_search(line, match, wrong_encoding)) {
    add_error(normalized_path(match.str(2) + ":1"), match[1], line);
  } else if (std::regex_search(line, match, undefined)) {
    add_error(match[1].matched ? normalized_path(match[1]) : "", match[2], line);
  } else if (const BuildFault fault = fault_in(line); fault != BuildFault::none) {
    machine_fault_ = fault;
  } else if (line.starts_with("packages are missing: ")) {
    missing_packages_ = line;
  } else if (std::regex_match(line, match, lld)) {
    add_error("", match[1], line);
  }
}

void CompilerErrors::add_error(const std::string& location, const std::string& message,
                               const std::string& line) {
  next_.location = location;
  next_.message = message;
  next_.text = line + '\n';
  errors_.push_back(std::exchange(next_, {}));

  open_ = Open::error;
  is_in_error_ = true;
}

void CompilerErrors::add_note(Diagnostic note) {
  next_ = {};
  if (!is_in_error_) return;

  open_ = is_backtrace(note) ? Open::backtrace : Open::note;
  CompilerError& error = errors_.back();
  (open_ == Open::note ? error.notes : error.backtrace).push_back(std::move(note));
}

/// Reads quoted source, a caret or one of LLD's details.
void CompilerErrors::add_continuation(const std::string& line) {
  if (line.starts_with(">>>")) {
    add_note({last_location(line), line + '\n'});
    return;
  }

  switch (open_) {
    case Open::none:
      break;
    case Open::error:
      errors_.back().text += line + '\n';
      break;
    case Open::note:
      errors_.back().notes.back().text += line + '\n';
      break;
    case Open::backtrace:
      errors_.back().backtrace.back().text += line + '\n';
      break;
    case Open::context:
      next_.backtrace.back().text += line + '\n';
      break;
  }
}

/// Strips the root from all paths, which also simplifies parsing if the root contains spaces, and
/// resolves any ".." in the path that begins the line.
std::string CompilerErrors::with_short_paths(std::string_view line) const {
  std::string text(line);
  const std::string prefix = root_ + "/";
  for (auto at = text.find(prefix); at != std::string::npos; at = text.find(prefix, at)) {
    text.erase(at, prefix.size());
  }

  const std::string first_word = text.substr(0, text.find_first_of(": "));
  if (first_word.contains("../")) text.replace(0, first_word.size(), normalized_path(first_word));
  return text;
}

}  // namespace octet::lab
