# Rewrites CMake's compilation database for editors (tools/compile-commands).
#
# CMake lists generated unity files instead of the sources that they include, which would leave clangd guessing at their
# flags. We list each source once, and omit precompiled headers, which only their compiler can read.
#
# CMake writes each field of an entry on its own line, in the order of the rules below.

function add_source(file) {
  if (file in is_listed) return
  is_listed[file] = 1

  printf "%s{%s%s -c \\\"%s\\\"\", \"file\": \"%s\"}\n", separator, directory, command, file, file
  separator = ","
}

# Adds each file that a line of the form #include "FILE" names. In awk, extra parameters are local variables.
function add_sources_of(unity_file,    line, pieces) {
  while ((getline line <unity_file) > 0) {
    if (split(line, pieces, "\"") == 3) add_source(pieces[2])
  }
  close(unity_file)
}

BEGIN {
  separator = "["
}

$1 == "\"directory\":" {
  directory = $0
}

# We cut the command off before its output and input files, which leaves its string open for add_source() to finish.
$1 == "\"command\":" {
  command = $0
  sub(/ -Xclang -include-pch .*\.pch(\\")?/, "", command)
  sub(/ -o .*/, "", command)
}

$1 == "\"file\":" {
  split($0, quoted, "\"")
  path = quoted[4]
  if (path ~ /\.dir\/Unity\//) {
    add_sources_of(path)
  } else {
    add_source(path)
  }
}

END {
  print "]"
}
