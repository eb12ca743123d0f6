find_package(ZLIB REQUIRED)

# Connects the viewer to the project: reads recorded runs, and makes pages with the drawings and cards of their parts.
add_library(octet_pages STATIC drawings.cc pages.cc recording_file.cc)
target_link_libraries(octet_pages PUBLIC octet_lab octet_origin octet_view PRIVATE octet_strict ZLIB::ZLIB)
optimize(octet_pages)  # the linker keeps its copy of the JSON parser, which also reads traces

add_unit_tests(pages_test tests/drawings_test.cc tests/pages_test.cc LIBRARIES octet_pages)
if(TARGET pages_test)
  target_compile_definitions(pages_test PRIVATE OCTET_ROOT="${CMAKE_SOURCE_DIR}")
endif()
