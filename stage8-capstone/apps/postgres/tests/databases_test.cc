// Tests the database tier against real PostgreSQL servers, taking the service's executable as the
// first argument.
#include <fmt/format.h>
#include <gtest/gtest.h>
#include <libpq-fe.h>

#include <chrono>
#include <csignal>
#include <filesystem>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "runtime/process/child_process.h"
#include "runtime/temporary_folder.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/postgres/database_tier.h"
#include "stage8-capstone/apps/postgres/layout.h"

namespace octet::service {
namespace {

using namespace std::chrono_literals;

constexpr int port = 18'240;
std::string program;

/// A client of the balancer.
class Session {
 public:
  explicit Session(const std::string& options = "")
      : connection_(PQconnectdb(fmt::format("host=127.0.0.1 port={} user=notes dbname=notes "
                                            "connect_timeout=20 {}",
                                            port, options)
                                    .c_str()),
                    PQfinish) {}

  bool is_open() const { return PQstatus(connection_.get()) == CONNECTION_OK; }
  std::string problem() const { return PQerrorMessage(connection_.get()); }

  /// Returns the first value of the result, or the SQLSTATE code of an error.
  std::string ask(const std::string& sql) {
    begin(sql);
    return answer();
  }

  void begin(const std::string& sql) { PQsendQuery(connection_.get(), sql.c_str()); }

  std::string answer() {
    std::string text;
    while (PGresult* const result = PQgetResult(connection_.get())) {
      const char* const code = PQresultErrorField(result, PG_DIAG_SQLSTATE);
      if (PQntuples(result) > 0) text = PQgetvalue(result, 0, 0);
      if (code != nullptr) text = code;
      PQclear(result);
    }
    return text;
  }

  void cancel() {
    const std::unique_ptr<PGcancel, decltype(&PQfreeCancel)> key(PQgetCancel(connection_.get()),
                                                                 PQfreeCancel);
    std::string why(256, ' ');
    PQcancel(key.get(), why.data(), static_cast<int>(why.size()));
  }

 private:
  std::unique_ptr<PGconn, decltype(&PQfinish)> connection_;
};

/// Runs the database servers and their balancer for the duration of the tests.
class Databases : public testing::Environment {
 public:
  void SetUp() override {
    std::filesystem::permissions(folder_.path(), std::filesystem::perms(0755));
    process_ = std::make_unique<ChildProcess>(
        Launch{.command = {program, "databases", "--data", folder_.path(), "--port",
                           std::to_string(port)}});
    while (process_->is_running() && !Session().is_open()) std::this_thread::sleep_for(50ms);
    ASSERT_TRUE(process_->is_running());
  }

  void TearDown() override {
    process_->signal(SIGTERM);
    process_->wait();
  }

 private:
  TemporaryFolder folder_;
  std::unique_ptr<ChildProcess> process_;
};

/// Reads search_path from the primary by using a read-write transaction.
std::string path_of(Session& session) {
  session.ask("begin");
  std::string path = session.ask("show search_path");
  session.ask("commit");
  return path;
}

TEST(Databases, SettingsStayInTheirSession) {
  Session one;
  Session hidden;
  EXPECT_EQ(one.ask("select set_config('search_path', 'pg_temp', false)"), "pg_temp");
  hidden.ask("do $$ begin execute 'set search' || '_path = pg_temp'; end $$");

  for (int i = 0; i < 30; ++i) {
    Session other;
    EXPECT_EQ(path_of(other), "\"$user\", public");
  }
  EXPECT_EQ(path_of(one), "pg_temp");
}

TEST(Databases, ATableBehavesLikeTheReplicatedStore) {
  using namespace std::string_literals;
  asio::io_context io(1);
  const auto store = app::postgres::DatabaseTier().connect(io, net::loopback(port));

  const std::string key = "\0\xff"s;
  const std::vector<std::pair<kv::Operation, kv::Result>> history = {
      {kv::Get{key}, kv::Value{""}},
      {kv::Cas{key, "a", "b"}, kv::Swapped{false}},
      {kv::Cas{key, "", "a"}, kv::Swapped{true}},
      {kv::Cas{key, "", "b"}, kv::Swapped{false}},
      {kv::Append{key, key}, kv::Stored{}},
      {kv::Get{key}, kv::Value{"a" + key}},
      {kv::Put{key, "c"}, kv::Stored{}},
      {kv::Cas{key, "c", ""}, kv::Swapped{true}},
      {kv::Cas{key, "", "d"}, kv::Swapped{true}}};

  for (std::size_t i = 0; i < history.size(); ++i) {
    io.restart();
    EXPECT_TRUE(app::block_on(io, store->execute(history[i].first)) == history[i].second) << i;
  }
}

TEST(Databases, ASelectThatWritesAfterManyRowsIsRepeatedAtThePrimary) {
  Session().ask("create sequence tickets");
  for (int i = 0; i < 10; ++i) {
    EXPECT_EQ(Session().ask("select case when n < 20000 then n else nextval('tickets') end "
                            "from generate_series(1, 20000) n"),
              "1");
  }
}

TEST(Databases, PythonDriversWork) {
  ChildProcess tests({.command = {"/usr/bin/python3", OCTET_DRIVERS, std::to_string(port)}});
  EXPECT_EQ(tests.wait(), ExitStatus());
}

TEST(Databases, TheSettingsOfJdbcPinNoSession) {
  std::vector<Session> sessions(25);
  for (Session& each : sessions) EXPECT_EQ(each.ask("SET application_name = 'shop'"), "");
  for (Session& each : sessions) EXPECT_EQ(each.ask("show application_name"), "shop");
}

TEST(Databases, OnlyOneSessionHasALock) {
  auto owner = std::make_unique<Session>();
  Session other;
  EXPECT_EQ(owner->ask("select pg_try_advisory_lock(1)"), "t");
  EXPECT_EQ(other.ask("select pg_try_advisory_lock(1)"), "f");

  owner.reset();
  EXPECT_EQ(other.ask("select pg_advisory_lock(1)"), "")
      << "the lock is free when its owner leaves";
}

/// The lock is taken inside a DO block, where the balancer cannot see it, so its owner is not
/// pinned to a connection. The second owner starts on one connection but takes the lock on another,
/// which the first owner has released.
TEST(Databases, AHiddenLockEndsWithItsSession) {
  Session primary(fmt::format("port={} options='-c lock_timeout=30s'", port + 11));
  const auto lock = [&](Session& owner) {
    EXPECT_EQ(owner.ask("do $$ begin execute 'select pg_advisory' || '_lock(2)'; end $$"), "");
    EXPECT_EQ(primary.ask("select pg_try_advisory_xact_lock(2)"), "f");
  };
  const auto becomes_free = [&] { return primary.ask("select pg_advisory_xact_lock(2)").empty(); };

  for (int i = 0; i < 5; ++i) {
    auto first = std::make_unique<Session>();
    lock(*first);

    auto second = std::make_unique<Session>();
    first.reset();
    ASSERT_TRUE(becomes_free());

    lock(*second);
    second.reset();
    ASSERT_TRUE(becomes_free());
  }
}

/// Waits until one of the servers runs this statement.
void wait_for(const std::string& sql) {
  const std::string query = fmt::format(
      "select count(*) from pg_stat_activity where state = 'active' and query = '{}'", sql);
  for (int server = 1;; server = server % 3 + 1) {
    if (Session(fmt::format("port={}", port + 10 + server)).ask(query) == "1") return;
  }
}

/// The statement runs on a replica and must not be retried elsewhere after the cancellation.
TEST(Databases, AClientCanCancelItsStatement) {
  const std::string sql = "select pg_sleep(60)";
  Session session;
  session.begin(sql);
  wait_for(sql);

  session.cancel();
  EXPECT_EQ(session.answer(), "57014");
  EXPECT_EQ(session.ask("select 1"), "1");
}

/// Ends the server process that runs `sql` or has run it last, as a crash would.
void lose_the_server_of(const std::string& sql) {
  const std::string terminate = fmt::format(
      "select pg_terminate_backend(pid, 60000) from pg_stat_activity where query = '{}'", sql);
  for (int server = 1;; server = server % 3 + 1) {
    if (Session(fmt::format("port={}", port + 10 + server)).ask(terminate) == "t") return;
  }
}

TEST(Databases, TheRestOfATransactionIsLostWithItsServer) {
  Session().ask("create table transfers (amount int)");
  Session session;
  session.ask("begin");
  session.ask("insert into transfers values (-10)");

  lose_the_server_of("insert into transfers values (-10)");
  session.ask("select 1");
  session.ask("insert into transfers values (10)");
  session.ask("commit");

  EXPECT_FALSE(session.is_open());
  EXPECT_EQ(Session().ask("select count(*) from (select * from transfers for update) t"), "0");
}

TEST(Databases, LosingTheQueryThatBeginsATransactionEndsTheSession) {
  const std::string sql = "begin; select pg_sleep(61)";
  Session session;
  session.begin(sql);

  lose_the_server_of(sql);
  session.answer();
  session.ask("select 1");
  EXPECT_FALSE(session.is_open());
}

TEST(Databases, ASessionOutlivesTheServerOfASingleStatement) {
  const std::string sql = "do $$ begin perform pg_sleep(62); end $$";
  Session session;
  session.begin(sql);

  lose_the_server_of(sql);
  EXPECT_EQ(session.answer(), "08007");
  EXPECT_EQ(session.ask("select 1"), "1");
}

TEST(Databases, AnOversizedRequestIsRefusedAtOnce) {
  using namespace std::string_literals;
  asio::ip::tcp::iostream client("127.0.0.1", std::to_string(port));
  client << "\0\0\0\x14\0\3\0\0user\0notes\0\0"s << "Q\x7f\0\0\0"s << std::flush;

  const std::string replies(std::istreambuf_iterator<char>(client), {});
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "exceeds the limit of 67108864 bytes", replies);
}

TEST(Databases, DisconnectedClientsReleaseTheirConnections) {
  {
    std::vector<Session> sessions(30);
    for (Session& session : sessions) session.begin("select pg_sleep(600)");
  }
  Session next;
  EXPECT_EQ(next.ask("select 1"), "1") << next.problem();
}

TEST(Databases, SessionsThatKeepAConnectionLeaveSomeForOthers) {
  std::vector<Session> sessions(30);
  std::size_t refused = 0;
  for (Session& session : sessions) refused += session.ask("set work_mem = '1MB'") == "53300";
  EXPECT_EQ(refused, 20u);
  EXPECT_EQ(Session().ask("select 1"), "1");
}

TEST(Databases, TheServerValidatesStartupParameters) {
  EXPECT_NE(Session("dbname=missing").problem().find("missing"), std::string::npos);
  EXPECT_NE(Session("user=postgres").problem().find("password"), std::string::npos);
  EXPECT_EQ(Session("options='-c work_mem=1MB'").ask("show work_mem"), "1MB");
  EXPECT_EQ(Session("application_name=test").ask("show application_name"), "test");
}

}  // namespace
}  // namespace octet::service

int main(int argc, char** argv) {
  testing::InitGoogleTest(&argc, argv);
  if (octet::service::app::postgres::program("postgres").empty()) return 77;
  octet::service::program = argv[1];
  testing::AddGlobalTestEnvironment(new octet::service::Databases);
  return RUN_ALL_TESTS();
}
