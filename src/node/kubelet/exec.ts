// Runs commands in a container from outside: kubectl exec, attach, and the features built on them.

import { createApiError, internalError } from '#kubernetes/apimachinery/status.ts';
import type { Container } from '#kubernetes/apis/types.ts';
import type { ExecResponse } from '#kubernetes/client/index.ts';
import { getOwn } from '#lib/json.ts';
import { seededHex } from '#lib/sim/index.ts';
import {
  type ContainerRun,
  type ContainerSlot,
  getKernelInfo,
  type HostProcess,
  processesOf,
  sendSignal,
} from '#linux/host/index.ts';
import {
  attachToMain,
  type ContainerShellSession,
  type ContainerStartContext,
  chunksToLines,
  execInContainer,
  type ProgramReplayState,
  type StreamInputs,
} from '../containers/index.ts';
import { recordTaskExit, updateTask } from '../runtime/task.ts';
import { catchUpPod } from './catchUp.ts';
import { persistFileChanges } from './mounts.ts';
import { allContainers, isRunning, type PodSyncContext } from './podSyncContext.ts';
import { resumeProbes } from './probes.ts';
import { buildProgramStart, predictProgram, processFactsOf, replayNetwork } from './programs.ts';
import { stopContainerRun } from './termination.ts';
import { createUsageLookup } from './usage.ts';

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
  inputs?: StreamInputs | undefined;
  /** The command was interrupted with Ctrl-C. */
  isInterrupted?: true;
}

export type KubeletExecResult = ExecResponse<ContainerShellSession, StreamProgress>;

/** How far to simulate a command that does not exit, in milliseconds. */
const horizon = 24 * 3600_000;
/** How far ahead to simulate the container's main program, in milliseconds. */
const lookaheadMs = 60_000;
/** The poll interval for a streaming command, which grows the longer the command has run. */
const pollIntervalAfter = (lasted: number): number => (lasted < 60_000 ? 1_000 : lasted < 600_000 ? 10_000 : 300_000);

function runningContainer(
  sync: PodSyncContext | undefined,
  name: string,
  notFound: string,
): { sync: PodSyncContext; container: Container; slot: ContainerSlot; run: ContainerRun } {
  const slot = getOwn(sync?.record.containers, name);
  const container = sync && allContainers(sync.spec).find((c) => c.name === name);
  if (!sync || !container || !slot?.run || !isRunning(slot, sync.now))
    throw createApiError(500, 'InternalError', `unable to upgrade connection: ${notFound}`);
  return { sync, container, slot, run: slot.run };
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
  podSync: PodSyncContext | undefined,
  name: string,
  { command, input, terminal, byLines = false, session, since }: ExecRequest,
): KubeletExecResult {
  const { sync, container, slot, run } = runningContainer(
    podSync,
    name,
    `container not found (${JSON.stringify(name)})`,
  );
  const { now, record, host } = sync;
  catchUpPod(sync);

  const program = predictProgram(sync, container, run);
  const kernel = getKernelInfo(host, now, createUsageLookup(sync));
  const start = buildProgramStart(sync, container, run);
  const traced = start.network?.traced ?? start.network;
  const network = traced && { network: since?.until === undefined ? traced : replayNetwork(traced, since.until) };
  const runOnHost = hostRunnerOf(sync, since?.until);
  const result = execInContainer({ ...start, ...network, kernel, runOnHost }, program, {
    argv: command,
    at: since?.at ?? now,
    until: now + horizon,
    known: now + lookaheadMs,
    terminal,
    byLines,
    inputs: since?.inputs,
    ...(since?.isInterrupted ? { interruptedAt: now + 1 } : {}),
    ...(input === undefined ? {} : { input }),
    ...(session ? { session } : {}),
  });
  if ('startError' in result)
    throw internalError(
      `Internal error occurred: error executing command in container: failed to exec in container: failed to start exec "${seededHex('exec', record.uid, now, ...command)}": ${result.startError}`,
    );

  const isNew = ({ at }: { at: number }): boolean => since === undefined || at > since.shown;
  const changes = result.changes.filter(isNew);
  const output = result.chunks.filter(isNew);
  persistFileChanges(sync, container, run, changes);

  const reloadSignal = program?.reloads
    ? result.signals.findLast(({ pid, signal, isOutside }) => pid === 1 && signal === 'HUP' && !isOutside)
    : undefined;
  if (reloadSignal) reloadProgram(sync, container, run, reloadSignal.at);
  if (changes.length > 0) expireExitPredictions(sync);
  if (changes.length || reloadSignal) resumeProbes(sync);
  for (const { pid, signal, isOutside, at } of result.signals) {
    const other = isOutside && processesOf(host, now).find((each) => each.pid === pid);
    if (other) signalCompanion(sync, other, signal, at);
    else if (pid === 1) signalMainProcess(sync, container, slot, signal);
  }

  return buildExecResult(result, output, now, since);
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
  result: StartedCommand,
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
      result.ending?.at ??
      (result.wants && !result.isStillRunning
        ? now
        : result.isStillRunning
          ? Math.max(now, output.at(-1)?.at ?? now) + pollIntervalAfter(now - (since?.at ?? now))
          : (result.until ?? now)),
    ...(result.isStillRunning
      ? {
          since: {
            at: since?.at ?? now,
            shown: Math.max(since?.shown ?? 0, output.at(-1)?.at ?? now),
            until: result.until ?? now,
            inputs: result.inputs,
          },
        }
      : {}),
    ...(result.ending ? { exitCode: result.ending.code } : {}),
    ...(result.wants ? { wants: result.wants } : {}),
    ...(result.prompt === undefined ? {} : { prompt: result.prompt }),
    ...(result.session ? { session: result.session } : {}),
  };
}

/** Delivers a signal to a process in another container of the Pod. */
function signalCompanion(sync: PodSyncContext, process: HostProcess, signal: string, at: number): void {
  const { run } = process;
  const container = allContainers(sync.spec).find(({ name }) => name === process.container);
  if (signal === 'HUP' && run && container && predictProgram(sync, container, run)?.reloads)
    reloadProgram(sync, container, run, at);
  else sendSignal(sync.host, process, signal, at);
}

/** Makes a server reload its files as they are at time `at`. It may replace its worker processes. */
function reloadProgram(sync: PodSyncContext, container: Container, run: ContainerRun, at: number): void {
  const { read: _, ...past }: ProgramReplayState = run.past ?? { until: run.startedAt - 1 };
  updateTask(run, { past: { ...past, readAt: at } });
  catchUpPod(sync);
  const program = predictProgram(sync, container, run);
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
  sync: PodSyncContext | undefined,
  name: string,
  { input, terminal, session }: Omit<ExecRequest, 'command'>,
): ContainerAttachResult {
  const {
    sync: at,
    container,
    run,
  } = runningContainer(
    sync,
    name,
    sync
      ? `container ${name} not found in pod ${sync.pod.metadata.name}_${sync.pod.metadata.namespace}`
      : 'pod does not exist',
  );
  catchUpPod(at);

  const program = predictProgram(at, container, run);
  if (!program?.waits) return { follow: true };

  const typesAtTerminal = terminal && container.tty === true;
  if (input === undefined && !typesAtTerminal) return { wants: 'input', output: [], endsAt: at.now };

  const result = attachToMain(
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
  if ('startError' in result) throw internalError(result.startError);

  persistFileChanges(at, container, run, result.changes);
  const written = result.chunks.filter(({ isNotice }) => !isNotice);
  updateTask(run, { pendingLogLines: [...(run.pendingLogLines ?? []), ...chunksToLines(written)] });
  if (result.ending) {
    const { code } = result.ending;
    recordTaskExit(run, { at: result.ending.at, code, reason: code === 0 ? 'Completed' : 'Error' });
  }

  return {
    output: [...result.chunks],
    endsAt: result.ending?.at ?? (result.session ? at.now : at.now + horizon),
    ...(result.ending ? { exitCode: result.ending.code } : {}),
    ...(result.wants && result.session ? { wants: result.wants } : {}),
    ...(result.prompt === undefined ? {} : { prompt: result.prompt }),
    ...(result.session ? { session: result.session } : {}),
  };
}

/**
 * Delivers a signal to PID 1, which receives only signals that it has a handler for and cannot be killed from inside
 * its container.
 */
function signalMainProcess(sync: PodSyncContext, container: Container, slot: ContainerSlot, signal: string): void {
  const program = slot.run && predictProgram(sync, container, slot.run);
  if (!program || program.stopsIn === 'never' || !['TERM', 'QUIT', 'INT'].includes(signal)) return;
  stopContainerRun(sync, { ...container, lifecycle: undefined }, slot, 3600);
}
