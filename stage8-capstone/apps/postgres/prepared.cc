#include "stage8-capstone/apps/postgres/prepared.h"

#include <stdexcept>

#include "stage8-capstone/apps/postgres/wire.h"

namespace octet::service::app::postgres {
namespace {

constexpr std::size_t max_statements = 10'000;

/// Extracts the statement name, which follows the portal name in Bind and a type byte in Describe
/// and Close.
std::string_view statement_name(char type, std::string_view content) {
  const std::string_view first = read_cstring(content);
  if (type == 'B') return read_cstring(content.substr(first.size() + 1));
  return type == 'P' ? first : first.substr(1);
}

bool is_about_statement(char type, std::string_view content) {
  return type == 'P' || type == 'B' || ((type == 'D' || type == 'C') && content.starts_with('S'));
}

/// Builds a Close message, which is harmless if the statement does not exist.
std::string close(std::string_view name) {
  return name.empty() ? "" : message('C', "S" + std::string(name) + '\0');
}

}  // namespace

std::string_view PreparedStatements::sql_of(std::string_view request) const {
  if (!request.starts_with('B')) return sql_text(request);
  const auto statement = statements_.find(statement_name('B', payload_of(first_message(request))));
  return statement == statements_.end() ? "" : sql_text(statement->second);
}

std::string PreparedStatements::missing(std::string_view request, Statements& known) {
  std::string messages;
  known.erase("");  // any request might have replaced the unnamed statement
  while (!request.empty()) {
    const std::string_view next = first_message(request);
    request.remove_prefix(next.size());

    const char type = next.front();
    if (!is_about_statement(type, payload_of(next))) continue;
    const std::string name(statement_name(type, payload_of(next)));

    if (type == 'C') {  // Close
      statements_.erase(name);
      known.erase(name);
    } else if (type == 'P') {  // Parse
      messages += close(name);
      known[name] = statements_[name] = next;
    } else if (const auto own = statements_.find(name);
               own != statements_.end() && known[name] != own->second) {
      // A Bind or Describe uses a statement that this connection lacks, or has in another version.
      messages += close(name) + own->second;
      known[name] = own->second;
    }
  }

  if (statements_.size() > max_statements) {
    throw std::length_error("the session exceeds the limit of " + std::to_string(max_statements) +
                            " prepared statements");
  }
  return messages;
}

}  // namespace octet::service::app::postgres
