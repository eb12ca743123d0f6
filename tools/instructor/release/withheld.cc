#include "tools/instructor/release/withheld.h"

#include <nlohmann/json.hpp>

#include "runtime/read_file.h"
#include "tools/shared/files/files.h"

namespace octet::release {
namespace {

namespace fs = std::filesystem;

void record(const fs::path& stage, const std::string& part, const nlohmann::json& fields) {
  const fs::path file = stage / "withheld.json";
  auto withheld = nlohmann::json::parse(try_read_file(file).value_or("{}"));
  withheld[part].update(fields);
  lab::write_file(file, withheld.dump(/*indent=*/2) + '\n');
}

}  // namespace

void record_left_out(const fs::path& stage, const std::string& part) {
  record(stage, part, {{"left_out", true}});
}

void record_hidden_weight(const fs::path& stage, const std::string& part, int weight) {
  record(stage, part, {{"hidden_weight", weight}});
}

}  // namespace octet::release
