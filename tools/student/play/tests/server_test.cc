#include <gtest/gtest.h>

#include <asio/co_spawn.hpp>
#include <asio/use_future.hpp>
#include <nlohmann/json.hpp>

#include "runtime/http/client.h"
#include "runtime/process/child_process.h"

namespace octet::play {
namespace {

/// Runs the ./lab play server linked with toy_part.cc.
class ToyServer {
 public:
  explicit ToyServer(const std::vector<std::string>& command)
      : process_({.command = command, .output = Launch::Output::pipe}) {
    const std::string line = process_.read_line().value_or("");
    port_ = static_cast<std::uint16_t>(std::stoi(line.substr(line.rfind(':') + 1)));
  }

  http::Response ask(const http::Request& request) const {
    asio::io_context io;
    http::Client client(io, {asio::ip::address_v4::loopback(), port_});
    auto response =
        asio::co_spawn(io, client.ask(request, std::chrono::minutes(2)), asio::use_future);
    io.run();
    return response.get().value_or(http::Response{.status = 0});
  }

  nlohmann::json table(const std::string& target, const std::string& moves) const {
    return nlohmann::json::parse(ask({.method = "POST", .target = target, .body = moves}).body);
  }

 private:
  ChildProcess process_;
  std::uint16_t port_ = 0;
};

TEST(PlayServer, AnswersOnlyItsOwnPage) {
  const ToyServer server({"env", "OCTET_SECRET=secret", PLAY_TOY, "9a", "0"});
  EXPECT_EQ(server.ask({.target = "/secret/two"}).status, 200);
  EXPECT_EQ(server.ask({.target = "/guess/two"}).status, 404);
  EXPECT_EQ(server.ask({"POST", "/secret/two", {{"Sec-Fetch-Site", "cross-site"}}}).status, 403);
  EXPECT_EQ(server.table("/secret/two", "input.1.Abort")["moves"].size(), 1);
  EXPECT_EQ(server.table("/secret/two", "fire.1.Tick \xff!")["moves"].size(), 1);
}

TEST(PlayServer, SupplementsOnlyItsLatestTable) {
  const ToyServer server({"env", "OCTET_SECRET=secret", PLAY_TOY, "9a", "0"});
  const auto after = [](const nlohmann::json& table) {
    return "/secret/two?" + table["version"].get<std::string>();
  };
  const nlohmann::json first = server.table("/secret/two", "fire.1.Tick");

  const nlohmann::json second = server.table(after(first), "fire.1.Tick fire.2.Tick");
  EXPECT_EQ(second["is_supplement"], true);
  EXPECT_EQ(second["hosts"].size(), 1);

  const nlohmann::json third = server.table(after(first), "fire.1.Tick");
  EXPECT_EQ(third["is_supplement"], false);
  EXPECT_EQ(third["hosts"], first["hosts"]);

  // This process has run other handlers before the one that kills it.
  const nlohmann::json aborted = server.table(after(third), "fire.2.Tick input.1.Abort");
  EXPECT_NE(aborted["verdict"].dump().find("SIGABRT"), std::string::npos);
  EXPECT_EQ(server.table(after(aborted), "fire.2.Tick")["verdict"], "");
}

TEST(PlayServer, OpensAtTheCounterexample) {
  for (const auto& [test, verdict] :
       {std::pair("Toy.ModelCheck", "three greetings"), std::pair("Toy.Aborts", "SIGABRT")}) {
    const ToyServer server({"env", "OCTET_SECRET=secret", PLAY_TOY, "9a", "0", test});
    const std::string target = std::string("/secret/") + test;
    const nlohmann::json first = server.table(target, "");
    std::string moves;
    for (const auto& move : first["opening"]) moves += " " + move.get<std::string>();
    EXPECT_NE(server.table(target, moves)["verdict"].dump().find(verdict), std::string::npos);
  }

  const ToyServer mended({"env", "OCTET_SECRET=secret", PLAY_TOY, "9a", "0", "Toy.Passes"});
  EXPECT_EQ(mended.table("/secret/Toy.Passes", "fire.1.Tick")["moves"].size(), 1);
}

}  // namespace
}  // namespace octet::play
