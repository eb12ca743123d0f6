#include "graders/stage6-mapreduce/checkpoints/task_fixture.h"

#include <fmt/format.h>

#include <algorithm>

#include "graders/harness/graded_test.h"
#include "runtime/codec/shown.h"
#include "runtime/text/count_of.h"

namespace octet::streams::grader {
namespace {

using grading::fail;

/// Names an item, such as "b3". After input "z", we continue with "aa", "bb" and so on.
std::string item_of(std::size_t input, std::size_t number) {
  return std::string(1 + input / 26, static_cast<char>('a' + input % 26)) + std::to_string(number);
}

/// Formats a range of items, such as "a1 to a5".
std::string items_up_to(std::size_t input, std::size_t number) {
  if (number == 0) return fmt::format("no items from input {}", input);
  return fmt::format("{} to {}", item_of(input, 1), item_of(input, number));
}

}  // namespace

TaskFixture::TaskFixture(std::size_t inputs)
    : task_(make_task(inputs)),
      channels_(inputs),
      sent_(inputs),
      processed_(inputs),
      barriers_(inputs) {
  grading::log_step(fmt::format("--- a new task with {}", count_of(inputs, "input")));
}

void TaskFixture::send(std::size_t input, std::size_t items) {
  for (; items > 0; --items) channels_[input].emplace_back(item_of(input, ++sent_[input]));
}

void TaskFixture::send_barrier(std::size_t input, std::uint64_t number) {
  channels_[input].emplace_back(number);
  checkpoints_[number].before_barrier[input] = sent_[input];
}

void TaskFixture::run() {
  bool has_read = true;
  while (has_read) {
    has_read = false;
    for (std::size_t input = 0; input < channels_.size(); ++input) has_read |= read(input);
  }

  for (std::size_t input = 0; input < channels_.size(); ++input) {
    if (channels_[input].empty() || barriers_[input] > std::ranges::min(barriers_)) continue;
    fail(fmt::format("input {} has not delivered more barriers than any other input, so the task "
                     "must read it, but reads() returns false",
                     input) +
         cite("6f.4"));
  }
}

void TaskFixture::run_to_completion() {
  run();
  for (std::size_t input = 0; input < channels_.size(); ++input) {
    if (processed_[input] != sent_[input]) {
      fail(fmt::format("the task must process all items, but {} is missing",
                       item_of(input, processed_[input] + 1)) +
           cite("6f.3"));
    }
  }
}

void TaskFixture::check(std::uint64_t number, Checkpoint& checkpoint) const {
  if (!checkpoint.state || !checkpoint.emitted || !checkpoint.is_confirmed) {
    fail(fmt::format("barrier {0} has arrived on all inputs, so the task must save its state, send "
                     "the barrier, and confirm checkpoint {0}",
                     number) +
         cite("6f.4"));
  }

  for (std::size_t input = 0; input < channels_.size(); ++input) {
    std::size_t saved = checkpoint.state->at(input);
    if (checkpoint.emitted->at(input) != saved) {
      fail(fmt::format("the saved state covers {}, so the task must process exactly those items "
                       "before sending barrier {}, but it processed {}",
                       items_up_to(input, saved), number,
                       items_up_to(input, checkpoint.emitted->at(input))) +
           cite("6f.2"));
    }

    for (const std::string& item : checkpoint.items[input]) {
      if (item == item_of(input, saved + 1)) ++saved;
    }
    if (saved == checkpoint.before_barrier[input]) continue;
    fail(fmt::format("checkpoint {} must have {}, which came before its barrier, but it has {}",
                     number, items_up_to(input, checkpoint.before_barrier[input]),
                     items_up_to(input, saved)) +
         cite("6f.1"));
  }
}

/// Delivers one item or barrier, or returns false if the input is empty or blocked.
bool TaskFixture::read(std::size_t input) {
  if (channels_[input].empty() || !task_->reads(input)) return false;
  const auto next = channels_[input].front();
  channels_[input].pop_front();

  std::vector<Step> steps;
  if (const auto* const item = std::get_if<std::string>(&next)) {
    grading::log_step(fmt::format("the task receives {}", *item));
    steps = task_->receive(input, *item);
  } else {
    grading::log_step(
        fmt::format("the task receives barrier {} from input {}", std::get<1>(next), input));
    barriers_[input] = std::get<1>(next);
    steps = task_->barrier(input, std::get<1>(next));
  }

  for (const Step& step : steps) {
    const Shown shown = codec::shown(step);
    grading::log_step("the task returns the step " + shown.name + shown.json);
    std::visit([this](const auto& what) { perform(what); }, step);
  }

  for (auto& [number, checkpoint] : checkpoints_) {
    const bool is_due = number <= std::ranges::min(barriers_);
    if (is_due || (checkpoint.is_confirmed && checkpoint.emitted)) check(number, checkpoint);
  }
  return true;
}

void TaskFixture::perform(const Process& step) {
  const std::string next = item_of(step.input, processed_.at(step.input) + 1);
  if (step.item != next) {
    fail(
        fmt::format(
            "the task must process each item once and in order, so {} is next, but it processes {}",
            next, step.item) +
        cite("6f.3"));
  }
  ++processed_[step.input];
}

void TaskFixture::perform(const SaveState& step) {
  pending_checkpoint(step.checkpoint).state = processed_;
}

void TaskFixture::perform(const SaveItem& step) {
  pending_checkpoint(step.checkpoint).items[step.input].push_back(step.item);
}

void TaskFixture::perform(const SendBarrier& step) {
  if (checkpoints_[step.checkpoint].emitted) {
    fail(fmt::format("the task must send barrier {} once, but does it again", step.checkpoint) +
         cite("6f.4"));
  }
  checkpoints_[step.checkpoint].emitted = processed_;
}

void TaskFixture::perform(const Confirm& step) {
  checkpoints_[step.checkpoint].is_confirmed = true;
}

/// Returns the checkpoint for a save step, failing if the task has already confirmed it.
TaskFixture::Checkpoint& TaskFixture::pending_checkpoint(std::uint64_t number) {
  if (checkpoints_[number].is_confirmed) {
    fail(fmt::format("the task must save everything before it confirms checkpoint {}", number) +
         cite("6f.1"));
  }
  return checkpoints_[number];
}

}  // namespace octet::streams::grader
