#include "runtime/tls/certificates.h"

#include <fmt/format.h>

#include "runtime/cluster/cluster_file.h"
#include "runtime/cluster/setup.h"
#include "tools/shared/files/text_file.h"
#include "tools/student/subcommands/subcommand.h"

namespace octet::lab {
namespace {

struct Options {
  std::string file;
  std::vector<std::uint32_t> ids;
  std::string out;
};

int run_certificates(const Project&, Options options) {
  if (options.file.empty() == options.ids.empty()) {
    throw UsageError("name either a cluster file or --ids (./lab certificates --help)");
  }

  if (options.ids.empty()) {
    const cluster::ClusterFile file =
        cluster::parse_cluster_file(read_text(options.file), options.file);
    const auto nodes = static_cast<int>(file.addresses.size());
    options.ids =
        cluster::certified_ids({.program = {}, .nodes = nodes, .gateway_ids = file.gateway_ids});
  }

  if (options.out.empty()) options.out = cluster::certificates_beside(options.file);
  tls::make_certificates(options.out, options.ids);
  fmt::print(
      "Copy the folder {} to each machine of the cluster. Anybody with it can join, so keep it "
      "secret.\n",
      options.out);
  return 0;
}

void define(CLI::App& app, Options& options) {
  app.add_option("FILE", options.file);
  app.add_option("--ids", options.ids);
  app.add_option("--out", options.out);
}

const Subcommand subcommand("certificates", define, run_certificates);

}  // namespace
}  // namespace octet::lab
