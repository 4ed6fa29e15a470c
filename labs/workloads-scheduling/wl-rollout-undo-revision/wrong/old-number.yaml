description: You wrote the old revision number, which no longer exists after the rollback.
replace:
  - from: echo 6
    to: echo $number
