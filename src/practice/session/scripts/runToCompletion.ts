// Runs programs noninteractively: each wait is satisfied immediately by advancing the clock.
import type { Cluster } from '#cluster/index.ts';
import { type KubectlEnvironment, run } from '#clients/kubectl/index.ts';
import type { WaitResult, EditorResult, EditorWait, Program, Wait } from '#lib/sim/index.ts';

/** Supplies the editor and standard input that a command requests. */
export interface ProgramInputSource {
  edit(wait: EditorWait): EditorResult;
  /** Returns all of standard input. */
  input(): string;
  /** Returns the next line of standard input. */
  line(): string | undefined;
}

/** Thrown when a command waits for a change that will never happen. */
export class EndlessWait extends Error {
  constructor() {
    super('would wait indefinitely');
    this.name = 'EndlessWait';
  }
}

/** The clock that advances while a program waits: that of a simulated or a real cluster. */
export interface ProgramClock extends Pick<Cluster, 'now' | 'advance' | 'step'> {
  /** How long a command may wait before it counts as endless, in milliseconds. Defaults to one day. */
  longest?: number;
}

const day = 24 * 3600_000;

/** Runs a program to completion synchronously, satisfying each wait before resuming it. */
export function runToCompletion<Result>(
  program: Program<Result>,
  time: ProgramClock,
  inputSource: ProgramInputSource,
): Result {
  const last = time.now + (time.longest ?? day);
  for (let waitResult: WaitResult; ; ) {
    const step = program.next(waitResult);
    if (step.done) return step.value;
    if (time.now > last) throw new EndlessWait();
    waitResult = resolveWait(step.value, time, inputSource);
  }
}

function resolveWait(wait: Wait, time: ProgramClock, inputSource: ProgramInputSource): WaitResult {
  switch (wait.for) {
    case 'change':
      return advanceUntilChange(time, wait.until);
    case 'instant':
      return advanceTo(time, wait.at);
    case 'editor':
      return inputSource.edit(wait);
    case 'input':
      return inputSource.input();
    case 'line':
      return inputSource.line();
    case 'listen':
      // There is no machine on which to open a port.
      return { port: 0, error: 'bind: operation not permitted' };
    case 'program':
      return { status: 126, error: 'operation not permitted' };
    case 'serve':
      return undefined;
  }
}

function advanceTo(time: ProgramClock, until: number): undefined {
  time.advance(until);
}

/** Advances to the next event. Throws if a wait without a deadline has none. */
function advanceUntilChange(time: ProgramClock, until: number | undefined): undefined {
  const happened = time.step(until ?? time.now + day);
  if (!happened && until === undefined) throw new EndlessWait();
}

/** Runs one kubectl command to completion and returns its exit status. */
export const runKubectlToCompletion = (
  argv: readonly string[],
  cluster: Cluster,
  environment: KubectlEnvironment,
  inputSource: ProgramInputSource,
): number => runToCompletion(run(argv, environment), cluster, inputSource);
