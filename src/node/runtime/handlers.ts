// Resolves RuntimeClass handlers to the OCI runtimes that containerd can use for a sandbox.
import type { HostState } from '#linux/host/index.ts';
import { defaultRuntimeType, getContainerdConfig } from './configuration.ts';

/** Returns containerd's error if the handler cannot run a sandbox, or undefined if it can. */
export function getRuntimeHandlerError(host: HostState, handler: string, sandbox: string): string | undefined {
  const type = getContainerdConfig(host).runtimes.get(handler);
  if (type === undefined)
    return `unable to get OCI runtime for sandbox ${JSON.stringify(sandbox)}: no runtime for ${JSON.stringify(handler)} is configured`;
  if (type === defaultRuntimeType) return undefined;
  const shim = `containerd-shim-${type.split('.').slice(-2).join('-')}`;
  return `failed to start sandbox ${JSON.stringify(sandbox)}: failed to create containerd task: failed to start shim: failed to resolve runtime path: runtime ${JSON.stringify(type)} binary not installed ${JSON.stringify(shim)}: file does not exist`;
}
