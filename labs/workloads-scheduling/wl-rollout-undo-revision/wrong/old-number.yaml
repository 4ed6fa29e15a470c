description: You wrote the old revision number, which no longer exists after the rollback.
breaks: [2]
replace:
  - from: echo $current
    to: echo $number
