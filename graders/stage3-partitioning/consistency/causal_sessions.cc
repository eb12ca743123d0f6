#include "graders/stage3-partitioning/consistency/causal_sessions.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "runtime/check.h"
#include "runtime/describe.h"

namespace octet::store::grader {

CausalSessions::CausalSessions(StoreCluster& store) : store_(store) {
  store.check_on_completion("a causal read shows all that its session depends on",
                            [this](std::size_t request) { return end(request); });
}

CausalSessions::Id CausalSessions::open() {
  sessions_.emplace_back();
  return sessions_.size() - 1;
}

CausalSessions::Id CausalSessions::copy_of(Id session) {
  Session copy = sessions_[session];
  copy.request.reset();
  copy.write.reset();
  sessions_.push_back(std::move(copy));
  return sessions_.size() - 1;
}

std::size_t CausalSessions::get(Id session, NodeId node, const std::string& key) {
  const std::size_t request = store_.get(node, key, Level::causal, sessions_[session].text);
  sessions_[session].request = request;
  return request;
}

std::size_t CausalSessions::put(Id session, NodeId node, const std::string& key,
                                const std::string& value) {
  const std::size_t made = write(session, {.key = key, .value = value});
  const bool is_new = by_value_.try_emplace({key, value}, made).second;
  OCTET_CHECK(is_new, "each write to a key needs a unique value");

  Session& writer = sessions_[session];
  const std::string context = writer.shown[key].context;
  writer.request = store_.put(node, key, value, context, Level::causal, writer.text);
  return *writer.request;
}

std::size_t CausalSessions::del(Id session, NodeId node, const std::string& key) {
  write(session, {.key = key, .value = {}});
  Session& writer = sessions_[session];
  const std::string context = writer.shown[key].context;
  writer.request = store_.del(node, key, context, Level::causal, writer.text);
  return *writer.request;
}

std::size_t CausalSessions::write(Id session, Write write) {
  Session& writer = sessions_[session];
  write.replaces = writer.shown[write.key].writes;
  write.dependencies = writer.dependencies;
  write.writer = session;
  writer.write = writes_.size();
  writes_.push_back(std::move(write));
  return *writer.write;
}

bool CausalSessions::is_idle(Id session) const {
  const auto& request = sessions_[session].request;
  return !request ||
         store_.world().now() > store_.call_record(*request).at + 2 * store_.request_bound();
}

/// Updates the session whose request has finished and describes any violation. Unknown and Failed
/// writes don't become dependencies, because those responses carry no session.
Violation CausalSessions::end(std::size_t request) {
  const auto found = std::ranges::find(sessions_, std::optional(request), &Session::request);
  if (found == sessions_.end()) return "";

  Session& session = *found;
  session.request.reset();
  const ClientCall& asked = store_.call_record(request);
  const auto write = std::exchange(session.write, {});

  if (const auto* stored = std::get_if<Stored>(&*asked.end)) {
    session.text = stored->session;
    session.dependencies.insert(*write);
  }
  if (const auto* got = std::get_if<GetResult>(&*asked.end)) {
    return check_read(static_cast<Id>(found - sessions_.begin()), std::get<Get>(asked.what).key,
                      *got);
  }
  return "";
}

Violation CausalSessions::check_read(Id id, const std::string& key, const GetResult& got) {
  Session& session = sessions_[id];
  Writes shown;
  for (const std::string& value : got.values) {
    const auto write = by_value_.find({key, value});
    if (write == by_value_.end())
      return describe("{} was never written to {}", quote(value), quote(key)) + cite("3g.2");
    shown.insert(write->second);
  }

  if (const Violation missing = check_dependencies(session, key, shown); !missing.empty()) {
    return describe("session {} reads {} and gets {}, but ", id, quote(key), got.values) + missing;
  }

  observe_deletions(session, key, shown);
  Session::Shown& last = session.shown[key] = {.context = got.context, .writes = shown};
  for (const std::size_t write : shown) {
    session.dependencies.insert(write);
    session.dependencies.insert(writes_[write].dependencies.begin(),
                                writes_[write].dependencies.end());
    last.writes.insert(writes_[write].replaces.begin(), writes_[write].replaces.end());
  }

  // The client passes this session with its next request.
  session.text = got.session;
  return "";
}

Violation CausalSessions::check_dependencies(const Session& session, const std::string& key,
                                             const Writes& shown) const {
  for (const std::size_t write : session.dependencies) {
    if (writes_[write].key != key) continue;
    if (!shows(shown, write)) {
      return describe("it depends on {}, and must see that or a later value", to_string(write)) +
             cite("3g.2");
    }
    for (const std::size_t old : shown) {
      if (!writes_[write].replaces.contains(old)) continue;
      return describe("it depends on {}, which has replaced {}", to_string(write), to_string(old)) +
             cite("3g.2");
    }
  }
  return "";
}

/// Reads don't return tombstones, so we infer them: if a dependency has disappeared and its only
/// replacement is a deletion, the session has observed that deletion.
void CausalSessions::observe_deletions(Session& session, const std::string& key,
                                       const Writes& shown) {
  const Writes dependencies = session.dependencies;
  for (const std::size_t write : dependencies) {
    if (writes_[write].key != key || !writes_[write].value || shown.contains(write)) continue;
    const Writes later = replacements_of(write);

    if (later.size() != 1 || writes_[*later.begin()].value) continue;
    session.dependencies.insert(*later.begin());
    const Writes& earlier = writes_[*later.begin()].dependencies;
    session.dependencies.insert(earlier.begin(), earlier.end());
  }
}

CausalSessions::Writes CausalSessions::replacements_of(std::size_t write) const {
  Writes later;
  for (std::size_t other = 0; other < writes_.size(); ++other) {
    if (writes_[other].replaces.contains(write)) later.insert(other);
  }
  return later;
}

/// Returns true if `shown` accounts for the write. We accept any result once the write is deleted,
/// because reads hide tombstones and we can't tell which later writes supersede one.
bool CausalSessions::shows(const Writes& shown, std::size_t write) const {
  if (shown.contains(write) || !writes_[write].value) return true;
  return std::ranges::any_of(replacements_of(write), [&](std::size_t later) {
    return shown.contains(later) || !writes_[later].value;
  });
}

Description CausalSessions::to_string(std::size_t write) const {
  const auto& [key, value, replaces, dependencies, writer] = writes_[write];
  if (!value) return describe("the deletion of {} in session {}", quote(key), writer);
  return describe("{} that session {} wrote to {}", quote(*value), writer, quote(key));
}

}  // namespace octet::store::grader
