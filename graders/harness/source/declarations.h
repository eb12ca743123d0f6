#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "graders/harness/source/tokens.h"

namespace octet::source {

/// Declaration at namespace or class scope.
struct Declaration {
  enum class Kind {
    directive,
    name_space,
    type,      // a class or struct with its members
    function,  // a function definition
    value,     // a variable or constant initialized with "="
    other,     // such as a function without a body, an alias or "public:"
  };

  Kind kind = Kind::other;
  Tokens all = {};
  Tokens head = {};  // before the body, and without a semicolon
  Tokens body = {};  // between the braces, or after the "="
  Tokens name = {};  // such as "Raft::on"; set even without a body
};

/// Splits a file, or the body of a namespace or class, into top-level declarations.
std::vector<Declaration> declarations_of(Tokens code);

/// The functions and variables that a source file defines outside of unnamed namespaces.
std::vector<std::string> exported_names(std::string_view source);

}  // namespace octet::source
