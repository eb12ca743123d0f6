# What `cmake --install` installs: the Octet:: targets of library/, for find_package(Octet). Build the target
# octet_library first. Include this file last, since it follows the targets' final dependencies.
include(CMakePackageConfigHelpers)

# add_dependencies_of(VARIABLE TARGET): appends the target, and all targets of ours that its users have to link.
function(add_dependencies_of variable target)
  set(found ${${variable}} ${target})

  # A name can be part of a generator expression, such as $<LINK_ONLY:octet_files>.
  get_target_property(links ${target} INTERFACE_LINK_LIBRARIES)
  list(FILTER links EXCLUDE REGEX BUILD_LOCAL_INTERFACE)
  string(REGEX MATCHALL "(octet|common)_[a-z_]+" names "${links}")
  existing(names ${names})

  foreach(name IN LISTS names)
    if(NOT name IN_LIST found)
      add_dependencies_of(found ${name})
    endif()
  endforeach()
  set(${variable} ${found} PARENT_SCOPE)
endfunction()

set(libraries)
foreach(name node checkers tcp testing)
  add_dependencies_of(libraries octet_public_${name})
endforeach()

add_custom_target(octet_library)
add_dependencies(octet_library ${libraries} draw_run explain_run)

# The programs still have to find GCC's standard library.
set_target_properties(draw_run explain_run PROPERTIES INSTALL_RPATH ${gcc_runtime})
install(TARGETS ${libraries} draw_run explain_run EXPORT Octet
        ARCHIVE DESTINATION lib/octet
        RUNTIME DESTINATION libexec/octet
        INCLUDES DESTINATION include include/octet/internal)
install(FILES ${PROJECT_BINARY_DIR}/library/viewer.html DESTINATION libexec/octet)
install(FILES library/test_main.cc DESTINATION share/octet)
install(DIRECTORY library/festival DESTINATION share/octet)

# The public headers include the others by their paths in our tree.
install(DIRECTORY library/include/ DESTINATION include)
set(only_headers FILES_MATCHING PATTERN *.h PATTERN tests EXCLUDE PATTERN fuzz EXCLUDE)
install(DIRECTORY runtime checker DESTINATION include/octet/internal ${only_headers})
install(DIRECTORY graders/harness DESTINATION include/octet/internal/graders ${only_headers})

write_basic_package_version_file(OctetConfigVersion.cmake COMPATIBILITY SameMajorVersion)
install(EXPORT Octet NAMESPACE Octet:: FILE OctetTargets.cmake DESTINATION lib/cmake/Octet)
install(FILES ${PROJECT_BINARY_DIR}/OctetConfigVersion.cmake
              cmake/OctetConfig.cmake cmake/FindAsio.cmake cmake/dependencies.cmake cmake/libraries.cmake
              cmake/clang.cmake cmake/gcc.cmake
        DESTINATION lib/cmake/Octet)
