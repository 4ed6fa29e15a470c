// crictl events: streams container state changes until interrupted.

import type { ShellProgram } from '#linux/shell/index.ts';
import type { CriContainer, CriContainerState, RuntimeService } from '../../runtime/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { type UrfaveAction, UrfaveCommandError, type UrfaveContext } from '../urfave/index.ts';
import { getRuntimeService } from './connect.ts';
import { printMessage, printTemplate } from './print.ts';

const eventTypeByState: Readonly<Record<CriContainerState, string>> = {
  CONTAINER_CREATED: 'CONTAINER_CREATED_EVENT',
  CONTAINER_RUNNING: 'CONTAINER_STARTED_EVENT',
  CONTAINER_EXITED: 'CONTAINER_STOPPED_EVENT',
  CONTAINER_UNKNOWN: 'CONTAINER_STOPPED_EVENT',
};

interface ContainerEvent {
  container: CriContainer;
  type: string;
}

/** Returns an event for each container that was added, changed state or was deleted. */
function diffContainers(
  before: ReadonlyMap<string, CriContainer>,
  now: ReadonlyMap<string, CriContainer>,
): ContainerEvent[] {
  const changed = [...now.values()]
    .filter(({ id, state }) => before.get(id)?.state !== state)
    .map((container) => ({ container, type: eventTypeByState[container.state] }));
  const gone = [...before.values()]
    .filter(({ id }) => !now.has(id))
    .map((container) => ({ container, type: 'CONTAINER_DELETED_EVENT' }));
  return [...changed, ...gone];
}

function messageOf({ call }: UrfaveContext, runtime: RuntimeService, { container, type }: ContainerEvent): object {
  const sandbox = runtime.listPodSandbox({ id: container.podSandboxId })[0];
  return {
    containerId: container.id,
    containerEventType: type,
    createdAt: `${machineOf(call).now()}000000`,
    podSandboxStatus: sandbox ? runtime.podSandboxStatus(sandbox.id).status : null,
    containersStatuses: runtime
      .listContainers({ podSandboxId: container.podSandboxId })
      .map(({ id }) => runtime.containerStatus(id).status),
  };
}

export const events: UrfaveAction = function* (context): ShellProgram<void> {
  const { call, flags, args } = context;
  const format = flags.string('output');
  if (args.length > 0) return context.showHelp();
  if (!['json', 'yaml', 'go-template'].includes(format))
    throw new UrfaveCommandError(`don't support ${JSON.stringify(format)} format`);
  if (format !== 'go-template' && flags.string('template'))
    throw new UrfaveCommandError(`template can't be used with ${JSON.stringify(format)} format`);
  const listed = (): Map<string, CriContainer> =>
    new Map(
      getRuntimeService(context)
        .listContainers()
        .map((container) => [container.id, container]),
    );
  for (let before = listed(); ;) {
    yield { for: 'instant', at: machineOf(call).now() + 1_000 };
    const now = listed();
    for (const change of diffContainers(before, now)) {
      const message = messageOf(context, getRuntimeService(context), change);
      if (!printMessage(context, format, message)) printTemplate(context, message);
    }
    before = now;
  }
};
