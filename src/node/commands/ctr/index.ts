// ctr: containerd's native client. Kubernetes containers are in the namespace k8s.io.

import { seededUuid } from '#lib/sim/index.ts';
import type { ShellCommand } from '#linux/shell/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { withRpcErrorHandling } from '../containerdClient.ts';
import {
  runUrfaveApp,
  type UrfaveAction,
  type UrfaveApp,
  type UrfaveAppSpec,
  UrfaveCommandError,
  type UrfaveContext,
} from '../urfave/index.ts';
import { exportImages, importImages } from './archives.ts';
import spec from './commands.json' with { type: 'json' };
import { connect } from './connect.ts';
import {
  containerInfo,
  execInTask,
  killTask,
  listContainers,
  listProcesses,
  listTasks,
  removeContainers,
  removeTasks,
} from './containers.ts';
import { checkImages, listImages, pullImage, removeImages, tagImage } from './images.ts';
import { formatCtrTable } from './table.ts';

const revision = '1c4457e00facac03ce1d75f7b6777a7a851e5c41';
const serverUuidOf = ({ call }: UrfaveContext): string =>
  seededUuid(machineOf(call).host.facts.machineID, 'containerd');

const version: UrfaveAction = (context) => {
  const { call, args } = context;
  if (args.length > 0) throw new UrfaveCommandError(`extra arguments: &[${args.join(' ')}]`);
  const own = `  Version:  ${spec.version}\n  Revision: ${revision}\n`;
  call.out.push(`Client:\n${own}  Go version: go1.26.11\n\n`);
  const { runtimeVersion } = connect(context).runtime.version();
  call.out.push(`Server:\n${own.replace(spec.version, runtimeVersion)}  UUID: ${serverUuidOf(context)}\n`);
};

const info: UrfaveAction = (context) => {
  connect(context);
  context.call.out.push(
    `${JSON.stringify({ server: { uuid: serverUuidOf(context), pid: 0, pidns: 4026531836 } }, null, 4)}\n`,
  );
};

const namespaces = ({ call }: UrfaveContext): string[] =>
  ['k8s.io', ...Object.keys(machineOf(call).host.namespaces ?? {})].sort();

const listNamespaces: UrfaveAction = (context) => {
  const { call, flags } = context;
  connect(context);
  const names = namespaces(context);
  call.out.push(
    flags.bool('quiet')
      ? names.map((name) => `${name}\n`).join('')
      : formatCtrTable(1, [['NAME', 'LABELS'], ...names.map((name) => [name, ''])]),
  );
};

const createNamespace: UrfaveAction = (context) => {
  const [name] = context.args;
  if (!name) throw new UrfaveCommandError('please specify a namespace');
  connect(context);
  if (namespaces(context).includes(name))
    throw new UrfaveCommandError(`namespace ${JSON.stringify(name)}: already exists`);
  const { host } = machineOf(context.call);
  host.namespaces = { ...host.namespaces, [name]: [] };
};

const removeNamespaces: UrfaveAction = (context) => {
  const { call, args } = context;
  connect(context);
  const { host } = machineOf(call);
  for (const name of args) {
    const isUsed = name === 'k8s.io' || (host.namespaces?.[name]?.length ?? 0) > 0;
    if (isUsed)
      throw new UrfaveCommandError(
        `unable to delete ${name}: namespace ${JSON.stringify(name)} must be empty, but it still has images, blobs, snapshots on "overlayfs" snapshotter: failed precondition`,
      );
    delete host.namespaces?.[name];
    call.out.push(`${name}\n`);
  }
};

const actions: Readonly<Record<string, UrfaveAction>> = {
  'containers delete': removeContainers,
  'containers info': containerInfo,
  'containers list': listContainers,
  'images check': checkImages,
  'images delete': removeImages,
  'images export': exportImages,
  'images import': importImages,
  'images list': listImages,
  'images pull': pullImage,
  'images tag': tagImage,
  info,
  'namespaces create': createNamespace,
  'namespaces list': listNamespaces,
  'namespaces remove': removeNamespaces,
  'tasks delete': removeTasks,
  'tasks exec': execInTask,
  'tasks kill': killTask,
  'tasks list': listTasks,
  'tasks ps': listProcesses,
  version,
};

/** The commands and flags of the real ctr that are not simulated, by parent command. */
const unsimulated = Object.entries({
  '': 'content deprecations events event install leases oci plugins plugin pprof run sandboxes sandbox shim snapshots snapshot',
  containers: 'checkpoint create label restore',
  images: 'convert inspect label mount prune push unmount usage',
  'images import': '--base-name --digests --index-name',
  'images pull': '--label',
  namespaces: 'label',
  tasks: 'attach checkpoint metrics pause resume start',
  'tasks exec': '--cwd --detach -d --log-uri',
}).flatMap(([parent, words]) => words.split(' ').map((word) => `${parent} ${word}`.trim()));

const app: UrfaveApp = {
  spec: {
    ...(spec as UrfaveAppSpec),
    ownFlags: { help: 'Show help (default: false)', version: 'Print the version (default: false)' },
  },
  unsimulated,
  actions: withRpcErrorHandling(actions),
  fail: (call, message) => call.err.push(`ctr: ${message}\n`),
};

export const ctr: ShellCommand = (call) => runUrfaveApp(app, call);
