#include "stage8-capstone/apps/postgres/statement.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <string>

namespace octet::service::demo::postgres {
namespace {

constexpr std::string_view spaces = " \t\r\n";

/// The first word in small letters, which is taken off the text.
std::string take_word(std::string_view& sql) {
  sql.remove_prefix(std::min(sql.find_first_not_of(spaces), sql.size()));
  std::string word;
  while (!sql.empty() && std::isalpha(static_cast<unsigned char>(sql.front())) != 0) {
    word += static_cast<char>(std::tolower(static_cast<unsigned char>(sql.front())));
    sql.remove_prefix(1);
  }
  return word;
}

template <std::size_t size>
bool is_one_of(const std::string& word, const std::array<std::string_view, size>& words) {
  return std::ranges::find(words, word) != words.end();
}

/// Whether the statement has this text, in small or capital letters.
bool mentions(std::string_view sql, std::string_view text) {
  const auto is_equal = [](char one, char other) {
    return std::tolower(static_cast<unsigned char>(one)) == other;
  };
  return !std::ranges::search(sql, text, is_equal).empty();
}

/// Whether a statement with this first word, and with `rest` behind it, leaves something at its
/// connection. "set local" and most cursors end with their transaction.
bool leaves_something(const std::string& word, std::string_view rest) {
  std::string_view behind = rest;
  const std::string next = take_word(behind);
  if (word == "set") return next != "local" && next != "transaction" && next != "constraints";
  if (word == "create") return next.starts_with("temp") || next == "local" || next == "global";
  if (word == "declare") return mentions(rest, "with hold");
  return word == "prepare" || word == "listen" || word == "load" || mentions(rest, "set_config") ||
         mentions(rest, "advisory_lock");
}

/// "begin isolation level repeatable read, read only", without its first word.
bool is_read_only(std::string_view begin) {
  std::string before;
  while (!begin.empty()) {
    const std::string word = take_word(begin);
    if (before == "read" && word == "only") return true;
    before = word;
    if (word.empty() && !begin.empty()) begin.remove_prefix(1);  // a comma
  }
  return false;
}

/// Locks are in the memory of one server. So all sessions must ask the primary for them.
Judgement judge_one(std::string_view sql) {
  const std::string word = take_word(sql);
  if (leaves_something(word, sql)) return {.changes_connection = true};
  if (word == "begin" || word == "start") {
    return {.kind = is_read_only(sql) ? Statement::begin_read_only : Statement::begin};
  }
  const bool reads = is_one_of(word, std::to_array<std::string_view>(
                                         {"select", "with", "values", "table", "show", "explain"}));
  return {.kind = reads && !mentions(sql, "advisory") ? Statement::read : Statement::write,
          .is_harmless = reads && sql.find('(') == sql.npos && !mentions(sql, "into")};
}

}  // namespace

Judgement judge(std::string_view sql) {
  Judgement all = judge_one(sql.substr(0, sql.find(';')));
  while (sql.find(';') != sql.npos) {
    sql.remove_prefix(sql.find(';') + 1);
    if (sql.find_first_not_of(" \t\r\n;") == sql.npos) break;
    all.kind = Statement::write;
    all.is_harmless = false;
    const Judgement next = judge_one(sql.substr(0, sql.find(';')));
    all.changes_connection = all.changes_connection || next.changes_connection;
  }
  return all;
}

}  // namespace octet::service::demo::postgres
