# A streaming job on real processes, with a web dashboard.
find_library(RDKAFKA_LIBRARY rdkafka++)
mark_as_advanced(RDKAFKA_LIBRARY)
if(NOT RDKAFKA_LIBRARY OR NOT TARGET app_connect)
  return()
endif()

embed_page(.)
add_library(app_live STATIC
  arrivals.cc counts.cc item.cc job.cc live.cc source.cc state.cc topic.cc
  worker.cc ${CMAKE_CURRENT_BINARY_DIR}/embedded_page.cc)
set_target_properties(app_live PROPERTIES UNITY_BUILD_BATCH_SIZE 0)  # parse Asio only once
target_link_libraries(app_live
  PUBLIC app_connect app_kafka octet_cluster octet_http
  PRIVATE octet_strict fmt::fmt nlohmann_json::nlohmann_json ${RDKAFKA_LIBRARY})

# The program starts the brokers of ./lab cluster 6, with the same solution.
function(give_brokers_to_live)
  foreach(solution IN LISTS stage_solutions)
    add_dependencies(demo_6_live_${solution} demo_6_kafka_node_${solution})
    target_compile_definitions(demo_6_live_${solution}
      PRIVATE OCTET_KAFKA_NODE="$<TARGET_FILE:demo_6_kafka_node_${solution}>")
  endforeach()
endfunction()
cmake_language(DEFER DIRECTORY ../.. CALL give_brokers_to_live)  # runs after add_app()
