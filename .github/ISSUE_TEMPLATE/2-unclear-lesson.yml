name: Unclear lesson
description: A lesson confused you, left something out, or said something false.
title: 'Unclear lesson: '
body:
  - type: markdown
    attributes:
      value: >
        If a passage confused you, it will confuse others too, so tell us even if you have since figured it out.
        Please don't post your solution.

  - type: input
    id: place
    attributes:
      label: Lesson and section
      placeholder: 4b, step 2
    validations:
      required: true

  - type: textarea
    id: passage
    attributes:
      label: The passage
      description: Quote the sentences or name the figure. If something is missing, say where you looked for it.
    validations:
      required: true

  - type: textarea
    id: confusion
    attributes:
      label: Where did you get stuck?
      description: What did you take the passage to mean, or which question did it leave open?
    validations:
      required: true

  - type: textarea
    id: resolution
    attributes:
      label: What helped in the end?
      description: Perhaps a hint, a failing test, the paper, or another person's explanation.

  - type: input
    id: version
    attributes:
      label: Version
      description: The output of `./lab --version`, or "the book" if you read the lesson online.
