// Runs commands inside a running container, for exec, probes and lifecycle hooks. They share the main program's files
// and can modify them.
import { maxStoredFileBytes } from '#lib/limits.ts';
import type { Instant } from '#lib/sim/index.ts';
import { createContainerWorld } from './containerWorld.ts';
import { type ContainerExecResult, Conversation, type StreamInputs, type WorldOptions } from './conversation.ts';
import { applyImageToStart } from './imageDefaults.ts';
import { reportLastingProcess } from './lastingProcess.ts';
import { execProblem, resolveLaunch } from './launch.ts';
import type { ContainerProgram, ContainerStartContext, FileChange } from './program.ts';
import { imageOfStart } from './registry.ts';
import { ReplayLog } from './replayLog.ts';
import { runContainerArgv } from './shell/run.ts';
import type { ContainerShellSession } from './shell/session.ts';
import type { ContainerWorld } from './shell/world.ts';
import { computeProgramUsage } from './usage.ts';

export type { StreamInputs } from './conversation.ts';
export type { ContainerShellSession } from './shell/session.ts';

export interface ContainerExecCommand {
  argv: readonly string[];
  at: Instant;
  /** Standard input. Undefined if it has not been requested from the client yet. */
  input?: string;
  /** Whether a terminal is attached, in which case shells prompt and read line by line. */
  terminal: boolean;
  /** Feeds a shell one line at a time even without a terminal. */
  byLines?: boolean;
  /** The state of an interactive shell after its previous line. */
  session?: ContainerShellSession;
  /** Commands that do not exit are simulated up to this time. */
  until: Instant;
  /** The time at which a long-running interactive command is interrupted. */
  interruptedAt?: Instant;
  /** The main program's file writes are visible up to this time. */
  known?: Instant;
  /** From the previous result, if the command is followed. */
  inputs?: StreamInputs | undefined;
}

/** The runtime's error when it cannot start the command. */
export interface ExecStartFailure {
  startError: string;
}

/** Builds the start parameters for a command, including the files that the main program has written. */
function buildExecStart(
  start: ContainerStartContext,
  program: ContainerProgram | undefined,
  { argv, at, until, known = until }: ContainerExecCommand,
  recent: readonly FileChange[],
): ContainerStartContext {
  const others = start.changes?.() ?? [];
  const own = [...(program?.changes?.(known) ?? []), ...recent];
  const all = own.length === 0 ? others : [...others, ...own].sort((a, b) => a.at - b.at);
  return {
    ...applyImageToStart(start, imageOfStart(start)),
    argv,
    at,
    since: start.since ?? start.at,
    past: undefined,
    changes: () => all,
  };
}

/** The maximum number of steps of a command that are simulated in one call. */
const maxExecSteps = 20_000;

function worldBeside(
  start: ContainerStartContext,
  program: ContainerProgram | undefined,
  command: ContainerExecCommand,
  { at, changes, frame, memory, fileMemory }: WorldOptions,
): ContainerWorld {
  const inherited = frame ? { env: frame.env, directory: frame.cwd } : {};
  const world = createContainerWorld(
    { ...buildExecStart(start, program, { ...command, at }, changes), ...inherited },
    imageOfStart(start),
    command.until,
    maxExecSteps,
    memory,
    fileMemory,
  );
  world.terminal = command.terminal;
  world.mainProcess = { start, program, usage: () => computeProgramUsage(start, program, at) };
  return world;
}

type WorldFactory = (options: WorldOptions) => ContainerWorld;

/** Runs a user's command with worlds beside the main process, and reports what it leaves running. */
function runBeside(
  start: ContainerStartContext,
  program: ContainerProgram | undefined,
  command: ContainerExecCommand,
  run: (createWorld: WorldFactory) => ContainerExecResult | ExecStartFailure,
): ContainerExecResult | ExecStartFailure {
  const worlds: ContainerWorld[] = [];
  const result = run((options) => {
    const world = worldBeside(start, program, command, options);
    worlds.push(world);
    return world;
  });
  return 'startError' in result ? result : reportLastingProcess(result, worlds, command.at);
}

export function execInContainer(
  start: ContainerStartContext,
  program: ContainerProgram | undefined,
  command: ContainerExecCommand,
): ContainerExecResult | ExecStartFailure {
  return runBeside(start, program, command, (createWorld) => runCommand(start, command, createWorld));
}

function runCommand(
  start: ContainerStartContext,
  command: ContainerExecCommand,
  createWorld: WorldFactory,
): ContainerExecResult | ExecStartFailure {
  const { argv, at, input, terminal, byLines, session, interruptedAt, inputs } = command;
  const conversation = new Conversation({ now: at, interruptedAt, inputs, isInteractive: true, createWorld });
  if (session) return conversation.type(session, input ?? '');

  const fileMemory = new ReplayLog(inputs?.past);
  const world = createWorld({ at, changes: [], fileMemory });
  const problem = execProblem(imageOfStart(start), argv[0] ?? '', world.files, world.start.directory);
  if (problem)
    return { startError: `OCI runtime exec failed: exec failed: unable to start container process: ${problem}` };
  if (terminal || (byLines && input === undefined)) {
    const result = conversation.run([], { command: argv, at, replies: [] });
    // Without a terminal, only shells and clients get their input line by line. Other commands may be reading binary
    // data.
    return !terminal && result.session?.reader ? wantsInput : result;
  }

  const { ending, halted } = runContainerArgv(world, argv, input);
  if (halted === 'input') return wantsInput;
  return {
    chunks: limitOutput(world.chunks),
    changes: world.files.written,
    signals: world.signals,
    ending,
    until: world.clock,
    ...(halted === 'forever' && {
      isStillRunning: true,
      inputs: { depth: 0, past: fileMemory.toSavedState(world.clock, undefined) },
    }),
  };
}

/** The output of an endless source would not fit into a string. What remains is enough to exceed the limit on files. */
function limitOutput<Chunk extends { text: string }>(chunks: Chunk[]): Chunk[] {
  let length = 0;
  return chunks.filter(({ text }) => {
    const isKept = length <= maxStoredFileBytes;
    length += text.length;
    return isKept;
  });
}

const wantsInput: ContainerExecResult = { chunks: [], changes: [], signals: [], wants: 'input' };

/**
 * Connects to the standard input of the container's process 1. The process continues from the point where it is waiting
 * for input.
 */
export function attachToMain(
  given: ContainerStartContext,
  command: ContainerExecCommand,
): ContainerExecResult | ExecStartFailure {
  return runBeside(given, undefined, command, (createBeside) => runAttached(given, command, createBeside));
}

function runAttached(
  given: ContainerStartContext,
  command: ContainerExecCommand,
  createBeside: WorldFactory,
): ContainerExecResult | ExecStartFailure {
  const { at, input = '', terminal, session } = command;
  const image = imageOfStart(given);
  const launched = resolveLaunch(given, image);
  if ('startError' in launched) return launched;

  const { start } = launched;
  const createWorld = (options: WorldOptions): ContainerWorld => {
    if (!options.isMain) return createBeside(options);
    const changes = [...(start.changes?.() ?? []), ...options.changes];
    return createContainerWorld(
      { ...start, changes: () => changes },
      image,
      command.until,
      Number.POSITIVE_INFINITY,
      options.memory,
    );
  };
  const conversation = new Conversation({ now: at, isInteractive: terminal, createWorld });
  if (session) return conversation.type(session, input);

  const piped = [...(input === '' ? [] : [input]), null].map((value) => ({ at, value }));
  return conversation.run([], {
    command: start.argv,
    at: start.at,
    isMain: true,
    past: start.past,
    replies: terminal ? [] : piped,
  });
}

/** Runs a probe or lifecycle hook command with a timeout. */
export function execWithTimeout(
  start: ContainerStartContext,
  program: ContainerProgram | undefined,
  argv: readonly string[],
  at: Instant,
  timeout: number,
): { code: number; output: string; changes: readonly FileChange[]; end: Instant } {
  const command = { argv, at, input: '', terminal: false, until: at + timeout };
  const result = runCommand(start, command, (options) => worldBeside(start, program, command, options));
  // The command was written for the real image.
  if (start.placeholder) return { code: 0, output: '', changes: 'startError' in result ? [] : result.changes, end: at };
  if ('startError' in result) return { code: 1, output: result.startError, changes: [], end: at };
  const output = result.chunks.map((chunk) => chunk.text).join('');
  if (!result.ending)
    return {
      code: 1,
      output: `command timed out: "${argv.join(' ')}" timed out after ${timeout / 1000}s`,
      changes: result.changes,
      end: at + timeout,
    };
  return { code: result.ending.code, output, changes: result.changes, end: result.ending.at };
}
