// Generates RPC stubs for sealed grading from the solution.h headers of a stage and its parts:
//   write_stubs FOLDER stage4-raft/api/solution.h ...
// Run from the project root, this writes FOLDER/judge.cc and FOLDER/worker.cc, as well as
// FOLDER/absent.cc for programs that link just some of the parts.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "graders/harness/stubs/interface.h"
#include "runtime/read_file.h"

namespace octet::stubs {
namespace {

bool makes_node(const Function& function) {
  return function.result == "std::unique_ptr<AnyNode>" || !function.view.empty();
}

/// Formats the parameter names as trailing arguments, turning "const Config& config" into ",
/// config".
std::string arguments(const Function& function) {
  std::string all;
  for (const std::string& parameter : function.parameters) {
    all += ", " + parameter.substr(parameter.find_last_of(" &") + 1);
  }
  return all;
}

/// Returns a function pointer expression, with a cast to disambiguate overloads.
std::string pointer_to(const Function& function) {
  std::vector<std::string> types;
  for (const std::string& parameter : function.parameters) {
    types.push_back(parameter.substr(0, parameter.find_last_of(" &") + 1));
  }
  return fmt::format("static_cast<{} (*)({})>(&{})", function.result, fmt::join(types, ", "),
                     function.name);
}

/// Returns the view type, as spelled in the function's namespace.
std::string view_of(const Function& function) {
  return function.view.empty() ? "sealed::NoView" : function.view;
}

/// Emits a #line directive so that errors in a stub point to the declaration in the header.
std::string location(const Function& function) {
  return fmt::format("#line {} \"{}\"\n", function.line,
                     std::filesystem::absolute(function.file).string());
}

/// Added to the judge if the stage's solutions use an event loop.
constexpr auto loops =
    "#include \"graders/harness/sealed/loops.h\"\n\nstatic const octet::sealed::UsesLoops "
    "uses_loops;\n";

/// Generates one file, numbering the functions identically for the judge and the worker.
class Writer {
 public:
  explicit Writer(const Interface& interface) : interface_(interface) {}

  /// Defines every function of the header as a call to the worker.
  std::string judge() {
    for (const Scope& scope : interface_.scopes) declare(scope);
    for (const Scope& scope : interface_.scopes) {
      code_ += fmt::format("\nnamespace {} {{\n", scope.namespace_name);
      if (scope.name.empty()) {
        define_functions(scope);
      } else {
        define_class(scope);
      }
      code_ += "}\n";
    }

    return fmt::format("#include \"graders/harness/sealed/remote.h\"\n{}\n{}",
                       interface_.uses_event_loop() ? loops : "", code_);
  }

  /// Generates the worker's dispatch table, in the same order as judge().
  std::string worker() {
    for (const Scope& scope : interface_.scopes) {
      code_ += fmt::format("namespace {} {{\n", scope.namespace_name);
      for (const Function& function : interface_.functions_of(scope)) {
        const std::string entry = fmt::format("entry{}", count_++);
        code_ += location(function);
        code_ += fmt::format("constexpr sealed::WorkerFunction {} = &sealed::{};\n", entry,
                             entry_of(scope, function));
        table_ += fmt::format("      {}::{},\n", scope.namespace_name, entry);
      }
      code_ += "}\n";
    }

    return fmt::format(
        "#include \"graders/harness/sealed/worker.h\"\n\n{}\nnamespace octet::sealed {{\n"
        "std::span<const WorkerFunction> functions() {{\n"
        "  static constexpr WorkerFunction all[] = {{\n{}  }};\n  return all;\n}}\n}}\n",
        code_, table_);
  }

  /// Generates weak definitions that throw, which linked parts will override.
  std::string weak_definitions() {
    for (const Scope& scope : interface_.scopes) {
      if (!scope.name.empty()) continue;
      for (const Function& function : scope.functions) {
        code_ += fmt::format(
            "namespace {0} {{\n[[gnu::weak]] {1} {2}({3}) {{\n  throw std::logic_error(\"{2}() is "
            "not linked: begin its part, define it, or include a header of the part that "
            "does\");\n}}\n}}\n",
            scope.namespace_name, function.result, function.name,
            fmt::join(function.parameters, ", "));
      }
    }
    return "#include <stdexcept>\n\n" + code_;
  }

 private:
  void declare(const Scope& scope) {
    if (scope.name.empty()) return;
    code_ += fmt::format(
        "namespace {0} {{\nclass {1}Stub;\n}}\n"
        "template <>\nstruct octet::sealed::StubOf<{0}::{1}> {{\n  using Type = "
        "{0}::{1}Stub;\n}};\n",
        scope.namespace_name, scope.name);
  }

  void define_class(const Scope& scope) {
    code_ += fmt::format(
        "class {0}Stub final : public {0}, public sealed::Stub {{\n public:\n  using Stub::Stub;\n",
        scope.name);
    for (const Function& function : interface_.functions_of(scope)) {
      code_ += location(function);
      code_ += fmt::format(
          "  {} {}({}){} override {{\n    return sealed::call<&{}::{}>(remote, {}{});\n  }}\n",
          function.result, function.name, fmt::join(function.parameters, ", "),
          function.is_const ? " const" : "", scope.name, function.name, next(),
          arguments(function));
    }
    code_ += "};\n";
  }

  void define_functions(const Scope& scope) {
    for (const Function& function : scope.functions) {
      const std::string what = makes_node(function)
                                   ? fmt::format("make_node<{}>", view_of(function))
                                   : fmt::format("call<{}>", pointer_to(function));
      code_ += location(function);
      code_ += fmt::format("{} {}({}) {{\n  return sealed::{}({}{});\n}}\n", function.result,
                           function.name, fmt::join(function.parameters, ", "), what, next(),
                           arguments(function));
    }
  }

  static std::string entry_of(const Scope& scope, const Function& function) {
    if (!scope.name.empty()) {
      return fmt::format("method<{0}, &{0}::{1}>", scope.name, function.name);
    }
    if (makes_node(function)) {
      return fmt::format("node_maker<&{}, {}>", function.name, view_of(function));
    }
    return fmt::format("function<{}>", pointer_to(function));
  }

  /// Returns the next function's number, which follows the range reserved for AnyNode's methods.
  std::string next() { return fmt::format("sealed::first_of_stage + {}", count_++); }

  const Interface& interface_;
  int count_ = 0;
  std::string code_;
  std::string table_;
};

void write(const std::filesystem::path& file, const std::string& code) {
  std::ofstream out(file, std::ios::binary);
  out << code;
  if (!out.flush()) throw ParseError(fmt::format("cannot write {}", file.string()));
}

void write_stubs(const std::filesystem::path& folder, const std::vector<std::string>& headers) {
  Interface interface;
  std::string includes;
  for (const std::string& header : headers) {
    const std::string text = read_file(header);
    std::ranges::move(read_interface(text, header).scopes, std::back_inserter(interface.scopes));
    includes += fmt::format("#include \"{}\"\n", header);
  }

  std::filesystem::create_directories(folder);
  write(folder / "judge.cc", includes + Writer(interface).judge());
  write(folder / "worker.cc", includes + Writer(interface).worker());
  write(folder / "absent.cc", includes + Writer(interface).weak_definitions());
}

}  // namespace
}  // namespace octet::stubs

int main(int argc, char** argv) {
  if (argc < 3) {
    fmt::print(stderr, "usage: write_stubs FOLDER HEADER...\n");
    return 2;
  }

  try {
    octet::stubs::write_stubs(argv[1], {argv + 2, argv + argc});
  } catch (const std::runtime_error& problem) {
    fmt::print(stderr, "{}\n", problem.what());
    return 1;
  }
}
