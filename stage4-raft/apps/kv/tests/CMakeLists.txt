add_unit_tests(kv_cluster_test cluster_test.cc hosts_test.cc
  LIBRARIES octet_cluster_fixture octet_redis_client fmt::fmt
  PROGRAMS OCTET_KV_NODE=demo_4_kv_node_reference
           OCTET_KV_GATEWAY=demo_4_kv_gateway_reference
           OCTET_LAB=lab
  LABELS reference)
target_compile_definitions(kv_cluster_test PRIVATE OCTET_FIXTURES="${CMAKE_CURRENT_SOURCE_DIR}/fixtures")

add_unit_tests(kv_damage_test damage.cc damage_test.cc power_supply.cc simulated_store.cc
  LIBRARIES stage4_reference octet_runner fmt::fmt
  LABELS reference)
target_link_options(kv_damage_test PRIVATE LINKER:--wrap=fsync LINKER:--wrap=fdatasync)  # see power_supply.cc
