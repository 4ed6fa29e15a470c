// Connects ctr to containerd and looks up the containers in a namespace.

import { type HostContainerRuntime, machineOf } from '../commandEnvironment.ts';
import { type ContainerdContainer, dialRuntimeSocket, listContainerdContainers } from '../containerdClient.ts';
import { writeLogrusLine } from '../logrus.ts';
import { UrfaveCommandError, type UrfaveContext } from '../urfave/index.ts';

export const namespaceOf = ({ global }: UrfaveContext): string => global.string('namespace');

/** `errorPrefix` describes the failed operation in the error message. */
export function connect({ call, global }: UrfaveContext, errorPrefix = ''): HostContainerRuntime {
  const path = global.string('address');
  const found = dialRuntimeSocket(machineOf(call), path);
  if ('runtime' in found) return found.runtime;
  if (found.error === 'no such file or directory')
    throw new UrfaveCommandError(`cannot access socket ${path}: stat ${path}: ${found.error}`);
  const error = `connection error: desc = "transport: Error while dialing: dial unix ${path}: connect: ${found.error}": unavailable`;
  writeLogrusLine(call, 'warning', 'Failed to check deprecations', { error });
  throw new UrfaveCommandError(errorPrefix + error);
}

export const listNamespaceContainers = (context: UrfaveContext): ContainerdContainer[] =>
  listContainerdContainers(machineOf(context.call), namespaceOf(context));

/** Finds a container by its full ID; ctr does not accept ID prefixes. */
export function findContainerById(context: UrfaveContext, id: string): ContainerdContainer {
  const found = listNamespaceContainers(context).find((each) => each.id === id);
  if (!found)
    throw new UrfaveCommandError(
      `container ${JSON.stringify(id)} in namespace ${JSON.stringify(namespaceOf(context))}: not found`,
    );
  return found;
}

/** Finds a container by its full ID and requires it to be running. */
export function findTask(context: UrfaveContext, id: string): ContainerdContainer {
  const found = findContainerById(context, id);
  if (!found.isRunning) throw new UrfaveCommandError(`no running task found: task ${id} not found: not found`);
  return found;
}
