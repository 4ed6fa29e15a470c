// The CRI RuntimeService calls with which the kubelet changes sandboxes and containers. They have upstream's names but
// take host records instead of IDs and protobuf messages, so that a Pod sync does not search or convert anything.
import { getOwn } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import {
  type ContainerConfig,
  type ContainerRun,
  type ContainerSlot,
  exitContainerRun,
  type HostPod,
  type HostState,
  invalidateRunIndex,
  logPathOf,
  nextPid,
  openLog,
  removeContainerLog,
  reservedPids,
  type Sandbox,
  stopSandbox,
} from '#linux/host/index.ts';

/** The simulated result of starting a container: an error message, or the properties of its process. */
type StartOutcome = { error: string } | { process?: Partial<Omit<ContainerRun, 'id'>> };

export interface KubeletRuntimeService {
  runPodSandbox(pod: HostPod, sandbox: Omit<Sandbox, 'pid'>): void;
  /** Releases the sandbox's IP address. Its containers must have exited. */
  stopPodSandbox(pod: HostPod): void;
  /** Removes the Pod's sandboxes and containers, and with them the host's record of the Pod. */
  removePodSandbox(pod: HostPod): void;
  /**
   * Creates a container in the created state. The container that it replaces becomes the previous instance, unless the
   * slot still has one.
   */
  createContainer(slot: ContainerSlot, container: Omit<ContainerRun, 'startedAt'>): ContainerRun;
  /** Starts the newest container with this name. If the start fails, the container exits with code 128. */
  startContainer(pod: HostPod, name: string, outcome: StartOutcome): void;
  /**
   * Marks the container as stopping, then calls `predictExit` to simulate its shutdown. An earlier exit takes
   * precedence over the predicted one.
   */
  stopContainer(container: ContainerRun, predictExit: () => { at: Instant; code: number }): void;
  updateContainerResources(container: ContainerRun, resources: ContainerConfig['resources']): void;
  /** Removes the previous instance of the container with this name, and its logs. */
  removeContainer(pod: HostPod, name: string): void;
}

const startErrorExitCode = 128;

class HostRuntimeService implements KubeletRuntimeService {
  constructor(
    private readonly host: HostState,
    private readonly now: Instant,
  ) {}

  runPodSandbox(pod: HostPod, sandbox: Omit<Sandbox, 'pid'>): void {
    // A sandbox without a configuration belongs to a hollow node, which runs no shim process.
    pod.sandbox = sandbox.config ? { ...sandbox, pid: nextPid(this.host, reservedPids.sandbox) } : sandbox;
  }

  stopPodSandbox(pod: HostPod): void {
    stopSandbox(pod);
  }

  removePodSandbox(pod: HostPod): void {
    delete this.host.pods[pod.uid];
  }

  createContainer(slot: ContainerSlot, container: Omit<ContainerRun, 'startedAt'>): ContainerRun {
    if (slot.run) slot.last ??= slot.run;
    slot.run = { ...container, startedAt: 0 };
    invalidateRunIndex(this.host);
    return slot.run;
  }

  startContainer(pod: HostPod, name: string, outcome: StartOutcome): void {
    const run = getOwn(pod.containers, name)?.run;
    if (!run) return;
    // containerd opens the log before it creates the task. A container that runs gets its log when it catches up.
    if ('error' in outcome) run.log ??= logPathOf(pod, name, run.config?.attempt ?? 0);
    if (run.log) openLog(this.host, pod, name, { id: run.id, path: run.log });
    if ('error' in outcome) {
      run.exit = { at: this.now, code: startErrorExitCode, reason: 'StartError', message: outcome.error };
      return;
    }
    Object.assign(run, outcome.process, { id: run.id, startedAt: this.now });
    invalidateRunIndex(this.host);
  }

  stopContainer(container: ContainerRun, predictExit: () => { at: Instant; code: number }): void {
    container.stopping = true;
    const { at, code } = predictExit();
    exitContainerRun(container, at, code);
  }

  updateContainerResources(container: ContainerRun, resources: ContainerConfig['resources']): void {
    if (container.config) container.config = { ...container.config, resources };
  }

  removeContainer(pod: HostPod, name: string): void {
    const slot = getOwn(pod.containers, name);
    if (!slot?.last) return;
    const { id, log } = slot.last;
    if (log) removeContainerLog(this.host, pod, name, { id, path: log });
    delete slot.last;
  }
}

export const createKubeletRuntimeService = (host: HostState, now: Instant): KubeletRuntimeService =>
  new HostRuntimeService(host, now);
