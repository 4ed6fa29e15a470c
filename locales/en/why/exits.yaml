# Why a container exits.
exited: Container {container} of Pod {name} exited with code {code} ({reason}).
log: 'Its log says: {line}'
memory: Container {container} needs more memory than its limit of {limit}, so it is killed.
mountPath: A volume mount of container {container} puts a directory over a file of the image, or a file over a directory.
cannotRun: 'The command of container {container} cannot be started: {detail}'
hook: The postStart hook of container {container} fails, so the kubelet kills the container.
completes: Container {container} runs `{command}`, which finishes. Its restart policy is Always, so it needs a process that keeps running.
initRuns: Pod {name} waits for its init container {container}, which is still running.
initNeverEnds: Init container {container} does not exit. An init container must complete, unless it is a sidecar with restartPolicy Always.
noToken: Container {container} needs the API server, but no ServiceAccount token is mounted, because automountServiceAccountToken is false.
portInUse: Container {container} needs a port that another container of the Pod already uses. All containers of a Pod share one network namespace.
readOnly: Container {container} has a read-only root file system, and no writable volume is mounted where its program writes.
user: Container {container} runs as user {user}, which lacks a permission that its program needs.
variable: The program in container {container} requires the environment variable {variable}, which is not set.
notFound: 'The command of container {container} runs a program that is not in its image: {line}'
file: The program in container {container} rejects a configuration file that comes from {kind} {name}.
ownCommand: The command of container {container} itself fails with code {code}. It uses no volume, ConfigMap, Secret or connection.
