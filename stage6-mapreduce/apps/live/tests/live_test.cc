// Tests ./lab run 6 live using the reference solution, without a browser.
#include <fmt/format.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <asio/co_spawn.hpp>
#include <asio/io_context.hpp>
#include <asio/use_future.hpp>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <fstream>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "runtime/http/client.h"
#include "runtime/process/child_process.h"
#include "runtime/temporary_folder.h"
#include "stage6-mapreduce/apps/live/scaler.h"

namespace octet::live {
namespace {

class RunningJob {
 public:
  /// Tries ranges of eleven ports until the job starts successfully.
  explicit RunningJob(std::vector<std::string> command) {
    command.insert(command.begin(), {OCTET_LIVE, "--port"});
    for (port_ = static_cast<std::uint16_t>(1'100 + 11 * (getpid() % 100)); !receive();
         port_ += 11) {
      command[1] = fmt::format("--port={}", port_);
      process_.emplace(Launch{
          .command = command, .output = Launch::Output::pipe, .errors = Launch::Output::discard});
    }
    port_ -= 11;  // the loop has already advanced past the range that worked
  }
  ~RunningJob() {
    process_->signal(SIGTERM);  // allows the job to remove its files
    process_->wait();
  }
  RunningJob(const RunningJob&) = delete;
  RunningJob& operator=(const RunningJob&) = delete;

  /// Returns the next line of output, or nullopt once the job has exited.
  std::optional<std::string> receive() { return process_ ? process_->read_line() : std::nullopt; }

  /// Returns the next line containing `words`, or the verdict if that comes first.
  std::string wait_for_line(const std::string& words) {
    while (verdict_.empty()) {
      const std::string line = receive().value_or("the job has ended before its lines were sent");
      if (line.find(" were sent") != line.npos) verdict_ = line;
      if (line.find(words) != line.npos) return line;
    }
    return verdict_;
  }

  std::string ask(const http::Request& request) const {
    asio::io_context io;
    http::Client client(io, {asio::ip::address_v4::loopback(), port_});
    auto answer =
        asio::co_spawn(io, client.ask(request, std::chrono::minutes(1)), asio::use_future);
    io.run();
    const auto response = answer.get();
    EXPECT_TRUE(response && response->status == 200) << request.target;
    return response ? response->body : "{}";
  }

  /// Waits until `checkpoint` is complete and the workers have read at least `lines` lines.
  void wait_for(int checkpoint, int lines) const {
    while (!testing::Test::HasFailure()) {
      auto state = nlohmann::json::parse(ask({.target = "/state"}));
      if (state["checkpoint"] >= checkpoint && state["totals"]["seen"] >= lines) return;
      usleep(20'000);
    }
  }

 private:
  std::uint16_t port_ = 0;
  std::optional<ChildProcess> process_;
  std::string verdict_;
};

TEST(Live, EachLineCountsOnceThoughABrokerAndAWorkerAreKilled) {
  // Generates four minutes of taxi departures, which take three seconds of real time.
  RunningJob job({"--minutes=4", "--speed=80", "--rate=500", "--workers=2"});
  job.wait_for(/*checkpoint=*/1, /*lines=*/500);

  job.ask({.method = "POST", .target = "/kill/broker-1"});
  job.ask({.method = "POST", .target = "/kill/worker-2"});

  // Because --workers disables rescaling, no line should match, and we get the verdict instead.
  const std::string verdict = job.wait_for_line("workers goes");
  EXPECT_NE(verdict.find("A plain count has the same"), verdict.npos) << verdict;
}

/// We read from a file because a generated stream could run out while the rate is low.
TEST(Live, EachLineCountsOnceThoughWorkersComeAndGo) {
  const TemporaryFolder folder;
  const std::string file = folder.path() / "lines.csv";
  std::ofstream lines(file);
  for (int i = 0; i < 4'500; ++i) {
    lines << fmt::format("2026-05-04 08:{:02}:00,place {}\n", i / 100, i % 20);
  }
  lines.close();

  RunningJob job({"--input", file, "--rate=20"});
  job.wait_for(/*checkpoint=*/1, /*lines=*/20);

  job.ask({.method = "POST", .target = "/rate/2000"});
  const std::string growth = job.wait_for_line("from 1 to");
  ASSERT_NE(growth.find("from 1 to"), growth.npos) << growth;

  job.ask({.method = "POST", .target = "/rate/20"});
  job.wait_for_line("to 1,");

  job.ask({.method = "POST", .target = "/rate/2000"});
  const std::string verdict = job.wait_for_line(" were sent");
  EXPECT_NE(verdict.find("A plain count has the same"), verdict.npos) << verdict;
}

/// Four partitions that share this load evenly.
std::vector<Load> evenly(double rate, double lag = 0) {
  return std::vector<Load>(4, {rate / 4, lag / 4});
}

TEST(Scaler, GrowsAtOnceWhenAWorkerCannotKeepUp) {
  EXPECT_EQ(Scaler().decide(evenly(900)), 1U);
  EXPECT_EQ(Scaler().decide(evenly(1'200)), 2U);
  EXPECT_EQ(Scaler().decide(evenly(200, /*lag=*/5'000)), 2U);
  // With two workers, one would get both busy partitions.
  EXPECT_EQ(Scaler().decide({{600, 0}, {0, 0}, {600, 0}, {0, 0}}), 4U);
  EXPECT_EQ(Scaler().decide(evenly(1'000'000)), 4U);
}

TEST(Scaler, ShrinksOnlyAfterTheCooldown) {
  Scaler scaler;
  for (const double rate : {2'000, 200, 200, 200, 200, 1'600, 200, 200, 200, 200}) {
    EXPECT_EQ(scaler.decide(evenly(rate)), 4U);
  }
  EXPECT_EQ(scaler.decide(evenly(200)), 1U);
}

}  // namespace
}  // namespace octet::live
