# Makes each build start with the script follow-contents. Before it does anything else, Ninja updates the files that
# configuring depends on, so the script poses as the rule for one of them.
if(NOT CMAKE_GENERATOR STREQUAL Ninja)
  return()
endif()

block()
  # We run a copy, since Ninja couldn't even configure again after a checkout that lacks the script.
  configure_file(${CMAKE_CURRENT_LIST_DIR}/follow-contents CMakeFiles/follow-contents.sh COPYONLY)
  set(command ${PROJECT_BINARY_DIR}/CMakeFiles/follow-contents.sh ${PROJECT_BINARY_DIR})
  set(stamp ${PROJECT_BINARY_DIR}/sources.stamp)
  file(TOUCH ${stamp})
  execute_process(COMMAND ${command} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR} COMMAND_ERROR_IS_FATAL ANY)

  add_custom_target(follow_contents
    COMMAND ${command}
    BYPRODUCTS ${stamp}
    WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
    COMMENT "Re-checking the contents of sources..."
    USES_TERMINAL  # so that it doesn't run at the same time as CMake's own check
    VERBATIM)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${stamp})
endblock()
