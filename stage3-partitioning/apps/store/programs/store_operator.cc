// Lets nodes join and leave the store, with maps from your plan(), and reports the store's state.
#include <memory>

#include "runtime/tcp/operator.h"
#include "stage3-partitioning/api/solution.h"
#include "stage3-partitioning/apps/store/operator.h"

int main(int argc, char** argv) {
  using namespace octet;
  using namespace octet::store::demo;
  const auto make = [&](asio::io_context& io, const tcp::OperatorConfig& cluster) {
    const auto instance = std::make_shared<Operator>(io, cluster, slots::plan);
    return [instance](std::string_view line) { instance->execute(line); };
  };
  return tcp::run_operator(argc, argv, Operator::help, make);
}
