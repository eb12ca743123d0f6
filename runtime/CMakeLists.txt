# Asio's own code, compiled once.
add_library(octet_asio STATIC asio.cc)
target_link_libraries(octet_asio PUBLIC Asio::Asio)
compile_alone(octet_asio)

add_library(octet_runtime STATIC
  check.cc description.cc codec/id_text.cc print_buffer.cc random.cc
  resp/words.cc undefined_behaviour.cc untrusted_text.cc utf8.cc)
target_include_directories(octet_runtime PUBLIC ${CMAKE_SOURCE_DIR})
target_link_libraries(octet_runtime PUBLIC octet_asio PRIVATE octet_strict Utf8proc::Utf8proc)
optimise(octet_runtime)  # the worlds show each state as text

add_library(octet_text_table STATIC text_table.cc)
target_link_libraries(octet_text_table PUBLIC fmt::fmt octet_runtime PRIVATE octet_strict)

# Programs that we start.
add_library(octet_process STATIC process/child_process.cc)
target_include_directories(octet_process PUBLIC ${CMAKE_SOURCE_DIR})
target_link_libraries(octet_process PRIVATE octet_strict)
compile_alone(octet_process)  # the jail links it statically
add_library(octet_fleet STATIC process/fleet.cc process/ports.cc)
target_link_libraries(octet_fleet PUBLIC octet_asio octet_process PRIVATE octet_strict)

# The worlds that nodes live in. They are the graders' engine, so they are always optimised.
add_library(octet_worlds STATIC
  durable/durable.cc
  durable/links.cc
  codec/bytes.cc
  codec/json.cc
  codec/names.cc
  codec/schema.cc
  type_erasure/invalid_record.cc
  minimize/minimize.cc
  model_checker/catalogue.cc
  model_checker/handler.cc
  model_checker/explore.cc
  model_checker/snapshot.cc
  model_checker/state.cc
  model_checker/counterexample.cc
  model_checker/trace_of.cc
  model_checker/transitions.cc
  sim/disk.cc
  sim/fault.cc
  sim/network.cc
  sim/recorder.cc
  sim/world.cc
  sim/world_effects.cc
  sim/world_faults.cc
  sim/world_handlers.cc
  sim/world_plan.cc
  trace/changes.cc
  trace/clues.cc
  trace/digests.cc
  trace/event.cc
  trace/excerpt.cc
  trace/history.cc
  trace/json_lines.cc
  trace/shiviz.cc
  trace/summary.cc
  trace/text.cc
  trace/vector_clocks.cc)
target_link_libraries(octet_worlds
  PUBLIC octet_runtime cereal::cereal
  PRIVATE octet_strict fmt::fmt nlohmann_json::nlohmann_json)
optimise(octet_worlds)
set_target_properties(octet_worlds PROPERTIES UNITY_BUILD_BATCH_SIZE 12)

# Addresses and names.
add_library(octet_net STATIC net/address.cc net/connect.cc net/resolve.cc)
target_link_libraries(octet_net PUBLIC octet_runtime PRIVATE octet_strict)
add_subdirectory(tls)

# Nodes with real sockets and files. Graders need no more than this.
add_library(octet_runner STATIC
  storage/crc32c.cc
  storage/disk_ids.cc
  storage/file_disk.cc
  storage/record_file.cc
  tcp/backlog.cc
  tcp/frames.cc
  tcp/link.cc
  tcp/runner.cc)
target_link_libraries(octet_runner PUBLIC octet_net octet_worlds PRIVATE octet_strict fmt::fmt Isal::isal)

# Nodes as programs.
add_library(octet_tcp STATIC tcp/control.cc tcp/control_connection.cc tcp/endpoints.cc tcp/operator.cc tcp/process.cc)
target_link_libraries(octet_tcp PUBLIC octet_runner octet_tls PRIVATE octet_strict CLI11::CLI11 fmt::fmt)

# The same code with a sanitizer, as objects. Programs that link it take nothing from the libraries above.
foreach(sanitizer ${sanitizers})
  add_library(octet_sanitized_${sanitizer} INTERFACE)
  target_link_libraries(octet_sanitized_${sanitizer} INTERFACE Isal::isal octet_tls)
  foreach(library octet_asio octet_runtime octet_process octet_worlds octet_net octet_runner octet_tcp)
    get_target_property(files ${library} SOURCES)
    get_target_property(links ${library} LINK_LIBRARIES)
    add_library(${library}_${sanitizer} OBJECT EXCLUDE_FROM_ALL ${files})
    target_include_directories(${library}_${sanitizer} PRIVATE ${CMAKE_SOURCE_DIR})
    target_link_libraries(${library}_${sanitizer} PRIVATE ${links})
    sanitize(${library}_${sanitizer} ${sanitizer})
    target_sources(octet_sanitized_${sanitizer} INTERFACE $<TARGET_OBJECTS:${library}_${sanitizer}>)
  endforeach()
endforeach()

add_subdirectory(cluster)
add_subdirectory(examples)
add_subdirectory(hosts)
add_subdirectory(http)
add_subdirectory(keys)
# Students have no tests that contain a protocol, and the server of Redis's protocol only after they have written one.
foreach(folder resp tests)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
  endif()
endforeach()
