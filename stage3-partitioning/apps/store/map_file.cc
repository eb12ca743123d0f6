#include "stage3-partitioning/apps/store/map_file.h"

#include <sstream>
#include <stdexcept>
#include <string>
#include <utility>

#include "runtime/read_file.h"
#include "runtime/storage/file_format.h"
#include "runtime/storage/replace_file.h"
#include "stage3-partitioning/apps/store/maps.h"

namespace octet::store::demo {
namespace {

const FileFormat maps_format{.name = "maps", .version = 1};

std::optional<SlotMap> next_map(std::istream& in) {
  std::string line;
  if (!std::getline(in, line)) return std::nullopt;
  return slots::demo::map_of(line);
}

}  // namespace

MapFile::MapFile(std::filesystem::path folder, const SlotMap& initial_map)
    : folder_(std::move(folder)), maps_{initial_map, initial_map} {
  const std::filesystem::path file = folder_ / "maps";
  create_folder(folder_);
  if (!exists(file)) return;

  // Until Octet 5.3, the file had the same lines but no header.
  std::string contents = read_file(file);
  if (maps_format.version_of(contents, file) > 0) contents.erase(0, maps_format.header().size());

  std::istringstream in(contents);
  const auto before = next_map(in);
  const auto now = next_map(in);
  const auto fits = [&](const std::optional<SlotMap>& map) {
    return map && map->replicas == initial_map.replicas &&
           map->owners.size() == initial_map.owners.size();
  };
  if (!fits(before) || !fits(now)) {
    throw std::runtime_error("the maps in " + file.string() +
                             " are corrupt or belong to a different cluster");
  }
  maps_ = {*now, *before};
}

void MapFile::add(const SlotMap& next) {
  const std::string lines =
      slots::demo::to_string(maps_.now) + "\n" + slots::demo::to_string(next) + "\n";
  replace_file(folder_ / "maps", maps_format.header() + lines);
  maps_ = {next, maps_.now};
}

}  // namespace octet::store::demo
