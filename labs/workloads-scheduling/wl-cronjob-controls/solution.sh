# Generate the CronJob
# The first field of the schedule is the minute. With `--restart=Never`, each retry gets a new Pod.
kubectl create cronjob __JOB__ -n __NS__ --image=busybox:1.37 --schedule='*/__EVERY__ * * * *' --restart=Never --dry-run=client -o yaml -- sh -c "date; echo ding" > cronjob.yaml

# Rename the container, and add the remaining fields
# The deadline and the retry limit belong to the Job, in `jobTemplate.spec`. The other three belong to the CronJob. `kubectl explain cronjob.spec` lists them.
#docs Job termination and cleanup
kubectl patch --local -f cronjob.yaml -o yaml --type=json -p '
- {op: add, path: /spec/concurrencyPolicy, value: Forbid}
- {op: add, path: /spec/successfulJobsHistoryLimit, value: __KEPT__}
- {op: add, path: /spec/failedJobsHistoryLimit, value: 1}
- {op: add, path: /spec/jobTemplate/spec/activeDeadlineSeconds, value: __DEADLINE__}
- {op: add, path: /spec/jobTemplate/spec/backoffLimit, value: __RETRIES__}
- {op: replace, path: /spec/jobTemplate/spec/template/spec/containers/0/name, value: ringer}
' | kubectl apply -f -

# Create a Job from the CronJob
kubectl create job __JOB__-now -n __NS__ --from=cronjob/__JOB__

# Verify the settings, and that the Job completes
# Compare each value with the task. The Job must be controlled by the CronJob, and have its deadline and retry limit.
sleep 15
kubectl logs job/__JOB__-now -n __NS__
kubectl describe cronjob __JOB__ -n __NS__
#> ^(?:Schedule|Concurrency Policy|.* History Limit):
kubectl describe job __JOB__-now -n __NS__
#> ^(?:Controlled By|Backoff Limit|Active Deadline Seconds|Pods Statuses):
