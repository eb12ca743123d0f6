#include "tools/student/watch/saves.h"

#include <stdexcept>
#include <utility>

namespace octet::watch {

Saves::Saves(std::vector<std::filesystem::path> folders)
    : folders_(std::move(folders)), saved_(read()), last_read_(saved_) {}

bool Saves::poll() {
  constexpr std::chrono::milliseconds interval{200};
  const auto now = std::chrono::steady_clock::now();
  if (last_read_ == saved_ && now < next_read_) return false;
  next_read_ = now + interval;

  // Since an editor might save in several steps, we wait until two consecutive reads agree.
  const Contents before = std::exchange(last_read_, read());
  if (last_read_ == saved_ || last_read_ != before) return false;

  saved_ = last_read_;
  return true;
}

bool Saves::poll_now() {
  last_read_ = read();
  return std::exchange(saved_, last_read_) != last_read_;
}

/// Returns nullopt on error, since a file can briefly disappear while an editor saves it.
Saves::Contents Saves::read() const try {
  std::vector<lab::SolutionFiles> all;
  all.reserve(folders_.size());
  for (const std::filesystem::path& folder : folders_) all.push_back(lab::read_sources(folder));
  return all;
} catch (const std::runtime_error&) {
  return std::nullopt;
}

}  // namespace octet::watch
