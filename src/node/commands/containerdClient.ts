// Connects a host's CLI tools to its container runtime, through a root-only socket that exists while containerd runs.

import { runRemoteSession } from '#clients/kubectl/index.ts';
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import type { ExecResponse } from '#kubernetes/client/index.ts';
import { mapValues } from '#lib/json.ts';
import { isActive } from '#linux/host/index.ts';
import { type CommandCall, readAll, readLine, type ShellProgram } from '#linux/shell/index.ts';
import {
  CriError,
  createdAt,
  criNamespace,
  isCriAvailable,
  listRuntimeContainers,
  listRuntimeSandboxes,
  type RuntimeContainer,
  type RuntimeSandbox,
} from '../runtime/index.ts';
import { type ContainerInput, type HostContainerRuntime, type HostMachine, machineOf } from './commandEnvironment.ts';
import { type UrfaveAction, UrfaveCommandError, type UrfaveContext, UrfaveExitError } from './urfave/index.ts';

export const containerdSocketPath = '/run/containerd/containerd.sock';

/**
 * The systemd units that must be active for each socket to accept connections. cri-dockerd implements CRI for Docker.
 */
const unitsBySocket: Readonly<Record<string, readonly string[]>> = {
  [containerdSocketPath]: ['containerd'],
  '/run/cri-dockerd.sock': ['cri-docker', 'docker', 'containerd'],
};

/** Connects to a runtime socket. Returns the runtime and whether it serves CRI, or the system error message. */
export function dialRuntimeSocket(
  machine: HostMachine,
  path: string,
): { runtime: HostContainerRuntime; supportsCri: boolean } | { error: string } {
  const { host, environment, hostname } = machine;
  const units = unitsBySocket[path.replace(/^\/var\/run\//, '/run/')];
  const runtime =
    host.runtime !== 'hollow' && units?.every((unit) => isActive(host, unit))
      ? environment.runtime(hostname)
      : undefined;
  if (runtime)
    return machine.user === 'root'
      ? { runtime, supportsCri: isCriAvailable(host) || units?.[0] === 'cri-docker' }
      : { error: 'permission denied' };
  return { error: machine.files.stat(path) ? 'connection refused' : 'no such file or directory' };
}

/** A containerd container. A Pod sandbox counts as one too. */
export interface ContainerdContainer {
  id: string;
  image: string;
  isRunning: boolean;
  container?: RuntimeContainer;
  sandbox?: RuntimeSandbox;
}

/** The sandbox image, as set in containerd's configuration. */
const pauseImage = 'registry.k8s.io/pause:3.10.2';

/** Lists the containers in a containerd namespace. All Kubernetes containers are in one dedicated namespace. */
export function listContainerdContainers(machine: HostMachine, namespace: string): ContainerdContainer[] {
  const host = machine.host;
  const now = machine.now();
  if (namespace !== criNamespace) return [];
  const sandboxes = listRuntimeSandboxes(host, now).map(
    (sandbox): ContainerdContainer => ({
      id: sandbox.sandbox.id,
      image: pauseImage,
      isRunning: sandbox.isReady,
      sandbox,
    }),
  );
  const containers = listRuntimeContainers(host, now).map(
    (container): ContainerdContainer => ({
      id: container.run.id,
      image: container.run.image,
      isRunning: container.state === 'CONTAINER_RUNNING',
      container,
    }),
  );
  return [...sandboxes, ...containers].sort((a, b) => (a.id < b.id ? -1 : 1));
}

/** Relays input and output for a command in a container until it exits. Returns its exit status. */
export function* relayExecSession(
  call: CommandCall,
  first: ExecResponse,
  more: (typed: Omit<ContainerInput, 'terminal'>) => ExecResponse,
): ShellProgram<number> {
  const environment = {
    stdout: (text: string) => call.out.push(text),
    stderr: (text: string) => call.err.push(text),
    now: () => machineOf(call).now(),
  };
  const program = runRemoteSession({ environment }, first, ({ stdin, session, since }) =>
    more({ input: stdin, session, since }),
  );
  for (let step = program.next(); ;) {
    yield* call.out.drain();
    if (step.done) return step.value;
    const wait = step.value;
    if (wait.for === 'input') step = program.next(yield* readAll(call.input));
    else if (wait.for === 'line' && !call.input.terminal) step = program.next((yield* readLine(call.input))?.line);
    else step = program.next(yield wait);
  }
}

/** Runs a command in a container from a host shell. `reads` specifies whether stdin is attached. */
export function* execInRuntimeContainer(
  call: CommandCall,
  runtime: HostContainerRuntime,
  { pod, name }: RuntimeContainer,
  command: readonly string[],
  terminal: boolean,
  reads: boolean,
): ShellProgram<void> {
  const run = (typed: Omit<ContainerInput, 'terminal'>): ExecResponse => {
    try {
      return runtime.exec({ podUid: pod.uid, container: name }, { command, ...typed, terminal });
    } catch (error) {
      throw error instanceof ApiError
        ? new UrfaveCommandError(error.message.replace(/^.*failed to start exec "[^"]*": /s, ''))
        : error;
    }
  };
  const status = yield* relayExecSession(call, run(terminal || reads ? {} : { input: '' }), run);
  if (status !== 0) throw new UrfaveExitError('', status);
}

export const containerStartTimeOf = ({ container, sandbox }: ContainerdContainer): number =>
  container ? createdAt(container.run) : (sandbox?.sandbox.readyAt ?? 0);

export function stopContainerOrSandbox(
  { runtime }: HostContainerRuntime,
  { id, container }: ContainerdContainer,
  timeout: number,
): void {
  if (container) runtime.stopContainer(id, timeout);
  else runtime.stopPodSandbox(id);
}

export function removeContainerOrSandbox(
  { runtime }: HostContainerRuntime,
  { id, container }: ContainerdContainer,
): void {
  if (container) runtime.removeContainer(id);
  else runtime.removePodSandbox(id);
}

/** Wraps actions so that a runtime RPC error without added context becomes the program's error. */
export const withRpcErrorHandling = (actions: Readonly<Record<string, UrfaveAction>>): Record<string, UrfaveAction> =>
  mapValues(actions, (action) => (context) => runWithRpcErrorHandling(action, context));

function* runWithRpcErrorHandling(action: UrfaveAction, context: UrfaveContext): ShellProgram<void> {
  try {
    const program = action(context);
    if (program) yield* program;
  } catch (error) {
    throw error instanceof CriError ? new UrfaveCommandError(error.message) : error;
  }
}
