add_folders(jail replay)

# What the subcommands share. ../README.md names the job of each folder.
find_files(sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}
           building/*.cc console/*.cc files/*.cc grading/*.cc lessons/*.cc process/*.cc project/*.cc submission/*.cc)
list(REMOVE_ITEM sources files/parse_json.cc)

# Hot: even a plain ./lab reads a megabyte of grades.
add_library(octet_parse_json OBJECT files/parse_json.cc)
target_include_directories(octet_parse_json PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(octet_parse_json PRIVATE octet_strict nlohmann_json::nlohmann_json)
optimize(octet_parse_json)

add_library(octet_lab STATIC $<TARGET_OBJECTS:octet_parse_json> ${sources})
target_include_directories(octet_lab PUBLIC ${CMAKE_SOURCE_DIR})
target_link_libraries(octet_lab
  PUBLIC CLI11::CLI11 fmt::fmt nlohmann_json::nlohmann_json Yaml::yaml
  PRIVATE Cmark::cmark Magic::magic octet_files octet_jailed octet_process octet_runtime octet_source octet_strict)
