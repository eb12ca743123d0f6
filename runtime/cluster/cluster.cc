#include "runtime/cluster/cluster.h"

#include <fmt/format.h>

#include <algorithm>
#include <asio/buffer.hpp>
#include <asio/co_spawn.hpp>
#include <asio/write.hpp>
#include <cstring>
#include <stdexcept>
#include <utility>

#include "runtime/parse.h"
#include "runtime/tcp/spawn.h"
#include "runtime/text/lines.h"

namespace octet::cluster {
namespace {

struct CommandError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

std::string to_sentence(const ExitStatus& status) {
  return status.signal == 0 ? fmt::format("ended with exit code {}", status.exit_code)
                            : fmt::format("was ended by {}", strsignal(status.signal));
}

}  // namespace

Cluster::Cluster(asio::io_context& io, Setup setup, Print print, hosts::Network* network)
    : io_(io),
      setup_(std::move(setup)),
      ids_(ids_of(setup_)),
      print_(std::move(print)),
      network_(network) {
  if (network_ == nullptr) return;
  for (const int id : ids_) processes_.place(name_of(id), network_->add(host_of(id)));
}

void Cluster::start() {
  std::vector<int> first = ids_;
  std::erase_if(first, [this](int id) { return !starts_initially(setup_, id); });
  if (setup_.operator_program) first.push_back(Operator::id);
  starting_ = first.size();
  for (const int id : first) start(id);
}

bool Cluster::start(int id) {
  if (processes_.is_up(name_of(id))) return false;
  failed_.erase(id);
  controls_.erase(id);

  // We react only to the first "is ready" line, because a student's code could print another.
  const std::string ready = id == Operator::id
                                ? "the operator is ready"
                                : fmt::format("node {} is ready", node_id_of(setup_, id));
  const auto on_line = [this, id, ready,
                        was_ready = std::make_shared<bool>()](const std::string& line) {
    const bool is_ready = line.ends_with(ready) && !std::exchange(*was_ready, true);
    if (is_ready) publish_ports(id);
    print_from(id, line);
    if (is_ready) connect(id);
  };

  const auto on_end = [this, id](const ExitStatus& status) {
    controls_.erase(id);
    published_.erase(id);
    if (status != ExitStatus{}) failed_.insert(id);
    print_from(id, to_sentence(status));
  };

  processes_.start(name_of(id), command_of(setup_, id), {io_, on_line, on_end});
  return true;
}

/// Ports are published only while the process is up, so that clients can detect when it is down.
void Cluster::publish_ports(int id) {
  if (network_ == nullptr || id == Operator::id) return;
  published_.erase(id);
  published_.emplace(id, network_->publish(control_port_of(setup_, id), host_of(id)));
  if (const auto port = client_port_of(setup_, id)) {
    published_.emplace(id, network_->publish(*port, host_of(id)));
  }
}

void Cluster::connect(int id) {
  const auto control = std::make_shared<asio::ip::tcp::socket>(io_);
  asio::error_code error;
  control->connect({asio::ip::address_v4::loopback(), control_port_of(setup_, id)}, error);
  if (error) {
    print_from(id, "cannot connect to the control port: " + error.message());
    return;
  }

  controls_[id] = control;
  send(id, "");  // an empty line tells the control port that we are a real client
  asio::co_spawn(io_, listen(id, control), tcp::rethrow);

  if (starting_ == 0) return;
  if (--starting_ == 0) print_("Ctrl-C stops");
}

/// Prints each line received from a process's control port.
asio::awaitable<void> Cluster::listen(int id, Control control) {
  const auto on_line = [this, id](const std::string& line) { print_from(id, line); };
  co_await each_line(*control, on_line);
}

/// Prefixes the line with the process name, unless it comes from the operator.
void Cluster::print_from(int id, const std::string& line) {
  print_(id == Operator::id ? line : fmt::format("{} | {}", name_of(id), line));
}

/// Returns false if the process is not connected or the write fails.
bool Cluster::send(int id, const std::string& line) {
  const auto control = controls_.find(id);
  if (control == controls_.end()) return false;
  asio::error_code error;
  asio::write(*control->second, asio::buffer(line + "\n"), error);
  return !error;
}

bool Cluster::is_remote(int id) const {
  return id != Operator::id && !std::ranges::contains(ids_, id);
}

/// Describes why a process cannot currently be reached.
std::string_view Cluster::state_of(int id) const {
  if (is_remote(id)) return "on another machine";
  return processes_.is_up(name_of(id)) ? "not ready" : "down";
}

bool Cluster::execute(std::string_view line) {
  const std::vector<std::string> words = split_at_spaces(line);
  if (!words.empty() && (words[0] == "quit" || words[0] == "exit")) return false;
  try {
    if (words.empty() || !run_command(words, line)) forward_to_operator(line);
  } catch (const CommandError& error) {
    print_(error.what());
  }
  return true;
}

/// Returns false if the line should be forwarded to the operator.
bool Cluster::run_command(const std::vector<std::string>& words, std::string_view line) {
  if (words[0] == "view") {
    std::vector<int> which;
    for (std::size_t i = 1; i < words.size(); ++i) which.push_back(parse_id(words[i]));
    view(which);
  } else if (words[0] == "heal" && words.size() == 1) {
    for (const int id : ids_) send(id, "heal");
    if (network_ != nullptr) network_->heal();
  } else if (words[0] == "move" && words.size() == 2 && network_ != nullptr) {
    const int id = parse_id(words[1]);
    print_from(id, "has the address " + network_->move(host_of(id)));
  } else if (words[0] == "cut" && words.size() == 3) {
    cut(parse_id(words[1]), parse_id(words[2]));
  } else if (words[0] == "input" && words.size() > 2) {
    input(parse_id(words[1]), line);
  } else if (words[0] == "join" && words.size() == 2 && setup_.operator_program) {
    start(parse_id(words[1]));
    return false;  // the operator also handles "join"
  } else {
    return words.size() == 2 && run_node_command(words);
  }
  return true;
}

bool Cluster::run_node_command(const std::vector<std::string>& words) {
  static const std::map<std::string, bool (Cluster::*)(int)> commands = {
      {"kill", &Cluster::kill},
      {"restart", &Cluster::start},
      {"pause", &Cluster::pause},
      {"resume", &Cluster::resume}};
  const auto found = commands.find(words[0]);
  if (found == commands.end()) return false;

  const int id = parse_id(words[1]);
  if (is_remote(id)) throw CommandError(fmt::format("{} is {}", title_of(id), state_of(id)));

  const bool was_up = processes_.is_up(name_of(id));
  if (!(this->*found->second)(id)) {
    throw CommandError(fmt::format("{} is already {}", title_of(id), was_up ? "up" : "down"));
  }

  if (words[0] != "restart") print_from(id, words[0] + " done");
  return true;
}

bool Cluster::kill(int id) {
  asio::error_code ignored;
  if (const auto control = controls_.extract(id)) control.mapped()->close(ignored);
  published_.erase(id);
  return processes_.kill(name_of(id));
}

void Cluster::view(const std::vector<int>& which) {
  for (const int id : which.empty() ? ids_ : which) {
    if (!send(id, "view")) print_from(id, fmt::format("is {}", state_of(id)));
  }
}

void Cluster::cut(int one, int other) {
  if (one == other) throw CommandError("a node has no link to itself; name two nodes");
  if (network_ != nullptr) {
    network_->cut(host_of(one), host_of(other));
    return;
  }

  for (const auto& [id, peer] : {std::pair(one, other), std::pair(other, one)}) {
    if (send(id, fmt::format("cut {}", node_id_of(setup_, peer)))) continue;
    print_from(id, fmt::format("is {}, so it does not know about the cut", state_of(id)));
  }
}

void Cluster::forward_to_operator(std::string_view line) {
  const bool has_text = line.find_first_not_of(" \t") != std::string_view::npos;
  const bool is_for_help = !setup_.operator_program || line == "help";
  if (has_text && is_for_help) print_(std::string(help));
  if (setup_.operator_program && !send(Operator::id, std::string(line)) && has_text) {
    throw CommandError(fmt::format("the {} is {}", Operator::name, state_of(Operator::id)));
  }
}

/// Forwards the TEXT of "input N TEXT", preserving whitespace.
void Cluster::input(int id, std::string_view line) {
  constexpr std::string_view command = "input";
  line.remove_prefix(line.find(command) + command.size());
  line.remove_prefix(line.find(name_of(id)) + name_of(id).size());
  line.remove_prefix(std::min<std::size_t>(1, line.size()));  // the space before TEXT

  if (!send(id, "input " + std::string(line))) {
    throw CommandError(fmt::format("{} is {}", title_of(id), state_of(id)));
  }
}

int Cluster::parse_id(const std::string& word) const {
  std::string others;
  for (const int other : {Gateway::id, Controller::id}) {
    if (!std::ranges::contains(ids_, other)) continue;
    if (word == name_of(other)) return other;
    others = " and " + name_of(other);
  }

  const int nodes = setup_.nodes + setup_.spares;
  const int id = to_integer<int>(word).value_or(0);
  if (id < 1 || id > nodes) {
    throw CommandError(
        fmt::format("there is no node \"{}\"; the nodes are 1 to {}{}", word, nodes, others));
  }
  return id;
}

}  // namespace octet::cluster
