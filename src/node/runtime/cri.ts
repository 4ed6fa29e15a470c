// The Container Runtime Interface (k8s.io/cri-api, runtime/v1). Messages keep the protobuf field order and follow its
// JSON mapping, so 64-bit integers are strings.

/** Nanoseconds since the Unix epoch. */
export type Nanoseconds = string;
export type CriLabels = Readonly<Record<string, string>>;

export interface PodSandboxMetadata {
  name: string;
  uid: string;
  namespace: string;
  attempt: number;
}

export type PodSandboxState = 'SANDBOX_READY' | 'SANDBOX_NOTREADY';

export interface PodSandbox {
  id: string;
  metadata: PodSandboxMetadata;
  state: PodSandboxState;
  createdAt: Nanoseconds;
  labels: CriLabels;
  annotations: CriLabels;
  runtimeHandler: string;
}

export type NamespaceMode = 'POD' | 'CONTAINER' | 'NODE';

export interface PodSandboxStatus extends Omit<PodSandbox, 'labels' | 'annotations' | 'runtimeHandler'> {
  network: { ip: string; additionalIps: { ip: string }[] };
  linux: {
    namespaces: {
      options: {
        network: NamespaceMode;
        pid: NamespaceMode;
        ipc: NamespaceMode;
        targetId: string;
        usernsOptions: null;
      };
    };
  };
  labels: CriLabels;
  annotations: CriLabels;
  runtimeHandler: string;
}

export interface ImageSpec {
  image: string;
  annotations: CriLabels;
  userSpecifiedImage: string;
  runtimeHandler: string;
  imageRef: string;
}

export interface ContainerMetadata {
  name: string;
  attempt: number;
}

export type CriContainerState = 'CONTAINER_CREATED' | 'CONTAINER_RUNNING' | 'CONTAINER_EXITED' | 'CONTAINER_UNKNOWN';

export interface CriContainer {
  id: string;
  podSandboxId: string;
  metadata: ContainerMetadata;
  image: ImageSpec;
  imageRef: string;
  state: CriContainerState;
  createdAt: Nanoseconds;
  labels: CriLabels;
  annotations: CriLabels;
  imageId: string;
}

export interface CriMount {
  containerPath: string;
  hostPath: string;
  readonly: boolean;
  selinuxRelabel: boolean;
  propagation: 'PROPAGATION_PRIVATE' | 'PROPAGATION_HOST_TO_CONTAINER' | 'PROPAGATION_BIDIRECTIONAL';
  uidMappings: never[];
  gidMappings: never[];
  recursiveReadOnly: boolean;
  image: null;
  imageSubPath: string;
}

export interface LinuxContainerResources {
  cpuPeriod: string;
  cpuQuota: string;
  cpuShares: string;
  memoryLimitInBytes: string;
  oomScoreAdj: string;
  cpusetCpus: string;
  cpusetMems: string;
  hugepageLimits: never[];
  unified: CriLabels;
  memorySwapLimitInBytes: string;
}

export interface CriContainerStatus {
  id: string;
  metadata: ContainerMetadata;
  state: CriContainerState;
  createdAt: Nanoseconds;
  startedAt: Nanoseconds;
  finishedAt: Nanoseconds;
  exitCode: number;
  image: ImageSpec;
  imageRef: string;
  reason: string;
  message: string;
  labels: CriLabels;
  annotations: CriLabels;
  mounts: CriMount[];
  logPath: string;
  resources: { linux: LinuxContainerResources; windows: null };
  imageId: string;
  user: { linux: { uid: string; gid: string; supplementalGroups: string[] } };
  stopSignal: string;
}

export interface CriImage {
  id: string;
  repoTags: string[];
  repoDigests: string[];
  size: string;
  uid: null;
  username: string;
  spec: null;
  pinned: boolean;
}

export interface RuntimeCondition {
  type: string;
  status: boolean;
  reason: string;
  message: string;
}

interface UInt64Value {
  value: string;
}

export interface FilesystemUsage {
  timestamp: Nanoseconds;
  fsId: { mountpoint: string };
  usedBytes: UInt64Value;
  inodesUsed: UInt64Value;
}

export interface CpuUsage {
  timestamp: Nanoseconds;
  usageCoreNanoSeconds: UInt64Value;
  usageNanoCores: UInt64Value;
  psi: null;
}

export interface MemoryUsage {
  timestamp: Nanoseconds;
  workingSetBytes: UInt64Value;
  availableBytes: UInt64Value;
  usageBytes: UInt64Value;
  rssBytes: UInt64Value;
  pageFaults: UInt64Value;
  majorPageFaults: UInt64Value;
  psi: null;
}

export interface ContainerStats {
  attributes: { id: string; metadata: ContainerMetadata; labels: CriLabels; annotations: CriLabels };
  cpu: CpuUsage;
  memory: MemoryUsage;
  writableLayer: FilesystemUsage;
  swap: { timestamp: Nanoseconds; swapAvailableBytes: UInt64Value; swapUsageBytes: UInt64Value };
  io: null;
}

export interface PodSandboxStats {
  attributes: { id: string; metadata: PodSandboxMetadata; labels: CriLabels; annotations: CriLabels };
  linux: {
    cpu: CpuUsage;
    memory: MemoryUsage;
    network: null;
    process: { timestamp: Nanoseconds; processCount: UInt64Value };
    containers: ContainerStats[];
    io: null;
  };
  windows: null;
}

/** The format of user-written configuration files, which use the protobuf field names. */
export interface PodSandboxConfig {
  metadata: { name: string; namespace: string; uid?: string; attempt?: number };
  labels?: CriLabels;
  annotations?: CriLabels;
}

export interface CriContainerConfig {
  metadata: { name: string; attempt?: number };
  image: { image: string };
  command?: string[];
  args?: string[];
  envs?: { key: string; value: string }[];
}

export interface ContainerFilter {
  id?: string | undefined;
  state?: CriContainerState | undefined;
  podSandboxId?: string | undefined;
  labelSelector?: CriLabels | undefined;
}

export interface PodSandboxFilter {
  id?: string | undefined;
  state?: PodSandboxState | undefined;
  labelSelector?: CriLabels | undefined;
}

/** Extra runtime-specific details in a verbose response. */
export type CriVerboseInfo = Readonly<Record<string, unknown>>;

export interface CriVerboseStatus<Status> {
  status: Status;
  info: CriVerboseInfo;
}

export interface AuthConfig {
  username: string;
  password: string;
}

/** An image pull that the caller must wait for. */
export interface PendingImagePull {
  imageRef: string;
  /** The duration of the pull, in milliseconds. */
  durationMs: number;
  /** Call when the duration has passed: stores the image, or throws if the pull failed. */
  done(): void;
}

export interface RuntimeService {
  version(): { version: string; runtimeName: string; runtimeVersion: string; runtimeApiVersion: string };
  status(): {
    status: { conditions: RuntimeCondition[] };
    info: CriVerboseInfo;
    runtimeHandlers: unknown[];
    features: unknown;
  };
  runtimeConfig(): { linux: { cgroupDriver: 'SYSTEMD' | 'CGROUPFS' } };
  listPodSandbox(filter?: PodSandboxFilter): PodSandbox[];
  podSandboxStatus(id: string): CriVerboseStatus<PodSandboxStatus>;
  runPodSandbox(config: PodSandboxConfig): string;
  stopPodSandbox(id: string): void;
  removePodSandbox(id: string): void;
  listContainers(filter?: ContainerFilter): CriContainer[];
  containerStatus(id: string): CriVerboseStatus<CriContainerStatus>;
  createContainer(podSandboxId: string, config: CriContainerConfig): string;
  startContainer(id: string): void;
  /** Returns the time at which the container exits. */
  stopContainer(id: string, timeout: number): number;
  removeContainer(id: string): void;
  updateContainerResources(
    id: string,
    resources: Partial<Record<'cpuQuota' | 'cpuShares' | 'memory' | 'oomScoreAdj', number>>,
  ): void;
  reopenContainerLog(id: string): void;
  /** Returns the target in which to run a command. The container must be running. */
  exec(id: string): CriStreamTarget;
  attach(id: string): CriStreamTarget;
  portForward(podSandboxId: string): CriStreamTarget;
  listContainerStats(filter?: ContainerFilter): ContainerStats[];
  listPodSandboxStats(filter?: PodSandboxFilter): PodSandboxStats[];
}

/** The container that the runtime's streaming server connects to. */
export interface CriStreamTarget {
  podUid: string;
  container: string;
}

export interface ImageService {
  listImages(): CriImage[];
  /** `image` is undefined if there is no such image. */
  imageStatus(image: string): { image?: CriImage; info: CriVerboseInfo };
  pullImage(image: string, auth?: AuthConfig): PendingImagePull;
  removeImage(image: string): void;
  imageFsInfo(): { imageFilesystems: FilesystemUsage[]; containerFilesystems: FilesystemUsage[] };
}

/** A failed CRI call, with the message in gRPC's format. */
export class CriError extends Error {
  constructor(
    readonly code: 'NotFound' | 'Unknown' | 'Unavailable' | 'Unimplemented' | 'InvalidArgument',
    readonly desc: string,
  ) {
    super(`rpc error: code = ${code} desc = ${desc}`);
  }
}
