// The state of the Pods on a host: their sandboxes, containers and volumes.
import type { Instant } from '#lib/sim/index.ts';
import type { ContainerApiConnection } from './apiConnection.ts';
import type { ApiClientStatus } from './controlPlane.ts';
import type { RecurringLine } from './recurringLines.ts';

/** A write to a file, or its removal if `text` is undefined. */
export interface FileWrite {
  at: Instant;
  path: string;
  text?: string | undefined;
  directory?: true;
  mode?: number;
  /** The owner, if not root. */
  uid?: number;
  /** The size in bytes of a large file whose contents are not stored. */
  size?: number;
}

/** How a container exited, or will exit unless it is stopped earlier. */
interface ContainerExit {
  at: Instant;
  code: number;
  reason: string;
  message?: string;
  /** The exit comes from a prediction, and is corrected if the script's inputs turn out differently. */
  isPredicted?: true;
}

/** A child process spawned by a container's main process. */
interface ContainerChildProcess {
  /** The process title, such as `nginx: worker process`. */
  title: string;
  user?: number;
  pid: number;
}

/** The parts of the CRI ContainerConfig that cannot be derived from the Pod's names and the run. */
export interface ContainerConfig {
  /** The attempt number, counted from the runtime's containers of this name. It also names the log file. */
  attempt: number;
  annotations: Record<string, string>;
  mounts: { containerPath: string; hostPath: string; readonly?: true }[];
  resources: { cpuShares: number; cpuQuota: number; memory: number; oomScoreAdj: number };
}

/** One run of a container. `exit` can be in the future. */
export interface ContainerRun {
  id: string;
  config?: ContainerConfig;
  /**
   * Set to the container's state at the time if the user removed it from the runtime. The kubelet still remembers the
   * run.
   */
  removed?: 'running' | 'exited';
  image: string;
  imageID: string;
  argv: string[];
  env: Record<string, string>;
  /** A placeholder runs instead of the image. */
  isPlaceholder?: true;
  /** The host PID of the main process. `title` is its process title, if that differs from argv. */
  pid?: number;
  title?: string;
  /** The UID that the container runs as. Defaults to root. */
  user?: number;
  /** The ports that the program listens on. */
  ports?: number[];
  /** The host network ports that the program needed but that were already in use when it started. */
  portsInUse?: number[];
  children?: ContainerChildProcess[];
  /**
   * The response to a termination signal: the delay in milliseconds and the exit code, or `never` if the signal is
   * ignored.
   */
  stops?: { after: number; code: number } | 'never';
  startedAt: Instant;
  exit?: ContainerExit;
  /** Termination was requested; `exit` holds the time at which it completes. */
  stopping?: true;
  /** When the program will have written the files that other programs on the host are waiting for. */
  provides?: Instant;
  /** The run's writes to volumes have been copied to the Pod's record. */
  areWritesCopied?: true;
  /** Writes to the container's writable layer made by exec commands. */
  writes?: FileWrite[];
  /** The path of the log file, set when the log is first read. */
  log?: string;
  /**
   * How far the program has been simulated, and the data needed to replay it to that point. Managed by the `containers`
   * module.
   */
  past?: { until: Instant; read?: Record<string, string | null>; readAt?: Instant; renewedAt?: Instant };
  /** A signal that was or will be delivered and that the program handles itself. */
  signal?: { at: Instant; name: string };
  /** Log lines that incoming requests have produced since then. */
  pendingLogLines?: { at: Instant; text: string; stream: 'stdout' | 'stderr' }[];
  /** The history of the program's connection status with the API server, oldest first. */
  apiStatuses?: ApiClientStatus[];
  /** Set once a program that watches the API has tried to connect. */
  api?: ContainerApiConnection;
  /** The program is not configured to use the API, like CoreDNS without its kubernetes plugin. */
  ignoresApi?: true;
  recurring?: RecurringLine[];
  /** The program allocates enough memory that the kubelet has to check its eviction threshold. */
  isMemoryIntensive?: true;
  /**
   * The cluster component that the container runs. `memory` is its in-memory state and `served` the number of requests
   * received.
   */
  component?: string;
  memory?: unknown;
  /** The API error that has ended the component's latest sync. */
  refusal?: string;
  served?: number;
  /** The program makes network calls, so its behavior can depend on other workloads. */
  asksNetwork?: true;
  /** It is a script that sends requests on its own, unlike a server, which only forwards them. */
  isClientScript?: true;
  /** It is predicted to repeat requests forever, and to change nothing but logs. */
  isClientLoop?: true;
  /**
   * Files mounted with a subPath from ConfigMaps and similar volumes, keyed by container path. They keep the contents
   * they had at startup.
   */
  subPathFiles?: Record<string, string>;
  /** The outcome has been simulated only up to this time and must be reevaluated then. */
  knownUntil?: Instant;
}

export interface ProbeRecord {
  /** Consecutive successes and failures. */
  successes: number;
  failures: number;
  next: Instant;
  passed: boolean;
}

/** The state of a Pod's container across all its runs. */
export interface ContainerSlot {
  restarts: number;
  waiting: { reason: string; message?: string };
  /** The image in the Pod's spec at the last sync. */
  image?: string;
  /** The image pull in progress. */
  pull?: { from: Instant; until: Instant };
  pulled?: true;
  /** The container must run again, regardless of its restart policy. */
  mustRestart?: true;
  /** The earliest time of the next attempt. */
  retryAt?: Instant;
  /** The last restart backoff, in milliseconds. The next one is twice as long. */
  backoff?: number;
  /** The last image pull backoff, in milliseconds. */
  pullBackoff?: number;
  run?: ContainerRun;
  last?: ContainerRun;
  probes: Record<string, ProbeRecord>;
}

/** The data of a ConfigMap or Secret. */
interface ConfigVolumeData {
  data?: Record<string, string>;
  binaryData?: Record<string, string>;
}

/** The parts of the CRI PodSandboxConfig that cannot be derived from the Pod's names. */
export interface SandboxConfig {
  /** The sandbox's attempt number within the Pod. */
  attempt: number;
  labels?: Record<string, string>;
  annotations?: Record<string, string>;
  cgroupParent: string;
  /** The host namespaces that the Pod shares. */
  host?: ('network' | 'pid' | 'ipc')[];
}

/** A Pod sandbox: the IP address and other resources that its containers share. */
export interface Sandbox {
  id: string;
  readyAt: Instant;
  ip: string;
  /** The PID of the sandbox's shim. */
  pid?: number;
  config?: SandboxConfig;
  /** The contents of /etc/resolv.conf in the Pod's containers. */
  resolvConf?: string;
}

/** The host's record of a Pod. */
export interface HostPod {
  uid: string;
  namespace: string;
  name: string;
  /** The manifest's path, for static Pods. */
  manifest?: string;
  /** Set if the user created the Pod directly through the runtime. `logs` is the log directory for its containers. */
  made?: { logs: string };
  seenAt: Instant;
  /** The start time of the kubelet instance that admitted the Pod. */
  kubeletStart?: Instant;
  mount?: { failures: number; at: Instant };
  mounted?: true;
  sandbox?: Sandbox;
  /** The previous sandbox, stopped but not yet removed. */
  stopped?: Sandbox;
  /** The number of earlier sandboxes. */
  sandboxes?: number;
  containers: Record<string, ContainerSlot>;
  /** Writes to the Pod's local volumes by commands and by exited containers, keyed by volume name. */
  volumes?: Record<string, FileWrite[]>;
  /** The host paths of PersistentVolumeClaim volumes, keyed by volume name. */
  claims?: Record<string, string>;
  /** The pull state of image volumes, keyed by volume name. */
  imageVolumes?: Record<string, ContainerSlot>;
  /** The immutable ConfigMaps and Secrets that the Pod uses, as the kubelet has cached them, by resource and name. */
  immutable?: Record<string, ConfigVolumeData>;
  /**
   * The stale contents of changed ConfigMaps and Secrets, which the volumes keep until `until` or until the Pod itself
   * changes.
   */
  outdated?: { until?: Instant; pod: unknown[]; objects: Record<string, ConfigVolumeData> };
  /** The status and last transition time of each Pod condition. */
  since: Record<string, { status: string; at: Instant }>;
  /** The resources allocated to each container. `resize` explains why a requested resize has not been applied. */
  sizes?: Record<string, { requests?: Record<string, string>; limits?: Record<string, string> }>;
  resize?: { reason: string; message: string };
  stopping?: { from: Instant; until: Instant };
  /** Set if the whole Pod failed, for example because it was evicted or exceeded its deadline. */
  failed?: { reason: string; message: string };
}
