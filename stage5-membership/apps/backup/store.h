#pragma once

#include "runtime/resp/commands.h"
#include "runtime/resp/replies.h"
#include "stage4-raft/apps/kv/commands.h"
#include "stage5-membership/apps/backup/backup_file.h"

namespace octet::backup::demo {

/// Redis command in the form that is stored in the log.
struct Command {
  std::uint64_t number = 0;  // increases within a session, which has one command in flight
  resp::Request words;
  std::uint64_t session = 0;  // identifies one incarnation of the server that received the command
  NodeId server = {};
  bool operator==(const Command&) const = default;
};

struct Answer {
  std::uint64_t number = 0;
  std::string reply;
  std::uint64_t session = 0;
  NodeId server = {};
};

/// Key-value state machine that uses sessions to deduplicate retries.
struct Store {
  std::map<std::string, std::string> values;
  /// Sequence number and cached reply for each session's latest command.
  std::map<std::uint64_t, std::pair<std::uint64_t, std::string>> sessions = {};
  bool operator==(const Store&) const = default;

  Answer apply(const raft::Committed& entry) {
    Command command;
    decode(entry.command, command);
    return {command.number, reply_to(command, entry.index), command.session, command.server};
  }
  Bytes snapshot() const { return encode(*this); }
  void restore(const Bytes& snapshot) { decode(snapshot, *this); }

  /// Because BACKUP goes through the log like any command, it captures exactly the preceding
  /// entries.
  std::string reply_to(const Command& command, Index index) {
    if (is_command(command.words, "BACKUP", 1)) {
      const Bytes file = encode_backup({index, values});
      return file.size() <= max_backup_bytes ? resp::bulk(file)
                                             : resp::error("ERR too large to back up");
    }

    auto& last = sessions[command.session];
    if (command.number > last.first) last = {command.number, execute(command.words)};
    return last.second;
  }

  std::string execute(const resp::Request& words) {
    if (is_command(words, "GET", 2)) {
      return values.contains(words[1]) ? resp::bulk(values[words[1]]) : resp::nil();
    }
    if (is_command(words, "SET", 3)) {
      values[words[1]] = words[2];
      return resp::simple("OK");
    }

    if (is_command(words, "DEL", 2)) return resp::integer(values.erase(words[1]) > 0 ? 1 : 0);
    if (!is_command(words, "INCR", 2))
      return resp::error("ERR expected GET key, DEL key, INCR key or SET key value");

    const auto old = kv::demo::number_of(values[words[1]]);
    if (!old || *old == INT64_MAX) return resp::error("ERR value is not an integer, or too large");
    values[words[1]] = std::to_string(*old + 1);
    return resp::integer(*old + 1);
  }

  static bool is_command(const resp::Request& words, std::string_view name, std::size_t size) {
    return words.size() == size && resp::to_upper(words[0]) == name;
  }
};

}  // namespace octet::backup::demo
