#include "stage8-capstone/apps/service/stages/probes.h"

#include <fmt/format.h>
#include <sys/mman.h>
#include <sys/wait.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <fstream>
#include <functional>
#include <map>
#include <optional>
#include <system_error>
#include <variant>

#include "runtime/descriptor.h"
#include "runtime/process/crash_report.h"
#include "runtime/support/missing_code.h"
#include "stage8-capstone/api/box-office/solution.h"
#include "stage8-capstone/apps/service/stages/2-clocks/hybrid_clock.h"

namespace octet::service::app {

using namespace std::chrono_literals;

const Part clock_part{"2a", "log records have only wall-clock times", [] {
                        const Stamper stamp = make_stamper();
                        stamp(2, stamp(1, std::nullopt));
                      }};

const Part health_part{"8b", "balancers keep sending requests to failed servers", [] {
                         const auto health = make_health({});
                         health->set_hosts({{.id = 1}});
                         health->checked(1, 1, true, {});
                         health->responded(1, Outcome::success, {});
                         health->usable({});
                       }};

const Part proxy_part{"8d", "a simple proxy of ours routes requests with 8a and 8b", [] {
                        asio::io_context io;
                        make_proxy(io, {asio::ip::address_v4::loopback(), 0}, {});
                      }};

const Part box_office_part{"8k", "pages have no seat map", [] {
                             const box_office::Config config{.gateways = {1}, .servers = {2}};
                             make_gateway(config);
                             make_server(config);
                           }};

const Part deadline_part{"8c", "the next tier does not know how much time is left", [] {
                           call_time_left(Clock::time_point(1s), {});
                           call_deadline_of(std::nullopt, 1s, {});
                         }};

const Part sessions_part{"8e", "visitors have no sessions", [] {
                           const auto sessions = make_sessions({.secret = "secret"});
                           sessions->set_hosts({{.id = 1}});
                           sessions->host_of(sessions->cookie_for(1));
                         }};

const Part cache_part{"8f", "frontends have no cache of their own", [] {
                        const auto cache = make_cache({});
                        const Decision decision = cache->look_up({.target = "/"}, 1, {});
                        const auto* const fetch = std::get_if<Fetch>(&decision);
                        cache->fetched(fetch ? fetch->number : 0, std::nullopt, {});
                        cache->invalidate("/");
                      }};

const Part limiter_part{"8f", "frontends have no rate limit",
                        [] { make_rate_limiter({})->admits("client", {}); }};

const Part resolver_part{"8h", "frontends do not find the shared caches", [] {
                           const auto resolver = make_resolver(1s);
                           resolver->resolve("name", {});
                           resolver->answered("name",
                                              DnsAnswer{.addresses = {"address"}, .ttl = 1s}, {});
                         }};

const Part autoscaler_part{"8h", "you have to add and remove frontends by hand", [] {
                             make_autoscaler({})->servers({.running = 1, .busy_percent = {0}}, {});
                           }};

const Part histogram_part{"8i", "servers do not know how long their requests take", [] {
                            const auto histogram = make_histogram();
                            histogram->add(1ms);
                            histogram->percentile(50);
                          }};

const Part tracing_part{"8i", "requests leave no traces",
                        [] { call_traceparent(call_begin_span(std::nullopt, 1)); }};

namespace {

/// Runs a probe in a child process, and returns that child's last line on stderr if it fails.
std::string failure_of(const std::function<void()>& probe) {
  constexpr std::chrono::seconds max_probe_time(2);

  const Descriptor errors(memfd_create("errors", MFD_CLOEXEC));
  const pid_t child = fork();
  if (child < 0) throw std::system_error(errno, std::generic_category(), "cannot fork");
  if (child == 0) {
    dup2(errors.number(), STDERR_FILENO);
    report_crashes();
    limit_processor_time(max_probe_time);
    [&]() noexcept { probe(); }();  // no caller of ours may catch an exception
    _exit(0);
  }

  int status = 0;
  while (waitpid(child, &status, 0) < 0 && errno == EINTR) continue;
  if (status == 0) return "";

  std::string last_line = "crashed";
  std::ifstream lines(fmt::format("/proc/self/fd/{}", errors.number()));
  for (std::string line; std::getline(lines, line);) last_line = line;
  return last_line;
}

// The parts of this stage.
const std::array path_parts = {&health_part, &box_office_part};
const std::array electives = {&proxy_part,      &deadline_part,  &sessions_part,
                              &cache_part,      &limiter_part,   &resolver_part,
                              &autoscaler_part, &histogram_part, &tracing_part};

bool is_crash(const std::string& failure) {
  return !failure.empty() && missing_code_in(failure).empty();
}

void print_if_missing(const Part& part) {
  if (part.is_written()) return;

  fmt::print("without part {}, {}\n", part.id, part.degradation);
  if (is_crash(part.failure())) fmt::print("  because it {}\n", part.failure());
}

}  // namespace

bool Part::is_written() const {
  return failure().empty();
}

/// Probing once is enough, since the code can't change while we run.
const std::string& Part::failure() const {
  static std::map<const Part*, std::string> failures;
  if (!failures.contains(this)) failures[this] = failure_of(probe);
  return failures.at(this);
}

std::string missing_code(Algorithm algorithm) {
  static std::map<Algorithm, std::string> failures;
  if (failures.contains(algorithm)) return failures.at(algorithm);

  return failures[algorithm] = failure_of([algorithm] {
           const auto balancer = make_balancer(algorithm, {});
           balancer->set_hosts({{.id = 1}, {.id = 2}});
           if (const auto host = balancer->pick({"127.0.0.1"})) balancer->finished(*host);
         });
}

std::vector<std::string> probe_crashes() {
  std::vector<std::string> failures = {clock_part.failure(), missing_code(Algorithm::bounded_hash)};
  for (const Part* const part : path_parts) failures.push_back(part->failure());
  for (const Part* const part : electives) failures.push_back(part->failure());

  std::erase_if(failures, [](const std::string& failure) { return !is_crash(failure); });
  return failures;
}

void print_missing_parts() {
  for (const Part* const part : path_parts) print_if_missing(*part);

  const auto is_begun = [](const Part* part) {
    return part->is_written() || is_crash(part->failure());
  };
  if (std::ranges::none_of(electives, is_begun)) return;
  for (const Part* const part : electives) print_if_missing(*part);
}

}  // namespace octet::service::app
