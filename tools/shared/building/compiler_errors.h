#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace octet::lab {

/// One message of a compiler or linker, such as an error or a note.
struct Diagnostic {
  std::string location;  // such as "stage1-sockets/starter/x.cc:12", or empty
  std::string text;      // as printed, with the quoted source and the caret
};

struct CompilerError {
  std::string location;  // as in a Diagnostic
  std::string message;   // the rest of the line after "error: "
  std::string text = {};

  std::vector<Diagnostic> notes = {};      // explain the error
  std::vector<Diagnostic> backtrace = {};  // the template instantiations that led to it
  std::vector<Diagnostic> includes = {};   // the #include lines that led to its file
};

/// What a compiler or linker has reported about the machine. These are only its claims, which a
/// student's code can forge.
enum class BuildFault { none, memory, disk_space, file_system, killed };

/// Splits build output into errors. We leave their words alone, but make paths relative to `root`.
class CompilerErrors {
 public:
  explicit CompilerErrors(std::string root) : root_(std::move(root)) {}

  void read(std::string_view full_line);

  const std::vector<CompilerError>& all() const { return errors_; }

  BuildFault machine_fault() const { return machine_fault_; }

  /// Returns the installation advice from cmake/packages.cmake, if packages are missing.
  const std::string& missing_packages() const { return missing_packages_; }

 private:
  /// The diagnostic to which the next line of quoted source belongs.
  enum class Open { none, error, note, backtrace, context };

  std::string with_short_paths(std::string_view line) const;
  void read_unlocated(const std::string& line);
  void add_error(const std::string& location, const std::string& message, const std::string& line);
  void add_note(Diagnostic note);
  void add_continuation(const std::string& line);

  std::string root_;
  BuildFault machine_fault_ = BuildFault::none;
  std::string missing_packages_;
  std::vector<CompilerError> errors_;

  CompilerError next_;  // the context that has been printed for the next error or warning
  Open open_ = Open::none;
  bool is_in_error_ = false;  // otherwise, notes belong to a warning
};

}  // namespace octet::lab
