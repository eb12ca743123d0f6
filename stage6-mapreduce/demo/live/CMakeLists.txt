# A streaming job on real processes, and its page. It is built only if the packages of
# tools/packages/run-live.txt are installed.
find_library(RDKAFKA_LIBRARY rdkafka++)
mark_as_advanced(RDKAFKA_LIBRARY)
if(NOT RDKAFKA_LIBRARY OR NOT TARGET octet_connect)
  return()
endif()
embed_page(. flow chart load main)
add_library(octet_live STATIC
  arrivals.cc counts.cc item.cc job.cc live.cc source.cc state.cc topic.cc
  worker.cc ${CMAKE_CURRENT_BINARY_DIR}/embedded_page.cc)
set_target_properties(octet_live PROPERTIES UNITY_BUILD_BATCH_SIZE 0)  # one group parses Asio once
target_link_libraries(octet_live
  PUBLIC octet_cluster octet_connect octet_http
  PRIVATE octet_strict fmt::fmt nlohmann_json::nlohmann_json ${RDKAFKA_LIBRARY})
foreach(whose IN ITEMS starter reference)
  if(TARGET demo_6_live_${whose})
    # It starts the brokers of ./lab cluster 6.
    add_dependencies(demo_6_live_${whose} demo_6_kafka_node_${whose})
    target_compile_definitions(demo_6_live_${whose}
      PRIVATE OCTET_KAFKA_NODE="$<TARGET_FILE:demo_6_kafka_node_${whose}>")
  endif()
endforeach()
