# cmake -DTREE=FOLDER -DOUTPUT=FOLDER -P copy_headers.cmake: copies the public headers to OUTPUT/octet/, and those that they
# include to OUTPUT/octet/internal/. The copies name each other by these paths, so no header of a user's can replace one.
# OUTPUT.d lists the originals as the dependencies of OUTPUT.stamp.
cmake_minimum_required(VERSION 4.4)

set(open checkers.h node.h tcp.h testing.h)
list(TRANSFORM open PREPEND library/include/octet/)
set(copied)

while(open)
  list(POP_FRONT open header)
  if(header IN_LIST copied)
    continue()
  endif()
  list(APPEND copied ${header})

  file(READ ${TREE}/${header} text)
  string(REGEX MATCHALL "\n#include \"[^\"]*" includes "${text}")
  list(TRANSFORM includes REPLACE ".*\"" "")
  list(APPEND open ${includes})
  string(REGEX REPLACE "\n#include \"([^\"]*)\"" "\n#include <octet/internal/\\1>" text "${text}")

  string(REPLACE octet/internal/library/include/ "" copy octet/internal/${header})
  file(WRITE ${OUTPUT}.draft "${text}")
  cmake_path(GET copy PARENT_PATH folder)
  file(MAKE_DIRECTORY ${OUTPUT}/${folder})
  file(COPY_FILE ${OUTPUT}.draft ${OUTPUT}/${copy} ONLY_IF_DIFFERENT)
endwhile()

list(TRANSFORM copied PREPEND ${TREE}/)
list(PREPEND copied ${OUTPUT}.stamp:)
list(TRANSFORM copied REPLACE " " "\\\\ ")
list(JOIN copied " " rule)
file(WRITE ${OUTPUT}.d "${rule}\n")
file(TOUCH ${OUTPUT}.stamp)
