# Connections, Services and their endpoints.
pod: Pod {name}
address: the address {ip}
clientPort: the port that the client uses
clientName: the name that the client uses
clientRequest: the client's request
clientHost: where the command runs (use a Pod)
serviceType: the type of the Service
servicePorts: Service {name} has the ports {ports}.
ping: Service {name} forwards only its ports, so it never responds to ping. Test it with curl, wget or nc.
protocol: The client uses {protocol}, but port {port} of Service {name} is {offered}.
noSuchPort: The client connects to port {port}, but Service {name} has only {ports}.
nodePorts: The node ports of all Services are {ports}.
noHostListener: Nothing listens on port {port} of {host}, and it is not the node port of a Service.
loopbackListener: On {host}, a process listens on 127.0.0.1:{port}.
loopbackOnly: Port {port} of {host} is open only on the loopback address, and not on {ip}. Connect to 127.0.0.1 on that host.
bindAddress: the address on which the process listens
localPolicy: Service {name} has {field} set to Local.
endpointNodes: Its ready Pods run only on {nodes}.
noLocalEndpoint: With {field} Local, node {node} forwards only to its own Pods, and it has no Pod of Service {name}.
upstreamFails: Pod {pod} returns HTTP {status} because its own request to another server fails.
httpError: The connection works, and the application in Pod {pod} returns HTTP {status} for {path}.
unknownAddress: No Pod, Service or node has the address {ip}.
forwards: Service {name} forwards port {port} to the endpoint {endpoint}.
notNode: "{host} is not a node of the cluster."
notRoutable: The address {ip} is reachable only from Pods and nodes, not from {host}.
staleRules: The rules for Service {name} on node {node} are missing or outdated, because kube-proxy does not update them.
noEndpoints: Service {name} has no ready endpoints.
refuses: Pod {pod} refuses connections to port {port}.
noServer: The connection goes to port {port} of Pod {pod}, but no process in that Pod listens on any port.
targetPort: Service {name} forwards to port {port}, but Pod {pod} listens on {ports}.
podPort: The client connects to port {port}, but Pod {pod} listens on {ports}.
noPods: Its selector {selector} matches no running Pod in namespace {namespace}.
zeroReplicas: "{kind} {workload} would create such Pods, but it has 0 replicas."
scaledToZero: "{kind} {workload}, whose Pods Service {name} selects, is scaled to 0."
podsElsewhere: Pods with these labels run in namespace {other}.
otherNamespace: Service {name} selects Pods only in its own namespace, {namespace}, but the Pods with {selector} are in {other}.
selectsNothing: No Pod in namespace {namespace} has the labels {selector} that Service {name} selects.
podLabels: Pod {pod} has the labels {labels}.
selectorDiffers: Service {name} selects {selector}, but Pod {pod} has the labels {labels}.
portNames: The named ports of Pod {pod} are {names}.
portName: Service {name} forwards to the {protocol} port named {target}, but the named ports of Pod {pod} are {names}.
noSelector: Service {name} has no selector, and no EndpointSlice lists an address for it.
podsNotReady: None of the Pods that it selects is ready.
readyNotListed: Pod {pod} is ready and matches the selector, but no EndpointSlice of Service {name} lists it.
strayPod: The selector {selector} of Service {name} also matches Pod {pod}, which does not listen on the target port.
missingWorkload: a new workload with these labels
namedTarget: Service {name} has no endpoint for its target port {target}.
ownSlice: an EndpointSlice with the label kubernetes.io/service-name={name}
nodePortsWithoutPorts: "No Service has a node port."
servicePortsWithoutPorts: "Service {name} has no ports."
noSuchPortWithoutPorts: "The client connects to port {port}, but Service {name} has no ports."
podLabelsWithoutLabels: "Pod {pod} has no labels."
selectorDiffersWithoutLabels: "Service {name} selects {selector}, but Pod {pod} has no labels."
portNamesWithoutNames: "Pod {pod} has no named ports."
portNameWithoutNames: "Service {name} forwards to the {protocol} port named {target}, but Pod {pod} has no named ports."
noTls: 'The client uses HTTPS, but the server at {ip}:{port} offers no TLS for this request. Use http://, or a port and a hostname that have a certificate.'
pendingAddress: 'Service {name} has the type LoadBalancer, and no external IP address yet.'
noLoadBalancer: 'No load balancer controller, such as MetalLB, is running, so the address stays pending. Use the node port or the cluster IP, or install one.'
