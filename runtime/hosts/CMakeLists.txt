# Hosts in network namespaces.
add_library(octet_hosts STATIC forwarder.cc namespaces.cc network.cc)
target_link_libraries(octet_hosts PUBLIC octet_fleet PRIVATE octet_strict fmt::fmt)

add_unit_tests(hosts_test tests/network_test.cc LIBRARIES octet_hosts)
