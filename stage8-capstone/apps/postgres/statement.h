#pragma once

#include <optional>
#include <string_view>

#include "stage8-capstone/api/database.h"

namespace octet::service::app::postgres {

/// Properties needed to route a statement, determined using libpg_query (PostgreSQL's own parser).
struct Classification {
  /// This is a best guess, since a SELECT can call a function that writes, in which case the
  /// replica returns an error and we retry at the primary. Multi-statement queries are treated as
  /// writes.
  Statement kind = Statement::write;

  /// Whether the statement changes connection state, for example through SET, LISTEN, a temporary
  /// table, set_config() or an advisory lock. We cannot detect changes made inside a function.
  bool changes_connection = false;

  /// Whether the statement is a read without function calls, which cannot change connection state.
  bool is_stateless = false;

  /// Whether we know that this is a single statement that doesn't begin a transaction block.
  bool commits_itself = false;
};

Classification classify(std::string_view sql);

struct Setting {
  std::string_view name;
  std::string_view value;
};

/// Recognizes the two SET statements, neither of which can fail, that the JDBC driver sends at the
/// start of every session. The result can point into `sql`.
std::optional<Setting> driver_setting(std::string_view sql);

}  // namespace octet::service::app::postgres
