# Read the priority of the telescope Pod
kubectl describe pod telescope -n __NS__ | grep Priority

# Create the PriorityClass
# Its value is __USED__ − 500 = __VALUE__.
kubectl create priorityclass __CLASS__ --value=__VALUE__ --preemption-policy=Never

# Make forwarder a sidecar, and set the priority class
# Move the container to `initContainers`, and add `restartPolicy: Always`. Without that field, it would block `compile` from starting.
#docs Jobs with sidecar containers
kubectl patch cronjob almanac -n __NS__ --type=json -p '[
  {"op": "add", "path": "/spec/jobTemplate/spec/template/spec/priorityClassName", "value": "__CLASS__"},
  {"op": "add", "path": "/spec/jobTemplate/spec/template/spec/initContainers", "value": []},
  {"op": "move", "from": "/spec/jobTemplate/spec/template/spec/containers/1", "path": "/spec/jobTemplate/spec/template/spec/initContainers/0"},
  {"op": "add", "path": "/spec/jobTemplate/spec/template/spec/initContainers/0/restartPolicy", "value": "Always"}
]'

# Create a Job from the CronJob
kubectl create job almanac-trial -n __NS__ --from=cronjob/almanac

# Verify that the Job completes, and that its Pod has the priority
# The preemption policy must be `Never`.
sleep 30
kubectl get job almanac-trial -n __NS__
#> Complete
kubectl describe pod -l job-name=almanac-trial -n __NS__ | grep Priority
kubectl get priorityclass __CLASS__
#> (VALUE|GLOBAL-DEFAULT|PREEMPTIONPOLICY)
