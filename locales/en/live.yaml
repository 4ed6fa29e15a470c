# The Live pictures of a connection and of a tutorial step, and predictions. The keys extend those of en.yaml.
actions:
  parts:
    connection:
      label: Connection
  live:
    choose:
      label: Predict
      help: At an empty prompt, press the number of the result that you expect. Answering is optional
home:
  causes:
    lookup-drill: In the exam, you copy examples from kubernetes.io. If you are offline, open the drill and skip it at no cost.
live:
  chosen: You chose "{choice}".
  answer: The answer is "{answer}".
  noRequest: >-
    No request yet. Send one from a Pod or a host, for example with "kubectl exec POD -- wget -qO- SERVICE", to see each hop
    on its way.
  hidden: >-
    This picture would show where the fault is, so it counts as help. In a lab, it appears after your first hint.
  several: '{count} {kind}s'
  down: not running
  stillRunning: 'Pods still running: {count}'
  leader: 'leader: {node}'
  # What the API server did with the user's request.
  outcomes:
    accepted: request accepted
    authorization: authenticated, but not authorized
    admission: authorized, but rejected by admission
    invalid: authorized, but rejected
  # What a component has done. A box fits about 22 characters.
  verbs:
    create: create {what}
    delete: delete {what}
    update: update {what}
    evict: evict {what}
    start: start {what}
    stop: stop {what}
    scale: scale {what} to {count}
    scaleSeveral: scale {what}
    restart: restart {what}
    cordon: cordon {what}
    request: '{verb} {what}'
    nodeLost: mark {what} NotReady
    nodeReady: report {what} Ready
    unready: mark {what} not ready
    bind: assign {what} to {node}
    unschedulable: no suitable node
    failing: report {reason}
    ended: report {phase}
    endpoints:
      one: record {count} endpoint
      other: record {count} endpoints
    volume: bind {what}
  hops:
    pod: Pod {name}
    host: Host {name}
    address: Server {name}
    dns: DNS
    service: Service {name}
    policy: NetworkPolicy
    firewall: Firewall
    kernel: Kernel
    bridge: Bridge
    route: Route
    tunnel: Tunnel
    ingress: Ingress
    gateway: Gateway
    reply: Reply
    kubectl: 'kubectl'
    apiServer: 'API server'
    kubelet: 'kubelet'
    logFile: 'Log file'
  # What happened at a hop.
  events:
    sent: '{ip}'
    resolved: '{name} is {address}'
    noName: no address for {name}
    noNameOnHost: the host's resolver has no address for {name}
    noNameAt: '{server} has no address for {name}'
    dnsError: '{status} for {name}'
    rewritten: port {port} goes to {to}
    noEndpoints: 'no ready endpoints: refused'
    # Only in requests that an earlier build has saved.
    noLocalEndpoint: 'no endpoint on this node (policy Local): dropped'
    localPolicy: '{field} Local, no Pod on this node: dropped'
    notReady: 'its Pods are not ready: refused'
    staleEndpoint: an outdated rule sends port {port} to {to}
    staleRefused: 'kube-proxy has not updated the rules here: refused'
    noPort: 'no rule for port {port}/{protocol}: no response'
    staleRules: 'kube-proxy has written no rule here: no response'
    noPing: 'no rule matches a ping: no response'
    allowedEgress: egress allowed
    allowedIngress: ingress allowed
    deniedEgress: 'egress to {to} not allowed by {policies}: dropped'
    deniedIngress: 'ingress not allowed by {policies}: dropped'
    firewallDrop: dropped by iptables on {host}
    kernelDrop: lost because of a kernel setting on {host}
    rejected: rejected by iptables on {host}
    bridged: '{link}, same node'
    routed: '{range} via {link}'
    tunneled: VXLAN to {to}
    unroutable: no route to {ip} from outside the cluster
    accepted: port {port} is open
    echoed: replies to the ping
    refused: 'nothing listens on port {port}: refused'
    timeout: no response
    unreachable: no Pod or host has this address
    responded: returns {status}
    noResponse: no valid HTTP response
    late: no response before the client's timeout
    noTls: 'TLS handshake fails: the port does not use TLS'
    tlsVersion: 'TLS handshake fails: no common version'
    tlsName: 'TLS handshake fails: unknown server name'
    untrusted: TLS handshake fails
    badCertificate: 'TLS verification fails: {problem}'
    wrongName: certificate is not valid for {name}
    proxied: forwards {url}
    noRule: 'no rule matches {url}: {status}'
    matched: routes {url} to {name}
    proxyError: forwards {url}, then returns {status}
    plainHttp: 'plain HTTP on an HTTPS port: {status}'
    clientDenied: 'client address not allowed: {status}'
    unauthenticated: 'no valid credentials: {status}'
    tooLarge: 'request body too large: {status}'
    badRule: 'invalid configuration for {url}: {status}'
    noService: 'not found in namespace {namespace}: {status}'
    noServicePort: 'has no port {port}: {status}'
    noGrant: 'no matching ReferenceGrant in namespace {namespace}: {status}'
    emptyBackend: 'no ready endpoints: {status}'
    noBackendAddress: 'externalName does not resolve: {status}'
    noBackend: 'no endpoints for {url}: {status}'
    badBackend: 'invalid backend for {url}: {status}'
    unreached: not reached
    logRequested: 'requests the log'
    kubeletCalled: 'calls the node of the Pod'
    noKubelet: 'no connection to port {port}'
    logRead: 'in /var/log/pods'
  cordoned: 'cordoned'
  runs: 'runs {pods}'
  filtered: 'filtered out: {reason}'
  score: 'score {score}'
  onlyNode: 'the only suitable node'
