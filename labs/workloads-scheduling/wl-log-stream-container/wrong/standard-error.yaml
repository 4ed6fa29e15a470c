description: You streamed the file to standard error instead of standard output.
breaks: [3]
replace:
  - from: readings.log
    to: readings.log >&2
