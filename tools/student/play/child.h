#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

/// Runs student code in a child process, since it might crash or loop forever.
namespace octet::play {

/// Describes how a child process died before producing a result.
struct Death {
  std::string how = {};       // the cause and stack frames, or empty if the child has not died
  std::string printed = {};   // output of the last handler
  std::uint64_t handler = 0;  // sequence number of the running handler, or 0
};

/// Answers requests in a child process, which lives on between them so that it can keep a cache.
class Child {
 public:
  using Work = std::function<std::string(const std::string& request, const Death&)>;

  /// Each request may take `cpu_seconds`. The process starts with the first one.
  Child(int cpu_seconds, Work work);
  ~Child();

  /// Returns the result of the work. If the process dies inside a node's handler, we repeat the
  /// request in a new one and pass it the Death. In that run, the handler is skipped and reported
  /// as failed (sim/progress.h). Throws std::runtime_error if the work throws or dies outside a
  /// handler. Neither the request nor the result can contain a zero byte.
  std::string ask(const std::string& request);

 private:
  class Process;

  int cpu_seconds_;
  Work work_;
  std::unique_ptr<Process> process_;
};

/// Runs `work` once, in a Child of its own.
std::string in_child(int cpu_seconds, const std::function<std::string(const Death&)>& work);

/// Allows the calling child to use another `cpu_seconds`, starting now.
void renew_cpu_limit(int cpu_seconds);

}  // namespace octet::play
