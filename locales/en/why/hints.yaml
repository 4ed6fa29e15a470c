# Hints that start from the present state, in Markdown.
link: '{text} This command shows it:'
linkOnHost: '{text} This command shows it on `{host}`:'
command: 'Read the output of this command:'
commandOnHost: 'Read the output of this command on `{host}`:'
cause: '{text} Look at {where}.'
place: 'Look at {where}.'
setting: 'This command shows it:'
requirement: 'The first requirement that is not met is "{title}". Expected: {expected}. Found: {found}.'
onlyNewPods: The running Pods work, but the Pods that would replace them do not.
immutable: An update of an existing {kind} cannot change the field {field}.
workaround: Your change hides a symptom, but its cause remains.
restore: Undo that part of your change. If a symptom then returns, its cause is still there.
# The first hint of an incident. It must suit every fault with its symptom.
report: 'This hint is about the report that {symptom}.'
anotherFault: This hint is about another fault with the same symptom.
symptoms:
  api: '`kubectl` fails'
  outage: requests to the application fail
  node: a node is unhealthy
  pods: new Pods do not start
  network: new Pods cannot connect to their Services
  rollout: a rollout does not complete
  job: a CronJob does not complete its runs
  volumes: Pods with persistent storage do not start
  logs: '`kubectl logs` and `kubectl exec` fail'
  metrics: resource metrics are missing
  drain: a node cannot be drained
methods:
  api: Read the error of `kubectl`, and list the containers on the control plane node. Read the log of one that has exited, or the kubelet's journal if one is missing.
  outage: Send the request, and note whether it is refused, times out or gets an error status. Then follow its path, and find the first Service without endpoints or the first Pod that is not ready or logs an error.
  node: Find the node, and read its conditions with `kubectl describe node`. Then read `systemctl status kubelet` and the kubelet's journal on that host.
  pods: Find a Pod that is not running, note whether it has a node, and read its Events. If a workload has no Pod at all, read the Events of its controller.
  network: Reproduce the failure with a new client and a new server on different nodes. If the name fails, try the IP address of the Service and then that of the Pod, to tell DNS, kube-proxy and the Pod network apart.
  rollout: Find the newest ReplicaSet. Read the Events of its Pods, or its own if it has none.
  job: Go from the CronJob to its latest Job, and on to the Pods of that Job. Describe the last of these that exists, and read the log of any Pod.
  volumes: Find the PVC that is not bound, and read its Events. They show what it is waiting for.
  logs: Request a log from every node, and read the error. Note whether it names one node or all, and whether the connection, the certificate or the permission fails.
  metrics: '`kubectl top` reads the metrics API, so start with the condition of its APIService. Then follow it to the Service and to the log of the Pod behind it.'
  drain: Run the drain as a server-side dry run. Its error names the Pod that cannot be evicted, and the reason.
