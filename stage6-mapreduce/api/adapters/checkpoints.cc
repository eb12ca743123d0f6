#include "checkpoints/checkpoint_coordinator.h"

#include "checkpoints/sink.h"
#include "checkpoints/task.h"
#include "runtime/codec/bytes.h"
#include "stage6-mapreduce/api/solution.h"

namespace octet::streams {
namespace {

class ErasedTask final : public AnyTask {
 public:
  explicit ErasedTask(std::size_t inputs) : task_(inputs) {}
  bool reads(std::size_t input) const override { return task_.reads(input); }
  std::vector<Step> receive(std::size_t input, const std::string& item) override {
    return task_.receive(input, item);
  }
  std::vector<Step> barrier(std::size_t input, std::uint64_t checkpoint) override {
    return task_.barrier(input, checkpoint);
  }

 private:
  Task task_;
};

class ErasedCheckpointCoordinator final : public AnyCheckpointCoordinator {
 public:
  explicit ErasedCheckpointCoordinator(const std::set<std::string>& tasks) : checkpoints_(tasks) {}
  std::uint64_t begin() override { return checkpoints_.begin(); }
  void confirmed(const std::string& task, std::uint64_t checkpoint) override {
    checkpoints_.confirmed(task, checkpoint);
  }
  std::uint64_t latest() const override { return checkpoints_.latest(); }
  void restarted() override { checkpoints_.restarted(); }

 private:
  CheckpointCoordinator checkpoints_;
};

class ErasedSink final : public AnySink {
 public:
  void write(const std::string& line) override { sink_.write(line); }
  void barrier(std::uint64_t checkpoint) override { sink_.barrier(checkpoint); }
  std::vector<Batch> completed(std::uint64_t checkpoint) override {
    return sink_.completed(checkpoint);
  }
  std::string save() const override { return encode(sink_); }
  void restore(const std::string& state) override { decode(state, sink_); }

 private:
  Sink sink_;
};

}  // namespace

std::unique_ptr<AnyTask> make_task(std::size_t inputs) {
  return std::make_unique<ErasedTask>(inputs);
}

std::unique_ptr<AnyCheckpointCoordinator> make_checkpoint_coordinator(
    const std::set<std::string>& tasks) {
  return std::make_unique<ErasedCheckpointCoordinator>(tasks);
}

std::unique_ptr<AnySink> make_sink() {
  return std::make_unique<ErasedSink>();
}

}  // namespace octet::streams
