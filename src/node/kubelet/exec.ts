// Runs commands in a container from outside: kubectl exec, attach, and the features built on them.
import { getOwn } from '#lib/json.ts';
import type { Container } from '#kubernetes/apis/types.ts';
import { createApiError, internalError } from '#kubernetes/apimachinery/status.ts';
import type { ExecResponse as Answer } from '#kubernetes/client/index.ts';
import {
  attachToMain,
  chunksToLines,
  type ProgramReplayState,
  execInContainer,
  type ContainerShellSession,
  type ContainerStartContext,
} from '../containers/index.ts';
import {
  type ContainerRun,
  type ContainerSlot,
  getKernelInfo,
  type HostProcess,
  processesOf,
  sendSignal,
} from '#linux/host/index.ts';
import { seededBytes } from '#lib/sim/index.ts';
import { catchUpPod } from './catchUp.ts';
import { persistFileChanges } from './mounts.ts';
import { resumeProbes } from './probes.ts';
import { predictProgram, processFactsOf, replayNetwork, buildProgramStart } from './programs.ts';
import { stopContainerRun } from './termination.ts';
import { createUsageLookup } from './usage.ts';
import { allContainers, isRunning, type PodSyncContext } from './podSyncContext.ts';
import { recordTaskExit, updateTask } from '../runtime/task.ts';

export interface ExecRequest {
  command: readonly string[];
  /**
   * All of stdin, or one line for an interactive shell. Undefined if the client has not been prompted for input yet.
   */
  input?: string | undefined;
  terminal: boolean;
  /** Input arrives line by line without a terminal, from a client that cannot signal end of file. */
  byLines?: boolean | undefined;
  session?: ContainerShellSession | undefined;
  /** Resumes a streaming command: when it started, and how much of its output has been shown. */
  since?: StreamProgress | undefined;
}

interface StreamProgress {
  at: number;
  shown: number;
  /** The time up to which the command has been simulated. */
  until?: number;
  /** The command was interrupted with Ctrl-C. */
  isInterrupted?: true;
}

export type KubeletExecResult = Answer<ContainerShellSession, StreamProgress>;

/** How far to simulate a command that does not exit, in milliseconds. */
const horizon = 24 * 3600_000;
/** How far ahead to simulate the container's main program, in milliseconds. */
const lookaheadMs = 60_000;
/** The poll interval for a streaming command, which grows the longer the command has run. */
const pollIntervalAfter = (lasted: number): number => (lasted < 60_000 ? 1_000 : lasted < 600_000 ? 10_000 : 300_000);

const hex = (...key: readonly (string | number)[]): string =>
  Array.from(seededBytes(32, ...key), (b) => b.toString(16).padStart(2, '0')).join('');

function runningContainer(
  work: PodSyncContext | undefined,
  name: string,
  notFound: string,
): { container: Container; slot: ContainerSlot; run: ContainerRun } {
  const slot = getOwn(work?.record.containers, name);
  const container = work && allContainers(work.spec).find((c) => c.name === name);
  if (!work || !container || !slot?.run || !isRunning(slot, work.now))
    throw createApiError(500, 'InternalError', `unable to upgrade connection: ${notFound}`);
  return { container, slot, run: slot.run };
}

/** A streaming command is replayed at each poll. What it ran on the node up to `replayedUntil` must not run again. */
const hostRunnerOf = (
  { host, context: { runHostProgram } }: PodSyncContext,
  replayedUntil = Number.NEGATIVE_INFINITY,
): ContainerStartContext['runOnHost'] =>
  runHostProgram &&
  ((request) =>
    request.at <= replayedUntil ? { status: 0, stdout: '', stderr: '' } : runHostProgram(host.name, request));

/** Runs a command and returns when and how it exits. Its file changes persist. */
export function execIn(
  work: PodSyncContext | undefined,
  name: string,
  { command, input, terminal, byLines = false, session, since }: ExecRequest,
): KubeletExecResult {
  const { container, slot, run } = runningContainer(work, name, `container not found (${JSON.stringify(name)})`);
  const { now, record, host } = work as PodSyncContext;
  catchUpPod(work as PodSyncContext);
  const program = predictProgram(work as PodSyncContext, container, run);
  const kernel = getKernelInfo(host, now, createUsageLookup(work as PodSyncContext));
  const start = buildProgramStart(work as PodSyncContext, container, run);
  const network =
    start.network && since?.until !== undefined ? { network: replayNetwork(start.network, since.until) } : {};
  const runOnHost = hostRunnerOf(work as PodSyncContext, since?.until);
  const ran = execInContainer({ ...start, ...network, kernel, runOnHost }, program, {
    argv: command,
    at: since?.at ?? now,
    until: now + horizon,
    known: now + lookaheadMs,
    terminal,
    byLines,
    ...(since?.isInterrupted ? { interruptedAt: now + 1 } : {}),
    ...(input === undefined ? {} : { input }),
    ...(session ? { session } : {}),
  });
  if ('startError' in ran)
    throw internalError(
      `Internal error occurred: error executing command in container: failed to exec in container: failed to start exec "${hex('exec', record.uid, now, ...command)}": ${ran.startError}`,
    );
  const isNew = ({ at }: { at: number }): boolean => since === undefined || at > since.shown;
  const changes = ran.changes.filter(isNew);
  const output = ran.chunks.filter(isNew);
  persistFileChanges(work as PodSyncContext, container, run, changes);
  const reloadSignal = program?.reloads
    ? ran.signals.findLast(({ pid, signal, isOutside }) => pid === 1 && signal === 'HUP' && !isOutside)
    : undefined;
  if (reloadSignal) reloadProgram(work as PodSyncContext, container, run, reloadSignal.at);
  if (changes.length > 0) expireExitPredictions(work as PodSyncContext);
  if (changes.length || reloadSignal) resumeProbes(work as PodSyncContext);
  for (const { pid, signal, isOutside, at } of ran.signals) {
    const other = isOutside && processesOf(host, now).find((each) => each.pid === pid);
    if (other) signalCompanion(work as PodSyncContext, other, signal, at);
    else if (pid === 1) signalMainProcess(work as PodSyncContext, container, slot, signal);
  }
  return buildExecResult(ran, output, now, since);
}

/** A script in the Pod may be waiting for a file, so its exit must be predicted again after a write. */
function expireExitPredictions({ record, now }: PodSyncContext): void {
  for (const { run } of Object.values(record.containers))
    if (run?.knownUntil !== undefined) updateTask(run, { knownUntil: now });
}

/** A command that started successfully. */
type StartedCommand = Exclude<ReturnType<typeof execInContainer>, { startError: string }>;

/** Builds the response to an exec request. `output` holds the chunks that the client has not received yet. */
function buildExecResult(
  ran: StartedCommand,
  output: StartedCommand['chunks'],
  now: number,
  since: StreamProgress | undefined,
): KubeletExecResult {
  const text = (stream: string): string =>
    output
      .filter((chunk) => chunk.stream === stream)
      .map((chunk) => chunk.text)
      .join('');
  return {
    stdout: text('stdout'),
    stderr: text('stderr'),
    output,
    endsAt:
      ran.ending?.at ??
      (ran.wants && !ran.goesOn
        ? now
        : ran.goesOn
          ? Math.max(now, output.at(-1)?.at ?? now) + pollIntervalAfter(now - (since?.at ?? now))
          : (ran.until ?? now)),
    ...(ran.goesOn
      ? {
          since: {
            at: since?.at ?? now,
            shown: Math.max(since?.shown ?? 0, output.at(-1)?.at ?? now),
            until: ran.until ?? now,
          },
        }
      : {}),
    ...(ran.ending ? { exitCode: ran.ending.code } : {}),
    ...(ran.wants ? { wants: ran.wants } : {}),
    ...(ran.prompt === undefined ? {} : { prompt: ran.prompt }),
    ...(ran.session ? { session: ran.session } : {}),
  };
}

/** Delivers a signal to a process in another container of the Pod. */
function signalCompanion(work: PodSyncContext, process: HostProcess, signal: string, at: number): void {
  const { run } = process;
  const container = allContainers(work.spec).find(({ name }) => name === process.container);
  if (signal === 'HUP' && run && container && predictProgram(work, container, run)?.reloads)
    reloadProgram(work, container, run, at);
  else sendSignal(work.host, process, signal, at);
}

/** Makes a server reload its files as they are at time `at`. It may replace its worker processes. */
function reloadProgram(work: PodSyncContext, container: Container, run: ContainerRun, at: number): void {
  const { read: _, ...past } = (run.past ?? { until: run.startedAt - 1 }) as ProgramReplayState;
  updateTask(run, { past: { ...past, readAt: at } as ProgramReplayState });
  catchUpPod(work);
  const program = predictProgram(work, container, run);
  const { children } = program && run.pid !== undefined ? processFactsOf(program, run.pid, false) : {};
  if (children) updateTask(run, { children });
}

/**
 * The result of attaching to a container: either its program reads the input, or it does not and the caller must follow
 * its log.
 */
export interface ContainerAttachResult extends Partial<KubeletExecResult> {
  follow?: true;
}

/**
 * Sends input to PID 1 if it is waiting for input. Its output goes to the log, and the container exits when it does.
 */
export function attachToContainer(
  work: PodSyncContext | undefined,
  name: string,
  { input, terminal, session }: Omit<ExecRequest, 'command'>,
): ContainerAttachResult {
  const { container, run } = runningContainer(
    work,
    name,
    work
      ? `container ${name} not found in pod ${work.pod.metadata.name}_${work.pod.metadata.namespace}`
      : 'pod does not exist',
  );
  const at = work as PodSyncContext;
  catchUpPod(at);
  const program = predictProgram(at, container, run);
  if (!program?.waits) return { follow: true };
  const typesAtTerminal = terminal && container.tty === true;
  if (input === undefined && !typesAtTerminal) return { wants: 'input', output: [], endsAt: at.now };
  const ran = attachToMain(
    { ...buildProgramStart(at, container, run), runOnHost: hostRunnerOf(at) },
    {
      argv: run.argv,
      at: at.now,
      until: at.now + horizon,
      terminal: typesAtTerminal,
      ...(input === undefined ? {} : { input }),
      ...(session ? { session } : {}),
    },
  );
  if ('startError' in ran) throw internalError(ran.startError);
  persistFileChanges(at, container, run, ran.changes);
  updateTask(run, { asked: [...(run.asked ?? []), ...chunksToLines(ran.chunks)] });
  if (ran.ending) {
    const { code } = ran.ending;
    recordTaskExit(run, { at: ran.ending.at, code, reason: code === 0 ? 'Completed' : 'Error' });
  }
  return {
    output: [...ran.chunks],
    endsAt: ran.ending?.at ?? (ran.session ? at.now : at.now + horizon),
    ...(ran.ending ? { exitCode: ran.ending.code } : {}),
    ...(ran.wants && ran.session ? { wants: ran.wants } : {}),
    ...(ran.prompt === undefined ? {} : { prompt: ran.prompt }),
    ...(ran.session ? { session: ran.session } : {}),
  };
}

/**
 * Delivers a signal to PID 1, which receives only signals that it has a handler for and cannot be killed from inside
 * its container.
 */
function signalMainProcess(work: PodSyncContext, container: Container, slot: ContainerSlot, signal: string): void {
  const program = slot.run && predictProgram(work, container, slot.run);
  if (!program || program.stopsIn === 'never' || !['TERM', 'QUIT', 'INT'].includes(signal)) return;
  stopContainerRun(work, { ...container, lifecycle: undefined }, slot, 3600);
}
