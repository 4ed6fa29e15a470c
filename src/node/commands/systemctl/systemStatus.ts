// System-wide systemctl output: `is-system-running`, and `status` without a unit, which includes the cgroup tree.
import { cgroupOf, type HostProcess, type HostState, processesOf } from '#linux/host/index.ts';
import { formatSystemdTimestamp, formatTimeAgo } from '../systemdTime.ts';
import { printPaged, type SystemctlContext, type SystemctlVerb } from './context.ts';

const countFailedUnits = (host: HostState): number =>
  Object.values(host.units).filter(({ active }) => active === 'failed').length;

const stateOf = (host: HostState): string => (countFailedUnits(host) > 0 ? 'degraded' : 'running');

interface CgroupNode {
  processes: HostProcess[];
  groups: Map<string, CgroupNode>;
}

const newGroup = (): CgroupNode => ({ processes: [], groups: new Map() });

/** Builds the cgroup tree below `/`, with the processes of each cgroup. */
function buildCgroupTree({ host, machine }: SystemctlContext): CgroupNode {
  const root = newGroup();
  for (const process of processesOf(host, machine.now())) {
    let group = root;
    for (const name of cgroupOf(host, process).split('/').filter(Boolean)) {
      const inner = group.groups.getOrInsertComputed(name, newGroup);
      group = inner;
    }
    group.processes.push(process);
  }
  return root;
}

/** Renders a cgroup's processes and child cgroups as the lines of a tree. */
export function formatCgroupTree({ processes, groups }: CgroupNode): string[] {
  const width = Math.max(0, ...processes.map(({ pid }) => String(pid).length));
  const branches = [
    ...processes.map(({ pid, argv }) => [`${String(pid).padStart(width)} ${argv.join(' ')}`]),
    ...[...groups]
      .sort(([one], [other]) => (one < other ? -1 : 1))
      .map(([name, group]) => [name, ...formatCgroupTree(group)]),
  ];
  return branches.flatMap(([first, ...rest], i) => {
    const isLast = i === branches.length - 1;
    return [`${isLast ? '└─' : '├─'}${first}`, ...rest.map((line) => `${isLast ? '  ' : '│ '}${line}`)];
  });
}

export function* printSystemStatus(context: SystemctlContext) {
  const { host, machine } = context;
  const fields = [
    ['State', stateOf(host)],
    ['Units', `${Object.keys(host.units).length} loaded (incl. loaded aliases)`],
    ['Jobs', '0 queued'],
    ['Failed', `${countFailedUnits(host)} units`],
    ['Since', `${formatSystemdTimestamp(host.bootedAt)}; ${formatTimeAgo(machine.now() - host.bootedAt)}`],
    ['systemd', '252.38-1~deb12u1'],
    ['CGroup', '/'],
  ].map(([name, value]) => `${name?.padStart(9)}: ${value}`);
  const lines = [
    `● ${host.name}`,
    ...fields,
    ...formatCgroupTree(buildCgroupTree(context)).map((line) => `${' '.repeat(11)}${line}`),
  ];
  yield* printPaged(context, lines.map((line) => `${line}\n`).join(''));
  return 0;
}

export const isSystemRunning: SystemctlVerb = function* (context) {
  const state = stateOf(context.host);
  if (!context.options.has('quiet')) yield* printPaged(context, `${state}\n`);
  return state === 'running' ? 0 : 1;
};
