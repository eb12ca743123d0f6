#include "runtime/storage/first_members.h"

#include <fmt/format.h>

#include "runtime/storage/file_disk.h"

namespace octet {

std::string list_of_members(const std::vector<NodeId>& members) {
  std::string list;
  for (const NodeId id : members) list += (list.empty() ? "" : ", ") + std::to_string(id.value);
  return list;
}

void remember_first_members(const std::filesystem::path& folder,
                            const std::vector<NodeId>& members) {
  // This record can do without its mark, since peers compare their lists as well.
  FileDisk disk(folder / "first-members", "first members", Survives::power_failure,
                WithoutMark::open);
  const std::vector<Bytes> known = disk.read();
  const AnyEffect write{.kind = AnyEffect::Kind::persist, .bytes = list_of_members(members)};
  if (known.empty()) {
    disk.write({&write, 1});
    return;
  }
  if (known.front() == write.bytes) return;
  throw DiskError(
      fmt::format("the cluster in {} began with the nodes {}, not with {}; name those nodes again, "
                  "or remove the folders of all nodes to start over",
                  folder.string(), known.front(), write.bytes));
}

}  // namespace octet
