#include "stage5-membership/apps/locks/shared_file.h"

#include <fmt/format.h>

#include <sstream>
#include <stdexcept>
#include <utility>

#include "runtime/resp/replies.h"

namespace octet::locks::demo {
namespace {

const std::string refusal =
    resp::error("REFUSED stale token: another client has acquired the lock");
const std::string usage =
    resp::error("ERR expected LAST worker token, or APPEND number worker token");

}  // namespace

SharedFile::SharedFile(asio::io_context& io, const asio::ip::tcp::endpoint& listen,
                       std::filesystem::path path, bool has_fence)
    : file_(std::move(path), {.format = {"shared-file", 1}, .survives = Survives::process_crash}),
      has_fence_(has_fence),
      server_(io, listen, [this] {
        return [this](const resp::Request& request) -> asio::awaitable<std::string> {
          co_return handle_request(request);
        };
      }) {}

std::vector<Line> SharedFile::lines() const {
  std::vector<Line> all;
  for (const std::string& record : file_.read()) {
    Line& line = all.emplace_back();
    std::istringstream(record) >> line.number >> line.worker >> line.token;
  }
  return all;
}

std::string SharedFile::handle_request(const resp::Request& request) try {
  if (request.size() == 3 && request[0] == "LAST") {
    if (!admits(std::stoull(request[2]))) return refusal;
    on_read(request[1]);
    const auto all = lines();
    return resp::integer(all.empty() ? 0 : all.back().number);
  }
  if (request.size() == 4 && request[0] == "APPEND") {
    return append({std::stoi(request[1]), request[2], std::stoull(request[3])});
  }
  return usage;
} catch (const std::logic_error&) {  // malformed number
  return usage;
}

std::string SharedFile::append(const Line& line) {
  const bool is_written = admits(line.token);
  if (is_written) file_.append({fmt::format("{} {} {}", line.number, line.worker, line.token)});
  on_append(line, is_written);
  return is_written ? resp::simple("OK") : refusal;
}

bool SharedFile::admits(std::uint64_t token) {
  return !has_fence_ || fence_->admits("the file", token);
}

}  // namespace octet::locks::demo
