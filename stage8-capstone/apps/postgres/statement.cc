#include "stage8-capstone/apps/postgres/statement.h"

#include <pg_query.h>

#include <string>
#include <vector>

namespace octet::service::app::postgres {
namespace {

/// We treat longer statements as writes without parsing them, because deep nesting could overflow
/// the parser's stack.
constexpr std::size_t max_parsed_bytes = 16'384;

/// The parse tree of one statement as JSON, or empty after a syntax error. We inspect the tree by
/// searching its text for patterns such as `"stmt":`. A string in the client's SQL cannot match
/// such a pattern, because JSON escapes the string's quotes.
class ParseTree {
 public:
  explicit ParseTree(const std::string& sql) {
    if (sql.size() > max_parsed_bytes) return;
    const PgQueryParseResult result = pg_query_parse(sql.c_str());
    if (result.error == nullptr) json_ = result.parse_tree;
    pg_query_free_parse_result(result);
  }

  bool has(std::string_view pattern) const { return json_.contains(pattern); }
  bool is(const std::string& type) const { return has(R"("stmt":{")" + type + '"'); }
  bool calls(const std::string& prefix) const { return has(R"("String":{"sval":")" + prefix); }

  /// Returns the number after the last occurrence of `key`, or 0.
  int last_number(std::string_view key) const {
    const std::size_t at = json_.rfind(key);
    return at == std::string::npos ? 0 : std::stoi(json_.substr(at + key.size()));
  }

 private:
  std::string json_;
};

/// Whether the statement leaves state on its connection. SET LOCAL and cursors without WITH HOLD
/// don't count, because they last only until the end of the transaction.
bool changes_connection(const ParseTree& tree) {
  constexpr int with_hold = 0x20;  // CURSOR_OPT_HOLD
  if (tree.is("VariableSetStmt")) {
    return tree.has(R"("kind":"VAR_SET)") && !tree.has(R"("is_local":true)") &&
           !tree.has(R"("name":"TRANSACTION)");
  }

  if (tree.is("DeclareCursorStmt")) return (tree.last_number(R"("options":)") & with_hold) != 0;
  return tree.is("PrepareStmt") || tree.is("ListenStmt") || tree.is("LoadStmt") ||
         tree.has(R"("relpersistence":"t")") || tree.calls("set_config") ||
         tree.calls("pg_advisory_lock") || tree.calls("pg_try_advisory_lock");
}

Classification classify_one(const ParseTree& tree) {
  if (changes_connection(tree)) return {.changes_connection = true};

  if (tree.has(R"("kind":"TRANS_STMT_BEGIN")") || tree.has(R"("kind":"TRANS_STMT_START")")) {
    const bool is_read_only =
        tree.has(R"("transaction_read_only","arg":{"A_Const":{"ival":{"ival":1})");
    return {.kind = is_read_only ? Statement::begin_read_only : Statement::begin};
  }

  const bool is_query =
      tree.is("SelectStmt") || tree.is("VariableShowStmt") || tree.is("ExplainStmt");
  // Only INSERT, UPDATE, DELETE and MERGE have a "relation" field. We also treat locking as a
  // write, because locks live in the primary's memory.
  const bool writes = tree.has(R"("relation":{)") || tree.has(R"("intoClause":)") ||
                      tree.has(R"("lockingClause":)") || tree.calls("pg_advisory") ||
                      tree.calls("pg_try_advisory");
  if (!is_query || writes) return {};
  return {.kind = Statement::read, .is_stateless = !tree.has(R"("FuncCall":)")};
}

std::vector<std::string> split(const std::string& sql) {
  const PgQuerySplitResult result = pg_query_split_with_scanner(sql.c_str());
  std::vector<std::string> statements;
  for (int i = 0; result.error == nullptr && i < result.n_stmts; ++i) {
    statements.push_back(sql.substr(result.stmts[i]->stmt_location, result.stmts[i]->stmt_len));
  }
  pg_query_free_split_result(result);
  return statements;
}

}  // namespace

Classification classify(std::string_view sql) {
  const std::vector<std::string> statements = split(std::string(sql));
  if (statements.size() == 1) {
    const ParseTree tree(statements.front());
    Classification one = classify_one(tree);
    one.commits_itself = tree.has(R"("stmt":)") && !tree.is("TransactionStmt");
    return one;
  }

  for (const std::string& statement : statements) {
    if (changes_connection(ParseTree(statement))) return {.changes_connection = true};
  }
  return {};
}

std::optional<Setting> driver_setting(std::string_view sql) {
  if (sql == "SET extra_float_digits = 3") return Setting{"extra_float_digits", "3"};

  constexpr std::string_view prefix = "SET application_name = '";
  if (!sql.starts_with(prefix)) return std::nullopt;
  sql.remove_prefix(prefix.size());
  const std::string_view name = sql.substr(0, sql.find_first_of("'\\"));
  if (sql.substr(name.size()) != "'") return std::nullopt;
  return Setting{"application_name", name};
}

}  // namespace octet::service::app::postgres
