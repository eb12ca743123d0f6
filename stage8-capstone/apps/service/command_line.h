#pragma once

namespace octet::service::app {

class SqlDatabase;

/// Runs the whole service, or the one server that a subcommand selects, and returns the exit
/// status. The option `--database postgres` is available only if `sql` is given.
int run_service(int argc, char** argv, const SqlDatabase* sql = nullptr);

}  // namespace octet::service::app
