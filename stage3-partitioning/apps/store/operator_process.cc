#include "stage3-partitioning/apps/store/operator_process.h"

#include <memory>
#include <utility>

#include "runtime/tcp/operator.h"

namespace octet::store::demo {

int run_operator(int argc, char** argv, decltype(OperatorOptions::plan) plan) {
  const auto make = [&](asio::io_context& io, const tcp::OperatorConfig& cluster) {
    const auto instance =
        std::make_shared<Operator>(io, OperatorOptions{.controls = cluster.controls,
                                                       .initial_members = cluster.members,
                                                       .data = cluster.data,
                                                       .on_terminal = cluster.on_terminal,
                                                       .plan = plan,
                                                       .print = tcp::print});
    return [instance](std::string_view line) { instance->execute(line); };
  };
  return tcp::run_operator(argc, argv, Operator::help, make);
}

}  // namespace octet::store::demo
