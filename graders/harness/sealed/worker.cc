// Request loop and main function of the worker process.
#include "graders/harness/sealed/worker.h"

#include <sys/syscall.h>
#include <unistd.h>

#include <csignal>
#include <deque>
#include <exception>
#include <new>
#include <optional>
#include <stdexcept>
#include <string>
#include <utility>

#include "graders/harness/sandbox/diagnostics/prints.h"
#include "graders/harness/sandbox/diagnostics/uncaught.h"
#include "graders/harness/sandbox/memory/allocation_watch.h"
#include "graders/harness/sandbox/memory/block_cache.h"
#include "graders/harness/sandbox/replay_clock.h"
#include "graders/harness/sandbox/report.h"
#include "graders/harness/sandbox/test_process.h"
#include "graders/harness/sandbox/worker/channel.h"
#include "graders/harness/sandbox/worker/worker_process.h"
#include "runtime/check.h"

namespace octet::sealed {
namespace {

class RemoteJudge {
 public:
  explicit RemoteJudge(Channel& channel) : channel_(channel) {}

  void send(std::string_view frame) { channel_.send(frame); }

  std::string receive() { return channel_.receive(); }

  /// Makes a nested call to the judge while handling a request.
  std::string round_trip(ReplyStatus why, std::string_view question) {
    send(static_cast<char>(why) + std::string(question));
    return receive();
  }

 private:
  Channel& channel_;
};

/// Supplies a handler's environment from the event, forwarding choose() to the judge.
class RemoteEnvironment final : public Environment {
 public:
  RemoteEnvironment(RemoteJudge& judge, const Event& event) : judge_(judge), event_(event) {}

  NodeId id() const override { return event_.id; }
  Time now() const override { return event_.now; }
  WallTime wall_clock() const override { return event_.wall_clock; }

  std::uint64_t choose(std::uint64_t options) override {
    ChoiceReply chosen;
    decode(judge_.round_trip(ReplyStatus::chooses, encode(options)), chosen);
    if (chosen.error) throw std::runtime_error(*chosen.error);
    return chosen.value;
  }

 private:
  RemoteJudge& judge_;
  const Event& event_;
};

Observation observe(WorkerNode& entry, const Query& query) {
  Observation observation;
  if (query.state) observation.state = entry.node->state();
  if (query.view_json) observation.view_json = entry.node->view_json();
  if (query.members_json) observation.members_json = entry.node->members_json();
  // Do this last, or an exception could leave last_view holding a view that we never sent.
  if (query.view) {
    static Bytes view;  // reused, since growing a buffer would cost more than filling it
    view.clear();
    codec::Writer writer(view);
    entry.write_view(entry.node->view(), writer);

    observation.view = delta_between(entry.last_view, view);
    entry.last_view.swap(view);
  }
  return observation;
}

/// Runs speculative work, returning nullopt if it throws. If the judge later requests the result
/// explicitly, the work is repeated and the exception is reported then.
template <class Call>
auto try_call(const Call& call) -> std::optional<decltype(call())> {
  try {
    return call();
  } catch (...) {
    return std::nullopt;
  }
}

/// Serves the requests of the judge, one after the other.
class Worker final : public Judge {
 public:
  explicit Worker(Channel& channel) : judge_(channel) { judge_.send("hello"); }

  void serve() override {
    for (;;) {
      const std::string request = judge_.receive();
      judge_waits_ = !request.empty();
      if (!judge_waits_) {
        judge_.send(grading::lost_descriptors());
        return;
      }

      for (const Bytes& call : std::exchange(deferred_calls_, {})) call_back(call);
      answer(request);
      judge_.send(reply_);
    }
  }

  void call_back(const Bytes& call) override {
    if (!judge_waits_) {
      deferred_calls_.push_back(call);
      return;
    }

    Bytes outer_reply = std::move(reply_);
    // Serve the callback's nested requests until an empty frame signals that it has returned.
    std::string request = judge_.round_trip(ReplyStatus::calls_back, call);
    while (!request.empty()) {
      answer(request);
      judge_.send(reply_);
      request = judge_.receive();
    }
    reply_ = std::move(outer_reply);
  }

  void detach() override {
    is_detached_ = true;
    judge_.send(reply_);
  }

 private:
  void answer(std::string_view request) {
    reply_.assign(1, static_cast<char>(ReplyStatus::returned));
    if (is_detached_) {
      run(request);
      return;
    }

    try {
      run(request);
    } catch (const NotWritten& error) {
      threw(ReplyStatus::not_written, error.what());
    } catch (const DecodeError& error) {
      threw(ReplyStatus::decode_error, error.what());
    } catch (const std::bad_alloc& error) {
      threw(ReplyStatus::out_of_memory, error.what());
    } catch (const std::invalid_argument& error) {
      threw(ReplyStatus::invalid_argument, error.what());
    } catch (const std::exception& error) {
      threw(ReplyStatus::threw, error.what());
    } catch (...) {
      threw(ReplyStatus::threw_unknown, "");
    }
  }

  void threw(ReplyStatus end, const std::string& what) {
    const ExceptionInfo thrown{what, grading::describe_current_exception()};
    reply_ = static_cast<char>(end) + encode(thrown);
  }

  void run(std::string_view request) {
    Arena arena;
    const Arena::Scope scope(arena);
    const std::size_t known = objects().count();
    codec::Reader arguments(request);
    codec::Writer result(reply_);

    const auto number = read_argument<FunctionNumber>(arguments);
    for (const ObjectId id : read_argument<std::vector<ObjectId>>(arguments)) objects().release(id);

    if (number < static_cast<FunctionNumber>(NodeFunction::count)) {
      dispatch_node_call(static_cast<NodeFunction>(number), arguments, result);
    } else if (number < first_of_stage) {
      dispatch_loop_call(static_cast<LoopFunction>(number), arguments, result);
    } else {
      functions()[number - first_of_stage](arguments, result);
    }

    // If the call created objects, keep its arguments alive, since the objects can hold views of
    // them.
    if (objects().count() != known) kept_.push_back(std::move(arena));
  }

  void dispatch_node_call(NodeFunction function, codec::Reader& arguments, codec::Writer& result) {
    auto& entry = objects().at<WorkerNode>(read_argument<ObjectId>(arguments));
    const AnyNode& node = *entry.node;
    switch (function) {
      case NodeFunction::handle:
        result(handle(entry, read_argument<Event>(arguments)));
        return;
      case NodeFunction::inspect:
        result(observe(entry, read_argument<Query>(arguments)));
        return;
      case NodeFunction::copy:
        result(copy(entry, read_argument<Query>(arguments)));
        return;
      case NodeFunction::equals:
        result(node.equals(*objects().at<WorkerNode>(read_argument<ObjectId>(arguments)).node));
        return;
      case NodeFunction::show: {
        const auto list = read_argument<List>(arguments);
        result(node.show(list, read_argument<Bytes>(arguments)));
        return;
      }
      case NodeFunction::message_types:
        result(node.message_types());
        return;
      case NodeFunction::class_name:
        result(std::string(node.class_name()));
        return;
      case NodeFunction::count:
        return;
    }
  }

  static std::unique_ptr<WorkerNode> copy_of(const WorkerNode& entry) {
    return std::make_unique<WorkerNode>(WorkerNode{entry.node->clone(), entry.write_view});
  }

  static CopyReply copy(const WorkerNode& entry, const Query& query) {
    auto made = copy_of(entry);
    CopyReply copied;
    copied.is_equal = try_call([&] { return made->node->equals(*entry.node); });
    copied.observation = try_call([&] { return observe(*made, query); }).value_or(Observation());
    copied.copy = objects().add(std::move(made));
    return copied;
  }

  const EventReply& handle(WorkerNode& entry, const Event& event) {
    if (event.kind == Event::Kind::start) grading::block_cache.enable();

    RemoteEnvironment world(judge_, event);
    auto copy = event.is_for_copy ? copy_of(entry) : nullptr;
    WorkerNode& changed = copy ? *copy : entry;

    handled_.effects.clear();
    handled_.is_decoded = dispatch(event, *changed.node, world, handled_.effects);
    handled_.observation =
        try_call([&] { return observe(changed, event.query); }).value_or(Observation());
    handled_.copy = objects().add(std::move(copy));
    return handled_;
  }

  RemoteJudge judge_;
  bool judge_waits_ = false;  // a request is in progress
  bool is_detached_ = false;
  std::string reply_;
  EventReply handled_;  // reused, so that its effects needn't grow for every event
  std::vector<Bytes> deferred_calls_;
  std::deque<Arena> kept_;
};

Worker* the_worker = nullptr;

}  // namespace

Objects& objects() {
  static Objects all;
  return all;
}

Judge& judge() {
  return *the_worker;
}

}  // namespace octet::sealed

/// Returns a fake process id during the audit's replay, so that the audit catches a node that
/// depends on getpid(). Every jail assigns the same id, so the replay would otherwise match the
/// run.
extern "C" [[gnu::weak]] pid_t getpid() noexcept {
  constexpr pid_t unused_id = 5'000'011;
  return octet::grading::is_replay() ? unused_id : static_cast<pid_t>(syscall(SYS_getpid));
}

int main() {
  using namespace octet;
  grading::watch_this_process(sealed::report_descriptor);
  grading::capture_prints();
  grading::record_allocations_in(grading::report()->allocations);
  std::signal(SIGXFSZ, SIG_IGN);  // oversized writes fail, as on a full disk

  sealed::Channel channel(sealed::channel_descriptor, sealed::Channel::Side::worker);
  close(sealed::channel_descriptor);
  {
    sealed::Worker worker(channel);
    sealed::the_worker = &worker;
    worker.serve();
  }

  for (;;) pause();  // until the judge kills us
}
