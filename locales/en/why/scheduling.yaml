# Why a Pod is not scheduled.
gated: 'Pod {name} is not scheduled until its scheduling gates are removed: {value}.'
noScheduler: Pod {name} waits for the scheduler {value}, and no scheduler with this name runs.
unseen: Pod {name} is Pending, and no scheduler has examined it.
noNode: Pod {name} is Pending because the scheduler rejects every node.
claim: Pod {name} is Pending because it cannot use its PVC {claim} yet.
cordoned: Node {node} is cordoned.
tainted: Node {node} has the taint {taint}.
untolerated: The Pod does not tolerate the taint {taint} of node {node}.
otherToleration: The Pod's toleration {toleration} does not match the taint {taint} of node {node}.
noLabels: No node has labels that match {selector}.
selector: The Pod's {field} requires {selector}, which matches no node.
nodeLabels: the labels of a node
hostPort: The Pod needs the host port {ports}, which Pod {pod} already uses on node {node}.
full: Node {node} already runs its maximum of {allocatable} Pods.
free: On node {node}, {free} of {allocatable} {resource} is not yet requested.
request: The Pod requests {requested} of {resource}, but node {node} has only {free} left.
reserved: The kubelet of {node} reserves so much {resource} that only {free} is left, and the Pod requests {requested}.
volumeElsewhere: The volume for PVC {claim} is accessible only from {nodes}, where the Pod's node selection does not let it run.
volumeNowhere: The node affinity of the volume for PVC {claim} matches no node.
repelled: The required anti-affinity of another Pod keeps this Pod off node {node}.
antiAffinity: The Pod's required anti-affinity excludes {node}, because a matching Pod already runs in its topology domain.
affinity: The Pod's required Pod affinity excludes {node}, because no matching Pod runs in its topology domain, or it lacks the topologyKey label.
topologyKey: Node {node} lacks the label that the Pod's topology spread constraint names as its topologyKey.
spread: One more Pod on node {node} would exceed the maxSkew of the Pod's topology spread constraint.
exclusiveClaim: The Pod's PVC has the access mode ReadWriteOncePod, and another Pod already uses it.
