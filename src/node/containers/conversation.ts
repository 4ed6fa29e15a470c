// One request of an interactive exec or attach session: passes a line of input to the process that has the terminal.
import { endOfInputKey } from '#kubernetes/client/index.ts';
import { type Instant, interruptKey } from '#lib/sim/index.ts';
import { isIncompleteCommand } from '#linux/shell/index.ts';
import type { FileChange, ProgramReplayState } from './program.ts';
import { ReplayLog } from './replayLog.ts';
import { chrootContainer } from './shell/chroot.ts';
import type { ContainerOutputChunk } from './shell/lines.ts';
import type { ClientRepl } from './shell/repl.ts';
import { runContainerArgv, runContainerProgram, type ShellRunResult, startCommandLine } from './shell/run.ts';
import {
  type ContainerShellSession,
  type Frame,
  formatContainerPrompt,
  type Invocation,
  resumeShell,
  saveShellSession,
} from './shell/session.ts';
import { ReplayingTerminal } from './shell/terminal.ts';
import type { ContainerWorld, SentSignal, TerminalReply } from './shell/world.ts';

/** What a command that is still running has read. Files keep only their latest contents, so its replay needs this. */
export interface StreamInputs {
  /** The number of interactive programs around the command. */
  depth: number;
  past: ProgramReplayState;
}

export interface ContainerExecResult {
  chunks: readonly ContainerOutputChunk[];
  changes: readonly FileChange[];
  signals: readonly SentSignal[];
  /** The exit time and code. Undefined if the command runs past `until` or is waiting for input. */
  ending?: { at: Instant; code: number } | undefined;
  /** The time up to which the command was simulated. `isStillRunning` is set if it is still running. */
  until?: Instant;
  isStillRunning?: boolean;
  inputs?: StreamInputs;
  /** Set if the command needs standard input: all of it, or the next line after a prompt. */
  wants?: 'input' | 'line';
  prompt?: string;
  session?: ContainerShellSession;
}

/** 128 + SIGINT */
const interrupted = 130;

export interface WorldOptions {
  at: Instant;
  /** The files that were changed earlier in the same request. */
  changes: readonly FileChange[];
  /** The world is for the container's own process 1. */
  isMain?: boolean;
  /** The interactive program whose environment and working directory apply. */
  frame?: Frame | undefined;
  memory?: ReplayLog;
  /** Records only the files, for a command without `memory`. */
  fileMemory?: ReplayLog;
}

export interface ConversationOptions {
  now: Instant;
  /** When Ctrl-C ends a command that would otherwise run forever. */
  interruptedAt?: Instant | undefined;
  /** Set if the request is repeated to follow a command. */
  inputs?: StreamInputs | undefined;
  /** False if standard input is a pipe whose whole content is known. */
  isInteractive: boolean;
  createWorld(options: WorldOptions): ContainerWorld;
}

const withLast = (frames: readonly Frame[], change: Partial<Frame>): Frame[] => [
  ...frames.slice(0, -1),
  { ...(frames.at(-1) as Frame), ...change },
];

export class Conversation {
  private readonly effects: { chunks: ContainerOutputChunk[]; changes: FileChange[]; signals: SentSignal[] } = {
    chunks: [],
    changes: [],
    signals: [],
  };
  private now: Instant;

  constructor(private readonly options: ConversationOptions) {
    this.now = options.now;
  }

  /**
   * Runs a command, or replays a suspended one, until it exits or needs the user. `frames` are the interactive programs
   * around it.
   */
  run(frames: readonly Frame[], invocation: Invocation): ContainerExecResult {
    const { command, at, past, replies, isMain = false } = invocation;
    const frame = frames.at(-1);
    const { inputs } = this.options;
    const memory = new ReplayLog(inputs?.depth === frames.length ? inputs.past : past);
    const world = this.options.createWorld({ at, changes: this.effects.changes, isMain, frame, memory });
    const terminal = new ReplayingTerminal(world, replies, isMain, this.options.isInteractive);
    world.session = terminal;
    const shell = frame && resumeShell(chrootContainer(world, frame.root || '/'), frame);
    const program = shell
      ? shell.run(command as string, world.io(undefined))
      : startCommandLine(world, command as readonly string[], undefined);
    const result = runContainerProgram(world, program, this.options.interruptedAt);
    this.collect(world, terminal.replayed);

    const recorded = memory.toSavedState(world.clock, world.from);
    const { pending } = terminal;
    if (pending) {
      const caller = { ...invocation, past: recorded };
      if (pending === 'read')
        return { ...this.effects, wants: 'line', prompt: '', session: { frames, reader: caller } };
      const inner = [...frames, { ...pending, caller }];
      return pending.client ? this.sendToClient(inner, undefined) : this.showPrompt(inner);
    }

    const running = result.halted === 'forever' && {
      isStillRunning: true,
      until: world.clock,
      inputs: { depth: frames.length, past: recorded },
    };
    if (!shell) return { ...this.finish(world, result, invocation), ...running };
    if (result.ending && shell.ended) return this.exit(frames, result.ending.code);
    return { ...this.showPrompt(withLast(frames, saveShellSession(shell))), ...running };
  }

  /** Handles a line that the user typed, or Ctrl-C or Ctrl-D. */
  type({ frames, reader }: ContainerShellSession, line: string): ContainerExecResult {
    const frame = frames.at(-1);
    if (line === interruptKey)
      return frame
        ? this.showPrompt(withLast(frames, { pendingInput: undefined, status: interrupted }))
        : { ...this.effects, ending: { at: this.now, code: interrupted } };

    if (reader) return this.reply(frames, reader, line === endOfInputKey ? null : `${line}\n`);
    if (line === endOfInputKey && !frame?.client)
      return this.run(frames, { command: 'exit', at: this.now, replies: [] });

    const text = line === endOfInputKey ? line : `${frame?.pendingInput ?? ''}${line}`;
    const current = withLast(frames, { pendingInput: undefined });
    if (frame?.client) return this.sendToClient(current, text);

    return isIncompleteCommand(text)
      ? this.showPrompt(withLast(frames, { pendingInput: `${text}\n` }))
      : this.run(current, { command: text, at: this.now, replies: [] });
  }

  /** The outermost command has exited, or runs on without reading. */
  private finish(
    world: ContainerWorld,
    { ending, halted }: ShellRunResult,
    { replies }: Invocation,
  ): ContainerExecResult {
    // Once the user has typed something, the client must repeat that request to see more output. It does so only while
    // a line is wanted.
    return {
      ...this.effects,
      ending,
      until: world.clock,
      ...(halted === 'forever' && replies.length > 0 ? { wants: 'line' as const } : {}),
    };
  }

  private reply(frames: readonly Frame[], invocation: Invocation, value: TerminalReply['value']): ContainerExecResult {
    return this.run(frames, { ...invocation, replies: [...invocation.replies, { at: this.now, value }] });
  }

  /** The innermost interactive program exits, and the command that started it continues. */
  private exit(frames: readonly Frame[], status: number): ContainerExecResult {
    return this.reply(frames.slice(0, -1), (frames.at(-1) as Frame).caller, status);
  }

  /**
   * Runs the innermost client for one statement. Without a statement, the client only connects and prints its greeting.
   */
  private sendToClient(frames: readonly Frame[], text: string | undefined): ContainerExecResult {
    const world = this.worldFor(frames);
    const [name = '', ...args] = frames.at(-1)?.client ?? [];
    const repl = world.inside.repl?.(name) as ClientRepl;
    if (text !== undefined && (text === endOfInputKey || repl.isEndedBy(text.trim()))) {
      world.recordOutput('stdout', repl.exitMessage ?? '');
      this.collect(world);
      return this.exit(frames, 0);
    }

    if (text !== undefined && repl.isIncomplete?.(text))
      return this.showPrompt(withLast(frames, { pendingInput: `${text}\n` }));
    const { ending } = runContainerArgv(world, [name, ...args], text ?? '');
    const failure = text === undefined ? ending?.code : 0;
    if (text === undefined && !failure) world.recordOutput('stdout', repl.greeting?.(world) ?? '');
    this.collect(world);
    if (failure) return this.exit(frames, failure);

    return this.showPrompt(
      withLast(frames, { client: [name, ...((text !== undefined && repl.after?.(args, text)) || args)] }),
    );
  }

  private showPrompt(frames: readonly Frame[]): ContainerExecResult {
    const frame = frames.at(-1) as Frame;
    return {
      ...this.effects,
      wants: 'line',
      prompt: formatContainerPrompt(chrootContainer(this.worldFor(frames), frame.root || '/'), frame),
      session: { frames },
    };
  }

  private worldFor(frames: readonly Frame[]): ContainerWorld {
    return this.options.createWorld({ at: this.now, changes: this.effects.changes, frame: frames.at(-1) });
  }

  private collect(world: ContainerWorld, replayed = { chunks: 0, changes: 0, signals: 0 }): void {
    const { effects } = this;
    effects.chunks = effects.chunks.concat(world.chunks.slice(replayed.chunks));
    effects.changes = effects.changes.concat(world.files.written.slice(replayed.changes));
    effects.signals = effects.signals.concat(world.signals.slice(replayed.signals));
    this.now = Math.max(this.now, world.clock);
  }
}
