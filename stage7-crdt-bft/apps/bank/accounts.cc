#include "stage7-crdt-bft/apps/bank/accounts.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

namespace octet::bank {
namespace {

std::set<std::string> accounts_in(const std::map<NodeId, ReplicaStatus>& replicas) {
  std::set<std::string> names;
  for (const auto& [id, status] : replicas) {
    if (!status.view) continue;
    for (const auto& [name, balance] : status.view->bank.accounts) names.insert(name);
  }
  return names;
}

/// Whether correct replicas that have executed equally many payments have the same accounts.
bool agree(const std::map<NodeId, ReplicaStatus>& replicas) {
  std::map<std::uint64_t, pbft::Bank> states;  // by the number of executed payments
  return std::ranges::all_of(replicas, [&](const auto& replica) {
    const ReplicaStatus& status = replica.second;
    if (!status.behavior.empty() || !status.view) return true;
    return states.emplace(status.view->executed, status.view->bank).first->second ==
           status.view->bank;
  });
}

}  // namespace

std::string format_accounts(const std::map<NodeId, ReplicaStatus>& replicas) {
  const std::set<std::string> names = accounts_in(replicas);
  std::string table = fmt::format("{:<26}{:>8}{:>10}", "", "primary", "payments");
  for (const std::string& name : names) table += fmt::format(" {:>9}", name);

  for (const auto& [id, status] : replicas) {
    table += fmt::format("\nreplica {:<3}{:<15}", id.value, status.behavior);
    if (!status.view) {
      table += "  does not answer";
      continue;
    }

    table += fmt::format("{:>8}{:>10}", status.view->primary.value, status.view->executed);
    for (const std::string& name : names) {
      const auto account = status.view->bank.accounts.find(name);
      const bool has_account = account != status.view->bank.accounts.end();
      table += fmt::format(" {:>9}", has_account ? std::to_string(account->second) : "");
    }
  }

  return table + (agree(replicas) ? "\nthe correct replicas agree"
                                  : "\nTHE CORRECT REPLICAS HAVE DIFFERENT ACCOUNTS");
}

ReplicaView parse_view(std::string_view json) {
  const auto view = nlohmann::json::parse(json);
  return {.view = view.at("view"),
          .primary = view.at("primary").get<std::uint32_t>(),
          .executed = view.at("executed"),
          .bank = {view.at("bank").at("accounts")}};
}

}  // namespace octet::bank
