// The driver of everything that runs unattended: setup steps, faults, checks, scenarios and solutions. It advances the
// clock while the scripts wait, within the caller's limits.
import type { WorkBudget } from '#lib/sim/index.ts';
import type { DriverProgram } from '#linux/shell/index.ts';
import { type ProgramClock, ScriptProcess } from './process.ts';
import type { WaitAnswers } from './unattended.ts';

/** Times are in milliseconds on the scripts' clock. */
export interface ScriptLimits {
  /** A loop that waits in vain is simulated for all of it, so keep it short on a cluster that the user has changed. */
  total: number;
  /** How long the scripts may all wait or repeat themselves. */
  withoutProgress?: number;
  /** What the scripts, and the cluster while they run, may compute. */
  work?: WorkBudget;
  /** Ends a script's run before its program returns. */
  isOver?(script: ScriptProcess): boolean;
}

/** For a script that is proved to end, on the state for which it was written. */
export const generousLimits: ScriptLimits = { total: 24 * 3600_000 };

/** The limit that stopped a script. */
export type ScriptLimit = 'total' | 'withoutProgress' | 'work';

/**
 * Runs scripts concurrently until all have ended, or until a limit, which it returns. A script cannot be saved with the
 * cluster, so one that is still running at a limit never continues.
 */
export function runScripts(
  clock: ProgramClock,
  scripts: readonly ScriptProcess[],
  { total, withoutProgress = total, work, isOver }: ScriptLimits,
): ScriptLimit | undefined {
  const end = clock.now + total;
  for (let running = scripts; ;) {
    for (const script of running) if (script.wakesOnChange || script.wakesAt <= clock.now) script.resume(end);
    running = running.filter((script) => !script.outcome && !isOver?.(script));
    if (running.length === 0) return undefined;
    if (work?.isSpent) return 'work';
    const deadline = Math.min(end, Math.max(...scripts.map(({ progressedAt }) => progressedAt)) + withoutProgress);
    const next = Math.min(...running.map(({ wakesAt }) => wakesAt));
    const isWatching = running.some(({ wakesOnChange }) => wakesOnChange);
    if (clock.now >= deadline || (next > deadline && !isWatching)) return deadline < end ? 'withoutProgress' : 'total';
    if (isWatching) clock.step(Math.min(next, deadline));
    else clock.advance(next);
  }
}

/** Thrown when a program has not ended within its limits. */
export class EndlessWait extends Error {
  constructor() {
    super('would wait indefinitely');
    this.name = 'EndlessWait';
  }
}

/** Runs one program and returns its result. At a limit, it closes the program and throws `EndlessWait`. */
export function runToCompletion<Result>(
  program: DriverProgram<Result>,
  clock: ProgramClock,
  answers: WaitAnswers,
  limits: ScriptLimits,
): Result {
  const script = new ScriptProcess(clock, program, answers);
  runScripts(clock, [script], limits);
  if (script.outcome) return script.outcome.value;
  const closable: Generator<unknown, unknown> = program;
  closable.return(undefined);
  throw new EndlessWait();
}
