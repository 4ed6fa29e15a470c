description: The container exits after a minute and is restarted again and again.
replace:
  - from: sleep 1d
    to: sleep 60
