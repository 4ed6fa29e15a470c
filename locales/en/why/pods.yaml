# Why a Pod does not start.
assigned: Pod {name} is assigned to node {node}, but is not ready.
finalizers: 'Pod {name} is Terminating until its finalizers are removed: {finalizers}.'
readinessGate: Pod {name} is not ready because nothing has set the condition of its readiness gate {gate}.
failed: 'Pod {name} has failed on node {node} with the reason {reason}: {message}'
deadline: The Pod ran longer than its activeDeadlineSeconds, so the kubelet stopped it.
rejected: nodeName bypasses the scheduler, and the Pod does not fit on {node} ({reason}), so its kubelet rejects it.
storageLimit: The kubelet evicted the Pod because it wrote more data than its storage limit allows.
mount: Pod {name} does not start because its volume {volume} cannot be mounted.
mountFails: 'Volume {volume} cannot be mounted on {node}: {reason}'
noKey: '{object} has no key {key}.'
keys: 'Its keys are: {keys}.'
noImage: Container {container} of Pod {name} does not start because the kubelet cannot get the image {image}.
notCreated: The kubelet cannot create container {container} of Pod {name} from its configuration.
imageInvalid: '{image} is not a valid image reference.'
neverPull: imagePullPolicy is Never, and the image {image} is not present on {node}.
imageUnknown: The image {image} is not in the simulated registries. Check its name and tag.
noTag: 'The image {image} does not exist: its repository has no such tag.'
noRepository: 'The image {image} does not exist: there is no such repository or registry.'
noCredentials: The registry of {image} requires credentials, and the Pod has no imagePullSecrets.
wrongCredentials: The Pod's imagePullSecrets have no credentials that the registry of {image} accepts.
rootUser: runAsNonRoot is true, but runAsUser is 0, which is root.
rootImage: runAsNonRoot is true, but the image {image} has no numeric non-root user, and runAsUser is not set.
noProfile: 'The security context names a profile that is not installed on {node}: {message}'
secretType: The Pod's imagePullSecrets have no registry credentials for {image}. Such a Secret needs the type kubernetes.io/dockerconfigjson.
variableSource: "The variable {variable} of container {container} comes from the key {key} of {object}."
oldVariable: "Pod {pod} does not have the present value in {variable}."
recreatedSource: "{object} was recreated with other data, but Pod {pod} has the data of the earlier, immutable one."
cachedSource: The kubelet on {node} keeps its copy of an immutable object while any Pod there uses that name, so a rolling restart does not help. Stop all Pods that use {object}, for example by scaling to 0, and start new ones after they are gone.
notRestarted: "{object} has changed since container {container} started. A container reads its variables only at startup, so it gets the new {variable} only after a restart."
