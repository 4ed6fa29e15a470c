description: The newline that echo appends becomes part of the password.
before: echo "$(cat pantry.pass)" > password
replace:
  - from: password=pantry.pass
    to: password
