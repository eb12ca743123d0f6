add_subdirectory(harness)
if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/attacks)  # a released tree has none
  add_subdirectory(attacks)
endif()
