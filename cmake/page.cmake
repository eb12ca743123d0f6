# embed_page(FOLDER [OTHERS...]): generates embedded_page.cc by substituting a web page for @page@ in FOLDER/page.cc.in.
# The page is FOLDER/page/page.html, with its style sheets and modules inlined. It may also use those in OTHERS/page/, and
# the viewer's experiment/dom.js.
function(embed_page folder)
  set(inline_page ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/inline-page)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${inline_page} ${CMAKE_SOURCE_DIR}/viewer/experiment/dom.js)
  foreach(source IN ITEMS ${folder} ${ARGN})
    set(page_folder ${source}/page)
    cmake_path(ABSOLUTE_PATH page_folder NORMALIZE)  # Ninja rejects two spellings of one file
    find_files(files RECURSE ${page_folder}/*.html ${page_folder}/*.css ${page_folder}/*.js ${page_folder}/*.mjs)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${files})
  endforeach()

  execute_process(COMMAND bash ${inline_page} ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/page/page.html
                  OUTPUT_VARIABLE page COMMAND_ERROR_IS_FATAL ANY)
  configure_file(${folder}/page.cc.in embedded_page.cc @ONLY)
  set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/embedded_page.cc PROPERTIES
    COMPILE_OPTIONS -Wno-overlength-strings
    SKIP_UNITY_BUILD_INCLUSION ON)  # keeps rebuilds fast after editing the page
endfunction()

# add_templates(TARGET NAMESPACE FOLDER): defines `templates` in the namespace, from the folder's HTML files
# (runtime/html/templates.h).
function(add_templates target namespace folder)
  set(common ${CMAKE_SOURCE_DIR}/runtime/html)
  find_files(files ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*.html ${common}/*.html ${common}/*.css)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${files})

  set(entries "")
  foreach(file IN LISTS files)
    cmake_path(GET file FILENAME name)
    file(READ ${file} text)
    string(STRIP "${text}" text)
    string(APPEND entries "    {\"${name}\", R\"octet_page(${text})octet_page\"},\n")
  endforeach()

  configure_file(${common}/templates.cc.in ${target}_templates.cc @ONLY)
  target_sources(${target} PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/${target}_templates.cc)
  target_link_libraries(${target} PRIVATE octet_html)
endfunction()
