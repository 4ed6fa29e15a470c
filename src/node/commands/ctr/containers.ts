// ctr containers and ctr tasks: containerd's containers, and those of them that are running.

import { toJson } from '#lib/yaml/yaml.ts';
import { buildRuntimeSpec, containerPidOf, criLabelKeys, pausePidOf } from '../../runtime/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import {
  type ContainerdContainer,
  containerStartTimeOf,
  execInRuntimeContainer,
  removeContainerOrSandbox,
  stopContainerOrSandbox,
} from '../containerdClient.ts';
import { writeLogrusLine } from '../logrus.ts';
import { type UrfaveAction, UrfaveCommandError, type UrfaveContext } from '../urfave/index.ts';
import { connect, findContainerById, findTask, listNamespaceContainers } from './connect.ts';
import { formatCtrTable } from './table.ts';

const runtimeName = 'io.containerd.runc.v2';

export const listContainers: UrfaveAction = (context) => {
  const { call, flags } = context;
  connect(context);
  const all = listNamespaceContainers(context);
  if (flags.bool('quiet')) call.out.push(all.map(({ id }) => `${id}\n`).join(''));
  else
    call.out.push(
      formatCtrTable(4, [['CONTAINER', 'IMAGE', 'RUNTIME'], ...all.map(({ id, image }) => [id, image, runtimeName])]),
    );
};

function labelsOf({ container, sandbox }: ContainerdContainer): Record<string, string> {
  const { name, namespace, uid } = (container ?? sandbox)?.pod ?? { name: '', namespace: '', uid: '' };
  return {
    'io.cri-containerd.kind': container ? 'container' : 'sandbox',
    ...(container ? { [criLabelKeys.container]: container.name } : {}),
    [criLabelKeys.pod]: name,
    [criLabelKeys.namespace]: namespace,
    [criLabelKeys.uid]: uid,
  };
}

/** Prints the fields in the order of the Go struct. */
export const containerInfo: UrfaveAction = (context) => {
  const { call, flags, args } = context;
  const [id] = args;
  if (!id) throw new UrfaveCommandError('container id must be provided: invalid argument');

  connect(context);
  const one = findContainerById(context, id);
  const { container } = one;
  const spec = container
    ? buildRuntimeSpec(container, { id: '', tag: one.image, digest: '' }, findTaskPid(context, one))
    : { ociVersion: '1.2.1', process: { args: ['/pause'], cwd: '/' }, root: { path: 'rootfs', readonly: true } };
  const at = new Date(containerStartTimeOf(one)).toISOString();
  const info = {
    ID: id,
    Labels: labelsOf(one),
    Image: one.image,
    Runtime: { Name: runtimeName, Options: { type_url: 'containerd.runc.v1.Options', value: 'SAE=' } },
    SnapshotKey: id,
    Snapshotter: 'overlayfs',
    CreatedAt: at,
    UpdatedAt: at,
    Extensions: {},
    SandboxID: container?.sandbox.id ?? '',
    Spec: spec,
  };
  call.out.push(`${toJson(flags.bool('spec') ? spec : info, false)}\n`);
};

/** Runs a function for every argument and logs each failure, then throws the first one. */
function forEachArgument({ call, args }: UrfaveContext, failureMessage: string, run: (id: string) => void): void {
  let first: UrfaveCommandError | undefined;
  for (const id of args) {
    try {
      run(id);
    } catch (error) {
      if (!(error instanceof UrfaveCommandError)) throw error;
      writeLogrusLine(call, 'error', `${failureMessage} ${JSON.stringify(id)}`, { error: error.message });
      first ??= error;
    }
  }
  if (first) throw first;
}

export const removeContainers: UrfaveAction = (context) => {
  const runtime = connect(context);
  if (context.args.length === 0)
    throw new UrfaveCommandError('must specify at least one container to delete: invalid argument');
  forEachArgument(context, 'failed to delete container', (id) => {
    const one = findContainerById(context, id);
    if (one.isRunning)
      throw new UrfaveCommandError('cannot delete a non stopped container: {running 0 0001-01-01 00:00:00 +0000 UTC}');
    removeContainerOrSandbox(runtime, one);
  });
};

function findTaskPid({ call }: UrfaveContext, { container, sandbox }: ContainerdContainer): number {
  const machine = machineOf(call);
  if (container) return containerPidOf(machine.host, machine.now(), container);
  return sandbox ? pausePidOf(machine.host, machine.now(), sandbox) : 0;
}

export const listTasks: UrfaveAction = (context) => {
  const { call, flags } = context;
  connect(context);
  const all = listNamespaceContainers(context).filter(({ isRunning }) => isRunning);
  if (flags.bool('quiet')) call.out.push(all.map(({ id }) => `${id}\n`).join(''));
  else
    call.out.push(
      formatCtrTable(
        4,
        [['TASK', 'PID', 'STATUS'], ...all.map((each) => [each.id, String(findTaskPid(context, each)), 'RUNNING'])],
        false,
      ),
    );
};

/** SIGKILL stops a process immediately; any other signal lets it shut down gracefully. */
const killSignalPattern = /^(SIG)?KILL$|^9$/i;

export const killTask: UrfaveAction = (context) => {
  const [id] = context.args;
  if (!id) throw new UrfaveCommandError('container id must be provided');
  const runtime = connect(context);
  findContainerById(context, id);
  stopContainerOrSandbox(
    runtime,
    findTask(context, id),
    killSignalPattern.test(context.flags.string('signal')) ? 0 : 3600,
  );
};

export const removeTasks: UrfaveAction = (context) => {
  const runtime = connect(context);
  forEachArgument(context, 'failed to load task from', (id) => {
    const task = findTask(context, id);
    if (!context.flags.bool('force'))
      throw new UrfaveCommandError(`task must be stopped before deletion: running: failed precondition`);
    stopContainerOrSandbox(runtime, task, 0);
  });
};

export const listProcesses: UrfaveAction = (context) => {
  const [id] = context.args;
  if (!id) throw new UrfaveCommandError('container id must be provided');
  connect(context);
  context.call.out.push(
    formatCtrTable(
      4,
      [
        ['PID', 'INFO'],
        [String(findTaskPid(context, findTask(context, id))), '-'],
      ],
      false,
    ),
  );
};

export const execInTask: UrfaveAction = function* (context) {
  const { call, flags, args } = context;
  if (!flags.isSet('exec-id')) throw new UrfaveCommandError('Required flag "exec-id" not set');

  const [id, ...command] = args;
  if (!id) throw new UrfaveCommandError('container id must be provided');

  const runtime = connect(context);
  const { container } = findTask(context, id);
  if (!container)
    throw new UrfaveCommandError(
      `OCI runtime exec failed: exec failed: unable to start container process: exec: ${JSON.stringify(command[0] ?? '')}: executable file not found in $PATH`,
    );

  yield* execInRuntimeContainer(
    call,
    runtime,
    container,
    command,
    flags.bool('tty') && call.input.terminal,
    call.input.isFile === true,
  );
};
