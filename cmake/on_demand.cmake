# Configuring takes time in proportion to the number of targets, most of which would be variations that few people build,
# such as each part with each sanitizer. We therefore declare those only after cmake/request has recorded a request
# for them, which ./lab and our CTest fixtures do automatically.
set(requests ${CMAKE_BINARY_DIR}/requested-targets.txt)
file(APPEND ${requests} "")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${requests})
file(READ ${requests} requested_targets)
