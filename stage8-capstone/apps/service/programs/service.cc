// The program of `./lab up 8`, with subcommands that run the individual servers on any machine.
#include "stage8-capstone/apps/service/command_line.h"

int main(int argc, char** argv) {
  return octet::service::app::run_service(argc, argv);
}
