#include "checker/transactions/session_order.h"

#include <map>

#include "checker/transactions/order_search.h"

namespace octet::checker {
namespace {

/// The committed transactions of each client.
using Sessions = std::map<std::uint64_t, std::vector<std::uint32_t>>;

/// Returns no sessions if the returns of different clients interleave.
Sessions consecutive_sessions(const Transactions& history) {
  Sessions sessions;
  std::uint64_t previous = 0;
  for (const std::uint32_t transaction : by_return(history)) {
    const std::uint64_t client = history[transaction].client;
    if (client != previous && sessions.contains(client)) return {};
    sessions[client].push_back(transaction);
    previous = client;
  }
  return sessions;
}

}  // namespace

bool holds_in_session_order(const Transactions& history, const Versions& versions,
                            const Dependencies& dependencies, std::uint64_t budget) {
  const Sessions sessions = consecutive_sessions(history);
  if (sessions.size() < 2 || versions.is_ambiguous) return false;

  // Seed the search by assuming that all clients ran concurrently, each at a steady rate.
  Transactions interleaved = history;
  Dependencies stricter = dependencies;
  for (const auto& [client, session] : sessions) {
    for (std::size_t i = 0; i < session.size(); ++i) {
      interleaved[session[i]].called = 0;
      interleaved[session[i]].returned = (i + 1) * history.size() / session.size();
      if (i > 0) stricter.add({Dependency::Kind::real_time, {session[i - 1]}, {session[i]}});
    }
  }

  return !stricter.graph().has_cycle() &&
         search_version_order(interleaved, versions, stricter, budget).verdict ==
             Isolation::Verdict::yes;
}

}  // namespace octet::checker
