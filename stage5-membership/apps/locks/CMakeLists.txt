# Lock service demo. The ZooKeeper and etcd clients need the packages listed in packages-zookeeper.txt
# and packages-etcd.txt, and are otherwise replaced by the stubs in missing/.
add_library(app_locks STATIC
  lock_server.cc
  lock_service.cc
  octet_client.cc
  renewals.cc
  servers.cc
  shared_file.cc
  scenario.cc)
target_link_libraries(app_locks
  PUBLIC octet_fleet octet_redis_client octet_resp octet_storage
  PRIVATE octet_strict fmt::fmt)

find_path(ZOOKEEPER_INCLUDE_DIR zookeeper/zookeeper.h)
find_library(ZOOKEEPER_LIBRARY zookeeper_mt)
if(ZOOKEEPER_INCLUDE_DIR AND ZOOKEEPER_LIBRARY)
  target_sources(app_locks PRIVATE zookeeper_client.cc)
  target_include_directories(app_locks SYSTEM PRIVATE ${ZOOKEEPER_INCLUDE_DIR})
  target_link_libraries(app_locks PRIVATE ${ZOOKEEPER_LIBRARY})
else()
  target_sources(app_locks PRIVATE missing/zookeeper_client.cc)
endif()

add_grpc_interface(octet_etcd etcd/keys.proto etcd/lock.proto)
if(TARGET octet_etcd)
  target_sources(app_locks PRIVATE etcd_client.cc)
  target_link_libraries(app_locks PRIVATE octet_etcd)
else()
  target_sources(app_locks PRIVATE missing/etcd_client.cc)
endif()
# Keep these libraries' headers out of the unity build.
set_source_files_properties(etcd_client.cc zookeeper_client.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

if(TARGET stage5_reference)
  add_program_test(Locks.AFenceProtectsTheFile COMMAND demo_5_locks_reference LABELS reference)
  add_program_test(Locks.WithoutAFenceTheFileIsWrong COMMAND demo_5_locks_reference --no-fence LABELS reference)
endif()
