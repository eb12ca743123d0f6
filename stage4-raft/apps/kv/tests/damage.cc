#include "stage4-raft/apps/kv/tests/damage.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/stat.h>

#include <algorithm>
#include <climits>
#include <fstream>
#include <utility>

#include "runtime/codec/names.h"
#include "runtime/read_file.h"
#include "runtime/storage/record_file.h"

namespace octet::kv::demo {
namespace {

namespace fs = std::filesystem;
using Kind = Damage::Kind;

std::pair<time_t, long> change_time_of(const fs::path& file) {
  struct stat status = {};
  stat(file.c_str(), &status);
  return {status.st_ctim.tv_sec, status.st_ctim.tv_nsec};
}

/// A whole run can fit into one tick of the file system's clock, so we write until the time
/// changes.
void overwrite(const fs::path& file, const std::string& contents) {
  const auto before = change_time_of(file);
  while (change_time_of(file) == before) std::ofstream(file, std::ios::binary) << contents;
}

void replace(const fs::path& file, const std::string& contents) {
  const fs::path draft = file.string() + ".new";
  std::ofstream(draft, std::ios::binary) << contents;
  rename(draft, file);
}

/// Half of the damage hits the last bytes before the padding, where it most resembles a crash.
std::string corrupted(std::string contents, Kind kind, Random& random) {
  using record_file::sector_bytes;
  constexpr std::size_t last_bytes = 200;
  const std::size_t used = contents.find_last_not_of('\0') + 1;
  const std::size_t range = random.below(2) == 0 ? used : std::min(used, last_bytes);
  const std::size_t offset = used - 1 - random.below(range);

  const std::size_t size = contents.size();
  if (kind == Kind::flip_a_bit) {
    contents[offset] = static_cast<char>(contents[offset] ^ (1 << random.below(CHAR_BIT)));
  } else if (kind == Kind::blank_a_sector) {
    contents.replace(offset - offset % sector_bytes, sector_bytes, sector_bytes, '\0');
  } else {
    contents.resize(offset);
  }

  if (kind != Kind::truncate) contents.resize(size);
  return contents;
}

}  // namespace

std::vector<Damage> Damage::all_for(const fs::path& folder) {
  std::vector<std::string> all_files;
  for (const auto& entry : fs::recursive_directory_iterator(folder)) {
    if (entry.is_regular_file()) all_files.push_back(entry.path().lexically_relative(folder));
  }
  std::ranges::sort(all_files);

  std::vector<Damage> all;
  for (int number = 0; number <= static_cast<int>(Kind::replace_with_peers); ++number) {
    const auto kind = static_cast<Kind>(number);
    for (const std::string& file : all_files) all.push_back({kind, {file}});

    if (kind < Kind::remove) continue;
    all.push_back({kind, {"records", "records.flushed"}});
    all.push_back({kind, all_files});
  }
  return all;
}

void Damage::apply(const Folders& folders, Random& random) const {
  for (const std::string& name : files) {
    const fs::path file = folders.victim / name;
    switch (kind) {
      case Kind::remove:
        remove(file);
        if (is_empty(file.parent_path())) remove(file.parent_path());
        break;
      case Kind::overwrite_with_backup:
        overwrite(file, read_file(folders.backup / name));
        break;
      case Kind::replace_with_backup:
        replace(file, read_file(folders.backup / name));
        break;
      case Kind::overwrite_with_peers:
        overwrite(file, read_file(folders.peer / name));
        break;
      case Kind::replace_with_peers:
        replace(file, read_file(folders.peer / name));
        break;
      default:
        overwrite(file, corrupted(read_file(file), kind, random));
    }
  }
}

std::string Damage::description() const {
  return fmt::format("{} of {}", codec::enumerator_name(kind), fmt::join(files, ", "));
}

}  // namespace octet::kv::demo
