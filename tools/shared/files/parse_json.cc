#include "tools/shared/files/parse_json.h"

namespace octet::lab {

nlohmann::json parse_json(std::string_view text) {
  // With the usual iterators, the linker could give us another file's unoptimized parser.
  const auto* const bytes = reinterpret_cast<const unsigned char*>(text.data());
  return nlohmann::json::parse(bytes, bytes + text.size(), nullptr, /*allow_exceptions=*/false);
}

}  // namespace octet::lab
