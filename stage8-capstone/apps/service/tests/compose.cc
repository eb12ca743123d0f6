#include "stage8-capstone/apps/service/tests/compose.h"

#include <stdexcept>

#include "runtime/resp/words.h"

namespace octet::service::app {
namespace {

/// Follows YAML's merge keys, which the library leaves to its users.
YAML::Node field(const YAML::Node& map, const std::string& key) {
  if (map[key]) return map[key];
  return map["<<"] ? field(map["<<"], key) : YAML::Node();
}

}  // namespace

Compose::Compose(hosts::Network& network, const std::filesystem::path& file, Image image)
    : network_(network), services_(YAML::LoadFile(file)["services"]), image_(std::move(image)) {
  for (const auto& service : services_) {
    const std::string name = service.first.Scalar();
    containers_.place(name, network_.add(name));
    if (field(service.second, "healthcheck").IsMap()) {
      start(name);
    } else if (!succeeds(name, command_of(name))) {
      throw std::runtime_error(name + " has failed");
    }
  }
}

std::string Compose::unhealthy() {
  containers_.check();
  for (const auto& service : services_) {
    const std::string check = field(field(service.second, "healthcheck"), "test").Scalar();
    if (!succeeds(service.first.Scalar(), {"sh", "-c", check})) return service.first.Scalar();
  }
  return "";
}

Fleet::Command Compose::command_of(const std::string& service) const {
  const auto get = [&](const char* key) { return field(services_[service], key); };
  // We borrow the Redis parser, which treats spaces and quotes as Compose does.
  Fleet::Command words =
      resp::parse_inline_command(get("entrypoint").Scalar() + " " + get("command").Scalar())
          .value();
  words.front() = image_.at(words.front());

  std::map<std::string, std::string> folders;  // by their paths in the container
  for (const auto& volume : get("volumes")) {  // NAME:PATH[:ro]
    const std::string& text = volume.Scalar();
    const std::size_t path = text.find(':') + 1;
    folders[text.substr(path, text.find(':', path) - path)] =
        volumes_.path() / text.substr(0, path - 1);
  }
  for (auto word = words.begin() + 1; word != words.end(); ++word) {
    if (!word->starts_with('/')) continue;
    if (!folders.contains(*word)) throw std::runtime_error(service + " has no volume at " + *word);
    *word = folders.at(*word);
  }

  Fleet::Command command = {"env"};
  for (const auto& variable : get("environment")) {
    std::string value = variable.second.Scalar();
    if (value.starts_with("${")) value = "a-value-that-the-user-has-chosen";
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
