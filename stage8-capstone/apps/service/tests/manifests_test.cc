// Checks the Kubernetes manifests against our programs, as far as that is possible without a
// cluster.
#include <gtest/gtest.h>
#include <yaml-cpp/yaml.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <regex>
#include <set>
#include <string>
#include <vector>

#include "runtime/process/child_process.h"

namespace octet::service::app {
namespace {

using Words = std::vector<std::string>;

/// Returns the objects in all files that kustomization.yaml lists.
std::vector<YAML::Node> all_objects() {
  const std::filesystem::path folder = OCTET_MANIFESTS;
  const Words files = YAML::LoadFile(folder / "kustomization.yaml")["resources"].as<Words>();

  std::vector<YAML::Node> objects;
  for (const std::string& file : files) {
    for (const YAML::Node& object : YAML::LoadAllFromFile(folder / file)) objects.push_back(object);
  }
  return objects;
}

std::vector<Words> all_commands() {
  std::vector<Words> commands;
  for (const YAML::Node& object : all_objects()) {
    if (!object["spec"] || !object["spec"]["template"]) continue;

    for (const YAML::Node& container : object["spec"]["template"]["spec"]["containers"]) {
      Words& command = commands.emplace_back(container["command"].as<Words>());
      for (const YAML::Node& word : container["args"]) command.push_back(word.Scalar());
    }
  }
  return commands;
}

/// Returns the options that a program's --help lists.
std::set<std::string> options_of(Words command) {
  const std::regex option("--[a-z-]+");
  command.emplace_back("--help");
  ChildProcess program({command, Launch::Output::pipe});

  std::set<std::string> options;
  while (const auto line = program.read_line()) {
    options.insert(std::sregex_token_iterator(line->begin(), line->end(), option), {});
  }
  return options;
}

TEST(Manifests, UseOnlyOptionsThatOurProgramsHave) {
  const std::map<std::string, std::string> image = {{"octet_service", OCTET_SERVICE},
                                                    {"kv_node", OCTET_KV_NODE},
                                                    {"kv_gateway", OCTET_KV_GATEWAY},
                                                    {"octet_collector", OCTET_COLLECTOR}};
  const std::vector<Words> commands = all_commands();
  ASSERT_FALSE(commands.empty());

  for (const Words& command : commands) {
    const std::string& program = image.at(command.at(0));
    std::set<std::string> known = options_of({program});
    if (command.at(0) == "octet_service") known.merge(options_of({program, command.at(1)}));

    for (const std::string& word : command) {
      if (!word.starts_with("--")) continue;
      EXPECT_TRUE(known.contains(word)) << command.at(0) << " has no option " << word;
    }
  }
}

TEST(Manifests, GiveTheStoreAWatchdog) {
  for (const Words& command : all_commands()) {
    if (!command.at(0).starts_with("kv_")) continue;
    EXPECT_TRUE(std::ranges::contains(command, "--watchdog")) << command.at(0);
  }
}

TEST(Manifests, RollOutMoreSlowlyThanAddressesExpire) {
  constexpr int dns_cache_seconds = 30;
  const std::vector<YAML::Node> objects = all_objects();

  // Only a headless service resolves to the addresses of its pods.
  std::set<std::string> found_by_dns;
  for (const YAML::Node& object : objects) {
    if (object["kind"].Scalar() != "Service" || !object["spec"]["clusterIP"]) continue;
    found_by_dns.insert(object["spec"]["selector"]["app"].Scalar());
  }

  for (const YAML::Node& object : objects) {
    if (!object["spec"] || !object["spec"]["template"]) continue;

    const std::string app = object["spec"]["template"]["metadata"]["labels"]["app"].Scalar();
    if (found_by_dns.erase(app) == 0) continue;
    EXPECT_GT(object["spec"]["minReadySeconds"].as<int>(0), dns_cache_seconds) << app;
  }
  EXPECT_EQ(found_by_dns, std::set<std::string>()) << "these services select no pods";
}

}  // namespace
}  // namespace octet::service::app
