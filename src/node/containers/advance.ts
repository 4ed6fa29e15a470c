// Advances running container programs concurrently and commits their effects, as opposed to predicting them.

import type { Instant } from '#lib/sim/index.ts';
import { listRecurringLines } from '#linux/host/index.ts';
import type { DriverProgram } from '#linux/shell/index.ts';
import { createContainerWorld } from './containerWorld.ts';
import type { Image, ProgramFactory } from './images/image.ts';
import { resolveLaunch } from './launch.ts';
import type {
  ContainerProgram,
  ContainerStartContext,
  FileChange,
  ProgramExit,
  ProgramLogLine,
  ProgramReplayState,
} from './program.ts';
import { imageOfStart } from './registry.ts';
import { ReplayLog } from './replayLog.ts';
import { createFailingProgram } from './serving.ts';
import { getModifiedTimeAt, readFileAt } from './shell/files.ts';
import { chunksToLines } from './shell/lines.ts';
import { startNativeProgram } from './shell/native.ts';
import { startCommandLine } from './shell/run.ts';
import type { ContainerWait, ContainerWorld } from './shell/world.ts';

/** A running program and the time to advance it to. */
export interface ProgramAdvanceRequest {
  start: ContainerStartContext;
  until: Instant;
  /** The program exits at `until`, whether voluntarily or not. */
  isLast: boolean;
  /** That exit is only predicted, so a script that is still running at `until` continues. */
  isExitPredicted?: boolean;
  /** When the program was signaled to stop, if it was. */
  stopRequestedAt?: Instant | undefined;
  /** Called for each file as it is written, so that other programs can read it afterward. */
  wrote(change: FileChange): void;
}

/** The result of advancing a program. */
export interface ProgramAdvanceResult {
  past: ProgramReplayState;
  /** The log lines produced since the previous advance. */
  lines: ProgramLogLine[];
  /** How far a script has come. Undefined for a native program, whose behavior is a function of time. */
  script?: { ending: ProgramExit | undefined; outOfMemory: boolean };
}

interface ProgramRunner {
  /** When the program next needs to run. */
  readonly due: Instant;
  advance(): void;
  result(): ProgramAdvanceResult;
}

const never = Number.POSITIVE_INFINITY;
const isNew = ({ start }: ProgramAdvanceRequest, { at }: { at: Instant }): boolean => at > (start.past?.until ?? 0);

/** Runs one of the image's native programs. It needs no stepping, because its behavior is a function of time. */
class ServerRunner implements ProgramRunner {
  readonly due = never;
  private readonly memory: ReplayLog;
  private readonly program: ContainerProgram;

  constructor(
    private readonly live: ProgramAdvanceRequest,
    private readonly start: ContainerStartContext,
    server: ProgramFactory,
  ) {
    this.memory = new ReplayLog(start.past);
    this.program = startNativeProgram(start, server, this.memory);

    // A request can have written to a file before the server's start is simulated.
    for (const change of this.program.changes?.(live.until) ?? [])
      if (isNew(live, change) && getModifiedTimeAt(start, change.path, never) <= change.at) live.wrote(change);
  }

  advance(): void {}

  result(): ProgramAdvanceResult {
    const { live, program, memory } = this;
    const { readAgain = never } = program;
    if (readAgain <= live.until) memory.renew((path) => readFileAt(this.start, path, readAgain));
    const last =
      live.isLast && live.stopRequestedAt !== undefined ? (program.shutdownLog?.(live.stopRequestedAt) ?? []) : [];
    return {
      past: memory.toSavedState(live.until, undefined),
      lines: [
        ...program.logs(live.until).filter((line) => isNew(live, line)),
        ...listRecurringLines(live.start, live.start.past?.until ?? 0, live.until),
        ...last,
      ],
    };
  }
}

class ScriptRunner implements ProgramRunner {
  private readonly world: ContainerWorld;
  private readonly program: DriverProgram<number>;
  private wait: ContainerWait | undefined;
  private ending: ProgramExit | undefined;
  private printedLength = 0;

  constructor(
    private readonly live: ProgramAdvanceRequest,
    start: ContainerStartContext,
    image: Image,
  ) {
    this.world = createContainerWorld(start, image, live.until, never, new ReplayLog(start.past));
    this.program = startCommandLine(this.world, start.argv, start.stdin || start.tty ? undefined : '');
    this.next();
  }

  private next(): void {
    const step = this.program.next();
    this.wait = step.done ? undefined : step.value;
    if (step.done) this.ending = { at: this.world.clock, code: step.value };
    const { written } = this.world.files;
    for (; this.printedLength < written.length; this.printedLength++) {
      const change = written[this.printedLength] as FileChange;
      if (isNew(this.live, change)) this.live.wrote(change);
    }
  }

  get due(): Instant {
    const at = this.wait ? this.world.due(this.wait) : never;
    return at > this.live.until ? never : at;
  }

  advance(): void {
    if (this.wait && !this.world.pass(this.wait)) this.next();
  }

  result(): ProgramAdvanceResult {
    const { live, world, ending } = this;
    const end = ending?.at ?? (live.isLast && !live.isExitPredicted ? live.until : 'goes on');
    const lines = chunksToLines(world.chunks, live.start.past?.from?.open, end);

    const replayLog = world.replayLog as ReplayLog;
    replayLog.joinFollowedText();
    const past = replayLog.toSavedState(live.until, world.from);
    const unfinished = end === 'goes on' && world.open.stdout;
    return {
      past: unfinished ? { ...past, unfinished } : past,
      lines: lines.filter((line) => isNew(live, line)),
      script: { ending, outOfMemory: world.outOfMemory },
    };
  }
}

function createRunner(live: ProgramAdvanceRequest): ProgramRunner {
  const image = imageOfStart(live.start);
  const launched = resolveLaunch(live.start, image);
  // A program that started once should start again. If it no longer does, it produces no output.
  if ('startError' in launched)
    return new ServerRunner(live, live.start, (start) => createFailingProgram(start, 127, []));
  return launched.server
    ? new ServerRunner(live, launched.start, launched.server)
    : new ScriptRunner(live, launched.start, image);
}

/** Advances the programs in time order, so that each sees the files that the others write. */
export function advancePrograms(requests: readonly ProgramAdvanceRequest[]): ProgramAdvanceResult[] {
  const all = requests.map(createRunner);
  for (;;) {
    const next = all.reduce((first, each) => (each.due < first.due ? each : first));
    if (next.due === never) return all.map((each) => each.result());
    next.advance();
  }
}
