#include "bench/stage4/load.h"

#include <fmt/format.h>

#include <algorithm>
#include <stdexcept>
#include <string>
#include <vector>

#include "bench/interrupt.h"
#include "bench/samples.h"
#include "runtime/random.h"

namespace octet::bench {
namespace {

using namespace std::chrono_literals;

constexpr auto warm_up = 500ms;
constexpr auto timeout = 30s;        // for a response
constexpr auto put_interval = 10ms;  // open loop: we don't wait for earlier puts
constexpr std::size_t puts_before_the_kill = 100;

class PutGenerator {
 public:
  explicit PutGenerator(Client& client) : client_(client) {}

  void send(std::size_t id) {
    client_.put(id, fmt::format("key:{:012}", random_.below(keys)), value_);
  }

 private:
  Client& client_;
  Random random_{1, "keys"};
  std::string value_ = std::string(value_bytes, 'v');
};

/// We compute throughput from the responses that arrive within the window, but latency from the
/// puts sent within it, so that slow puts at the end aren't excluded.
class ClosedLoop {
 public:
  ClosedLoop(Store& store, int clients, Seconds duration)
      : store_(store),
        client_(store.connect(Store::Target::leader, std::min(clients, max_connections))),
        sent_(static_cast<std::size_t>(clients)),
        begin_(Clock::now() + warm_up),
        end_(begin_ + std::chrono::duration_cast<Clock::duration>(duration)) {}

  LoadResult run() {
    for (std::size_t id = 0; id < sent_.size(); ++id) send(id);
    while (in_flight_ > 0) {
      stop_if_interrupted();
      const auto completion = client_->next(end_ + timeout);
      if (!completion) throw std::runtime_error("timed out waiting for the response to a put");
      on_completion(*completion, Clock::now());
    }

    store_.check();
    return result();
  }

 private:
  void send(std::size_t id) {
    sent_[id] = Clock::now();
    puts_.send(id);
    ++in_flight_;
  }

  void on_completion(const Completion& completion, Clock::time_point now) {
    --in_flight_;
    if (completion.error) {
      ++failed_;
      last_error_ = *completion.error;
      store_.check();
    } else {
      succeeded(sent_[completion.id], now);
    }
    if (now < end_) send(completion.id);
  }

  void succeeded(Clock::time_point sent, Clock::time_point now) {
    if (now >= begin_ && now < end_) ++completed_;
    if (sent < begin_) return;
    latencies_ms_.push_back(in_ms(now - sent));
  }

  LoadResult result() {
    if (latencies_ms_.empty()) throw std::runtime_error("no put succeeded: " + last_error_);
    std::sort(latencies_ms_.begin(), latencies_ms_.end());
    return {.puts_per_second = static_cast<double>(completed_) / Seconds(end_ - begin_).count(),
            .p50_ms = percentile(latencies_ms_, 0.5),
            .p99_ms = percentile(latencies_ms_, 0.99),
            .failed = failed_};
  }

  Store& store_;
  std::unique_ptr<Client> client_;
  PutGenerator puts_{*client_};
  std::vector<Clock::time_point> sent_;  // by id
  const Clock::time_point begin_;
  const Clock::time_point end_;
  std::size_t in_flight_ = 0;
  std::size_t completed_ = 0;
  std::size_t failed_ = 0;
  std::string last_error_ = "none was sent";
  std::vector<double> latencies_ms_;
};

/// Sends puts at a fixed rate. Only puts sent after the kill prove that the store has recovered,
/// because the old leader might have handled earlier ones.
class OutageProbe {
 public:
  explicit OutageProbe(Client& client) : client_(client), puts_(client) {}

  /// Runs until `remaining` puts with an id of at least `first_id` have succeeded.
  void until_succeeded(std::size_t remaining, std::size_t first_id) {
    const auto deadline = Clock::now() + timeout;
    while (remaining > 0) {
      stop_if_interrupted();
      if (Clock::now() > deadline) throw std::runtime_error("no put succeeded: " + last_error_);
      const auto completion = client_.next(next_at_);
      if (!completion) {
        send();
      } else if (completion->error) {
        last_error_ = *completion->error;
      } else if (completion->id >= first_id) {
        --remaining;
      }
    }
  }

  std::size_t next_id() const { return next_id_; }

 private:
  void send() {
    puts_.send(next_id_++);
    next_at_ = Clock::now() + put_interval;
  }

  Client& client_;
  PutGenerator puts_;
  std::size_t next_id_ = 0;
  Clock::time_point next_at_ = Clock::now();
  std::string last_error_ = "no response";
};

}  // namespace

LoadResult measure_load(Store& store, int clients, Seconds duration) {
  return ClosedLoop(store, clients, duration).run();
}

Seconds measure_outage(Store& store) {
  const auto client = store.connect(Store::Target::follower, /*connections=*/1);
  OutageProbe probe(*client);
  probe.until_succeeded(puts_before_the_kill, /*first_id=*/0);
  store.check();

  const auto killed = Clock::now();
  store.kill_leader();
  probe.until_succeeded(/*remaining=*/1, probe.next_id());
  return Clock::now() - killed;
}

}  // namespace octet::bench
