#include "tools/instructor/release/withheld.h"

#include "runtime/read_file.h"
#include "tools/shared/files/files.h"

namespace octet::release {

void record_withheld(const std::filesystem::path& stage, const std::string& part,
                     const nlohmann::json& fields) {
  const std::filesystem::path file = stage / "withheld.json";
  auto withheld = nlohmann::json::parse(try_read_file(file).value_or("{}"));
  withheld[part].update(fields);
  lab::write_file(file, withheld.dump(/*indent=*/2) + '\n');
}

}  // namespace octet::release
