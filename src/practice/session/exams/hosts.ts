// Exam hosts: each task has a dedicated host, which is a node of its cluster. The user reaches it from a shared base
// host.
import { assignTaskHost, placeBehindBastion, replaceBaseWithBastion } from '#cluster/bastion.ts';
import type { ClusterState } from '#cluster/index.ts';
import { type Hostnames, listProfileHosts } from '#cluster/profiles/names.ts';
import { renameHosts, replaceHostnames } from '#cluster/renameHosts.ts';
import type { TaskNumbers } from '#cluster/state.ts';
import { deepCopy } from '#lib/json.ts';
import { fnv32 } from '#lib/sim/index.ts';
import { type Lab, taskHosts, withValues } from '../../labs/index.ts';
import type { RunningExam, RunningTask } from '../../progress/index.ts';
import type { TaskHosts } from '../starts/cache.ts';

const nameOf = (number: number): string => `cka${1000 + (number % 9000)}`;

/** Assigns each task a unique hostname such as `cka5248`. Deterministic for a given exam and seed. */
export function assignTaskHostnames(exam: string, seed: number, tasks: readonly { n: number }[]): Map<number, string> {
  const names = new Map<number, string>();
  for (const { n } of tasks) {
    let number = fnv32(`${exam}/${seed}/host ${n}`);
    while ([...names.values()].includes(nameOf(number))) number += 1;
    names.set(n, nameOf(number));
  }
  return names;
}

/**
 * Names the hosts of a task's cluster. The lab's host, by default the first control plane node, becomes `taskHost`. The
 * others are named after it, such as `cka5248-node01`. The lab's placeholders must be filled in.
 */
export function nameClusterHosts({ profile, host }: Lab, taskHost: string): Hostnames {
  const all = listProfileHosts(profile);
  const main = all.find((name) => name === host) ?? all[0];
  return Object.fromEntries(all.map((name) => [name, name === main ? taskHost : `${taskHost}-${name}`]));
}

/** Returns a lab as it appears in an exam task: with the task's values and hostnames. Check IDs do not change. */
export function labForTask(template: Lab, { values = {}, hostnames }: Pick<RunningTask, 'values' | 'hostnames'>): Lab {
  const lab = withValues(template, values);
  if (!hostnames) return lab;
  const renamed = replaceHostnames(lab, hostnames);
  return {
    ...renamed,
    id: lab.id,
    checks: renamed.checks.map((check, i) => ({ ...check, id: lab.checks[i]?.id ?? check.id })),
  };
}

/**
 * Returns the hosts that a task tells the user to connect to. That is one host, except in an exam that was started by an
 * earlier version: it also lists the nodes, and may have no task host.
 */
export const sshHostsOfTask = ({ host, hostnames }: RunningTask, lab: Lab): string[] => [
  ...(host === undefined ? [] : [host]),
  ...(hostnames ? [] : taskHosts(lab)),
];

/** Returns the number of the task whose cluster has a host with this name. */
export const findTaskOfHost = ({ tasks }: RunningExam, name: string): number | undefined =>
  tasks.find(({ host, hostnames = {} }) => host === name || Object.values(hostnames).includes(name))?.n;

const otherTasksByHost = ({ tasks }: { tasks: readonly TaskHosts[] }, { n }: TaskHosts): TaskNumbers =>
  Object.fromEntries(tasks.flatMap((task) => (task.host === undefined || task.n === n ? [] : [[task.host, task.n]])));

/** Gives a new cluster the task's hostnames. Call before the lab's setup runs. */
export function withTaskHosts(
  state: ClusterState,
  exam: { tasks: readonly TaskHosts[] },
  task: TaskHosts,
): ClusterState {
  const { host, hostnames } = task;
  if (host === undefined || !hostnames) return state;
  return assignTaskHost(renameHosts(state, hostnames), host, otherTasksByHost(exam, task));
}

/** Puts a task's cluster behind the exam's bastion host. An exam that was started without task hosts has no bastion. */
export function withExamBastion(state: ClusterState, exam: RunningExam, task: RunningTask): ClusterState {
  // The saved exam is frozen, and the cluster modifies its hosts.
  const bastion = exam.bastion && deepCopy(exam.bastion);
  if (state.examTask) return replaceBaseWithBastion(state, bastion);
  return task.host === undefined ? state : placeBehindBastion(state, task.host, otherTasksByHost(exam, task), bastion);
}
