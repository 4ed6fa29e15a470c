// The journal lines of a successful kubelet start: about a screen and a half of output, among which users search for
// errors.
import type { KlogSeverity } from '#lib/go/klog.ts';
import type { Instant } from '#lib/sim/index.ts';
import { type HostState, kubeletVersionOf } from '#linux/host/index.ts';
import { writeKubeletLogLine } from './journal.ts';
import { isStandalone } from './kubeconfig.ts';
import { kubeletBindAddressOf } from './settings.ts';

type Line = readonly [severity: KlogSeverity, place: string, text: string];

/** Logged after the configuration is loaded. */
const versionLines = (version: string): readonly Line[] => [
  ['I', 'server.go:545', `"Kubelet version" kubeletVersion="${version}"`],
  ['I', 'server.go:547', '"Golang settings" GOGC="" GOMAXPROCS="" GOTRACEBACK=""'],
  ['I', 'watchdog_linux.go:94', '"Systemd watchdog is not enabled"'],
  [
    'I',
    'watchdog_linux.go:137',
    '"Systemd watchdog is not enabled or the interval is invalid, so health checking will not be started."',
  ],
];

/** Logged after the certificates are loaded and the runtime is connected. */
const managerLines: readonly Line[] = [
  ['I', 'server.go:990', '"Client rotation is on, will bootstrap in background"'],
  ['I', 'server.go:1453', '"Using cgroup driver setting received from the CRI runtime" cgroupDriver="systemd"'],
  ['I', 'server.go:813', '"--cgroups-per-qos enabled, but --cgroup-root was not specified.  Defaulting to /"'],
  [
    'I',
    'container_manager_linux.go:276',
    '"Container manager verified user specified cgroup-root exists" cgroupRoot=[]',
  ],
  ['I', 'topology_manager.go:172', '"Creating topology manager with none policy"'],
  ['I', 'container_manager_linux.go:312', '"Creating device plugin manager"'],
  ['I', 'container_manager_linux.go:321', '"Creating Dynamic Resource Allocation (DRA) manager"'],
  ['I', 'state_mem.go:45', '"Initialized" logger="CPUManager state memory"'],
  ['I', 'kubelet.go:496', '"Attempting to sync node with API server"'],
];

/** What a kubelet without a kubeconfig logs instead, by the source location of the usual line. */
const standaloneLines: Readonly<Record<string, Line>> = {
  'server.go:990': ['I', 'server.go:690', '"Standalone mode, no API client"'],
  'kubelet.go:496': ['I', 'kubelet.go:502', '"Kubelet is running in standalone mode, will skip API server sync"'],
};
const toStandaloneLine = (line: Line): Line => standaloneLines[line[1]] ?? line;

const startedLines: readonly Line[] = [
  ['I', 'kubelet.go:408', '"Adding apiserver pod source"'],
  ['I', 'apiserver.go:41', '"Waiting for node sync before watching apiserver pods"'],
  [
    'I',
    'kuberuntime_manager.go:308',
    '"Container runtime initialized" containerRuntime="containerd" version="v2.2.0" apiVersion="v1"',
  ],
  ['I', 'server.go:1290', '"Started kubelet"'],
];

/** Logged when the kubelet starts serving. */
const servingLines = (address: string): readonly Line[] => [
  ['I', 'server.go:193', `"Starting to listen" address="${address}" port=10250`],
  ['I', 'fs_resource_analyzer.go:69', '"Starting FS ResourceAnalyzer"'],
  ['I', 'server.go:354', '"Adding debug handlers to kubelet server"'],
  ['I', 'volume_manager.go:310', '"Starting Kubelet Volume Manager"'],
  ['I', 'desired_state_of_world_populator.go:146', '"Desired state populator starts to run"'],
  ['I', 'reconciler.go:29', '"Reconciler: start to sync state"'],
  ['I', 'factory.go:222', 'Registration of the containerd container factory successfully'],
  ['I', 'factory.go:222', 'Registration of the systemd container factory successfully'],
  ['I', 'cpu_manager.go:236', '"Starting" policy="none"'],
  ['I', 'cpu_manager.go:237', '"Reconciling" reconcilePeriod="10s"'],
  ['I', 'memory_manager.go:190', '"Starting memorymanager" policy="None"'],
  ['I', 'eviction_manager.go:194', '"Eviction manager: starting control loop"'],
  ['I', 'container_log_manager.go:146', '"Initializing container log rotate workers" workers=1 monitorPeriod="10s"'],
  ['I', 'plugin_manager.go:121', '"Starting Kubelet Plugin Manager"'],
  ['I', 'kubelet_network_linux.go:53', '"Initialized iptables rules." protocol="IPv4"'],
  ['I', 'kubelet_network_linux.go:53', '"Initialized iptables rules." protocol="IPv6"'],
  ['I', 'status_manager.go:277', '"Starting to sync pod status with apiserver"'],
  ['I', 'kubelet.go:2637', '"Starting kubelet main sync loop"'],
  ['E', 'kubelet.go:2661', '"Skipping pod synchronization" err="PLEG is not healthy: pleg has yet to be successful"'],
];

const write = (host: HostState, at: Instant, lines: readonly Line[]): void => {
  for (const line of lines) writeKubeletLogLine(host, at, ...line);
};

export const logKubeletVersion = (host: HostState, at: Instant): void =>
  write(host, at, versionLines(kubeletVersionOf(host)));

export function logKubeletStarted(
  host: HostState,
  at: Instant,
  manifests: { path: string; exists: boolean } | undefined,
): void {
  write(host, at, isStandalone(host) ? managerLines.map(toStandaloneLine) : managerLines);
  if (manifests)
    writeKubeletLogLine(
      host,
      at,
      'I',
      'kubelet.go:397',
      `"Adding static pod path" path=${JSON.stringify(manifests.path)}`,
    );
  if (manifests && !manifests.exists)
    writeKubeletLogLine(
      host,
      at,
      'E',
      'file.go:111',
      `"Unable to read config path" err="path does not exist, ignoring" path=${JSON.stringify(manifests.path)}`,
    );
  write(host, at, isStandalone(host) ? startedLines.slice(2) : startedLines);
}

export const logKubeletServing = (host: HostState, at: Instant): void =>
  write(host, at, servingLines(kubeletBindAddressOf(host)));
