# Why a request is forbidden.
denied: '{user} is not allowed to {verb} {resource} at the cluster scope.'
deniedIn: '{user} is not allowed to {verb} {resource} in namespace {namespace}.'
grantsOnly: '{binding} grants its role only to {subjects}.'
subject: The subject of {binding} is {subjects}, but the request comes from {user}.
onlyIn: '{binding} applies only in namespace {namespace}.'
otherNamespace: '{binding} is in namespace {namespace}, but the request is for namespace {wanted}.'
clusterScope: '{binding} applies only in namespace {namespace}, but a request at the cluster scope needs a ClusterRoleBinding.'
grants: '{binding} grants {role}, in which no rule allows this request.'
noRule: '{role} has no rule for {resource}.'
namedOnly: The rule of {role} allows only the objects named {listed}. This request needs a rule without resourceNames.
ruleField: The rule of {role} has the {field} {listed}, but the request needs {wanted}.
refersTo: '{binding} refers to {kind} {name}.'
roleKind: '{binding} refers to a {kind} named {name}, but {name} is a {other}.'
unbound: '{role} would allow the request, but no binding grants it to {user}.'
notAggregated: '{role} would allow the request, but {aggregated} aggregates only roles with the labels {selector}.'
noBinding: No binding grants {user} a role that allows it to {verb} {resource}.
newBinding: a new {kind}
otherSubject: No binding gives this permission to {user}. {binding} would allow the request, but only for {subjects}.
caller: the identity that sends the request
