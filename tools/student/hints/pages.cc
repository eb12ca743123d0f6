#include "tools/student/hints/pages.h"

#include "tools/shared/lessons/lesson.h"

namespace octet::hints {

namespace fs = std::filesystem;

std::vector<lab::Step> find_steps(const fs::path& stage, const std::string& part) {
  std::error_code is_missing;
  for (const fs::directory_entry& lesson : fs::directory_iterator(stage / "lessons", is_missing)) {
    if (lesson.path().filename().string().starts_with(part + "-")) {
      return lab::load_steps(lesson.path());
    }
  }
  return {};
}

}  // namespace octet::hints
