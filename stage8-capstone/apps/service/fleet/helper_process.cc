#include "stage8-capstone/apps/service/fleet/helper_process.h"

#include <fmt/format.h>

#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <csignal>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>

#include "runtime/clock.h"
#include "runtime/crash/channel.h"
#include "runtime/text/untrusted_text.h"

namespace octet::service::app {
namespace {

/// What we learn from one run of a program.
struct Run {
  Timer deadline;  // canceled when the program ends
  HelperProcess::OnMessage on_message;
  std::optional<ExitStatus> status = {};
  std::string error = {};  // the last line that isn't a message

  void on_line(const std::string& line) {
    const auto message = nlohmann::json::parse(line, nullptr, /*allow_exceptions=*/false);
    if (message.is_object()) {
      on_message(message);
    } else if (!line.empty()) {
      error = printable_line(line);
    }
  }

  void on_end(const ExitStatus& result) {
    status = result;
    deadline.cancel();
  }
};

}  // namespace

asio::awaitable<void> HelperProcess::run(std::vector<std::string> command,
                                         std::chrono::seconds timeout, OnMessage on_message) {
  // The listener can outlive this call, since it drains the pipe even after we have killed the
  // program.
  const auto run = std::make_shared<Run>(Run{Timer(io_, timeout), std::move(on_message)});
  const auto crashes = std::make_shared<CrashChannel>();
  process_.start(title_, command,
                 {.io = io_,
                  .on_line = std::bind_front(&Run::on_line, run),
                  .on_end = std::bind_front(&Run::on_end, run),
                  .prepare = [crashes] { crashes->attach(); }});

  asio::error_code canceled;
  co_await run->deadline.async_wait(asio::redirect_error(asio::use_awaitable, canceled));
  run->on_message = [](const nlohmann::json&) {};
  process_.kill(title_);

  const std::optional<ExitStatus> status = run->status;
  const std::string error = run->error;
  if (status == ExitStatus()) co_return;

  const std::optional<Crash> crash = crashes->receive();
  if (crash && crash->stage) throw SolutionCrash(title_, *crash);
  if (!status) {
    throw std::runtime_error(fmt::format("{} hasn't finished in {} s", title_, timeout.count()));
  }
  throw std::runtime_error(title_ + " has failed: " + (error.empty() ? to_string(*status) : error));
}

bool HelperProcess::signal(int number) {
  return process_.is_up(title_) && kill(process_.pid(title_), number) == 0;
}

}  // namespace octet::service::app
