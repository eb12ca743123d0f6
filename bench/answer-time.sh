# shellcheck shell=bash
# The tables of bench/build-time that measure how soon a student gets an answer once everything is built.
# shellcheck disable=SC2154 # that script sets root, folder and cpu

# build_failing_solutions STAGE: compiles those of bench/failing/, and sets `program`.
build_failing_solutions() {
  local n=$1 stage
  stage=$(basename "$root"/stage"$n"-*)
  program=build/dev/$stage/grade_${n}_changes

  cp "bench/failing/stage$n.md" "build/dev/$stage/changes.md"
  if ! { cmake/build-target cmake build/dev "grade_${n}_changes" && ninja -C build/dev explain_run; } &>"$folder/log"; then
    stop "bench/failing/stage$n.md does not compile: $(grep -m 1 error "$folder/log")"
  fi
}

# step_options PART: prints the options with which ./lab tells a grader about the lesson's steps.
step_options() {
  awk -v RS= '/^[*][*]Tests:/ { gsub(/[*][*]Tests:[*][*]|[` \n]/, ""); print "--step-tests=" $0 }' \
    stage*/lessons/"$1"-*/lab.md
}

# noting_first_report COMMAND...: runs a grader, and writes the seconds until it first names a failure to a file.
noting_first_report() {
  local began=$SECONDS line
  echo - >"$folder/first"
  "$@" 2>&1 | while IFS= read -r line; do
    if [[ $line = FAILED* || $line = *' fails, and '* ]] && [ "$(<"$folder/first")" = - ]; then
      echo $((SECONDS - began)) >"$folder/first"
    fi
    printf '%s\n' "$line"
  done
}

# failure_row NUMBER KIND PART: grades one of those solutions.
failure_row() {
  local traces=$folder/traces kilobytes trace_bytes steps
  mapfile -t steps < <(step_options "$3")
  rm -rf "$traces"
  mkdir "$traces"

  timed noting_first_report env OCTET_VARIANT="$1" time --quiet --format=%M --output="$folder/memory" \
    "$program" --part "$3" --traces "$traces" --explain-first-step "${steps[@]}"
  kilobytes=$(<"$folder/memory")
  read -r trace_bytes _ < <(du --summarize --bytes "$traces")
  printf '%-4s%-10s%8s %8.1f %8d %8d  %s\n' "$3" "$2" "$(<"$folder/first")" "$cpu" $((kilobytes / 1000)) \
    $((trace_bytes / 1000000)) "$(tail -n 1 "$folder/log")"
}

# Grades a livelock, a solution that never responds and one that floods. We print the seconds until the first report,
# the CPU time until the score, and the megabytes of the largest process and of the traces.
measure_failures() {
  local catalog number kind parts part program
  cd "$root" || exit
  printf '%-14s%8s %8s %8s %8s\n' case 'first, s' 'CPU s' MB traces

  for catalog in bench/failing/stage*.md; do
    build_failing_solutions "${catalog//[^0-9]/}"
    while IFS=_ read -r number kind parts; do
      for part in ${parts//_/ }; do
        failure_row "$number" "$kind" "$part"
      done
    done < <(sed -n 's/^## //p' "$catalog")
  done
}

# again CASE BUDGET COMMAND...: measures the second of two runs.
again() {
  timed "${@:3}"
  row "$@"
}

# Writes a trace of about 80 MB, in which two nodes exchange a message 150,000 times.
write_long_trace() {
  awk 'BEGIN {
    print "{\"octet_trace\":1,\"world\":\"simulator\",\"nodes\":[1,2],\"end\":300000000000}"
    for (i = 1; i <= 150000; i++) {
      from = 1 + i % 2
      content = sprintf("{\"term\":%d,\"index\":%d,\"entries\":[{\"term\":1,\"command\":\"%080d\"}]}", i / 100, i, i)
      state = sprintf("{\"role\":\"follower\",\"term\":%d,\"commit_index\":%d}", i / 100, i)
      printf "{\"kind\":\"send\",\"at\":%d000000,\"node\":%d,\"peer\":%d,\"id\":%d,\"cause\":%d,", 2 * i - 1, from, 3 - from, i, 2 * i - 2
      printf "\"name\":\"Append\",\"content\":%s}\n", content
      printf "{\"kind\":\"deliver\",\"at\":%d000000,\"node\":%d,\"peer\":%d,\"id\":%d,", 2 * i, 3 - from, from, i
      printf "\"name\":\"Append\",\"content\":%s,\"state\":%s}\n", content, state
    }
    print "{\"events\":300000}"
  }' >"$1"
}

# Measures the commands that follow a failure in 3e, whose coordinator ignores the replies to its writes.
measure_answers() {
  cp -r stage3-partitioning/reference/plain/* stage3-partitioning/starter/
  cp -r stage2-clocks-rpc/reference/clocks stage2-clocks-rpc/starter/
  sed -i -E 's/^void StoreNode::on\(const WriteReplicaReply.*\{$/& return;/' stage3-partitioning/starter/quorums/*.cc
  row '3e, starter with a bug: the first verdict' '' grade 3e

  again './lab' '0.25 cpu' ./lab
  again './lab hint' '0.25 cpu' ./lab hint
  again './lab plan' '0.25 cpu' ./lab plan
  row 'the last hint' '10 cpu' ./lab hint --all
  row 'the last hint again' '1 cpu' ./lab hint --all
  again './lab book, unchanged' '1 cpu' ./lab book

  write_long_trace "$folder/long.trace"
  again './lab view of an 80 MB trace' '3 cpu' ./lab view "$folder/long.trace"
}

# Sealed grading should take at most 2.5 times the CPU time of ordinary grading.
measure_sealing() {
  local part budget
  cd "$root" || exit
  for part in 4b 5b 7b; do
    timed grade "$part" --reference --time-limit 0.01 # builds the part
    row "./lab grade $part --reference" '30 cpu' grade "$part" --reference
    budget=$(awk -v cpu="$cpu" 'BEGIN { printf "%.0f cpu", 2.5 * cpu }')

    timed grade "$part" --reference --sealed --time-limit 0.01
    row "./lab grade $part --reference --sealed" "$budget" grade "$part" --reference --sealed
  done
}
