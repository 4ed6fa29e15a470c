# Why the API server refuses an object.
quota: ResourceQuota {name} limits {resources} in this namespace.
exceeded: ResourceQuota {name} allows {limited}, of which {used} is used, and the new object needs {requested}.
unspecified: ResourceQuota {name} requires every container to set {resources}, and the Pod does not.
limitRange: LimitRange {name} applies to {resource} in this namespace.
outOfRange: 'The resources are outside of LimitRange {name}: {message}.'
defaultLimit: "LimitRange {name} adds a default {resource} limit of {limit}, which is below the container's request of {request}."
enforces: Namespace {namespace} enforces the Pod Security level {level}.
podSecurity: 'The Pod violates the Pod Security level {level} of namespace {namespace}: {violations}.'
webhook: The request has to pass the admission webhook {name}.
denied: 'The admission webhook {name} denies the request: {message}'
policy: 'ValidatingAdmissionPolicy {name} denies the request: {message}'
