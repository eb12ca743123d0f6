// Runs the source as a real process against the reference brokers.
#include <fmt/format.h>
#include <gtest/gtest.h>
#include <sys/inotify.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <deque>
#include <filesystem>
#include <optional>
#include <string>
#include <system_error>

#include "runtime/descriptor.h"
#include "stage6-mapreduce/apps/kafka/tests/brokers.h"

namespace octet::cluster {
namespace {

/// Watches a folder for files being modified or renamed.
class FolderWatch {
 public:
  explicit FolderWatch(const std::filesystem::path& folder) : events_(inotify_init1(IN_CLOEXEC)) {
    if (inotify_add_watch(events_.number(), folder.c_str(), IN_MODIFY | IN_MOVED_TO) >= 0) return;
    throw std::system_error(errno, std::generic_category(), "watch " + folder.string());
  }

  /// Waits for an event on a file whose name begins with `name`, discarding other events.
  void wait_for(const std::string& name) {
    while (true) {
      while (names_.empty()) read_events();
      const std::string next = names_.front();
      names_.pop_front();
      if (next.starts_with(name)) return;
    }
  }

 private:
  void read_events() {
    alignas(inotify_event) std::array<char, 4096> events;
    const ssize_t size = read(events_.number(), events.data(), events.size());
    for (ssize_t at = 0; at < size;) {
      const auto* const event = reinterpret_cast<const inotify_event*>(&events.at(at));
      names_.emplace_back(event->name);
      at += static_cast<ssize_t>(sizeof(inotify_event) + event->len);
    }
  }

  Descriptor events_;
  std::deque<std::string> names_;
};

/// Waits until the source reports having sent this line.
void wait_for_line(ChildProcess& source, int line) {
  std::optional<std::string> output;
  do {
    output = source.read_line();
    ASSERT_TRUE(output) << "the source exited before line " << line;
  } while (output->find(fmt::format("up to line {};", line)) == std::string::npos);
}

TEST(Kafka, ASourceDetectsEachWayToSaveAFile) {
  Brokers brokers;
  brokers.write("data.csv", "1\n");
  brokers.write("source.properties",
                "\xef\xbb\xbfname=test\nfile=data.csv\ntopic=data\nbootstrap.servers=" +
                    brokers.servers() + "\n");

  ChildProcess source = brokers.start("exec " + std::string(OCTET_CONNECT) + " source.properties");
  wait_for_line(source, 1);

  brokers.run("echo 2 >> data.csv");
  wait_for_line(source, 2);
  brokers.run("{ cat data.csv; echo 3; } > new; mv new data.csv");
  wait_for_line(source, 3);
  brokers.run("{ cat data.csv; echo 4; } > new; cat new > data.csv");
  wait_for_line(source, 4);
  source.kill();
  EXPECT_EQ(brokers.records("data"), numbers(4));
}

TEST(Kafka, ASourceSendsEachLineOnceThoughItIsKilled) {
  Brokers brokers;
  std::string file;
  for (int i = 1; i <= 50'000; ++i) file += fmt::format("{},\"two\nlines\"\n", i);
  brokers.write("data.csv", file);

  brokers.write("source.properties",
                "name=test\nfile=data.csv\ntopic=data\nbatch.records=100\nbootstrap.servers=" +
                    brokers.servers() + "\n");
  const std::string connect = "exec " + std::string(OCTET_CONNECT) + " source.properties --once";

  // We alternate between killing the source after it has saved an intent and after it has sent the
  // records, always before the end of the file.
  for (int kill = 0; kill < 10; ++kill) {
    FolderWatch watch(brokers.path());
    ChildProcess source = brokers.start(connect);
    for (int intents = 0; intents <= kill; ++intents) watch.wait_for("test.offsets");
    if (kill % 2 == 1) watch.wait_for(".test.offsets.draft-");
    source.kill();
  }

  brokers.run(connect);
  const std::string records =
      "kcat -C -b $B -t data -e -q -f '%s;' | tr -d '\\n' | tr ';' '\\n' | "
      "sed 's/,.*//' | sort -n";
  EXPECT_EQ(brokers.run(records), numbers(50'000));
}

}  // namespace
}  // namespace octet::cluster
