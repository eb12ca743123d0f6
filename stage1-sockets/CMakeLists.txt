add_part(1a echo "Framing and echo" POINTS 25 HOURS 8 SUITES Framing Echo)
add_part(1b kv "Key-value server" POINTS 30 HOURS 9 NEEDS 1a SUITES Resp Commands KeyValue)
add_part(1c chat "Chat" POINTS 25 HOURS 6 NEEDS 1a SUITES Chat)
add_part(1d client "Client" POINTS 15 HOURS 7 NEEDS 1a SUITES Backoff Client)
add_part(1e cap "CAP" POINTS 5 HOURS 3 SUITES Cap)
add_stage(NUMBER 1 NAME sockets SOCKETS)

add_app(cap USES 1a 1e)

# Both are about the reference; a released tree has neither, or the reference alone.
foreach(folder tests fuzz)
  if(TARGET stage1_reference AND EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder})
    add_subdirectory(${folder})
  endif()
endforeach()
