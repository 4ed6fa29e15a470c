name: Wrong verdict
description: A correct answer lost points, or a wrong answer got full points
title: 'Wrong verdict: '
body:
  - type: textarea
    id: dispute
    attributes:
      label: The file from `cka-lab dispute`
      description: >-
        Run `cka-lab dispute`, and attach the file `cka-lab-dispute-ID.md` that it writes. The file contains the commands
        that you typed, so read it first. Add any YAML that you wrote in an editor.
    validations:
      required: true
  - type: textarea
    id: reason
    attributes:
      label: Why the verdict is wrong
      description: Name the check, and say what a real cluster or an examiner would do.
    validations:
      required: true
