name: Hours that a part took
description: Tell us how long a part really took, so that we can correct our estimate.
title: 'Hours: '
body:
  - type: markdown
    attributes:
      value: >
        The hours in `./lab plan` are our own estimates. A rough number helps us correct them, even if it matches
        ours or you didn't finish the part.

  - type: input
    id: part
    attributes:
      label: Part
      placeholder: 4b
    validations:
      required: true

  - type: input
    id: hours
    attributes:
      label: Hours
      description: Include reading and debugging. If you are reporting for a class, give its size, median and range.
      placeholder: '12'
    validations:
      required: true

  - type: dropdown
    id: progress
    attributes:
      label: How far did you get?
      options:
        - Full marks
        - Most of the points
        - Less than half of the points
        - I'm reporting for a class
    validations:
      required: true

  - type: textarea
    id: breakdown
    attributes:
      label: Where did the time go?
      description: Name the step, test or bug that took the longest, but please don't post your solution.

  - type: textarea
    id: background
    attributes:
      label: Background
      description: >
        How well did you know C++ and the topic beforehand? Did you use the hints, a partner or an AI assistant?
