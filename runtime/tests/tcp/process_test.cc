#include <gtest/gtest.h>

#include <array>
#include <asio/buffer.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/read.hpp>
#include <asio/write.hpp>
#include <filesystem>
#include <list>
#include <memory>
#include <stdexcept>

#include "runtime/process/child_process.h"
#include "runtime/storage/file_disk.h"
#include "runtime/support/exit_status.h"
#include "runtime/tcp/frames.h"
#include "runtime/temporary_folder.h"

// End-to-end tests of node processes, including kill -9 and cut links.

namespace octet {

extern const char* const ping_node;  // defined in programs.cc
extern const char* const primary_backup_node;

namespace {

namespace fs = std::filesystem;

Launch with_pipes(std::vector<std::string> command) {
  return {.command = std::move(command),
          .output = Launch::Output::pipe,
          .errors = Launch::Output::pipe};
}

/// Blocking client for a node's control port.
class ControlClient {
 public:
  explicit ControlClient(const asio::ip::tcp::endpoint& at) : stream_(at) {}

  /// Waits for the next response or output, returning "" if the node disconnects.
  std::string read_line() {
    std::string line;
    std::getline(stream_, line);
    return line;
  }

  /// Sends a command and returns the response, skipping any interleaved outputs.
  std::string ask(const std::string& line) {
    stream_ << line + "\n" << std::flush;
    std::string answer = read_line();
    while (answer.starts_with("output ")) answer = read_line();
    return answer;
  }

 private:
  asio::ip::tcp::iostream stream_;
};

// Positions of arguments in Pair::command(), for tests that tamper with them.
constexpr int id_word = 2;
constexpr int first_node_word = 4;
constexpr int second_node_word = 5;

/// Runs two nodes of one program, with separate folders and reserved ports.
class Pair {
 public:
  explicit Pair(std::string program) : program_(std::move(program)) {
    for (std::uint16_t& port : ports_) {
      port = reserved_.emplace_back(reserve()).local_endpoint().port();
    }
  }

  std::vector<std::string> command(int id) const {
    return {program_,
            "--id",
            std::to_string(id),
            "--nodes",
            "1=" + std::to_string(ports_[peer_index(1)]),
            "2=" + std::to_string(ports_[peer_index(2)]),
            "--control",
            std::to_string(ports_[control_index(id)]),
            "--data",
            (folder_.path() / std::to_string(id)).string()};
  }

  void start(int id) {
    auto& process = processes_[static_cast<std::size_t>(id) - 1];
    process = std::make_unique<ChildProcess>(with_pipes(command(id)));
    auto line = process->read_line();
    const std::string ready = "node " + std::to_string(id) + " is ready";
    if (line != ready)
      throw std::runtime_error(line.value_or("the node ended") + ", but expected: " + ready);
  }
  ChildProcess& process(int id) { return *processes_[static_cast<std::size_t>(id) - 1]; }
  void kill_hard(int id) { processes_[static_cast<std::size_t>(id) - 1].reset(); }

  ControlClient control(int id) const { return ControlClient(control_endpoint(id)); }
  asio::ip::tcp::endpoint control_endpoint(int id) const { return endpoint(control_index(id)); }
  asio::ip::tcp::endpoint peer_endpoint(int id) const { return endpoint(peer_index(id)); }
  fs::path records(int id) const { return folder_.path() / std::to_string(id) / "records"; }

 private:
  // ports_ holds both nodes' ports for peers, followed by both control ports.
  static std::size_t peer_index(int id) { return static_cast<std::size_t>(id) - 1; }
  static std::size_t control_index(int id) { return peer_index(id) + 2; }

  asio::ip::tcp::endpoint endpoint(std::size_t index) const {
    return {asio::ip::address_v4::loopback(), ports_[index]};
  }

  /// Binds a socket without listening, which lets a node use the port but prevents the kernel from
  /// assigning it to another program while the node is down.
  asio::ip::tcp::socket reserve() {
    asio::ip::tcp::socket socket(io_, asio::ip::tcp::v4());
    socket.set_option(asio::socket_base::reuse_address(true));
    socket.bind({asio::ip::address_v4::loopback(), 0});
    return socket;
  }

  std::string program_;
  TemporaryFolder folder_;
  asio::io_context io_;
  std::vector<asio::ip::tcp::socket> reserved_;
  std::array<std::uint16_t, 4> ports_{};
  std::array<std::unique_ptr<ChildProcess>, 2> processes_;
};

/// Returns the line that the primary prints once both nodes have stored the entry.
std::string stored(int number) {
  return "output Stored {\"number\":" + std::to_string(number) + "}";
}

void append(ControlClient& primary, const std::string& entry, int number) {
  ASSERT_EQ(primary.ask("input append " + entry), "ok");
  EXPECT_EQ(primary.read_line(), stored(number));
}

TEST(TcpProcess, WhatIsStoredSurvivesKillsOfBoth) {
  Pair pair(primary_backup_node);
  pair.start(1);
  pair.start(2);
  {
    ControlClient primary = pair.control(1);
    append(primary, "one", 1);
    pair.kill_hard(2);
    EXPECT_EQ(primary.ask("input append two"), "ok");
    pair.start(2);
    EXPECT_EQ(primary.read_line(), stored(2));
  }

  pair.kill_hard(1);
  pair.kill_hard(2);
  pair.start(2);
  pair.start(1);

  ControlClient primary = pair.control(1);
  EXPECT_EQ(primary.ask("input append three"), "ok");
  // The restarted primary repeats earlier reports, possibly before we connected.
  std::string line = primary.read_line();
  while (line == stored(1) || line == stored(2)) line = primary.read_line();
  EXPECT_EQ(line, stored(3));
  EXPECT_EQ(pair.control(2).ask("view"),
            R"({"is_primary":false,"log":["one","two","three"],"copied":0})");
}

TEST(TcpProcess, ACutLinkHoldsEverythingBack) {
  Pair pair(primary_backup_node);
  pair.start(1);
  pair.start(2);
  ControlClient primary = pair.control(1);
  append(primary, "one", 1);

  EXPECT_EQ(primary.ask("cut 2"), "ok");
  EXPECT_EQ(primary.ask("input append two"), "ok");
  EXPECT_EQ(pair.control(2).ask("view"), R"({"is_primary":false,"log":["one"],"copied":0})");

  EXPECT_EQ(primary.ask("heal"), "ok");
  EXPECT_EQ(primary.read_line(), stored(2));
}

TEST(TcpProcess, MistakesAtTheControlPortAreAnswered) {
  Pair pair(ping_node);
  pair.start(1);
  ControlClient control = pair.control(1);
  EXPECT_EQ(control.ask("dance"), "error: expected view, cut NODE, heal or input TEXT");
  EXPECT_EQ(control.ask("\nheal"), "ok") << "an empty line has no answer";
  EXPECT_EQ(pair.control(1).ask("POST / HTTP/1.1\r\n\r\nheal"), "")
      << "an HTTP request should close the connection";
  EXPECT_EQ(control.ask("cut 7"), "error: no node has this number");
  EXPECT_EQ(control.ask("cut 2x"), "error: no node has this number");
  EXPECT_EQ(control.ask("input ask you"), "error: invalid input for this protocol");
}

TEST(TcpProcess, AnEndlessLineAtTheControlPortIsRefused) {
  Pair pair(ping_node);
  pair.start(1);

  asio::io_context io;
  asio::ip::tcp::socket socket(io);
  socket.connect(pair.control_endpoint(1));
  asio::write(socket, asio::buffer(std::string(1 << 20, 'x')));
  std::string answer;
  asio::error_code end;
  asio::read(socket, asio::dynamic_buffer(answer), end);
  EXPECT_EQ(answer, "error: the line exceeds the limit of 1048576 bytes\n");
}

/// Sends raw bytes and waits for the node to close the connection.
void send_raw(const asio::ip::tcp::endpoint& node, const std::string& bytes) {
  asio::io_context io;
  asio::ip::tcp::socket peer(io);
  peer.connect(node);
  asio::error_code error;
  asio::write(peer, asio::buffer(bytes), error);
  std::array<char, 1> nothing{};
  peer.shutdown(asio::ip::tcp::socket::shutdown_send, error);
  EXPECT_EQ(peer.read_some(asio::buffer(nothing), error), 0U);
}

TEST(TcpProcess, RejectsPeersThatSendGarbage) {
  Pair pair(ping_node);
  pair.start(1);
  pair.start(2);

  const std::string too_long = "\xff\xff\xff\xff garbage";
  const auto hello_frame = [](const std::string& protocol, NodeId from) {
    std::string frame;
    tcp::append_frame(frame, encode(tcp::Hello{.protocol = protocol, .from = from}));
    return frame;
  };
  std::string undecodable = hello_frame("ping", 2);
  tcp::append_frame(undecodable, "rubbish");

  for (const std::string& garbage :
       {std::string(10'000, 'x'), too_long, std::string("\x04\0\0\0none", 8),
        hello_frame("pong", 2), hello_frame("ping", 3), undecodable,
        hello_frame("ping", 2) + too_long}) {
    send_raw(pair.peer_endpoint(1), garbage);
  }

  ControlClient control = pair.control(1);
  EXPECT_EQ(control.ask("input ask 2"), "ok");
  EXPECT_EQ(control.read_line(), "output Answered {\"number\":1}");
  EXPECT_EQ(control.ask("input ask 9"), "ok");

  pair.process(1).signal(SIGTERM);
  std::vector<std::string> errors;
  while (const auto line = pair.process(1).read_line()) errors.push_back(*line);
  EXPECT_EQ(
      errors,
      (std::vector<std::string>{
          "node 1: refused a connection: a frame exceeds the limit of 16384 bytes",
          "node 1: refused a connection: the peer is not an Octet node of this version",
          "node 1: refused a connection: the node uses another protocol",
          "node 1: refused a connection: the node does not belong to this cluster",
          "node 1: dropped a message from node 2 that cannot be decoded",
          "node 1: closed a connection from node 2: a frame exceeds the limit of 67108864 bytes",
          "node 1: dropped a message to node 9, which does not belong to this cluster"}))
      << "each distinct error should be logged once";
  EXPECT_EQ(pair.process(1).wait(), ExitStatus{});
}

TEST(TcpProcess, SilentConnectionsKeepNobodyFromTheControlPort) {
  Pair pair(ping_node);
  pair.start(1);
  ControlClient known = pair.control(1);
  EXPECT_EQ(known.ask("heal"), "ok");

  std::list<ControlClient> strangers;
  while (strangers.size() < 100) strangers.emplace_back(pair.control_endpoint(1));
  EXPECT_EQ(pair.control(1).ask("heal"), "ok");
  EXPECT_EQ(known.ask("heal"), "ok");
  EXPECT_EQ(strangers.front().read_line(), "") << "the oldest silent connection should be closed";
}

TEST(TcpProcess, AnotherListOfNodesIsRefusedByPeersAndByTheDisk) {
  Pair pair(ping_node);
  const auto with_three_nodes = [&](int id) {
    std::vector<std::string> command = pair.command(id);
    command.insert(command.begin() + first_node_word, "3=1");
    return ChildProcess(with_pipes(command));
  };

  pair.start(1);
  const ChildProcess other = with_three_nodes(2);
  EXPECT_EQ(pair.process(1).read_line(),
            "node 1: refused a connection: node 2 disagrees with our node list 1, 2; give all "
            "machines the same cluster file");

  pair.kill_hard(1);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "began with the nodes 1, 2, not with 1, 2, 3",
                      with_three_nodes(1).read_line().value_or(""));
}

TEST(TcpProcess, AFullDiskEndsTheNodeWithOneLine) {
  Pair pair(primary_backup_node);
  std::vector<std::string> command = {"sh", "-c", "trap '' XFSZ; ulimit -f 8; exec \"$0\" \"$@\""};
  for (const std::string& word : pair.command(1)) command.push_back(word);
  ChildProcess node(with_pipes(command));
  ASSERT_EQ(node.read_line(), "node 1 is ready");

  pair.control(1).ask("input append " + std::string(10'000, 'x'));
  EXPECT_EQ(node.read_line(), "node 1: write to " + pair.records(1).string() + ": File too large");
  EXPECT_EQ(node.read_line(), std::nullopt);
  EXPECT_EQ(node.wait(), ExitStatus{.exit_code = exit_status::no_result});
}

TEST(TcpProcess, ACheckOfTheCommandLineStartsNothing) {
  Pair pair(ping_node);
  auto command = pair.command(1);
  command.push_back("--check");
  ChildProcess process(with_pipes(command));
  EXPECT_EQ(process.read_line(), std::nullopt);
  EXPECT_EQ(process.wait(), ExitStatus{});
  EXPECT_FALSE(fs::exists(pair.records(1)));
}

TEST(TcpProcess, ReportsStartupErrorsInOneLine) {
  constexpr int usage_error = 2;
  Pair pair(ping_node);
  pair.start(1);

  const auto error_line = [](const std::vector<std::string>& command, int exit_code = 1) {
    ChildProcess process(with_pipes(command));
    const std::string line = process.read_line().value_or("nothing");
    EXPECT_EQ(process.read_line(), std::nullopt) << "expected only one line of output";
    EXPECT_EQ(process.wait(), ExitStatus{.exit_code = exit_code});
    return line;
  };

  auto same = pair.command(1);
  EXPECT_NE(error_line(same).find("another process uses the data in"), std::string::npos);

  same.back() += "-other";
  EXPECT_EQ(error_line(same), "node 1: one of its ports is in use; choose others");

  auto other = pair.command(2);
  other[id_word] = "3";
  EXPECT_EQ(error_line(other, usage_error), "node 3: --nodes has no address for node 3");

  other = pair.command(2);
  other[second_node_word] = "2:7000";
  EXPECT_EQ(error_line(other, usage_error),
            "node 2: \"2:7000\" is not a valid node; expected NUMBER=HOST:PORT");

  for (const char* beyond : {"--clients=9=bob.invalid:7000", "--listen=*:7000"}) {
    other = pair.command(2);
    other.emplace_back(beyond);
    EXPECT_NE(error_line(other, usage_error).find("so add --certificates"), std::string::npos);
  }

  other = pair.command(2);
  other[first_node_word] = other[second_node_word];
  EXPECT_EQ(error_line(other, usage_error), "node 2: node 2 is named twice");

  other[id_word] = "one";
  EXPECT_EQ(error_line(other, usage_error), "ping: Could not convert: --id = one (see --help)");
  other.push_back("--check");
  EXPECT_EQ(error_line(other, usage_error), "ping: Could not convert: --id = one (see --help)");

  pair.kill_hard(1);
  auto foreign = pair.command(1);
  foreign[0] = primary_backup_node;
  EXPECT_NE(error_line(foreign).find("belongs to another protocol"), std::string::npos);

  foreign.back() += "-strange";
  FileDisk(foreign.back(), "primary_backup")
      .write(std::vector{AnyEffect{.kind = AnyEffect::Kind::persist, .bytes = "\xff"}});
  EXPECT_EQ(error_line(foreign),
            "node 1: cannot start: record 1 of 1 on its disk cannot be decoded by its protocol");
}

}  // namespace
}  // namespace octet
