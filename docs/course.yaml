# A course. ./lab plan, release and grade-class read course.yaml in the current folder.
# Students never get this file, only a page with its deadlines, weights and late policy.
# A first term needs only the keys below; docs/teach/course-file.md lists the optional ones.

timezone: AoE  # of all dates: yours, such as Europe/Berlin, or Anywhere on Earth (UTC-12)

hand_in: Commit your work and push it to the main branch of your repository before the deadline.

repositories: repositories.txt  # a line for each student, such as: ann https://github.com/ann/octet
results: results                # the folder for the term's records, gradebook and reports

late:            # without this block, late work does not count
  max_days: 5    # later work does not count; these are calendar days, which end at the deadline's time
  free_days: 3   # each student has these for the whole term
  penalty: 10%   # each further day costs this percentage of the student's points

# An assignment has parts of one stage, and the course leaves out all other parts. Weights are
# relative. A date means the end of that day unless you add a time, as in 2027-02-14 18:00.

start: 2027-02-01
breaks: [2027-03-22]  # a day in each week without work
assignments:
  - name: sockets
    parts: [1a]
    due: 2027-02-14
    weight: 12
  - name: clocks
    parts: [2a]
    due: 2027-02-14
    weight: 2
  - name: rpc
    parts: [2c, 2d]
    due: 2027-02-21
    weight: 12
  - name: placement
    parts: [3a]
    due: 2027-02-21
    weight: 4
  - name: rebalancing
    parts: [3b]
    due: 2027-02-28
    weight: 10
  - name: quorums
    parts: [3e]
    due: 2027-03-07
    weight: 12
  - name: election
    parts: [4a]
    due: 2027-03-14
    weight: 11
  - name: replication
    parts: [4b]
    due: 2027-03-21
    weight: 9
  - name: persistence
    parts: [4c]
    due: 2027-03-21
    weight: 2
  - name: store
    parts: [4d]
    due: 2027-04-04
    weight: 7
  - name: membership
    parts: [5b]
    due: 2027-04-04
    weight: 6
  - name: mapreduce
    parts: [6a, 6b]
    due: 2027-04-18
    weight: 13
  - name: crdt-bft
    parts: [7a, 7b]
    due: 2027-04-18
    weight: 5
  - name: balancing
    parts: [8a, 8b, 8j]
    due: 2027-04-25
    weight: 9
  - name: box-office
    parts: [8k]
    due: 2027-05-02
    weight: 16

  # The last week is free for an oral check or an exam (docs/teach/exams.md). Uncomment the
  # next line to make it worth 40% of the total.
  # - {name: oral, points: 12, due: 2027-05-09, weight: 87}
