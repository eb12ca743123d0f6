# What ./lab up and ./lab bench need in order to start the service of stage 8.
add_library(octet_service_pieces STATIC pieces.cc)
target_link_libraries(octet_service_pieces PUBLIC octet_lab PRIVATE octet_strict)

add_unit_tests(service_pieces_test tests/pieces_test.cc LIBRARIES octet_service_pieces)
