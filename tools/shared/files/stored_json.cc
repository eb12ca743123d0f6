#include "tools/shared/files/stored_json.h"

#include <fmt/format.h>

#include "runtime/read_file.h"
#include "runtime/storage/replace_file.h"
#include "runtime/text/json_limits.h"
#include "tools/shared/files/parse_json.h"

namespace octet::lab {

std::optional<nlohmann::json> read_stored_json(const std::filesystem::path& file,
                                               const JsonFormat& format) {
  if (!std::filesystem::is_regular_file(file)) return std::nullopt;
  if (std::filesystem::file_size(file) > format.max_bytes) {
    throw RefusedFile(fmt::format("{} is too large; the limit is {} MB", file.string(),
                                  format.max_bytes / 1'000'000));
  }

  const std::string text = read_file(file);
  if (const auto excess = exceeded_json_limit(text)) {
    throw RefusedFile(fmt::format("{} {}", file.string(), *excess));
  }

  nlohmann::json contents = parse_json(text);
  if (!contents.is_object()) return std::nullopt;

  const nlohmann::json version = contents.value("format_version", nlohmann::json(1));
  if (version.is_number() && version <= format.version) return contents;
  throw RefusedFile(fmt::format(
      "{} has format version {:.20}, but this Octet reads only up to version {}; update Octet, or "
      "move the file away",
      file.string(), version.dump(), format.version));
}

void write_stored_json(const std::filesystem::path& file, const JsonFormat& format,
                       nlohmann::json contents) {
  read_stored_json(file, format);  // throws if we must not replace it

  contents["format_version"] = format.version;
  create_folder(file.parent_path());
  replace_file(file, contents.dump(1) + '\n');
}

}  // namespace octet::lab
