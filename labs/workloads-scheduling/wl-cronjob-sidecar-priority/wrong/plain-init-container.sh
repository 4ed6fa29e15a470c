# Without restartPolicy, forwarder blocks compile from starting.
kubectl create priorityclass __CLASS__ --value=__VALUE__ --preemption-policy=Never
kubectl patch cronjob almanac -n __NS__ --type=json -p '[
  {"op": "add", "path": "/spec/jobTemplate/spec/template/spec/priorityClassName", "value": "__CLASS__"},
  {"op": "add", "path": "/spec/jobTemplate/spec/template/spec/initContainers", "value": []},
  {"op": "move", "from": "/spec/jobTemplate/spec/template/spec/containers/1", "path": "/spec/jobTemplate/spec/template/spec/initContainers/0"}
]'
kubectl create job almanac-trial -n __NS__ --from=cronjob/almanac
