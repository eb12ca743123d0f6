// Lets nodes join and leave the store, with maps from your plan(), and reports the store's state.
#include "stage3-partitioning/api/solution.h"
#include "stage3-partitioning/apps/store/operator_process.h"

int main(int argc, char** argv) {
  return octet::store::demo::run_operator(argc, argv, octet::slots::plan);
}
