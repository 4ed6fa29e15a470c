# Nodes, their systemd units, their runtime and their kernel.
parameter: The kernel parameter {name} is {value} on {host}.
parameterOff: "{host} drops the traffic of Pods because {name} is {value} instead of 1."
noModule: The kernel module br_netfilter is not loaded on {host}.
moduleMissing: The Pod network needs the kernel module br_netfilter, which {host} has not loaded.
filters: The firewall of {host} does not let the packets through.
filterRule: An iptables rule in the {chain} chain of {host} blocks the packets ({match}, {target}).
filterPolicy: The policy of the {chain} chain on {host} is DROP, and no rule accepts the packets.
filterRules: Several iptables rules on {host} block the packets.
expired: The client certificate of {program} expired at {expiry}.
invalidFile: "{program} cannot use {path}: {error}"
noFile: "{path} does not exist on {host}."
missingFile: "{setting} refers to {path}, which does not exist."
exitsAtStart: "{unit} exits with an error at every start."
sandboxMemory: A memory limit of {limit} is too low even for the container runtime, which is killed when it creates the Pod's sandbox.
reservation: The kubelet is configured to reserve more {resource} than {host} has.
flagsFails: The kubelet exits because it rejects one of its settings.
configFails: The kubelet exits because it cannot load its configuration file.
clientCAFails: The kubelet exits because it cannot load its client CA file.
kubeconfigFails: The kubelet exits because it has no usable kubeconfig.
swapFails: The kubelet exits because swap is on.
runtimeFails: The kubelet exits because it cannot use the container runtime.
swapActive: "{host} swaps to {path}."
swap: Swap is on ({path}), and the kubelet does not start with swap unless failSwapOn is false.
endpoint: The kubelet's runtime endpoint is {path}.
wrongEndpoint: The kubelet connects to {path}, but containerd listens on /run/containerd/containerd.sock.
flagIn: The flag {flag} is set in {path}.
invalidFlag: "The kubelet rejects {flag}: {error}"
cannotExecute: systemd cannot execute the program of {unit}.
execStart: The unit starts {path}.
notExecutable: "{path} on {host} is not an executable {unit} program."
noExecutable: The {unit} unit starts {path}, which does not exist on {host}.
notRunning: The {unit} service on {host} is not running ({active}).
notInstalled: "{host} has no unit file for {unit}."
masked: The {unit} service on {host} is masked, so it cannot be started.
disabled: The {unit} service on {host} is stopped. It is also disabled, so it does not start at boot.
stopped: The {unit} service on {host} is stopped.
failedEarlier: The {unit} service on {host} failed earlier and has not been restarted.
notReloaded: The unit files of {unit} have changed, but systemd still uses the old ones. It needs systemctl daemon-reload and a restart.
noCri: containerd runs on {host}, but does not serve the CRI API.
criDisabled: The configuration of containerd disables its CRI plugin.
notRestarted: "{path} has changed, but {unit} reads it only at startup and has not been restarted."
cniRejected: containerd on {host} cannot load its CNI configuration.
cniInvalid: "{path}, the first file in {directory}, is not a valid CNI configuration."
noCniConfig: containerd on {host} has loaded no CNI configuration from {directory}.
noNetworkPlugin: No Pod network add-on, such as flannel or Calico, is installed.
networkPlugin: the Pod network add-on
calicoDegraded: The Calico operator reports that Calico is degraded.
calicoRejects: "The Calico operator rejects its configuration: {message}"
calicoInstallation: Installation default
cniPresent: containerd on {host} has loaded no CNI configuration, although {path} exists.
cniUnread: containerd on {host} has not read {path}, because it does not notice a file that is moved into the directory. Restart containerd.
cniMissing: The CNI configuration is missing from {directory} on {host}. Pod {pod} writes it only when it starts.
pullFails: "{host} cannot connect to the image registry."
proxy: containerd on {host} is configured with a proxy that it cannot reach.
resolver: "{host} uses the DNS server {server}."
resolverDown: "{host} cannot resolve the name of the registry, because its DNS server {server} does not respond."
sandboxImage: containerd uses the sandbox image {image}.
noSandboxImage: The sandbox image {image} in the configuration of containerd does not exist.
noProgram: "{program} is not installed under that name on {host}."
programMissing: containerd needs {program} to start containers, and it is missing on {host}.
noSandbox: "{host} cannot create the sandbox of Pod {pod}."
noImage: "{host} cannot pull the image of Pod {pod}, although the image exists."
otherName: The kubelet runs with the node name {actual}.
wrongName: "--hostname-override makes the kubelet act as node {actual}, so nothing reports for Node {name}."
standalone: The kubelet on {host} runs without --kubeconfig, so it does not connect to the API server.
addressError: The kubelet on {host} runs, but cannot connect to the API server.
tlsError: The kubelet on {host} runs, but does not accept the certificate of the API server.
authenticationError: The kubelet on {host} runs, but the API server rejects its credentials.
authorizationError: The kubelet on {host} runs, but its requests are forbidden.
noNodeAuthorizer: Kubelets get their permissions from the Node authorizer, but --authorization-mode is {modes}.
belowThreshold: On {host}, {signal} is below the eviction threshold of {threshold}.
largeFile: The largest file is {path}.
diskFull: The disk of {host} is nearly full, and its largest file is {path}.
thresholdSet: That threshold is set in the kubelet's configuration.
threshold: The kubelet requires {threshold} for {signal}, and {host} has less.
usage: the resource usage on {host}
podLimit: The kubelet on {host} allows at most {limit} Pods.
maxPods: The kubelet limits {host} to {limit} Pods, and the node is full.
silent: Node {name} is NotReady because its kubelet has stopped posting its status.
notReady: The kubelet of Node {name} reports that the node is not ready.
condition: Node {name} has the condition {type}.
listensOn: The kubelet on {host} listens on {address}.
bindAddress: The kubelet listens only on {address}, but the API server connects to the address of {host}.
pendingRequest: The kubelet's request for a serving certificate, {name}, has not been approved.
noServingCertificate: With serverTLSBootstrap, the kubelet on {host} has no serving certificate until its request is approved.
unverifiedKubelet: "Because of --kubelet-certificate-authority, the API server verifies the kubelet's certificate on {host} and rejects it: {error}"
untrustedApiServer: The kubelet on {host} does not accept the API server's client certificate with its client CA.
noClientCertificate: The API server has no client certificate for kubelets, so the kubelet on {host} rejects its requests.
kubeletApi: Logs and exec go through the kubelet of node {node}, and the API server's requests to it fail.
badSetting: "systemd refuses the {unit} unit: {error}"
noConfigFlag: The kubelet on {host} runs without --config, so it has no staticPodPath and starts no static Pods.
nodeNotFound: 'The kubelet on {host} runs, and logs that Node {name} is not found.'
nodeDeleted: 'Node {name} no longer exists, and a kubelet registers its Node only when it starts. Restart the kubelet on {host} to add the node again, or run `kubeadm reset` there to complete its removal.'
