#pragma once

#include <stdexcept>
#include <string>
#include <vector>

namespace octet::stubs {

/// A function that api/solution.h declares.
struct Function {
  std::string file;
  int line = 0;
  std::string result;                   // "std::unique_ptr<AnyNode>"
  std::string name;                     // "make_server"
  std::vector<std::string> parameters;  // "const Config& config", without default values
  bool is_const = false;
  std::string view = {};  // "raft::View", if it returns a NodeWith<raft::View>
};

/// An abstract class, or a group of free functions if it has no name.
struct Scope {
  std::string namespace_name;  // "octet::raft"
  std::string name;            // "AnyLease"
  std::string base = {};
  std::vector<Function> functions = {};
};

/// The functions through which a judge calls a solution, in declaration order.
struct Interface {
  std::vector<Scope> scopes;

  /// Returns a class's functions, including inherited ones.
  std::vector<Function> functions_of(const Scope& scope) const;

  /// Whether any function takes an asio::io_context.
  bool uses_event_loop() const;
};

/// Reports an unsupported construct in the header, with the line number.
struct ParseError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// Parses an api/solution.h, which can contain namespaces, abstract classes and free functions.
/// `file` is used in error messages.
Interface read_interface(const std::string& text, const std::string& file);

}  // namespace octet::stubs
