#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace octet::lab {

struct CompilerError {
  std::string location;  // such as "stage1-sockets/starter/x.cc:12", or empty
  std::string message;
  std::string node = {};     // the class that lacks a handler: "octet::raft::Raft"
  std::string content = {};  // the unhandled type: "VoteReply"
  std::string encoded = {};  // the type that the codec was working on: "octet::rpc::Reply"
};

/// What a compiler or linker has reported about the machine. These are only its claims, which a
/// student's code can forge.
enum class BuildFault { none, memory, disk_space, file_system, killed };

/// Extracts compiler and linker errors from build output, making paths relative to `root`.
class CompilerErrors {
 public:
  explicit CompilerErrors(std::string root) : root_(std::move(root)) {}

  void read(std::string_view full_line);

  /// Deduplicates the errors about missing handlers and about types that can't be encoded, and
  /// points them at the relevant line of the solution in `folder`. Call this after reading all
  /// output.
  void locate_in_solution(const std::string& folder);

  const std::vector<CompilerError>& all() const { return errors_; }

  /// Returns the first location of an error or note inside `folder` ("stage1-sockets/starter/").
  std::optional<std::string> first_location(std::string_view folder) const;

  BuildFault machine_fault() const { return machine_fault_; }

  /// Returns the installation advice from cmake/packages.cmake, if packages are missing.
  const std::string& missing_packages() const { return missing_packages_; }

 private:
  std::string with_relative_paths(std::string_view line) const;
  void read_instantiation(const std::string& line);
  void name_handler(CompilerError& error);
  void read_encoded_type(const std::string& line);
  void locate_handlers(const std::string& folder);
  void locate_encoded_type(const std::string& folder);

  std::string root_;
  std::string node_;  // arguments of the latest MissingHandler instantiation
  std::string content_;
  std::string encoded_;  // what GCC has said the next error is about
  BuildFault machine_fault_ = BuildFault::none;
  std::string missing_packages_;
  std::vector<CompilerError> errors_;
  std::vector<std::string> locations_;  // of errors and of their notes
};

}  // namespace octet::lab
