// crictl stop, rm, stopp and rmp.

import { type CommandCall, FileError } from '#linux/shell/index.ts';
import type { CriContainerStatus, RuntimeService } from '../../runtime/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { writeLogrusLine } from '../logrus.ts';
import { type UrfaveAction, UrfaveCommandError, type UrfaveContext, UrfaveExitError } from '../urfave/index.ts';
import { getRuntimeService } from './connect.ts';
import { callRuntime, forEachCollectingErrors, withErrorContext } from './errors.ts';

export const stop: UrfaveAction = function* (context) {
  const { call, flags, args } = context;
  const runtime = getRuntimeService(context);
  const all = flags.bool('all');
  if (all && args.length > 0) throw new UrfaveExitError('cannot specify CONTAINER-ID(s) when using --all', 1);
  if (!all && args.length === 0)
    throw new UrfaveExitError('you must specify at least one CONTAINER-ID or use --all', 1);

  const ids = all ? runtime.listContainers({ state: 'CONTAINER_RUNNING' }).map(({ id }) => id) : args;
  if (ids.length === 0) call.out.push('No running containers found.\n');
  for (const id of ids) {
    const at = withErrorContext(`stopping the container ${JSON.stringify(id)}`, () =>
      runtime.stopContainer(id, flags.int('timeout')),
    );
    if (at > machineOf(call).now()) yield { for: 'instant', at };
    call.out.push(`${id}\n`);
  }
};

/**
 * Returns the IDs given as arguments, or all IDs with --all. If there are none, prints a message or help and returns an
 * empty list.
 */
function resolveIdsToRemove(
  { call, flags, args, showHelp }: UrfaveContext,
  all: () => readonly { id: string }[],
  kind: string,
): readonly string[] {
  const ids = flags.bool('all') ? all().map(({ id }) => id) : args;
  if (ids.length > 0) return ids;
  if (flags.bool('all')) writeLogrusLine(call, 'info', `No ${kind}s to remove`);
  else showHelp();
  return [];
}

/** Removes a container's log file and its rotated files. */
function removeLogs(call: CommandCall, id: string, { logPath }: CriContainerStatus): void {
  const { files } = machineOf(call);
  const directory = logPath.slice(0, logPath.lastIndexOf('/'));
  const rotated = (files.names(directory) ?? [])
    .map((name) => `${directory}/${name}`)
    .filter((path) => path.startsWith(`${logPath}.`));
  for (const path of [...rotated, logPath]) {
    try {
      files.remove(path);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      writeLogrusLine(
        call,
        'error',
        `removing log file ${path} for container ${JSON.stringify(id)} failed: remove ${path}: no such file or directory`,
      );
    }
  }
}

function removeOne({ call, flags }: UrfaveContext, runtime: RuntimeService, id: string): void {
  const { status } = withErrorContext(`getting container status ${JSON.stringify(id)}`, () =>
    callRuntime(call, 'ContainerStatus from runtime service failed', { containerID: id }, () =>
      runtime.containerStatus(id),
    ),
  );
  if (status.state === 'CONTAINER_RUNNING') {
    if (!flags.bool('force'))
      throw new UrfaveCommandError(`container ${JSON.stringify(id)} is running, please stop it first`);
    runtime.stopContainer(id, 0);
    call.out.push(`${id}\n`);
  }
  runtime.removeContainer(id);
  call.out.push(`${id}\n`);
  if (!flags.bool('keep-logs')) removeLogs(call, id, status);
}

export const rm: UrfaveAction = (context) => {
  const runtime = getRuntimeService(context);
  forEachCollectingErrors(
    resolveIdsToRemove(context, () => runtime.listContainers(), 'container'),
    (id) => removeOne(context, runtime, id),
  );
};

export const stopp: UrfaveAction = (context) => {
  const { call, args } = context;
  if (args.length === 0) return context.showHelp();
  const runtime = getRuntimeService(context);
  for (const id of args) {
    runtime.stopPodSandbox(id);
    call.out.push(`Stopped sandbox ${id}\n`);
  }
};

export const rmp: UrfaveAction = (context) => {
  const { call, flags } = context;
  const runtime = getRuntimeService(context);
  const ids = resolveIdsToRemove(context, () => runtime.listPodSandbox(), 'pod');
  forEachCollectingErrors(ids, (id) => {
    const { status } = withErrorContext(`getting sandbox status of pod ${JSON.stringify(id)}`, () =>
      runtime.podSandboxStatus(id),
    );
    if (status.state === 'SANDBOX_READY') {
      if (!flags.bool('force'))
        throw new UrfaveCommandError(`pod sandbox ${JSON.stringify(id)} is running, please stop it first`);
      call.out.push(`Stopped sandbox ${id}\n`);
    }
    runtime.removePodSandbox(id);
    call.out.push(`Removed sandbox ${id}\n`);
  });
};
