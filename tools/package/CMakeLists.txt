# The Debian package: everything that `cmake --install` installs, and what follows. The script `build` prepares the
# folder that contains this tree.
cmake_path(GET PROJECT_SOURCE_DIR PARENT_PATH work)
set(prefix /opt/octet)

install(PROGRAMS octet DESTINATION /usr/bin)
install(DIRECTORY ${OCTET_PRECOMPILED}/ DESTINATION lib/octet/precompiled)
install(FILES ${work}/course.bundle DESTINATION share/octet)

file(READ copyright others)
file(READ ${PROJECT_SOURCE_DIR}/LICENSE ours)
file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/copyright "${others}${ours}")
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/copyright DESTINATION /usr/share/doc/octet)

# `octet view` and `octet check-history` are the programs of ./lab, with this copy of the course as their tree.
existing(programs lab_check_history lab_view)
install(DIRECTORY ${work}/course DESTINATION share/octet USE_SOURCE_PERMISSIONS)
install(FILES ${PROJECT_BINARY_DIR}/stages.json DESTINATION share/octet/course/build/dev)
if(programs)  # they arrive with stage 2
  set_target_properties(${programs} PROPERTIES INSTALL_RPATH ${gcc_runtime})
  install(TARGETS ${programs} RUNTIME DESTINATION libexec/octet)
endif()

# No release of Debian has GCC 16 or CMake 4.4. This is all that tools/install-toolchain has installed, with its licenses.
install(DIRECTORY ${prefix}/bin ${prefix}/toolchain DESTINATION . USE_SOURCE_PERMISSIONS)
install(DIRECTORY /usr/share/gdb/auto-load${prefix}/ DESTINATION /usr/share/gdb/auto-load${prefix})

# installed_package(VARIABLE PATTERN): appends the Debian package that owns a file, if there is one.
function(installed_package variable pattern)
  execute_process(COMMAND dpkg-query --search ${pattern} OUTPUT_VARIABLE owner ERROR_QUIET)
  string(REGEX MATCH "^[^:]+" owner "${owner}")
  set(${variable} ${${variable}} ${owner} PARENT_SCOPE)
endfunction()

# With these packages, the main path needs no sudo.
file(STRINGS ../packages/build.txt depends)
file(STRINGS ../packages/main-path.txt main_path)
list(APPEND depends ${main_path})
installed_package(depends /usr/include/llhttp.h)  # tools/install adds it where Debian has it

# The names of these libraries' packages contain their versions, which keeps APT from installing us on another release.
installed_package(depends */libfmt.so.*)
installed_package(depends */libyaml-cpp.so.*)
list(JOIN depends ", " CPACK_DEBIAN_PACKAGE_DEPENDS)

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGING_INSTALL_PREFIX ${prefix})
set(CPACK_PACKAGE_CONTACT "$ENV{DEBFULLNAME} <$ENV{DEBEMAIL}>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "Course in which you build a distributed system in C++")
set(CPACK_DEBIAN_PACKAGE_DESCRIPTION "Start with: octet init ~/octet")
set(CPACK_DEBIAN_PACKAGE_SECTION education)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_STRIP_FILES ON)

# Our objects share many templates, and the two compilers most of their code, which only a large dictionary exploits.
set(CPACK_DEBIAN_COMPRESSION_TYPE xz)
set(CPACK_DEBIAN_COMPRESSION_LEVEL 9)
include(CPack)
