name: Wrong verdict
description: A test fails a correct solution, passes a buggy one, or can't make up its mind.
title: 'Wrong verdict: '
body:
  - type: markdown
    attributes:
      value: >
        Other people are working on the same exercises, so please don't post your solution. If you have found a way to
        earn points without solving an exercise, report it privately, as SECURITY.md describes.

  - type: dropdown
    id: kind
    attributes:
      label: What went wrong?
      options:
        - A test fails a solution that follows the lesson
        - A solution with a bug earns full marks
        - The same code and seed get different verdicts
        - The test is right to fail, but its message is misleading
    validations:
      required: true

  - type: input
    id: command
    attributes:
      label: Command
      description: The command that shows the problem. A failure report includes one that repeats just that test.
      placeholder: ./lab grade 1 --test Echo.EveryCut --seed 1
    validations:
      required: true

  - type: input
    id: seed
    attributes:
      label: Seed
      description: The seed that the report names. Leave this empty if no test failed.
      placeholder: '1'

  - type: textarea
    id: report
    attributes:
      label: What the grader printed
      render: text
    validations:
      required: true

  - type: textarea
    id: reason
    attributes:
      label: Why is the verdict wrong?
      description: Describe what your solution does, and cite the lesson's rule (such as 4b.3) if one applies.
    validations:
      required: true

  - type: textarea
    id: doctor
    attributes:
      label: Your version and machine
      description: Paste the output of `./lab --version` and `./lab doctor`.
      render: text
    validations:
      required: true
