# What `cmake --install` installs, for find_package(Octet). Build the target octet_library first.
include(CMakePackageConfigHelpers)

add_custom_target(octet_library)
add_dependencies(octet_library octet_lib_certificates octet_lib_checkers octet_lib_testing)

# install_archives(NAME ARCHIVES...): OctetConfig.cmake.in loads NAME-targets.cmake if it has found their dependencies.
function(install_archives name)
  list(TRANSFORM ARGN PREPEND octet_lib_)
  install(TARGETS octet_lib_${name} ${ARGN} EXPORT octet_${name} ARCHIVE DESTINATION lib/octet)
  install(EXPORT octet_${name} NAMESPACE Octet:: FILE ${name}-targets.cmake DESTINATION lib/cmake/Octet)
endfunction()

foreach(name node trace linearizability tcp)
  install_archives(${name})
endforeach()
install_archives(checkers transactions)
install_archives(testing worlds)

set_target_properties(octet_lib_certificates PROPERTIES INSTALL_RPATH ${gcc_runtime})  # for GCC's standard library
install(TARGETS octet_lib_certificates RUNTIME DESTINATION bin)
install(DIRECTORY ${headers}/ DESTINATION include)
install(DIRECTORY festival DESTINATION share/octet)

configure_file(OctetConfig.cmake.in OctetConfig.cmake @ONLY)
write_basic_package_version_file(OctetConfigVersion.cmake COMPATIBILITY SameMajorVersion)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/OctetConfig.cmake ${CMAKE_CURRENT_BINARY_DIR}/OctetConfigVersion.cmake
              dependencies.cmake ../cmake/FindAsio.cmake ../cmake/clang.cmake ../cmake/gcc.cmake
        DESTINATION lib/cmake/Octet)
