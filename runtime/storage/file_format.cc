#include "runtime/storage/file_format.h"

#include <fmt/format.h>

#include "runtime/parse.h"
#include "runtime/read_file.h"
#include "runtime/storage/disk_error.h"
#include "runtime/storage/replace_file.h"

namespace octet {

std::string FileFormat::header() const {
  return fmt::format("octet {} {}{}{}\n", name, version, detail.empty() ? "" : " ", detail);
}

int FileFormat::version_of(std::string_view contents, const std::filesystem::path& file) const {
  const std::string prefix = fmt::format("octet {} ", name);
  if (!contents.starts_with(prefix)) return 0;

  contents.remove_prefix(prefix.size());
  const int found = to_integer<int>(contents.substr(0, contents.find_first_of(" \n"))).value_or(0);
  if (found <= version) return found;

  throw DiskError(
      fmt::format("{} was written by a newer release of Octet (format {}, but we read up to {}); "
                  "nothing was changed, so update Octet to use it",
                  file.string(), found, version));
}

void claim_folder(const std::filesystem::path& folder, const FileFormat& layout) {
  const std::filesystem::path file = folder / "format";
  if (!exists(file)) {
    create_folder(folder);
    replace_file(file, layout.header());
    return;
  }

  if (layout.version_of(read_file(file), file) == layout.version) return;
  throw DiskError(fmt::format("{} should say \"octet {} {}\"; nothing was changed", file.string(),
                              layout.name, layout.version));
}

}  // namespace octet
