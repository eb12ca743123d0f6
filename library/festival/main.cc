// Runs an office as a process. Its control port accepts the line "input buy".
#include <octet/tcp.h>

#include <optional>
#include <stdexcept>
#include <string_view>
#include <vector>

#include "office.h"

namespace festival {
namespace {

constexpr std::uint32_t tickets_per_office = 50;

std::unique_ptr<octet::AnyNode> make_office(octet::NodeId id,
                                            const std::vector<octet::NodeId>& all) {
  if (all.size() != 2) throw std::invalid_argument("--nodes must name exactly two offices");

  const octet::NodeId other = id == all.front() ? all.back() : all.front();
  return octet::make_node(Office({.other_office = other, .share = tickets_per_office}));
}

std::optional<octet::Bytes> parse_input(std::string_view line) {
  if (line != "buy") return std::nullopt;
  return octet::encode(Protocol::Input(Buy{}));
}

}  // namespace
}  // namespace festival

int main(int argc, char** argv) {
  return octet::tcp::run_process(argc, argv,
                                 {"festival", festival::make_office, festival::parse_input});
}
