// The program of `./lab up 8 --database postgres`: the service, with PostgreSQL as a further store.
#include "stage8-capstone/apps/postgres/database_tier.h"
#include "stage8-capstone/apps/service/command_line.h"

int main(int argc, char** argv) {
  const octet::service::app::postgres::DatabaseTier tier;
  return octet::service::app::run_service(argc, argv, &tier);
}
