#include "stage8-capstone/apps/service/stages/4-raft/store.h"
#include "stage8-capstone/apps/service/stages/4-raft/store_client.h"

namespace octet::service::app {
namespace {

struct ToCommand {
  using Command = StoreClient::Command;
  Command operator()(const kv::Get& get) const { return {"GET", get.key}; }
  Command operator()(const kv::Put& put) const { return {"SET", put.key, put.value}; }
  Command operator()(const kv::Append& add) const { return {"APPEND", add.key, add.value}; }
  Command operator()(const kv::Cas& cas) const { return {"CAS", cas.key, cas.expected, cas.value}; }
};

class RaftStore final : public Store {
 public:
  explicit RaftStore(const std::vector<net::Address>& clients) : client_(clients) {}

  /// Because the store deduplicates per client, only reads are safe to retry through another
  /// client.
  asio::awaitable<kv::Result> execute(kv::Operation operation) override {
    const std::vector<StoreClient::Command> commands = {std::visit(ToCommand(), operation)};
    if (std::holds_alternative<kv::Get>(operation)) {
      const auto values = co_await client_.execute(commands);
      co_return kv::Value{values.at(0).value_or("")};
    }

    const auto replies = co_await client_.execute(commands, StoreClient::Delivery::at_most_once);
    if (std::holds_alternative<kv::Cas>(operation)) co_return kv::Swapped{replies.at(0) == "1"};
    co_return kv::Stored{};
  }

 private:
  StoreClient client_;
};

}  // namespace

std::unique_ptr<Store> make_raft_store(const std::vector<net::Address>& clients) {
  return std::make_unique<RaftStore>(clients);
}

}  // namespace octet::service::app
