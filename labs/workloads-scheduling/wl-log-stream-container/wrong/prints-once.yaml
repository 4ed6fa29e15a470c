description: You printed the file once instead of following it.
breaks: [3]
replace:
  - from: tail -n +1 -F /var/log/gauge/readings.log
    to: sleep 15; cat /var/log/gauge/readings.log; sleep 86400
