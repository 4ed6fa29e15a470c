// The commands that are running in an exam task's cluster, in all windows. Each terminal or process keeps a file with its
// own, so that another one can ask before it replaces the cluster.

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ignoreErrors } from '#lib/errors.ts';
import { printable } from '#lib/formats/printable.ts';
import { currentOwner, type LockOwner, ownerIsAlive } from '../store/lockOwner.ts';
import { removeFile } from '../system/remove.ts';
import { catchUpQuietly } from './background.ts';
import type { LabLease } from './index.ts';

interface CommandList {
  owner: LockOwner;
  clusterId: string;
  commands: readonly string[];
}

const maxCommandLength = 60;

export function abbreviateCommand(command: string): string {
  const characters = [...printable(command.trim().replace(/\s+/g, ' '))];
  return characters.length > maxCommandLength
    ? `${characters.slice(0, maxCommandLength - 3).join('')}...`
    : characters.join('');
}

/** Returns a function that replaces the caller's commands. It never fails, and needs the lease unless there are none. */
export function createCommandPublisher(lease: LabLease): (commands: readonly string[]) => void {
  let owner: LockOwner | undefined;
  let published = '';
  return (commands) =>
    ignoreErrors(() => {
      const isRunning = commands.length > 0 && lease.cluster.state.attempt?.isExamTask;
      if (!isRunning && !published) return;

      owner ??= currentOwner();
      const list: CommandList = { owner, clusterId: lease.clusterId, commands: commands.map(abbreviateCommand) };
      const text = isRunning ? JSON.stringify(list) : '';
      if (text === published) return;

      const path = join(lease.directory, 'running', owner.token);
      mkdirSync(dirname(path), { recursive: true });
      if (text) writeFileSync(path, text);
      else removeFile(path);
      published = text;
    });
}

/** Also removes the files of processes that were killed. The caller must not hold the lease. */
export function listRunningCommands(lease: LabLease): { command: string; isElsewhere: boolean }[] {
  const directory = join(lease.directory, 'running');
  const readList = (path: string) => {
    const { owner, clusterId, commands }: CommandList = JSON.parse(readFileSync(path, 'utf8'));
    if (!ownerIsAlive(owner, Number.POSITIVE_INFINITY)) return void removeFile(path);
    if (lease.isStale()) catchUpQuietly(lease);
    if (clusterId !== lease.clusterId) return undefined;
    return commands.map((command) => ({ command: printable(command), isElsewhere: owner.pid !== process.pid }));
  };
  const names = ignoreErrors(() => readdirSync(directory)) ?? [];
  return names.flatMap((name) => ignoreErrors(() => readList(join(directory, name))) ?? []);
}

/** Adds the commands that the action would stop. Returns undefined if there are none. */
export function formatStopQuestion(lease: LabLease, question: string): string | undefined {
  const commands = listRunningCommands(lease).map(
    ({ command, isElsewhere }) => `"${command}"${isElsewhere ? ' in another window' : ''}`,
  );
  return commands.length === 0 ? undefined : `${question} This stops ${commands.join(', ')}. Unsaved edits are lost.`;
}

export const formatConnectQuestion = (lease: LabLease, task: number): string | undefined =>
  formatStopQuestion(lease, `Only one task's cluster can run at a time. Connect to the cluster of task ${task}?`);
