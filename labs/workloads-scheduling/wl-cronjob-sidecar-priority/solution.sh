kubectl get pod telescope -n __NS__ -o jsonpath='{.spec.priority}'
kubectl create priorityclass __CLASS__ --value=__VALUE__ --preemption-policy=Never
kubectl patch cronjob almanac -n __NS__ --type=json -p '[
  {"op": "add", "path": "/spec/jobTemplate/spec/template/spec/priorityClassName", "value": "__CLASS__"},
  {"op": "add", "path": "/spec/jobTemplate/spec/template/spec/initContainers", "value": []},
  {"op": "move", "from": "/spec/jobTemplate/spec/template/spec/containers/1", "path": "/spec/jobTemplate/spec/template/spec/initContainers/0"},
  {"op": "add", "path": "/spec/jobTemplate/spec/template/spec/initContainers/0/restartPolicy", "value": "Always"}
]'
kubectl create job almanac-trial -n __NS__ --from=cronjob/almanac
kubectl wait -n __NS__ --for=condition=Complete job/almanac-trial --timeout=90s
