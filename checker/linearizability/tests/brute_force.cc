#include "checker/linearizability/tests/brute_force.h"

#include "checker/linearizability/models/sequential.h"

namespace octet::checker {
namespace {

struct Search {
  const Operations& operations;
  std::vector<bool> done = std::vector<bool>(operations.size());

  /// Whether no remaining operation returned before this one was called.
  bool may_be_next(std::size_t next) const {
    for (std::size_t i = 0; i < operations.size(); ++i) {
      if (!done[i] && i != next && operations[i].returned < operations[next].called) return false;
    }
    return true;
  }

  bool all_known_are_done() const {
    for (std::size_t i = 0; i < operations.size(); ++i) {
      if (!done[i] && operations[i].is_known()) return false;
    }
    return true;
  }

  bool try_next(std::size_t next, Contents contents) {
    if (!check_result(operations[next], contents)) return false;
    take_effect(operations[next], contents);
    done[next] = true;
    const bool found = succeeds(contents);
    done[next] = false;
    return found;
  }

  bool succeeds(const Contents& contents) {
    if (all_known_are_done()) return true;
    for (std::size_t i = 0; i < operations.size(); ++i) {
      if (!done[i] && may_be_next(i) && try_next(i, contents)) return true;
    }
    return false;
  }
};

}  // namespace

bool is_linearizable_by_brute_force(const Operations& operations) {
  return operations.empty() || Search{operations}.succeeds(initial_contents(operations.front()));
}

bool is_linearization(const Operations& operations, const std::vector<std::size_t>& order) {
  Search search{operations};
  Contents contents = initial_contents(operations.front());
  for (const std::size_t next : order) {
    if (search.done[next] || !search.may_be_next(next)) return false;
    if (!check_result(operations[next], contents)) return false;
    take_effect(operations[next], contents);
    search.done[next] = true;
  }
  return search.all_known_are_done();
}

}  // namespace octet::checker
