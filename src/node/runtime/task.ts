// Records what a container's process (a task, in containerd's terms) does by itself. CRI has no calls for this, because
// real processes are not simulated.
import type { ContainerRun } from '#linux/host/index.ts';

type TaskField =
  | 'asked'
  | 'asksNetwork'
  | 'children'
  | 'kept'
  | 'knownUntil'
  | 'log'
  | 'past'
  | 'provides'
  | 'said'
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

/** Records that the program has exited, or will exit, without being stopped. */
export function recordTaskExit(run: ContainerRun, exit: NonNullable<ContainerRun['exit']>): void {
  run.exit = exit;
  delete run.knownUntil;
}
