# Why a workload lacks ready Pods.
ready: '{object} has {ready} of {desired} Pods ready.'
rollout: 'The rollout of {object} is not complete: {ready} of {desired} new Pods are ready.'
zero: '{object} is scaled to zero replicas, so it has no Pods.'
paused: '{object} is paused, so changes to its Pod template are not rolled out.'
outdatedPod: Pod {pod} still has an earlier template. {object} waits for it to become ready and does not replace it, so it has to be deleted.
noNodes: '{object} has no node to run on.'
noneSelected: The {field} of {object} matches no node.
allTainted: Every node that {object} selects has a taint that is missing from its {field}.
cannotCreate: '{object} cannot create a Pod: {message}'
invalidPod: 'The template yields an invalid Pod: {message}'
suspended: '{object} is suspended, so it starts nothing.'
latestJob: The latest Job of {object}, {job}, has not completed.
jobFailed: '{object} has failed with the reason {reason}.'
jobIncomplete: '{object} has not completed.'
deadline: '{object} was stopped because its Pods did not complete within its activeDeadlineSeconds of {seconds}.'
lingering: Container {container} keeps running after the others have finished. A sidecar in a Job must be an init container with restartPolicy Always.
changedTemplate: The template of {object} has changed since its Job {job} was created, so only the next run will show whether it works.
revisions: "The Pods of revision {previous} of {object} are healthy, and revision {current} has a different template."
breakingChange: "The Pods fail since revision {current} changed {field} from {before} to {after}, and work without that change."
breakingChanges: "The Pods work with the template of revision {previous}, but undoing only one of the changes of revision {current} is not enough."
pastFailure: Job {job} did not complete, but the cause is gone. A new Job of {object} would complete.
