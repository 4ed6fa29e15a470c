description: In a schedule, a question mark means the same as an asterisk.
replace:
  - from: "* * * *"
    to: "* ? * *"
