description: You did not create the Job.
breaks: [3]
replace:
  - from: |
      kubectl create job almanac-trial -n __NS__ --from=cronjob/almanac
    to: ""
