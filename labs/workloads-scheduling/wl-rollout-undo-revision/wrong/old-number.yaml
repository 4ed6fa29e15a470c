description: You wrote the old revision number, which no longer exists after the rollback.
replace:
  - from: echo $current
    to: echo $number
