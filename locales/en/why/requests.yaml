# Why a request of a command fails.
command: the command or its manifest
prints: 'The command prints: {line}'
exists: '{kind} {name} already exists, so it cannot be created again. Edit it, choose another name, or delete it first.'
invalid: '{kind} {name} is invalid: {message}'
immutable: The field {field} of an existing {kind} cannot be changed. Undo the change, or delete {kind} {name} and create it again.
unknownField: The kind {kind} has no field {field}. Check its spelling and its indentation.
noContainer: 'Pod {name} has no container {container}. Its containers are: {containers}.'
completed: The Pod has completed, so it has no running container to enter. `kubectl logs` still shows its output.
noPrevious: The container of Pod {name} has never restarted, so it has no previous log. Leave out `--previous`.
noProgram: The container of Pod {name} has no program {program}.
twoBudgets: 'More than one PodDisruptionBudget selects Pod {name}, so it cannot be evicted: {budgets}.'
budget: Pod {name} cannot be evicted because {budget} allows no disruption.
noDisruptions: '{budget} requires {desired} healthy Pods and has {healthy}, so none can be evicted.'
noKind: The API server does not serve the kind {kind} in {version}. Either the apiVersion or the kind is wrong, or its CustomResourceDefinition is not installed.
noType: The API server has no resource type {type}.
noFile: There is no file {path}. Check its name, and the directory that you are in.
addNamespace: To refer to that one, pass `-n {namespace}`.
help: The help of the command shows its usage, flags and examples.
rejected: '{program} itself rejects the command: {line}'
fails: '{program} fails, and the command prints: {line}'
noKustomization: 'The directory {path} has no kustomization.yaml. Kustomize needs one in every directory that it builds or that `resources` lists.'
noResource: 'A kustomization lists {path}, which does not exist. Its paths are relative to its own directory.'
patchOmitsNamespace: 'A patch names {kind} {name} without a namespace, and no resource matches it. If the target has metadata.namespace, the patch needs it too. The apiVersion, kind and name must also match.'
patchTarget: 'A patch names {kind} {name} in namespace {namespace}, and no resource matches it. The apiVersion, kind, name and namespace must all match.'
conflictingVariable: etcdctl rejects a flag if the environment variable for the same setting is also set. Run `unset {name}`, or omit the flag.
masterTaint: 'kubeadm no longer sets the taint node-role.kubernetes.io/master. Use node-role.kubernetes.io/control-plane instead.'
gatewayProfile: 'Install the Gateway API and a controller, or replace the sandbox with a cluster that has both. Outside the app, run `cka-lab cluster new --profile gw`.'
preflight: 'kubeadm stops because these preflight checks fail: {checks}.'
host: 'the host {host}'
