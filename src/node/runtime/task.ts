// Records what a container's process (a task, in containerd's terms) does by itself. CRI has no calls for this, because
// real processes are not simulated.

import type { Instant } from '#lib/sim/index.ts';
import type { ContainerRun } from '#linux/host/index.ts';

type TaskField =
  | 'areWritesCopied'
  | 'asksNetwork'
  | 'children'
  | 'isClientLoop'
  | 'isClientScript'
  | 'knownUntil'
  | 'log'
  | 'past'
  | 'pendingLogLines'
  | 'provides'
  | 'served'
  | 'signal'
  | 'writes';

/** Updates the state of the simulated program. A field that is set to undefined is removed. */
export function updateTask(
  run: ContainerRun,
  changes: { [Field in TaskField]?: ContainerRun[Field] | undefined },
): void {
  Object.assign(run, changes);
  for (const field of Object.keys(changes) as TaskField[]) if (changes[field] === undefined) delete run[field];
}

export const exitReasonOf = (code: number, outOfMemory = false): string =>
  outOfMemory ? 'OOMKilled' : code === 0 ? 'Completed' : 'Error';

/** Records that the program has exited, or will exit, without being stopped. */
export function recordTaskExit(run: ContainerRun, exit: NonNullable<ContainerRun['exit']>): void {
  run.exit = exit;
  delete run.knownUntil;
}

/** Withdraws a predicted exit that no longer holds. The kubelet predicts again at its next sync. */
export function withdrawTaskExit(run: ContainerRun, now: Instant): void {
  delete run.exit;
  run.knownUntil = now;
}
