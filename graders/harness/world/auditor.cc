#include "graders/harness/world/auditor.h"

#include <fmt/format.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>

#include <array>
#include <csignal>
#include <cstdlib>
#include <system_error>

#include "graders/harness/graded_test.h"
#include "graders/harness/runner/supervisor.h"
#include "graders/harness/sandbox/machine/disturbance.h"
#include "graders/harness/sandbox/replay_clock.h"

namespace octet::grading {
namespace {

void check_call(bool has_worked, const char* what) {
  if (!has_worked) throw std::system_error(errno, std::generic_category(), what);
}

void note_machine_fault(std::string_view reason) {
  report()->machine_fault.set(fmt::format("the audit could not run: {}", reason));
}

Bytes read_to_end(const Descriptor& from) {
  Bytes all;
  std::array<char, 64 << 10> buffer;
  for (;;) {
    const ssize_t count = TEMP_FAILURE_RETRY(read(from.number(), buffer.data(), buffer.size()));
    if (count <= 0) return all;
    all.append(buffer.data(), static_cast<std::size_t>(count));
  }
}

/// Runs in the fresh process and stops at the first difference. We increment Report::events before
/// each step and once more at the end, so that the position is known even after a crash.
void replay_incarnations(int recording) {
  try {
    solution_process();  // starts a worker
  } catch (const std::system_error& error) {
    report()->machine_fault.set(error.what());
    return;
  }

  std::vector<Incarnation> incarnations;
  lseek(recording, 0, SEEK_SET);
  octet::decode(read_to_end(Descriptor(recording)), incarnations);

  for (const Incarnation& incarnation : incarnations) {
    std::unique_ptr<AnyNode> node;
    for (const Incarnation::Step& step : incarnation.steps) {
      ++report()->events;
      const sim::InHandler watched(&report()->progress, step.event.id.value, 0, 0);
      if (!node) node = incarnation.maker().make(incarnation.arguments);
      report()->audit.set(incarnation.repeat(step, *node));
      if (report()->audit.length > 0) return;
    }
  }

  ++report()->events;
}

[[maybe_unused]] const auto registered_replay = replay_recording = &replay_incarnations;

/// Waits for a byte signaling that the recording is complete, runs the replay and sends back the
/// Outcome.
[[noreturn]] void supervise_replay(const Descriptor& test, int recording) noexcept {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  const Limits limits = report()->limits;
  if (char request = 0; read(test.number(), &request, 1) != 1) _exit(0);

  TestInvocation replay{.test = current_invocation().test,
                        .verdict_only = true,
                        .recording_descriptor = recording,
                        .worker = current_invocation().worker};

  setenv(replay_variable, "1", 1);
  if (replay.worker.size() > 1) {  // a jail clears the environment, so pass the variable in
    replay.worker.insert(replay.worker.begin() + 1,
                         fmt::format("--environment={}=1", replay_variable));
  }

  // Restore our access to TMPDIR. A stage 6 solution could have removed it, and the resulting error
  // would look like a machine fault.
  if (const char* const folder = std::getenv("TMPDIR")) chmod(folder, S_IRWXU);
  _exit(test.write_all(grading::encode(run_test_once(replay, limits))) ? 0 : 1);
}

}  // namespace

Auditor::Auditor() {
  try {
    recording_ = Descriptor(memfd_create("audit", MFD_CLOEXEC));
    check_call(recording_.is_open(), "memfd_create");
    std::array<int, 2> ends{};
    check_call(socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) == 0, "socketpair");
    connection_ = Descriptor(ends[0]);
    const Descriptor theirs(ends[1]);
    process_ = fork();
    check_call(process_ >= 0, "fork");
    if (process_ == 0) supervise_replay(theirs, recording_.number());
  } catch (const std::system_error& error) {
    note_machine_fault(error.what());
  }
}

Auditor::~Auditor() {
  if (process_ < 0) return;
  kill(process_, SIGKILL);
  waitpid(process_, nullptr, 0);
}

std::optional<Auditor::Difference> Auditor::repeat_all(
    const std::vector<Incarnation>& incarnations) {
  if (process_ < 0 || incarnations.empty()) return std::nullopt;

  stop_worker();  // even a paused worker could leak state via file locks or sockets
  check_call(recording_.write_all(octet::encode(incarnations)), "write the audit's recording");
  send(connection_.number(), "!", 1, MSG_NOSIGNAL);

  const Outcome replay = grading::decode(read_to_end(connection_));
  const std::string_view ending = replay.passed ? "" : first_lines(replay.messages.front().text, 1);
  if (replay.no_result) {
    note_machine_fault(ending);
    return std::nullopt;
  }

  if (replay.may_be_disturbed) note_disturbance();
  if (replay.events == 0) fail(fmt::format("the solution did not start for the audit: {}", ending));

  // The replay counts steps across all incarnations, so find the one in which it stopped.
  std::size_t step = replay.events - 1;
  for (std::size_t i = 0; i < incarnations.size(); ++i) {
    if (step >= incarnations[i].steps.size()) {
      step -= incarnations[i].steps.size();
      continue;
    }
    if (!replay.audit.empty()) return Difference{i, step, replay.audit};
    return Difference{i, step,
                      fmt::format("it does not return ({}), but in the run it does", ending)};
  }
  return std::nullopt;
}

}  // namespace octet::grading
