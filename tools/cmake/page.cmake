# embed_page(FOLDER SCRIPTS...): puts a page into a program. FOLDER/page/ has page.html, its style page.css, and its
# scripts, which run in this order. Writes embedded_page.cc: FOLDER/page.cc.in with the page in place of @page@.
function(embed_page folder)
  set(files ${folder}/page/page.css)
  file(READ ${folder}/page/page.css style)
  set(script)
  foreach(name IN LISTS ARGN)
    list(APPEND files ${folder}/page/${name}.js)
    file(READ ${folder}/page/${name}.js text)
    string(APPEND script "${text}")
  endforeach()
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${files})
  configure_file(${folder}/page/page.html page.html @ONLY)
  file(READ ${CMAKE_CURRENT_BINARY_DIR}/page.html page)
  configure_file(${folder}/page.cc.in embedded_page.cc @ONLY)
  set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/embedded_page.cc PROPERTIES
    COMPILE_OPTIONS -Wno-overlength-strings
    SKIP_UNITY_BUILD_INCLUSION ON)  # a new page is compiled in no time
endfunction()
