add_library(octet_workloads STATIC drawn_workload.cc swarm.cc)
target_link_libraries(octet_workloads PUBLIC octet_testing PRIVATE octet_strict)
optimize(octet_workloads)
