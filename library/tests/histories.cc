// Prints the checkers' verdicts on a few histories, using only the public header. The script
// `festival` builds this program outside our tree.
#include <octet/checkers.h>

#include <cstddef>
#include <exception>
#include <format>
#include <iostream>
#include <string>
#include <string_view>

namespace {

using namespace octet::checker;

void report(std::string_view name, bool is_linearizable) {
  std::cout << name << (is_linearizable ? ": linearizable\n" : ": not linearizable\n");
}

/// One client writes 1 and then 2, after which another reads this value.
bool may_read(int value) {
  const History history = read_history(std::format(R"(
{{:process 1, :type :invoke, :f :write, :value 1}}
{{:process 1, :type :ok, :f :write, :value 1}}
{{:process 1, :type :invoke, :f :write, :value 2}}
{{:process 1, :type :ok, :f :write, :value 2}}
{{:process 2, :type :invoke, :f :read, :value nil}}
{{:process 2, :type :ok, :f :read, :value {}}})",
                                                   value));
  return check_history(history).verdict == Linearizability::Verdict::yes;
}

bool may_miss_a_recorded_write() {
  Recorder recorder;
  const std::size_t put =
      recorder.invoke(/*client=*/1, {.key = "x", .kind = Operation::Kind::put, .argument = "new"});
  recorder.ok(put);

  const std::size_t get = recorder.invoke(/*client=*/2, {.key = "x"});
  recorder.ok(get, /*result=*/"");
  return recorder.why_not_linearizable("x").empty();
}

/// Each of two concurrent transactions writes the key that the other has found empty.
std::string judge_write_skew(Level level) {
  const Transactions history = read_transactions(R"(
{:process 1, :type :invoke, :f :txn, :value [[:r :x nil] [:append :y 1]]}
{:process 2, :type :invoke, :f :txn, :value [[:r :y nil] [:append :x 2]]}
{:process 1, :type :ok, :f :txn, :value [[:r :x []] [:append :y 1]]}
{:process 2, :type :ok, :f :txn, :value [[:r :y []] [:append :x 2]]})");

  const Isolation found = check_isolation(history, level);
  return found.verdict == Isolation::Verdict::yes ? "holds" : found.anomaly;
}

}  // namespace

int main() try {
  report("fresh read", may_read(2));
  report("stale read", may_read(1));
  report("recorded read", may_miss_a_recorded_write());

  std::cout << "snapshot isolation: " << judge_write_skew(Level::snapshot_isolation) << '\n';
  std::cout << "serializability: " << judge_write_skew(Level::serializable) << '\n';
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
