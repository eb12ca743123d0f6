# shellcheck shell=bash
# Progress and error reporting for ./lab and the scripts in tools/. Set `root` before sourcing this file.

# shellcheck disable=SC2154 # the caller sets root
log=$root/.lab/build.log

# The exit status when the machine or our own build has prevented a result (runtime/support/exit_status.h).
no_result=3

# Prints how many processes the kernel has killed for lack of memory since it booted.
oom_kills() {
  sed -n 's/^oom_kill //p' /proc/vmstat 2>/dev/null || true
}

terminal_width() {
  local size
  if size=$(stty size <&2 2>/dev/null) && [ "${size#* }" -gt 0 ]; then
    echo "${size#* }"
  else
    echo 80
  fi
}

# Whether stderr understands escape sequences. Programs ask runtime/terminal/capabilities.h instead.
can_redraw() {
  [[ -t 2 && ${TERM:-} != dumb ]]
}

# say TEXT: updates a single status line on a terminal, and prints ordinary lines elsewhere.
say() {
  if ! can_redraw; then
    printf '%s\n' "$1" >&2
    return
  fi

  # We truncate the text, because we couldn't erase a wrapped line.
  local width
  width=$(terminal_width)
  printf '\r\033[K%s' "${1:0:width-1}" >&2
}

clear_line() {
  if can_redraw; then
    printf '\r\033[K' >&2
  fi
}

# complain MESSAGE
complain() {
  clear_line
  printf 'lab: %s\n' "$1" >&2
}

# stop MESSAGE [STATUS]
stop() {
  complain "$1"
  exit "${2:-1}"
}

# Ninja and APT catch Ctrl-C and exit with an ordinary error, after which the shell would carry on and report a failure.
die_of_interrupt() {
  clear_line
  trap - INT
  kill -INT "$BASHPID"
}

# logged WHAT COMMAND...: appends the command's output to the log, showing the latest line on a terminal. Prints nothing
# if the command has no work to do. The caller must have set pipefail to get the command's status.
logged() {
  local what=$1
  shift
  oom_kills_before=$(oom_kills)
  trap die_of_interrupt INT
  "$@" 2>&1 </dev/null | log_lines "$what"
}

# log_lines WHAT: the reading half of logged().
log_lines() {
  local what=$1 is_announced=false has_given_reason=false line
  while IFS= read -r line; do
    printf '%s\n' "$line" 2>/dev/null >>"$log" || true # failed() reports a full disk

    case $line in
      'ninja: Entering'* | 'ninja: no work'* | *'] Re-checking '*) continue ;;
      *'compiling our code, because '*)
        if ! $has_given_reason; then
          complain "${line#-- }"
        fi
        has_given_reason=true
        ;;
      *'unchecked iterators: '*) complain "warning:${line#*iterators:} (.lab/build.log)" ;;
    esac

    if can_redraw; then
      say "$what: $line"
    elif ! $is_announced; then
      say "$what"
      is_announced=true
    fi
  done
}

# try_writing FOLDER: fails and prints the reason if the folder has no room for a small file. Unlike df, this detects an
# exhausted quota. It creates the folder if necessary, even behind a link to a scratch disk that has been wiped.
try_writing() {
  local probe=$1/.write-test.$$ error status=0
  if ! error=$({ mkdir -p "$(readlink -m "$1")" && head -c 256K /dev/zero >"$probe"; } 2>&1); then
    echo "${error##*: }"
    status=1
  fi

  rm -f "$probe" 2>/dev/null
  return "$status"
}

# Exits with no result unless we can write to .lab/ and build/.
require_writable_folders() {
  local folder reason advice
  for folder in "$root/.lab" "$root/build"; do
    if reason=$(try_writing "$folder"); then
      continue
    fi

    if [[ $reason =~ space|[Qq]uota ]]; then
      advice='free up some space, or use a scratch disk (docs/learn/setup.md)'
    elif [ -L "$folder" ]; then
      advice="it is a link to $(readlink "$folder"), so restore that folder or delete the link"
    else
      advice="run this as the tree's owner, or in your own copy"
    fi
    stop "cannot write to $folder: $reason; $advice" "$no_result"
  done
}

# failed MESSAGE: prints the errors in the log, and exits with no result. If there is evidence of a fault of the machine, we
# name that instead of printing the message. tools/shared/building/failed_step.cc does the same for the lab program.
failed() {
  clear_line
  if ! grep -m 5 -E '(error|^E): |undefined reference' "$log" >&2; then
    tail -n 15 "$log" >&2
  fi

  require_writable_folders
  local disk_remedy='free up some space, or use a scratch disk (docs/learn/setup.md)'
  local memory_fault='the build ran out of memory; it needs 1 GB, which ./lab doctor can check'
  if grep -qE 'No space left|[Qq]uota exceeded' "$log"; then
    stop "the disk or your quota is full; $disk_remedy" "$no_result"
  fi
  if grep -qE 'out of memory|memory exhausted|Cannot allocate memory' "$log"; then
    stop "$memory_fault" "$no_result"
  fi

  if grep -qE 'Killed|code=137' "$log"; then
    if [ "$(oom_kills)" != "${oom_kills_before-$(oom_kills)}" ]; then
      stop "$memory_fault" "$no_result"
    fi
    stop "a step of the build was killed by SIGKILL (full log: .lab/build.log)" "$no_result"
  fi

  # A linker that fills the disk dies without saying so, and its output is deleted.
  local min_free_mb=200 kilobytes
  read -r _ _ _ kilobytes _ < <(df -Pk "$root/build/" | tail -n 1) || true
  if [[ $kilobytes = [0-9]* ]] && ((kilobytes / 1000 < min_free_mb)); then
    stop "the build failed with only $((kilobytes / 1000)) MB of disk space left; $disk_remedy" "$no_result"
  fi
  stop "$1 (full log: .lab/build.log)" "$no_result"
}
