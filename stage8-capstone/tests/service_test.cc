#include <fmt/format.h>
#include <gtest/gtest.h>

#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <atomic>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <set>
#include <stdexcept>

#include "runtime/clock.h"
#include "runtime/http/client.h"
#include "stage8-capstone/demo/event_loop.h"
#include "stage8-capstone/demo/service/application/application_server.h"
#include "stage8-capstone/demo/service/application/notes.h"
#include "stage8-capstone/demo/service/observing/otlp.h"

namespace octet::service::demo {
namespace {

using namespace std::chrono_literals;

/// While it exists, no time passes, so a slow machine changes nothing.
class StoppedClock {
 public:
  StoppedClock() { Clock::follow(&now_); }
  ~StoppedClock() { Clock::follow(nullptr); }
  StoppedClock(const StoppedClock&) = delete;
  StoppedClock& operator=(const StoppedClock&) = delete;

 private:
  std::atomic<std::int64_t> now_ = Clock::now().time_since_epoch().count();
};

/// What a test knows about the database.
struct Database {
  std::vector<Note> notes = {};
  int questions = 0;
  bool fails = false;
};

class NotesInMemory final : public Notebook {
 public:
  explicit NotesInMemory(Database& database) : database_(database) {}

  asio::awaitable<std::uint64_t> add(const std::string& text) override {
    database_.notes.insert(database_.notes.begin(), {database_.notes.size() + 1, text});
    co_return database_.notes.size();
  }
  asio::awaitable<std::vector<Note>> latest(const std::string&) override {
    ++database_.questions;
    if (database_.fails) throw std::runtime_error("the disk is full");
    co_return database_.notes;
  }
  asio::awaitable<Summary> summarise() override { co_return Summary{}; }

 private:
  Database& database_;
};

/// A frontend and a backend without balancers, and a collector that only remembers.
class Service {
 public:
  /// Sends all requests to the frontend at once.
  std::vector<http::Response> ask(const std::vector<http::Request>& requests) {
    std::vector<http::Response> responses(requests.size());
    std::size_t missing = requests.size();
    const auto ask_one = [&](std::size_t i) -> asio::awaitable<void> {
      const auto response = co_await client_.ask(requests[i], 60s);
      if (response) responses[i] = *response;
      if (--missing == 0) io_.stop();
    };
    for (std::size_t i = 0; i < requests.size(); ++i)
      asio::co_spawn(io_, ask_one(i), asio::detached);
    io_.restart();
    io_.run();
    return responses;
  }

  /// Waits until this many spans have come.
  const std::vector<SpanRecord>& spans(std::size_t count) {
    awaited_ = count;
    io_.restart();
    if (spans_.size() < count) io_.run();
    return spans_;
  }

  Database database;

 private:
  asio::awaitable<http::Response> collect(const http::Request& request) {
    for (SpanRecord& span : read_otlp(request.body)) spans_.push_back(std::move(span));
    if (spans_.size() >= awaited_) io_.stop();
    co_return http::Response();
  }

  asio::io_context io_{1};
  std::vector<SpanRecord> spans_;
  std::size_t awaited_ = SIZE_MAX;
  http::Server collector_{io_, loopback(0), [this](const http::Request& r) { return collect(r); }};
  Backend backend_{std::make_unique<NotesInMemory>(database)};
  ApplicationServer backend_server_{
      io_, "backend-1", loopback(0), loopback(collector_.port()),
      [this](const http::Request& r, const Task& task) { return backend_.answer(r, task); }};
  Frontend frontend_{io_, loopback(backend_server_.port()), 0};
  ApplicationServer frontend_server_{
      io_, "frontend-1", loopback(0), loopback(collector_.port()),
      [this](const http::Request& r, const Task& task) { return frontend_.answer(r, task); }};
  http::Client client_{io_, loopback(frontend_server_.port())};
};

TEST(Service, ManyReadersCauseOneQuestion) {
  const StoppedClock clock;
  Service service;
  for (const http::Response& page : service.ask(std::vector<http::Request>(20))) {
    EXPECT_EQ(page.status, 200u);
  }
  EXPECT_EQ(service.database.questions, 1);
}

TEST(Service, ANewNoteIsOnTheNextPage) {
  Service service;
  service.ask({{}});
  EXPECT_EQ(service.ask({{.method = "POST", .body = "text=milk"}}).at(0).status, 303u);
  EXPECT_NE(service.ask({{}}).at(0).body.find("milk"), std::string::npos);
}

TEST(Service, ADatabaseThatFailsIsLeftAlone) {
  const StoppedClock clock;
  Service service;
  service.database.fails = true;
  for (int i = 0; i < 20; ++i) {
    EXPECT_EQ(service.ask({{.target = "/notes"}}).at(0).status, 503u);
  }
  EXPECT_EQ(service.database.questions, static_cast<int>(BreakerConfig().min_requests));
}

TEST(Service, BytesThatAreNoTextNeverReachTheDatabase) {
  Service service;
  for (const char* const target : {"/?search=%E9t%E9", "/notes?search=%00"}) {
    EXPECT_EQ(service.ask({{.target = target}}).at(0).status, 400u) << target;
  }
  EXPECT_EQ(service.ask({{.method = "POST", .body = "text=left%00right"}}).at(0).status, 400u);
  EXPECT_EQ(service.database.questions, 0);
  EXPECT_TRUE(service.database.notes.empty());
}

TEST(Service, NothingBeginsWithoutTime) {
  Service service;
  const http::Request late{.target = "/notes", .headers = {{"Time-Left-Ms", "0"}}};
  EXPECT_EQ(service.ask({late}).at(0).status, 504u);
  EXPECT_EQ(service.database.questions, 0);
}

TEST(Service, ARequestLeavesOneTrace) {
  Service service;
  service.ask({{.target = "/notes"}});
  std::set<std::string> traces;
  std::set<std::string> names;
  for (const SpanRecord& span : service.spans(4)) {
    traces.insert(span.span.trace_id);
    names.insert(fmt::format("{}: {}", span.server, span.name));
  }
  EXPECT_EQ(traces.size(), 1u);
  EXPECT_EQ(names, (std::set<std::string>{"backend-1: GET /notes", "backend-1: latest",
                                          "frontend-1: GET /notes", "frontend-1: ask a backend"}));
}

TEST(Service, PrometheusUnderstandsTheNumbers) {
  if (std::system("promtool --version > /dev/null 2>&1") != 0) {
    GTEST_SKIP() << "promtool is missing: sudo apt-get install -y prometheus";
  }
  Service service;
  service.ask({{}, {.target = "/nothing"}});
  const http::Response metrics = service.ask({{.target = "/metrics"}}).at(0);
  std::FILE* const promtool = popen("promtool check metrics", "w");
  std::fputs(metrics.body.c_str(), promtool);
  EXPECT_EQ(pclose(promtool), 0) << metrics.body;
}

}  // namespace
}  // namespace octet::service::demo
