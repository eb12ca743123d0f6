#include "claims.h"

#include <sstream>

namespace octet::box_office {
namespace {

std::string key_of(std::uint32_t section) {
  return "section/" + std::to_string(section);
}

}  // namespace

kv::Operation Claims::append(const Buy& buy) {
  const std::string claim = std::to_string(buy.seat) + ' ' + std::to_string(buy.order) + ' ';
  return kv::Append{key_of(buy.section), claim};
}

kv::Operation Claims::read(std::uint32_t section) {
  return kv::Get{key_of(section)};
}

void Claims::merge(const std::string& log) {
  if (log.size() <= merged_bytes_) return;

  std::istringstream claims(log.substr(merged_bytes_));
  merged_bytes_ = log.size();
  for (std::uint64_t seat = 0, order = 0; claims >> seat >> order;) {
    if (owners_.at(seat) == 0) owners_.at(seat) = order;
    map_.taken |= std::uint64_t{1} << seat;
  }
}

}  // namespace octet::box_office
