description: The container exits after a minute and is restarted again and again.
breaks: [3]
replace:
  - from: sleep 1d
    to: sleep 60
