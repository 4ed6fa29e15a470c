// kubeadm's client for the container runtime.

import { CobraError } from '#clients/cobra/index.ts';
import type { Json } from '#lib/json.ts';
import type { CommandCall, ShellProgram } from '#linux/shell/index.ts';
import { CriError, type ImageService } from '../../runtime/index.ts';
import { type HostContainerRuntime, machineOf } from '../commandEnvironment.ts';
import { connect } from '../crictl/connect.ts';
import { callRuntime } from '../crictl/errors.ts';
import { UrfaveCommandError } from '../urfave/index.ts';

export function connectCriRuntime(call: CommandCall, socket: string): HostContainerRuntime {
  try {
    return connect({ call }, socket, 'runtime');
  } catch (error) {
    throw error instanceof UrfaveCommandError
      ? new CobraError(`failed to create new CRI runtime service: ${error.message}`)
      : error;
  }
}

const knownSockets = ['/var/run/containerd/containerd.sock', '/var/run/crio/crio.sock', '/var/run/cri-dockerd.sock'];

/** Adds the host's only CRI endpoint to a configuration that names none. Only root can connect to the sockets. */
export function withDetectedCriSocket(call: CommandCall, given: Json = {}): Json {
  const machine = machineOf(call);
  if (given.criSocket || machine.user !== 'root') return given;
  const found = knownSockets.filter((path) => machine.files.stat(path)).map((path) => `unix://${path}`);
  if (found.length > 1)
    throw new CobraError(
      `found multiple CRI endpoints on the host. Please define which one do you wish to use by setting the 'criSocket' field in the kubeadm configuration file: ${found.join(', ')}`,
    );
  return found.length === 1 ? { ...given, criSocket: found[0] } : given;
}

/** Applies `withDetectedCriSocket` to an InitConfiguration or a JoinConfiguration. */
export const withDetectedRegistration = (call: CommandCall, given: Json = {}): Json => ({
  ...given,
  nodeRegistration: withDetectedCriSocket(call, given.nodeRegistration),
});

const attempts = 5;

/** Pulls an image with retries. Returns the last error message, or undefined on success. */
export function* pullImageWithRetries(
  call: CommandCall,
  images: ImageService,
  name: string,
): ShellProgram<string | undefined> {
  let lastError: string | undefined;
  for (let i = 0; i < attempts; i += 1) {
    const pull = images.pullImage(name);
    yield { for: 'instant', at: machineOf(call).now() + pull.durationMs };
    try {
      callRuntime(call, 'PullImage from image service failed', { image: name }, () => pull.done());
      return undefined;
    } catch (error) {
      if (!(error instanceof CriError)) throw error;
      lastError = `failed to pull image ${name}: ${error.message}`;
    }
  }
  return lastError;
}
