# Static Pods, control plane components, add-ons and kubeconfigs.
down: The API server does not respond.
exits: The {name} container on {host} has exited.
exitsAtStart: "{name} logs an error at startup."
logsError: "{name} logs: {error}"
flag: "{program} has --{flag}={value}."
noFlag: "{program} has no --{flag} flag."
server: The kubeconfig of {program} names the server {server}.
listens: The API server listens on {actual}.
wrongServer: "{program} connects to {server}, but the API server is at {actual}."
validity: The API server's certificate {path} is not valid at this time.
etcdValidity: Both sides of a new connection to etcd need a valid certificate, and {program} uses {path}.
etcdExpired: The certificate {path} of {program} has expired.
serverExpired: The API server's certificate {path} has expired.
issuer: The API server presents the certificate {path}, whose issuer {program} does not trust.
untrustedServer: The CA in the kubeconfig of {program} did not sign the API server's certificate, {path}.
names: The API server's certificate {path} does not have that name.
wrongName: "{program} connects to a name that the API server's certificate does not have: {error}"
invalidToken: The API server does not accept the token in the kubeconfig of {program}.
untrustedClient: The API server verifies clients with {path}, which did not sign the certificate of {user} that {program} uses.
tokenKeys: The key in --service-account-key-file does not verify the tokens that --service-account-signing-key-file signs.
noKey: "{kind} {name} has no key for {path}."
missingKey: The program opens {path}, but {kind} {name}, which is mounted there, has no such key.
fileOnHost: "{path} exists on {host}, but not in the {program} container."
notMounted: No volume mounts {path} of {host} at that path in the {program} container.
startError: "{program} rejects its command line: {error}"
unusableFile: "{program} cannot use the file in {flags}: {error}"
rejectedFlag: "{program} rejects {flags}: {error}"
rejectedConfig: "{program} cannot use its configuration: {error}"
oldConfig: ConfigMap {name} has changed, but Pod {pod} read it at startup and has not been restarted.
addonExits: Pod {pod} exits with an error at startup.
addonDisconnected: Pod {pod} runs, but its requests to the API server fail.
scrapeFails: Pod {pod} is not ready because it rejects the certificates of the kubelets.
kubeletTls: The kubelets have self-signed certificates, which metrics-server accepts only with --kubelet-insecure-tls.
kubeletCertificates: the serving certificates of the kubelets
noDaemonSet: No DaemonSet runs {name}.
agentMissing: The DaemonSet of {name} does not exist.
noAgentPod: The DaemonSet of {name} has no Pod on node {node}.
nodeLabels: Node {node} does not have the labels {selector}.
agentSelector: "{name} runs only on nodes with {selector}, and node {node} does not have these labels."
notSigned: That CA did not sign {path}, the certificate of {owner}.
wrongCa: "{program} trusts the CA {ca} (--{flag}), which did not sign {path} (--{other} of {owner})."
etcdCertificate: "kube-apiserver connects to {servers} and rejects the certificate of etcd: {error}"
etcdAddress: kube-apiserver connects to {servers}, but etcd serves clients at {urls}.
noQuorum: etcd has no leader, because too few of its members are running.
noEtcd: kube-apiserver cannot connect to etcd at {address}.
damagedDatabase: The database in the data directory of etcd is damaged, and has to be restored from a snapshot.
noContainer: No {name} container runs on {host}.
manifestRejected: The kubelet cannot load the manifest {path}.
invalidManifest: "{path} is not a valid Pod manifest: {error}"
watches: The kubelet's static Pod path is {directory}.
wrongDirectory: The kubelet's static Pod path is {directory}, but the manifest is {path}.
noManifest: "{directory} has no manifest for {name}."
manifestMissing: The manifest of {name} is missing from {directory}.
manifestMoved: The manifest of {name} is missing from {directory}. There is one at {moved}, which the kubelet does not read.
notAdmitted: "The kubelet on {host} rejects the static Pod {pod}: {reason}"
rejected: The kubelet on {host} does not admit the static Pod {pod}.
requests: Its manifest requests {resource} {requested}.
tooLarge: The static Pod {pod} requests {resource} {requested}, which is more than {host} has.
volumeFails: The kubelet cannot mount the volume {name} from {path}.
hostPath: The volume {name} requires {path} to exist with the type {type}, and it does not.
noImage: The kubelet cannot pull the image of {name}.
image: The manifest names the image {image}.
wrongImage: The image {image} does not exist.
killed: The kernel kills {name} because it exceeds its memory limit.
limit: Its memory limit is {limit}.
lowLimit: The memory limit of {limit} is too low for {name}.
notStarted: The runtime cannot start the process of {name}.
wrongCommand: The image of {name} has no executable {command}.
probe: The {field} of {name} uses port {port}.
probePort: The {field} uses port {port}, but {name} listens on {ports}.
disconnected: "{name} starts, but its requests to the API server fail."
oldKubeconfig: "{path} has changed, but {name} reads it only at startup and has not been restarted."
container: the {name} container on {host}
controllerDisabled: The --controllers flag of kube-controller-manager disables the {controller}.
noKubeconfig: kubectl on {host} has no kubeconfig at {path}.
kubeconfig: kubectl on {host} reads the kubeconfig {path}.
noApiService: APIService {name} does not exist.
noMetricsServer: The Metrics API is not registered. metrics-server provides it, together with its APIService.
unavailable: APIService {name} is not available ({reason}).
apiServicePort: APIService {name} uses port {port}, which Service {service} does not have.
noBackend: Namespace {namespace} has no Service {service}.
backendElsewhere: APIService {name} refers to Service {service} in namespace {namespace}, but that Service is in {home}.
backendMissing: APIService {name} refers to Service {namespace}/{service}, which does not exist.
dataDirectory: The cluster's objects are missing, and etcd stores its data in {used}.
otherDatabase: The host has another database in {others}.
emptyDatabase: etcd has created an empty database in {used} instead of using the one in {others}.
unmountedDatabase: No volume is mounted at --data-dir={directory}, so etcd has created an empty database instead of using the one in {others}.
needsFlag: The TLS connection between kube-apiserver and etcd needs --{flag}, which {program} does not have.
noHostNetwork: The static Pod {pod} does not use the host network, so it does not listen on the addresses of its host.
probeFails: "The {field} of {name} fails: {problem}"
wrongProbe: The {field} sends a request that {name} does not serve.
anonymousProbes: The kubelet's probes have no credentials, and kube-apiserver rejects anonymous requests because of its {flag} setting.
noMirror: "Pod {name} does not exist. Its name is that of a static Pod on node {node}."
manifestAt: "There is a manifest for {name} at {path}."
watchesWithoutDirectory: "The kubelet has no static Pod path."
wrongDirectoryWithoutDirectory: "The kubelet has no static Pod path, so it does not read the manifest {path}."
probePortWithoutPorts: "The {field} uses port {port}, but {name} does not listen on any port."
contextEntry: The current context {context} names the {field} {name}.
undefinedEntry: Context {context} names the {field} {name}, but {path} defines only {defined}.
undefinedEntryWithoutDefined: Context {context} names the {field} {name}, but {path} defines no {field}.
duplicate: "Both {ignored} and {used} in {directory} define the static Pod {name}."
overridden: "The kubelet reads files with any extension, and runs {used} instead of {ignored}, so move one of them out of {directory}."
etcdRunning: 'The etcd container has been running since before {directory} was moved or replaced.'
earlierData: 'etcd still uses the earlier data, and not what is in {directory} now. Restart it, for example by moving its manifest out of /etc/kubernetes/manifests and back.'
alarm: 'etcd has raised the alarm NOSPACE.'
quotaExceeded: 'The etcd database has exceeded its quota, so etcd refuses writes until the alarm is cleared. Compact and defragment the database, or raise the quota, and then run `etcdctl alarm disarm`.'
etcdDatabase: 'the etcd database'
refusedRequest: 'Pod {pod} logs that the API server refuses a request: {message}'
notInstalled: 'No host has a control plane yet. `kubeadm init` creates one.'
