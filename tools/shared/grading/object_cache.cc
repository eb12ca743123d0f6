#include "tools/shared/grading/object_cache.h"

#include <algorithm>

namespace octet::lab {

namespace fs = std::filesystem;

bool ObjectCache::restore(const std::string& source, const SolutionFiles& files,
                          const fs::path& object) const {
  if (!entries_.contains(source)) return false;
  const Entry& entry = entries_.at(source);

  // We look only for a file's last component, since an #include can spell the folder in many ways.
  const auto is_equivalent = [&](const auto& now, const auto& then) {
    if (now.first != then.first) return false;
    const std::string name = "/" + fs::path(now.first).filename().string();
    return now.second == then.second || !entry.dependencies.contains(name);
  };
  if (!std::ranges::equal(files, entry.files, is_equivalent)) return false;

  fs::copy_file(entry.object, object);
  return true;
}

void ObjectCache::save(const std::string& source, const SolutionFiles& files,
                       const fs::path& object, const std::string& dependencies) {
  if (auto old = entries_.extract(source)) fs::remove(old.mapped().object);

  const fs::path copy = folder_.path() / std::to_string(++saved_count_);
  fs::copy_file(object, copy);
  entries_[source] = {copy, files, dependencies};
}

}  // namespace octet::lab
