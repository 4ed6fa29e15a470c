description: You created a standalone Job instead of one from the CronJob.
breaks: [2]
replace:
  - from: --from=cronjob/__JOB__
    to: --image=busybox:1.37 -- sh -c "date; echo ding"
