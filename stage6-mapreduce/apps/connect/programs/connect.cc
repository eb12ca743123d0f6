// Sends the lines of a CSV file to a topic, as a file source of Kafka Connect does:
// ./lab run 6 connect -- source.properties
#include <fmt/format.h>
#include <sys/inotify.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <array>
#include <cerrno>
#include <cstdint>
#include <cstdio>
#include <string>
#include <system_error>
#include <thread>
#include <utility>

#include "runtime/descriptor.h"
#include "runtime/support/run_main.h"
#include "stage6-mapreduce/apps/connect/source.h"

namespace octet::connect {
namespace {

/// Waits until a file might have grown, using either inotify or polling. We watch the parent folder
/// because many editors save a file by replacing it.
class FileWatch {
 public:
  FileWatch(const std::filesystem::path& file,
            std::optional<std::chrono::milliseconds> poll_interval)
      : poll_interval_(poll_interval) {
    if (poll_interval_) return;
    events_ = Descriptor(inotify_init1(IN_CLOEXEC));
    const auto folder =
        std::filesystem::weakly_canonical(std::filesystem::absolute(file)).parent_path();
    constexpr int changes = IN_MODIFY | IN_CREATE | IN_MOVED_TO;
    if (inotify_add_watch(events_.number(), folder.c_str(), changes) < 0) {
      throw std::system_error(errno, std::generic_category(), "watch " + folder.string());
    }
  }

  /// No change can be missed, because the kernel queues events between calls.
  void wait() {
    if (poll_interval_) {
      std::this_thread::sleep_for(*poll_interval_);
      return;
    }
    alignas(inotify_event) std::array<char, 4096> events;
    if (read(events_.number(), events.data(), events.size()) < 0 && errno != EINTR) {
      throw std::system_error(errno, std::generic_category(), "wait for the file to change");
    }
  }

 private:
  std::optional<std::chrono::milliseconds> poll_interval_;
  Descriptor events_;
};

}  // namespace
}  // namespace octet::connect

int main(int argc, char** argv) {
  using namespace octet;
  CLI::App app("Send each record of a CSV file to a topic exactly once.");
  std::string file;
  bool once = false;
  app.add_option("PROPERTIES", file, "The file that describes the source")->required();
  app.add_flag("--once", once, "Exit at the end of the file instead of waiting for more");

  return octet::run_main(app, argc, argv, [&] {
    const connect::Settings settings = connect::read_settings(file);
    connect::FileWatch watch(settings.file, settings.poll_interval);
    const auto log = [](const std::string& what) { fmt::print(stderr, "{}\n", what); };
    connect::Source source(settings, log);

    for (std::uint64_t line = 0; true;) {
      source.send_all(once);
      if (std::exchange(line, source.last_line()) != source.last_line()) {
        fmt::print("the topic {} has {} up to line {}{}\n", settings.topic, settings.file.string(),
                   line, once ? "" : "; Ctrl-C stops");
      }
      std::fflush(stdout);
      if (once) return;
      watch.wait();
    }
  });
}
