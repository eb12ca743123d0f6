#include <asio/signal_set.hpp>
#include <map>

#include "runtime/hosts/network.h"
#include "runtime/parse.h"
#include "runtime/process/fleet.h"
#include "tools/shared/building/build.h"
#include "tools/shared/console/terminal.h"
#include "tools/shared/console/typed_lines.h"
#include "tools/student/subcommands/subcommand.h"

namespace octet::lab {
namespace {

constexpr auto help = "cut A B    heal    move A    kill A    restart A    quit";

bool is_host_name(const std::string& name) {
  return !name.empty() && name[0] >= 'a' && name != "localhost" &&
         name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-.") == std::string::npos;
}

/// Runs a shell command on each host and injects the faults that the user types.
class Hosts {
 public:
  Hosts(asio::io_context& io, const std::vector<std::string>& arguments) : io_(io) {
    for (const std::string& argument : arguments) add(argument);
    print_now(help);
    for (const auto& [host, command] : commands_) start(host);
  }

  /// Returns false for "quit".
  bool execute(const std::string& line) try {
    const std::vector<std::string> words = split_at_spaces(line);
    const auto is = [&](const char* verb, std::size_t host_count) {
      return words.size() == host_count + 1 && words[0] == verb;
    };
    if (is("quit", 0)) return false;
    if (is("cut", 2)) {
      network_.cut(words[1], words[2]);
    } else if (is("heal", 0)) {
      network_.heal();
    } else if (is("move", 1)) {
      print_now(words[1] + " | has the address " + network_.move(words[1]));
    } else if (is("kill", 1) || is("restart", 1)) {
      if (!commands_.contains(words[1])) throw Failure("there is no host \"" + words[1] + "\"");
      programs_.kill(words[1]);
      if (is("restart", 1)) start(words[1]);
    } else if (!words.empty()) {
      print_now(help);
    }
    return true;
  } catch (const std::runtime_error& error) {
    print_now(error.what());
    return true;
  }

 private:
  void add(const std::string& argument) {
    const std::string host = argument.substr(0, argument.find('='));
    if (host == argument || !is_host_name(host)) {
      throw UsageError(argument + ": write NAME='COMMAND', with a name such as ann or node-1");
    }
    if (!commands_.emplace(host, argument.substr(host.size() + 1)).second) {
      throw UsageError("two hosts have the name " + host);
    }
    programs_.place(host, network_.add(host));
  }

  void start(const std::string& host) {
    const auto on_line = [host](const std::string& line) { print_now(host + " | " + line); };
    const auto on_end = [=](const ExitStatus& end) { on_line("ended with " + to_string(end)); };
    // If ./lab is killed, only its direct child receives a signal. We therefore make that child
    // `timeout 0`, which sets no time limit but forwards the signal to its whole process group.
    programs_.start(host,
                    {"setpriv", "--pdeathsig", "TERM", "timeout", "0", "bash", "-c",
                     "exec </dev/null; " + commands_.at(host)},
                    {io_, on_line, on_end});
  }

  asio::io_context& io_;
  hosts::Network network_;
  std::map<std::string, std::string> commands_;
  Fleet programs_;
};

int run_hosts(const Project& project, const std::vector<std::string>& arguments) {
  install_packages(project, {"hosts.txt"});
  const auto io = std::make_shared<asio::io_context>(1);
  asio::signal_set stop(*io, SIGINT, SIGTERM);
  stop.async_wait([&](asio::error_code, int) { io->stop(); });
  Hosts hosts(*io, arguments);
  execute_typed_lines(io, [&](const std::string& line) { return hosts.execute(line); });
  io->run();
  return 0;
}

void define(CLI::App& app, std::vector<std::string>& arguments) {
  app.add_option("HOSTS", arguments)->required();
}

const Subcommand subcommand("hosts", define, run_hosts);

}  // namespace
}  // namespace octet::lab
