# NetworkPolicies.
selectsIngress:
  one: NetworkPolicy {names} selects {own} and does not allow ingress from {other} on port {port}/{protocol}.
  other: The NetworkPolicies {names} select {own}, and none allows ingress from {other} on port {port}/{protocol}.
selectsEgress:
  one: NetworkPolicy {names} selects {own} and does not allow egress to {other} on port {port}/{protocol}.
  other: The NetworkPolicies {names} select {own}, and none allows egress to {other} on port {port}/{protocol}.
servicePort: NetworkPolicy {name} allows the Service port {servicePort}, not the Pod port {port}.
port: NetworkPolicy {name} allows only {allowed}, but the connection goes to port {port}/{protocol}.
peers: NetworkPolicy {name} allows only "{peers}", which does not match {other}.
sameNamespace: Without a namespaceSelector, the rule of NetworkPolicy {name} matches only Pods in namespace {home}. Pod {pod} is in {namespace}.
labels: "{kind} {other} has the labels {labels}."
selector: NetworkPolicy {name} allows a {kind} with {selector}, which the labels of {kind} {other} do not match.
dns: The egress of {own} is restricted by {names}, and no rule allows DNS queries on port 53.
noRuleIngress: The ingress of {own} is restricted by {names}, and no rule allows {other} on port {port}/{protocol}.
noRuleEgress: The egress of {own} is restricted by {names}, and no rule allows {other} on port {port}/{protocol}.
labelsWithoutLabels: "{kind} {other} has no labels."
