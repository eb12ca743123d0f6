#pragma once

#include <yaml-cpp/yaml.h>

#include <filesystem>
#include <map>
#include <string>

#include "runtime/hosts/network.h"
#include "runtime/process/fleet.h"
#include "runtime/temporary_folder.h"

namespace octet::service::app {

/// Runs a Compose file without Docker, using a named host for each service and a folder for each
/// volume. We support only the syntax that our own file uses.
class Compose {
 public:
  /// The path of each program in the image, by its name.
  using Image = std::map<std::string, std::string>;

  /// Starts the services in file order, running those without an init process to completion. We
  /// skip the caches, and the service that needs root to change the volumes' owner.
  Compose(hosts::Network& network, const std::filesystem::path& file, Image image);

  /// Throws if a service has exited unexpectedly.
  void check() const { containers_.check(); }

  void start(const std::string& service) { containers_.start(service, command_of(service)); }
  void kill(const std::string& service) { containers_.kill(service); }

 private:
  Fleet::Command command_of(const std::string& service) const;
  bool succeeds(const std::string& service, const Fleet::Command& command);

  hosts::Network& network_;
  const YAML::Node services_;
  Image image_;
  TemporaryFolder volumes_;
  Fleet containers_;
};

}  // namespace octet::service::app
