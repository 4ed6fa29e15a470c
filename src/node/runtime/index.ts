// Simulates containerd for its clients: the kubelet, crictl, ctr and nerdctl. It reads only host state, so it works
// without an API server.
import { getOwn } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import { exitContainerRun, type HostPod, type HostState, stopSandbox } from '#linux/host/index.ts';
import { containerInfo, toContainer, toContainerStatus } from './containers.ts';
import type {
  ContainerFilter,
  CriContainerConfig,
  CriLabels,
  CriStreamTarget,
  ImageService,
  PodSandboxConfig,
  PodSandboxFilter,
  RuntimeService,
} from './cri.ts';
import { CriError } from './cri.ts';
import { createImageService, criNamespace, findImage, type ImageRegistryLookup, resolveImageNames } from './images.ts';
import {
  containerLabels,
  containerPidOf,
  findContainer,
  findSandbox,
  listRuntimeContainers,
  listRuntimeSandboxes,
  pausePidOf,
  type RuntimeContainer,
  type RuntimeSandbox,
  rpcNotFoundError,
  sandboxLabels,
} from './inventory.ts';
import { sandboxInfo, toPodSandbox, toPodSandboxStatus } from './sandboxes.ts';
import { type ContainerResourceUsage, containerStats, podSandboxStats } from './stats.ts';
import { getRuntimeStatus } from './status.ts';

export { defaultContainerCapabilities } from './capabilities.ts';
export { getActiveCniConfigPath } from './cni.ts';
export { formatUnknownServiceError, getContainerdConfig, isCriAvailable, startContainerd } from './configuration.ts';
export * from './cri.ts';
export { findTaskError } from './executables.ts';
export { renderDefaultContainerdConfig } from './formatToml.ts';
export { getRuntimeHandlerError } from './handlers.ts';
export {
  addImage,
  criNamespace,
  findImage,
  type ImageRegistryLookup,
  imageId,
  imagesIn,
  isPinned,
  normalizeImageReference,
  removeImageName,
} from './images.ts';
export {
  containerPidOf,
  createdAt,
  criLabelKeys,
  listRuntimeContainers,
  listRuntimeSandboxes,
  nanosecondsToInstant,
  pausePidOf,
  type RuntimeContainer,
  type RuntimeSandbox,
} from './inventory.ts';
export { buildRuntimeSpec } from './spec.ts';

export interface ContainerRuntimeDeps {
  host: HostState;
  now: Instant;
  registry: ImageRegistryLookup;
  /** Returns a container's current resource usage. */
  use(target: CriStreamTarget): ContainerResourceUsage | undefined;
  /**
   * Handles manually created objects: `sandbox` returns the Pod UID, `container` adds a container to it, and `start`
   * returns an error message on failure.
   */
  make: {
    sandbox(config: PodSandboxConfig): string;
    container(podUid: string, config: CriContainerConfig): void;
    start(target: CriStreamTarget): string | undefined;
  };
  /** Called after a change to a Pod that its kubelet must notice. */
  changed(pod: HostPod): void;
}

const sigkillExitCode = 137;

const matches = (labels: CriLabels, selector: CriLabels | undefined): boolean =>
  Object.entries(selector ?? {}).every(([name, value]) => getOwn(labels, name) === value);

class Containerd implements RuntimeService {
  constructor(private readonly deps: ContainerRuntimeDeps) {}

  version(): ReturnType<RuntimeService['version']> {
    const [runtimeName = '', version = ''] = this.deps.host.facts.containerRuntimeVersion.split('://');
    return {
      version: '0.1.0',
      runtimeName,
      runtimeVersion: version.startsWith('v') ? version : `v${version}`,
      runtimeApiVersion: 'v1',
    };
  }

  status(): ReturnType<RuntimeService['status']> {
    return getRuntimeStatus(this.deps.host, this.deps.now);
  }

  runtimeConfig(): ReturnType<RuntimeService['runtimeConfig']> {
    return { linux: { cgroupDriver: 'SYSTEMD' } };
  }

  listPodSandbox(filter: PodSandboxFilter = {}): ReturnType<RuntimeService['listPodSandbox']> {
    return this.sandboxes(filter).map(toPodSandbox);
  }

  podSandboxStatus(id: string): ReturnType<RuntimeService['podSandboxStatus']> {
    const { host, now } = this.deps;
    const stored = this.sandbox(id, 'an error occurred when try to find sandbox');
    return { status: toPodSandboxStatus(stored), info: sandboxInfo(stored, pausePidOf(host, now, stored)) };
  }

  runPodSandbox(config: PodSandboxConfig): string {
    const { host, make, changed } = this.deps;
    const pod = host.pods[make.sandbox(config)] as HostPod;
    changed(pod);
    return pod.sandbox?.id ?? '';
  }

  createContainer(podSandboxId: string, config: CriContainerConfig): string {
    const { host, make } = this.deps;
    const { pod } = this.sandbox(podSandboxId, `failed to find sandbox id ${JSON.stringify(podSandboxId)}`);
    const { image } = config.image;
    if (!findImage(host.images, image)) throw rpcNotFoundError(`failed to resolve image ${JSON.stringify(image)}`);
    make.container(pod.uid, config);
    return getOwn(pod.containers, config.metadata.name)?.run?.id ?? '';
  }

  startContainer(id: string): void {
    const stored = this.container(id, `an error occurred when try to find container ${JSON.stringify(id)}`);
    if (stored.state !== 'CONTAINER_CREATED')
      throw new CriError(
        'Unknown',
        `failed to set starting state for container ${JSON.stringify(stored.run.id)}: container is in ${stored.state} state`,
      );
    const errorMessage = this.deps.make.start(targetOf(stored));
    if (errorMessage) throw new CriError('Unknown', errorMessage);
  }

  stopPodSandbox(id: string): void {
    const stored = findSandbox(this.deps.host, this.deps.now, id);
    if (!stored?.isReady) return;
    for (const container of this.containers({ podSandboxId: stored.sandbox.id }))
      exitContainerRun(container.run, this.deps.now, sigkillExitCode);
    stopSandbox(stored.pod);
    this.deps.changed(stored.pod);
  }

  removePodSandbox(id: string): void {
    const stored = findSandbox(this.deps.host, this.deps.now, id);
    if (!stored) return;
    for (const { run, state } of this.containers({ podSandboxId: stored.sandbox.id })) {
      exitContainerRun(run, this.deps.now, sigkillExitCode);
      run.removed = state === 'CONTAINER_RUNNING' ? 'running' : 'exited';
    }
    delete stored.pod[stored.isReady ? 'sandbox' : 'stopped'];
    this.deps.changed(stored.pod);
  }

  listContainers(filter: ContainerFilter = {}): ReturnType<RuntimeService['listContainers']> {
    return this.containers(filter).map((stored) => toContainer(stored, resolveImageNames(this.deps.host, stored.run)));
  }

  containerStatus(id: string): ReturnType<RuntimeService['containerStatus']> {
    const { host, now } = this.deps;
    const stored = this.container(id, `an error occurred when try to find container ${JSON.stringify(id)}`);
    const image = resolveImageNames(host, stored.run);
    return {
      status: toContainerStatus(stored, image),
      info: containerInfo(stored, image, containerPidOf(host, now, stored)),
    };
  }

  /** With a timeout of zero, the container is killed immediately. */
  stopContainer(id: string, timeout: number): Instant {
    const { host, now, changed } = this.deps;
    const stored = findContainer(host, now, id);
    if (stored?.state !== 'CONTAINER_RUNNING') return now;

    const limit = timeout * 1000;
    const { stops = { after: 0, code: 143 } } = stored.run;
    const isKilled = limit <= 0 || stops === 'never' || stops.after > limit;
    const at = now + (isKilled ? limit : stops.after);
    exitContainerRun(stored.run, at, isKilled ? sigkillExitCode : stops.code);
    changed(stored.pod);
    return at;
  }

  removeContainer(id: string): void {
    const { host, now, changed } = this.deps;
    const stored = findContainer(host, now, id);
    if (!stored) return;
    const isRunning = stored.state === 'CONTAINER_RUNNING';
    if (isRunning) exitContainerRun(stored.run, now, sigkillExitCode);
    // If the kubelet has not yet observed the exit, it treats the container as running until its removal.
    stored.run.removed = isRunning || !stored.run.areWritesCopied ? 'running' : 'exited';
    changed(stored.pod);
  }

  updateContainerResources(id: string, resources: Parameters<RuntimeService['updateContainerResources']>[1]): void {
    const { run } = this.container(id, 'failed to find container');
    if (run.config) run.config.resources = { ...run.config.resources, ...resources };
  }

  reopenContainerLog(id: string): void {
    this.running(
      this.container(id, `an error occurred when try to find container ${JSON.stringify(id)}`),
      'container is not running',
    );
  }

  exec(id: string): CriStreamTarget {
    return this.running(this.container(id, `failed to find container ${JSON.stringify(id)} in store`));
  }

  attach(id: string): CriStreamTarget {
    return this.running(this.container(id, 'failed to find container in store'));
  }

  portForward(id: string): CriStreamTarget {
    const { pod, isReady } = this.sandbox(id, `failed to find sandbox ${JSON.stringify(id)}`);
    if (!isReady) throw new CriError('Unknown', 'sandbox container is not running');
    return { podUid: pod.uid, container: '' };
  }

  listContainerStats(filter: ContainerFilter = {}): ReturnType<RuntimeService['listContainerStats']> {
    return this.used(this.containers(filter)).map(({ stored, use }) => containerStats(stored, use, this.deps.now));
  }

  listPodSandboxStats(filter: PodSandboxFilter = {}): ReturnType<RuntimeService['listPodSandboxStats']> {
    return this.sandboxes({ state: 'SANDBOX_READY', ...filter }).map((stored) =>
      podSandboxStats(stored, this.used(this.containers({ podSandboxId: stored.sandbox.id })), this.deps.now),
    );
  }

  private used(containers: readonly RuntimeContainer[]): { stored: RuntimeContainer; use: ContainerResourceUsage }[] {
    return containers.map((stored) => ({
      stored,
      use: (stored.state === 'CONTAINER_RUNNING' ? this.deps.use(targetOf(stored)) : undefined) ?? {
        cpu: 0,
        memory: 0,
      },
    }));
  }

  private container(id: string, errorMessage: string): RuntimeContainer {
    const found = findContainer(this.deps.host, this.deps.now, id);
    if (!found) throw rpcNotFoundError(errorMessage);
    return found;
  }

  private sandbox(id: string, errorMessage: string): RuntimeSandbox {
    const found = findSandbox(this.deps.host, this.deps.now, id);
    if (!found) throw rpcNotFoundError(errorMessage);
    return found;
  }

  private running(stored: RuntimeContainer, errorMessage = `container is in ${stored.state} state`): CriStreamTarget {
    if (stored.state !== 'CONTAINER_RUNNING') throw new CriError('Unknown', errorMessage);
    return targetOf(stored);
  }

  private containers({ id, state, podSandboxId, labelSelector }: ContainerFilter): RuntimeContainer[] {
    const { host, now } = this.deps;
    const one = id && (findContainer(host, now, id)?.run.id ?? id);
    const pod = podSandboxId && (findSandbox(host, now, podSandboxId)?.sandbox.id ?? podSandboxId);
    return listRuntimeContainers(host, now).filter(
      (stored) =>
        (!one || stored.run.id === one) &&
        (!pod || stored.sandbox.id === pod) &&
        (!state || stored.state === state) &&
        matches(containerLabels(stored), labelSelector),
    );
  }

  private sandboxes({ id, state, labelSelector }: PodSandboxFilter): RuntimeSandbox[] {
    const { host, now } = this.deps;
    const one = id && (findSandbox(host, now, id)?.sandbox.id ?? id);
    return listRuntimeSandboxes(host, now).filter(
      (stored) =>
        (!one || stored.sandbox.id === one) &&
        (!state || stored.isReady === (state === 'SANDBOX_READY')) &&
        matches(sandboxLabels(stored), labelSelector),
    );
  }
}

const targetOf = ({ pod, name }: RuntimeContainer): CriStreamTarget => ({ podUid: pod.uid, container: name });

export interface ContainerRuntimeServices {
  runtime: RuntimeService;
  images: ImageService;
  /** Returns the image service for any containerd namespace. */
  imagesOf(namespace: string): ImageService;
}

export function createContainerRuntime(deps: ContainerRuntimeDeps): ContainerRuntimeServices {
  const { host, now, registry } = deps;
  const imagesOf = (namespace: string): ImageService => createImageService(host, now, registry, namespace);
  return { runtime: new Containerd(deps), images: imagesOf(criNamespace), imagesOf };
}
