# Asio's own code, compiled once.
add_library(octet_asio STATIC support/asio.cc)
target_link_libraries(octet_asio PUBLIC Asio::Asio)
compile_alone(octet_asio)

# Lets solutions use names from newer versions of Asio.
add_library(octet_backports INTERFACE)
target_include_directories(octet_backports INTERFACE ${CMAKE_CURRENT_SOURCE_DIR}/backports)

add_library(octet_runtime STATIC
  check.cc codec/id_text.cc codec/json.cc codec/names.cc random.cc resp/words.cc setup_error.cc support/print_buffer.cc
  support/undefined_behavior.cc terminal/screen.cc text/description.cc text/untrusted_text.cc text/utf8.cc violation.cc)
target_include_directories(octet_runtime PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(octet_runtime PUBLIC octet_asio PRIVATE octet_strict)
optimize(octet_runtime)  # hot: traces format every state as text

add_library(octet_text_table STATIC terminal/text_table.cc)
target_link_libraries(octet_text_table PUBLIC fmt::fmt octet_runtime PRIVATE octet_strict)

# Writes whole files atomically and durably.
add_library(octet_files STATIC storage/replace_file.cc)
target_include_directories(octet_files PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(octet_files PRIVATE octet_strict)

# Child processes.
add_library(octet_process STATIC process/child_process.cc)
target_include_directories(octet_process PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(octet_process PRIVATE octet_strict)
compile_alone(octet_process)  # the jail links it statically
add_library(octet_fleet STATIC process/fleet.cc process/ports.cc)
target_link_libraries(octet_fleet PUBLIC octet_asio octet_process PRIVATE octet_strict)

add_subdirectory(crash)

# Serializes plain structs as bytes.
add_library(octet_codec STATIC
  codec/bytes.cc codec/layout.cc codec/layout_of.cc codec/member_names.cc codec/members.cc codec/schema.cc
  type_erasure/invalid_record.cc type_erasure/mismatch.cc type_erasure/type_list.cc)
target_link_libraries(octet_codec PUBLIC octet_runtime cereal::cereal PRIVATE octet_strict)
optimize(octet_codec)

# Addresses, name resolution and connecting.
add_library(octet_net STATIC net/address.cc net/connect.cc net/resolve.cc)
target_link_libraries(octet_net PUBLIC octet_runtime PRIVATE octet_strict)

if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/worlds.cmake)  # released with the first stage that uses nodes
  include(worlds.cmake)
endif()

# Sanitized builds. Linking these as objects makes them take precedence over the libraries above.
existing(libraries octet_asio octet_runtime octet_files octet_process octet_codec octet_worlds octet_net octet_storage
         octet_runner octet_tcp)
foreach(sanitizer ${sanitizers})
  add_library(octet_sanitized_${sanitizer} INTERFACE)
  target_link_libraries(octet_sanitized_${sanitizer} INTERFACE octet_crash_report Isal::isal $<TARGET_NAME_IF_EXISTS:octet_tls>)
  foreach(library IN LISTS libraries)
    get_target_property(files ${library} SOURCES)
    get_target_property(links ${library} LINK_LIBRARIES)
    add_library(${library}_${sanitizer} OBJECT EXCLUDE_FROM_ALL ${files})
    target_include_directories(${library}_${sanitizer} PRIVATE ${CMAKE_SOURCE_DIR})
    target_link_libraries(${library}_${sanitizer} PRIVATE ${links})
    sanitize(${library}_${sanitizer} ${sanitizer})
    target_sources(octet_sanitized_${sanitizer} INTERFACE $<TARGET_OBJECTS:${library}_${sanitizer}>)
  endforeach()
endforeach()

add_folders(cluster examples hosts html http keys plot resp storage/fuzz storage/tests tcp/fuzz tests)
