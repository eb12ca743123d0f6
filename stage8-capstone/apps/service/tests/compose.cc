#include "stage8-capstone/apps/service/tests/compose.h"

#include <algorithm>
#include <ranges>
#include <stdexcept>

#include "runtime/resp/words.h"

namespace octet::service::app {
namespace {

/// Follows YAML's merge keys, which the library leaves to its users.
YAML::Node field(const YAML::Node& map, const std::string& key) {
  if (map[key]) return map[key];
  return map["<<"] ? field(map["<<"], key) : YAML::Node();
}

/// Returns the default value of "${NAME:-DEFAULT}".
std::string default_in(const std::string& variable) {
  const std::size_t begin = variable.find(":-") + 2;
  return variable.substr(begin, variable.size() - begin - 1);
}

}  // namespace

Compose::Compose(hosts::Network& network, const std::filesystem::path& file, Image image)
    : network_(network), services_(YAML::LoadFile(file)["services"]), image_(std::move(image)) {
  for (const auto& service : services_) {
    const std::string name = service.first.Scalar();
    if (field(service.second, "user").IsScalar() || name.starts_with("cache-")) continue;

    containers_.place(name, network_.add(name));
    if (field(service.second, "init").IsScalar()) {
      start(name);
    } else if (!succeeds(name, command_of(name))) {
      throw std::runtime_error(name + " has failed");
    }
  }
}

Fleet::Command Compose::command_of(const std::string& service) const {
  const auto get = [&](const char* key) { return field(services_[service], key); };
  // We borrow the Redis parser, which treats spaces and quotes as Compose does.
  Fleet::Command words =
      resp::parse_inline_command(get("entrypoint").Scalar() + " " + get("command").Scalar())
          .value();
  words.front() = image_.at(words.front());
  if (image_.contains(words.at(1))) words[1] = image_.at(words[1]);  // follows a wrapper

  std::map<std::string, std::string> folders;  // by their paths in the container
  for (const auto& volume : get("volumes")) {  // NAME:PATH[:ro]
    const std::string& text = volume.Scalar();
    const std::size_t path = text.find(':') + 1;
    const std::filesystem::path folder = volumes_.path() / text.substr(0, path - 1);
    create_directories(folder);
    folders[text.substr(path, text.find(':', path) - path)] = folder;
  }
  const auto programs = image_ | std::views::values;
  for (auto word = words.begin(); word != words.end(); ++word) {
    if (!word->starts_with('/') || std::ranges::contains(programs, *word)) continue;

    // A server that writes to a folder without a volume would lose its data, so we make that fail.
    *word = folders.contains(*word) ? folders.at(*word) : "/dev/null/no-volume";
  }

  Fleet::Command command = {"env"};
  for (const auto& variable : get("environment")) {
    std::string value = variable.second.Scalar();
    const bool is_secret = value.starts_with("${OCTET_SECRET");
    if (value.starts_with("${")) value = is_secret ? "a-secret-of-the-user" : default_in(value);
    if (image_.contains(value)) value = image_.at(value);
    command.push_back(variable.first.Scalar() + "=" + value);
  }
  command.insert(command.end(), words.begin(), words.end());
  return command;
}

bool Compose::succeeds(const std::string& service, const Fleet::Command& command) {
  ExitStatus status;
  network_.run_on(service,
                  [&] { status = ChildProcess({command, Launch::Output::discard}).wait(); });
  return status == ExitStatus{};
}

}  // namespace octet::service::app
