description: The newline that echo appends becomes part of the password.
breaks: [2]
before: echo "$(cat pantry.pass)" > password
replace:
  - from: password=pantry.pass
    to: password
