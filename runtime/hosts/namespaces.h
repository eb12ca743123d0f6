#pragma once

#include <functional>
#include <string>

#include "runtime/descriptor.h"

/// The system calls behind Network. Each function throws std::runtime_error if the machine refuses.
namespace octet::hosts {

/// Mounts an empty file over /etc/hosts, only for this process and its children, and returns it.
/// The process also gets the right to make network namespaces, but keeps its user and its network.
/// Call this before there are threads.
Descriptor make_private_hosts_file();

/// A network namespace without a name. The kernel removes it when nothing uses it any more.
class NetworkNamespace {
 public:
  NetworkNamespace();

  /// Moves the calling thread here. Its new sockets, threads and processes are here, too.
  void enter() const;

  /// Calls the function in a new thread, and waits for it. Without root, no thread could return to
  /// the machine's network.
  void run(const std::function<void()>& function) const;

  /// Runs the program ip here. The arguments can name the `other` namespace as /dev/stdin.
  void ip(const std::string& arguments, const NetworkNamespace* other = nullptr) const;

  int descriptor() const { return descriptor_.number(); }

 private:
  Descriptor descriptor_;
};

}  // namespace octet::hosts
