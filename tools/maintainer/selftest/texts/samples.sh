#!/usr/bin/env bash
# samples.sh TREE: makes what pages suppose, in the current folder: a reader's clone of the tree, with a
# few files, and the repositories behind URL and COURSE-URL.
set -euo pipefail
tree=$1

export GIT_CONFIG_GLOBAL=$PWD/gitconfig
cat >gitconfig <<END
[safe]
  directory = *
[user]
  name = Ann
  email = ann@example.org
[url "$PWD/new.git"]
  insteadOf = URL
[url "$PWD/course.git"]
  insteadOf = COURSE-URL
END

git init --quiet --bare --initial-branch main new.git
git clone --quiet --bare --shared "$tree" course.git
git -C course.git update-ref refs/heads/main HEAD # CI has checked out a commit, and no branch
git -C course.git symbolic-ref HEAD refs/heads/main
git clone --quiet --shared course.git tree

mkfifo keyboard
printf '%s\n' 'retry = 60' 'retry-delay = 1' retry-connrefused >.curlrc # a reader waits until a server is up

cd tree
mkdir .lab
ln -sf "$tree/lab" lab
ln -s "$tree/build" build

# A students' tree needs no further samples, and its service must succeed.
if [ ! -d tools/maintainer/selftest ]; then
  echo fail >>../.curlrc
  exit 0
fi

# Recorded runs and histories.
cp viewer/tests/stale.jsonl run.jsonl
cp viewer/tests/stale.jsonl other.jsonl
gzip --stdout docs/histories/stale_read.jsonl >history.txt.gz

# A term whose deadlines have passed, with one student.
sed s/2027-/2021-/ "$tree/docs/course.yaml" >course.yaml
echo ann >roster.txt
cat >>course.yaml <<END
  - {name: midterm, exam: ../exam/key.yaml, due: 2021-05-16, weight: 20}
  - {name: report, points: 12, due: 2021-05-16, weight: 8}
END
printf '%s\n' student,points ann,10.5 >scores.csv

# Her work, as folders and as an archive.
mkdir -p submissions/ann
cp -r stage{2,4}-*/starter submissions/ann
for folder in monday wednesday friday; do
  cp -r submissions "$folder"
done
env -C submissions cmake -E tar cf ../submissions.zip --format=zip ann

# Her first two stages, as a repository.
mkdir -p ../remotes/ann
cp -r --parents stage{1,2}-*/starter ../remotes/ann
git -C ../remotes/ann init --quiet
git -C ../remotes/ann add --all
GIT_COMMITTER_DATE=2021-02-02T12:00Z git -C ../remotes/ann commit --quiet --message "Done" --date 2021-02-02T12:00Z
printf 'ann %s\n' "$(realpath ../remotes/ann)" >repositories.txt

# A recorded editing session of one keystroke.
mkdir -p editing-traces/sequential_traces
echo '{"txns": [{"patches": [[0, 0, "a"]]}], "endContent": "a"}' | gzip >editing-traces/sequential_traces/a.json.gz
