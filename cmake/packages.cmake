# Optional packages for applications and benchmarks. LIST is a file of package names.

# missing_packages(VARIABLE LIST): formats a message explaining how to install the packages.
function(missing_packages variable list)
  file(STRINGS ${list} packages)
  list(JOIN packages " " packages)
  set(advice "sudo tools/without-servers apt-get install -y ${packages}")
  if(EXISTS ${CMAKE_SOURCE_DIR}/.conda)
    set(advice "the setup without root lacks ${packages}, as docs/learn/setup.md explains")
  endif()
  set(${variable} "packages are missing: ${advice}" PARENT_SCOPE)
endfunction()

# lacks_packages(LIST PROGRAMS...): declares placeholder targets that fail with that message.
function(lacks_packages list)
  missing_packages(sentence ${list})
  foreach(program IN LISTS ARGN)
    add_custom_target(${program}
      COMMAND ${CMAKE_COMMAND} -E echo "${sentence}"
      COMMAND ${CMAKE_COMMAND} -E touch ${CMAKE_BINARY_DIR}/CMakeCache.txt  # the next build looks for them again
      COMMAND ${CMAKE_COMMAND} -E false
      VERBATIM)
  endforeach()
endfunction()
