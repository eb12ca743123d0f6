add_folders(catalog jail replay source stubs)

# What all subcommands share: the tree, its builds and grades, submissions, and the operating system.
find_files(sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} project/*.cc submission/*.cc system/*.cc)
add_library(octet_lab STATIC ${sources})
target_include_directories(octet_lab PUBLIC ${CMAKE_SOURCE_DIR})
target_link_libraries(octet_lab
  PUBLIC CLI11::CLI11 fmt::fmt nlohmann_json::nlohmann_json Yaml::yaml
  PRIVATE Magic::magic octet_files octet_jailed octet_process octet_runtime octet_source octet_strict)
