# Why a HorizontalPodAutoscaler does not scale.
inactive: 'HorizontalPodAutoscaler {name} cannot scale: {message}'
atMaximum: HorizontalPodAutoscaler {name} works, but has reached its maxReplicas of {replicas}.
noKind: The scale target has the kind {kind} in {apiVersion}, which the API server does not serve.
noRequest: Container {container} of {object} has no {resource} request.
needsRequest: A utilization target is a percentage of the request, and container {container} of {object} has no {resource} request.
rivals: 'These HorizontalPodAutoscalers select the same Pods, so none of them scales: {names}. Keep only one. It can have several metrics.'
