description: Waits in a loop until the log file exists, instead of using tail -F.
replace:
  - from: tail -n +1 -F /var/log/gauge/readings.log
    to: cd /var/log/gauge; until [ -f readings.log ]; do sleep 1; done; tail -f readings.log
