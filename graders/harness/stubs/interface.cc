#include "graders/harness/stubs/interface.h"

#include <algorithm>

#include "graders/harness/source/declarations.h"

namespace octet::stubs {
namespace {

using source::Declaration;
using source::Tokens;
using Kind = Declaration::Kind;

/// The parameters in a list, without default values.
std::vector<std::string> parameters_in(Tokens list) {
  std::vector<std::string> parameters;
  while (!list.empty()) {
    std::size_t end = 0;
    for (int depth = 0; end < list.size(); end = after(list, end)) {
      if (list[end].text == "<") ++depth;
      if (list[end].text == ">") --depth;
      if (list[end].text == "," && depth == 0) break;
    }
    const Tokens parameter = list.first(end);
    parameters.emplace_back(spelling(parameter.first(find(parameter, "="))));
    list = list.subspan(std::min(end + 1, list.size()));
  }
  return parameters;
}

/// Extracts "raft::View" from "NodeWith<raft::View>", or returns "" for other types.
std::string view_in(std::string_view result) {
  constexpr std::string_view begin = "NodeWith<";
  if (!result.starts_with(begin)) return {};
  return std::string(result.substr(begin.size(), result.size() - begin.size() - 1));
}

class Reader {
 public:
  Reader(std::string_view text, std::string_view file) : text_(text), file_(file) {}

  Interface read() {
    const std::vector<source::Token> tokens = source::tokens_of(text_);
    read_namespace("", tokens);
    return std::move(interface_);
  }

 private:
  int line_of(const Declaration& declaration) const {
    return 1 +
           static_cast<int>(std::count(text_.data(), declaration.all.front().text.data(), '\n'));
  }

  [[noreturn]] void refuse(const Declaration& declaration, const std::string& why) const {
    throw ParseError(file_ + ":" + std::to_string(line_of(declaration)) + ": error: " + why);
  }

  void read_namespace(const std::string& namespace_name, Tokens code) {
    for (const Declaration& each : source::declarations_of(code)) {
      const std::string_view first = each.all.front().text;
      if (each.kind == Kind::name_space) {
        read_namespace(std::string(spelling(each.name)), each.body);
      } else if (each.kind == Kind::type && first == "class") {
        read_class(namespace_name, each);
      } else if (!each.body.empty()) {
        refuse(each, "only namespaces and abstract classes can have a body here");
      } else if (each.kind != Kind::directive && first != "using") {
        group_of(namespace_name).functions.push_back(function(each, /*is_member=*/false));
      }
    }
  }

  void read_class(const std::string& namespace_name, const Declaration& declaration) {
    Scope scope{.namespace_name = namespace_name, .name = std::string(spelling(declaration.name))};
    const Tokens head = declaration.head;
    if (find(head, ":") < head.size()) scope.base = head.back().text;

    for (const Declaration& each : source::declarations_of(declaration.body)) {
      const bool is_label = each.all.back().text == ":";
      const bool is_destructor = find(each.head, "~") < each.head.size();
      if (is_label || is_destructor || each.all.front().text == "using") continue;
      scope.functions.push_back(function(each, /*is_member=*/true));
    }
    interface_.scopes.push_back(std::move(scope));
  }

  Function function(const Declaration& declaration, bool is_member) const {
    const Tokens head = declaration.head;
    const auto name = static_cast<std::size_t>(declaration.name.data() - head.data());
    const std::size_t list = name + 1;

    const std::string_view rest =
        list < head.size() ? spelling(head.subspan(after(head, list))) : "no function";
    const bool is_virtual = head.front().text == "virtual" && rest.ends_with("= 0");
    if (is_member ? !is_virtual : !rest.empty()) {
      refuse(declaration, "expected a function or a pure virtual function instead of " +
                              std::string(spelling(head)));
    }

    const std::size_t result = is_member ? 1 : 0;
    Function found{.file = file_,
                   .line = line_of(declaration),
                   .result = std::string(spelling(head.subspan(result, name - result))),
                   .name = std::string(head[name].text),
                   .parameters = parameters_in(head.subspan(list + 1, head[list].enclosed - 1)),
                   .is_const = rest.starts_with("const")};
    found.view = view_in(found.result);
    return found;
  }

  /// Returns the current group of free functions, starting a new one after a class or namespace
  /// change.
  Scope& group_of(const std::string& namespace_name) {
    std::vector<Scope>& all = interface_.scopes;
    const bool is_new =
        all.empty() || !all.back().name.empty() || all.back().namespace_name != namespace_name;
    if (is_new) all.push_back({.namespace_name = namespace_name, .name = ""});
    return all.back();
  }

  std::string_view text_;
  std::string file_;
  Interface interface_;
};

}  // namespace

std::vector<Function> Interface::functions_of(const Scope& scope) const {
  std::vector<Function> all;
  const auto base = std::ranges::find_if(scopes, [&](const Scope& each) {
    return !scope.base.empty() && each.name == scope.base &&
           each.namespace_name == scope.namespace_name;
  });
  if (base != scopes.end()) all = functions_of(*base);
  all.insert(all.end(), scope.functions.begin(), scope.functions.end());
  return all;
}

bool Interface::uses_event_loop() const {
  const auto is_loop = [](const std::string& parameter) {
    return parameter.starts_with("asio::io_context&");
  };
  return std::ranges::any_of(scopes, [&](const Scope& scope) {
    return std::ranges::any_of(scope.functions, [&](const Function& function) {
      return std::ranges::any_of(function.parameters, is_loop);
    });
  });
}

Interface read_interface(const std::string& text, const std::string& file) {
  return Reader(text, file).read();
}

}  // namespace octet::stubs
