description: The password ends with a newline, such as the one that echo appends.
breaks: [2]
before: echo "$(cat pantry.pass)" > password
replace:
  - from: password=pantry.pass
    to: password
