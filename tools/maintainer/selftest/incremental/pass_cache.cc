#include "tools/maintainer/selftest/incremental/pass_cache.h"

#include <fmt/format.h>

#include <map>
#include <sstream>

#include "runtime/keys/digest.h"
#include "runtime/read_file.h"
#include "tools/shared/files/files.h"
#include "tools/shared/process/subprocess.h"

namespace octet::selftest {
namespace {

std::string file_name_of(const std::string& key) {
  std::string name;
  for (const unsigned char byte : digest_of_text(key).bytes) name += fmt::format("{:02x}", byte);
  return name;
}

}  // namespace

PassCache::PassCache(const std::filesystem::path& folder, const std::string& packages)
    : passed_(folder / "passed"), timings_(folder / "timings") {
  // The installed packages come first, so they override the versions that we recorded earlier. A
  // package that is merely new or gone invalidates nothing.
  std::istringstream lines(packages + try_read_file(folder / "packages").value_or(""));
  std::map<std::string, std::string> versions;
  std::string known;
  for (std::string name, version; lines >> name && std::getline(lines, version);) {
    if (versions.try_emplace(name, version).second) known += name + version + '\n';
    if (versions[name] != version && remove_all(passed_) > 0) {
      fmt::print("the package {} has changed, so every test has to run again\n", name);
    }
  }
  lab::write_with_folders(folder / "packages", known);
}

PassCache PassCache::of_machine(const lab::Project& project) {
  const auto ask = [&](const std::string& script) {
    return lab::capture({"env", "-C", project.root(), "sh", "-c", "exec 2>/dev/null; " + script})
        .output;
  };

  const std::filesystem::path folder = lab::last_line(ask(R"(
      folder=${XDG_CACHE_HOME:-$HOME/.cache}/octet
      if ! mkdir -p "$folder"; then
        folder=$PWD/.lab/cache
      fi
      echo "$folder")"));

  // A package manager that this machine lacks prints nothing.
  const std::string machine = ask(R"(
      uname -srm
      id -u
      ls .conda/conda-meta
      rpm -qa
      pacman -Q
      grep -hE 'COMPILER_(ID|VERSION) ' build/dev/CMakeFiles/*/CMakeCXXCompiler.cmake)");
  return {folder / file_name_of(machine), ask("dpkg-query -W")};
}

bool PassCache::contains(const std::string& key) const {
  return exists(passed_ / file_name_of(key));
}

void PassCache::add(const std::string& key) const {
  lab::write_with_folders(passed_ / file_name_of(key), "");
}

std::optional<Timing> PassCache::timing(const std::string& task) const {
  std::istringstream record(try_read_file(timings_ / file_name_of(task)).value_or(""));
  if (Timing timing; record >> timing.elapsed >> timing.cpu) return timing;
  return std::nullopt;
}

void PassCache::set_timing(const std::string& task, Timing timing) const {
  lab::write_with_folders(timings_ / file_name_of(task),
                          fmt::format("{:.2f} {:.2f} {}\n", timing.elapsed, timing.cpu, task));
}

}  // namespace octet::selftest
