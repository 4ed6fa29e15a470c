description: You wrote the exit code of another container.
breaks: [2]
replace:
  - from: echo __CODE__
    to: echo 137
