add_folders(jail replay)

# What the subcommands share. ../README.md names the job of each folder.
find_files(sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}
           building/*.cc console/*.cc files/*.cc grading/*.cc lessons/*.cc process/*.cc project/*.cc submission/*.cc)
add_library(octet_lab STATIC ${sources})
target_include_directories(octet_lab PUBLIC ${CMAKE_SOURCE_DIR})
target_link_libraries(octet_lab
  PUBLIC CLI11::CLI11 fmt::fmt nlohmann_json::nlohmann_json Yaml::yaml
  PRIVATE Cmark::cmark Magic::magic octet_files octet_jailed octet_process octet_runtime octet_source octet_strict)
