#pragma once

#include <string>

namespace octet::classroom {

/// What one file or platform tells us about who a student is. Any field can be empty. If there is
/// only a name, it is free text, which may just as well be one of her IDs.
struct Identity {
  std::string name = {};
  std::string login = {};
  std::string email = {};
  std::string sis_id = {};  // from the university's student information system
  std::string canvas_id = {};

  bool operator==(const Identity&) const = default;

  bool has_id() const { return *this != Identity{name}; }

  /// Returns the name followed by an ID if she has one, as in "Ann Lee (ann@example.org)". It is
  /// safe as a file name.
  std::string label() const;
};

/// Extracts the ID from a name of the form "leeann (12345)" or "Ann Lee (ann@example.org)".
Identity identity_in(const std::string& text);

/// Returns the "ID" of "Name (ID)", or "".
std::string parenthesized_end(const std::string& text);

/// Turns "Lee, Ann" into "Ann Lee", and leaves names without a comma as they are.
std::string first_name_first(const std::string& name);

}  // namespace octet::classroom
