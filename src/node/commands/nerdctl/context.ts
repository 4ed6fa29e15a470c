// The context passed to nerdctl subcommands, and container lookup.

import type { CommandCall, ShellProgram } from '#linux/shell/index.ts';
import type { ToolOptions } from '#linux/shell/tools/options.ts';
import { type HostContainerRuntime, machineOf } from '../commandEnvironment.ts';
import { type ContainerdContainer, listContainerdContainers } from '../containerdClient.ts';
import { UrfaveCommandError } from '../urfave/index.ts';

export interface NerdctlContext {
  call: CommandCall;
  runtime: HostContainerRuntime;
  namespace: string;
  options: ToolOptions;
}

export interface NerdctlSubcommand {
  /** Option specs in the format of `readOptions`. */
  options?: readonly string[];
  /** Stops parsing options at the first positional argument. */
  inOrder?: true;
  run(context: NerdctlContext): ShellProgram<void> | void;
}

export const listNerdctlContainers = ({ call, namespace }: NerdctlContext): ContainerdContainer[] =>
  listContainerdContainers(machineOf(call), namespace);

/** Kubernetes containers are named after their Pods. */
export function nerdctlNameOf({ container, sandbox }: ContainerdContainer): string {
  const { namespace, name } = (container ?? sandbox)?.pod ?? { namespace: '', name: '' };
  return `k8s://${namespace}/${name}${container ? `/${container.name}` : ''}`;
}

/** Finds a container by name, ID or ID prefix. */
export function findNerdctlContainer(context: NerdctlContext, text: string): ContainerdContainer {
  const found = listNerdctlContainers(context).filter(
    (each) => each.id.startsWith(text) || nerdctlNameOf(each) === text,
  );
  if (found.length > 1) throw new UrfaveCommandError(`multiple IDs found with provided prefix: ${text}`);
  if (!found[0]) throw new UrfaveCommandError(`no such container: ${text}`);
  return found[0];
}
