#include "stage3-partitioning/apps/store/map_file.h"

#include <fstream>
#include <stdexcept>
#include <string>
#include <utility>

#include "stage3-partitioning/apps/store/maps.h"

namespace octet::store::demo {
namespace {

std::optional<SlotMap> next_map(std::istream& in) {
  std::string line;
  if (!std::getline(in, line)) return std::nullopt;
  return slots::demo::map_of(line);
}

}  // namespace

MapFile::MapFile(std::filesystem::path folder, const SlotMap& initial_map)
    : folder_(std::move(folder)), maps_{initial_map, initial_map} {
  std::filesystem::create_directories(folder_);
  std::ifstream in(folder_ / "maps");
  if (!in) return;

  const auto before = next_map(in);
  const auto now = next_map(in);
  const auto fits = [&](const std::optional<SlotMap>& map) {
    return map && map->replicas == initial_map.replicas &&
           map->owners.size() == initial_map.owners.size();
  };
  if (!fits(before) || !fits(now)) {
    throw std::runtime_error("the maps in " + (folder_ / "maps").string() +
                             " are corrupt or belong to a different cluster");
  }
  maps_ = {*now, *before};
}

void MapFile::add(const SlotMap& next) {
  const std::filesystem::path temporary = folder_ / "maps.new";
  std::ofstream out(temporary);
  out << slots::demo::to_string(maps_.now) << "\n" << slots::demo::to_string(next) << "\n";
  out.close();
  if (!out) throw std::runtime_error("cannot write " + temporary.string());

  std::filesystem::rename(temporary, folder_ / "maps");
  maps_ = {next, maps_.now};
}

}  // namespace octet::store::demo
