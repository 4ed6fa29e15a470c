// Predicts what a container's program will do if its environment does not change, by simulating it ahead without side
// effects.
import { afterAwakeTime, awakeBetween, type Instant } from '#lib/sim/index.ts';
import { createContainerWorld } from './containerWorld.ts';
import type { Image } from './images/image.ts';
import { resolveLaunch } from './launch.ts';
import type {
  ContainerProgram,
  ContainerResponse,
  ContainerStartContext,
  FileChange,
  ProgramLogLine,
  StartFailure,
} from './program.ts';
import { imageOfStart } from './registry.ts';
import { ReplayLog } from './replayLog.ts';
import { chunksToLines } from './shell/lines.ts';
import { startNativeProgram } from './shell/native.ts';
import { runContainerArgv, type ShellRunResult } from './shell/run.ts';
import type { ContainerWorld } from './shell/world.ts';

/** Returns the predicted behavior of a container's program. The result is deterministic for a given start. */
export function startProgram(given: ContainerStartContext): ContainerProgram | StartFailure {
  const image = imageOfStart(given);
  const launched = resolveLaunch(given, image);
  if ('startError' in launched) return launched;
  const { start, server } = launched;
  return server ? startNativeProgram(start, server, new ReplayLog(start.past)) : predictScript(start, image);
}

/** The number of steps simulated to find out how a program exits, before it is assumed to be long-running. */
const stepBudget = 3_000;

/** A script or simple tool, simulated up to a point in time. */
interface SimulatedRun {
  world: ContainerWorld;
  result: ShellRunResult;
}

function simulateUntil(start: ContainerStartContext, image: Image, until: Instant): SimulatedRun {
  const world = createContainerWorld(
    start,
    image,
    until,
    until === Number.POSITIVE_INFINITY ? stepBudget : Number.POSITIVE_INFINITY,
    new ReplayLog(start.past),
  );
  const result = runContainerArgv(world, start.argv, start.stdin || start.tty ? undefined : '');
  world.replayLog?.close();
  return { world, result };
}

/**
 * Determines the response to SIGTERM. PID 1 has no default signal handlers, so a shell without a trap or a simple tool
 * ignores it.
 */
function sigtermBehaviorOf({
  child,
  traps,
}: ContainerWorld): Pick<ContainerProgram, 'stopsIn' | 'stopCode' | 'handles'> {
  if (child) return { stopsIn: child.stopsIn, stopCode: child.stopCode };
  const handler = traps.get('TERM') ?? traps.get('EXIT');
  return handler
    ? { stopsIn: 0, stopCode: Number(/exit\s+(\d+)/.exec(handler)?.[1] ?? 0), handles: traps.has('TERM') }
    : { stopsIn: 'never', stopCode: 143 };
}

const isHttpResponse = (text: string): boolean => /^HTTP\/\d/.test(text);

/** Parses a raw HTTP response that a script supplies, as with `nc -l`. */
function parseRawResponse(text: string): ContainerResponse {
  const [, head = '', body = ''] = /^([\s\S]*?)(?:\r?\n){2}([\s\S]*)$/.exec(text) ?? [undefined, text];
  const [first = '', ...fields] = head.split(/\r?\n/);
  const headers = Object.fromEntries(
    fields
      .filter((field) => field.includes(':'))
      .map((field) => [field.slice(0, field.indexOf(':')), field.slice(field.indexOf(':') + 1).trim()]),
  );
  return { status: Number(/^HTTP\/\S+ (\d+)/.exec(first)?.[1] ?? 200), body, headers };
}

/**
 * A program that listens for other programs may exit in response to them. Returns when to predict again, at intervals
 * that grow with its age.
 */
const nextPredictionTime = (
  start: ContainerStartContext,
  { inputKnownUntil: hearsUntil }: ContainerWorld,
): Instant | undefined =>
  hearsUntil === Number.POSITIVE_INFINITY ? undefined : hearsUntil + (hearsUntil - start.at) / 10;

/** Returns the ports that a script, or the server that it started, listens on, and how they respond. */
function listeningBehaviorOf(world: ContainerWorld): Pick<ContainerProgram, 'ports' | 'respond' | 'converse'> {
  const { child } = world;
  return {
    ports: [
      ...world.ports.map(({ port, since, text }) => ({
        port,
        since,
        ...(isHttpResponse(text) ? {} : { mute: true as const }),
      })),
      ...(child?.ports ?? []),
    ],
    respond(port, path, at, request) {
      const own = world.ports.findLast((each) => each.port === port);
      return own
        ? parseRawResponse(own.text)
        : (child?.respond?.(port, path, at, request) ?? { status: 200, body: '' });
    },
    ...(child?.converse ? { converse: child.converse } : {}),
  };
}

/** Returns the average rate of requests to each destination. */
const requestRatesOf = (world: ContainerWorld): NonNullable<ContainerProgram['sends']> =>
  [...world.requests].map(([to, count]) => ({
    host: to.slice(0, to.lastIndexOf(':')),
    port: Number(to.slice(to.lastIndexOf(':') + 1)),
    perSecond: (count * 1000) / Math.max(1, world.age),
  }));

const hasSideEffects = ({ files, signals, replayLog }: ContainerWorld): boolean =>
  files.written.length + signals.length > 0 || replayLog?.hadSideEffect === true;

/** Returns the time of the first write, exit or server event after `at`. */
const nextEventAfter = (
  at: Instant,
  written: readonly FileChange[],
  { world, result }: SimulatedRun,
): Instant | undefined =>
  [
    ...written.map((change) => change.at),
    ...(result.ending ? [result.ending.at] : []),
    world.child?.next?.(at) ?? Number.POSITIVE_INFINITY,
  ]
    .filter((t) => t > at && t !== Number.POSITIVE_INFINITY)
    .sort((a, b) => a - b)[0];

/** Predicts a program that the simulated shell runs: a script or a single simple tool. */
function predictScript(start: ContainerStartContext, image: Image): ContainerProgram {
  const short = simulateUntil(start, image, Number.POSITIVE_INFINITY);
  const wanted = start.horizon ?? start.at;
  const first =
    short.result.halted === 'budget' && !short.world.isEndless && short.world.clock < wanted
      ? simulateUntil(start, image, wanted)
      : short;
  const { world, result } = first;
  let longest: { until: Instant; run: SimulatedRun } | undefined = result.ending
    ? { until: Number.POSITIVE_INFINITY, run: first }
    : undefined;
  /** A simulation up to a later time also covers all earlier times, so the longest one is cached. */
  const upTo = (until: Instant): ContainerWorld => {
    if (!longest || longest.until < until) longest = { until, run: simulateUntil(start, image, until) };
    return longest.run.world;
  };
  const { child } = world;
  /**
   * An infinite loop that writes files will write again after the few simulated iterations. So simulate it until its
   * next write, but at most for as long again as it has already run.
   */
  const writtenAfter = (at: Instant): readonly FileChange[] => {
    if (result.halted !== 'endless' || world.files.written.length === 0) return world.files.written;

    const maxSpan = Math.max(world.age, awakeBetween(start, start.at, at));
    for (let span = Math.max(1, world.age); ; span *= 2) {
      const { written } = upTo(afterAwakeTime(start, at, Math.min(span, maxSpan))).files;
      if (span >= maxSpan || written.some((change) => change.at > at)) return written;
    }
  };
  const usage = child ? child.usage : world.isBusy ? () => world.usage() : undefined;
  return {
    ending: result.ending,
    // A program that was still busy when its step budget ran out is assumed to keep going.
    knownUntil:
      nextPredictionTime(start, world) ??
      (!world.isEndless && (result.halted === 'budget' || result.halted === 'until')
        ? Math.max(world.clock, wanted)
        : undefined),
    ...sigtermBehaviorOf(world),
    logs: (until): ProgramLogLine[] =>
      chunksToLines(
        upTo(until).chunks.filter((chunk) => chunk.at <= until),
        start.past?.from?.open,
      ),
    ...listeningBehaviorOf(world),
    ...(child?.component ? { component: child.component } : {}),
    ...(child?.listNotices ? { listNotices: child.listNotices } : {}),
    ...(child?.counts ? { counts: true } : {}),
    changes: (until): FileChange[] => upTo(until).files.written.filter((change) => change.at <= until),
    waits: result.halted === 'input',
    asksNetwork: world.usesNetwork,
    isClientLoop: world.isEndless && !result.ending && world.usesNetwork && !child && !hasSideEffects(world),
    outOfMemory: world.outOfMemory,
    sends: requestRatesOf(world),
    serves: child !== undefined,
    ...(child?.processes ? { processes: child.processes } : {}),
    ...(usage ? { usage } : {}),
    next: (at) => nextEventAfter(at, writtenAfter(at), first),
  };
}
