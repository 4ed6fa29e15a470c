// The terminal of an exec or attach session, as the processes in a container see it. No generator survives between two
// requests. A command that needs the user (it reads a line, or starts an interactive shell or client) is suspended, and
// the next request replays it with the recorded replies. The replay has no effects: its output and writes are
// discarded, and files and the network return what they returned the first time (see memory.ts).
import {
  type CommandCall,
  deriveCall,
  type InputSource,
  type ShellCommand,
  type ShellProgram,
  TextSource,
  tools,
} from '#linux/shell/index.ts';
import { isBash } from './errorFormatters.ts';
import type { ClientRepl } from './repl.ts';
import { worldOf } from './tools/common.ts';
import type { ContainerTerminal, ContainerWorld, InteractiveProgram, TerminalReply } from './world.ts';

export class ReplayingTerminal implements ContainerTerminal {
  pending: InteractiveProgram | 'read' | undefined;
  replayed = { chunks: 0, changes: 0, signals: 0 };
  readonly input: InputSource;
  private requests = 0;

  constructor(
    private readonly world: ContainerWorld,
    private readonly replies: readonly TerminalReply[],
    /** The command is process 1: everything before its first request has already happened. */
    private readonly isAttached: boolean,
    /** False if standard input is a pipe. Shells and clients then read it as a script. */
    readonly isInteractive: boolean,
  ) {
    const buffer = new TextSource();
    const request = (): ShellProgram<TerminalReply['value']> => this.request('read');
    let isClosed = false;
    this.input = {
      terminal: world.start.stdin && isAttached ? world.start.tty === true : isInteractive,
      *read() {
        const text = (yield* buffer.read()) ?? (isClosed ? null : yield* request());
        // A terminal can be read again after Ctrl-D. A pipe cannot.
        isClosed = text === null && !isInteractive;
        return typeof text === 'string' ? text : undefined;
      },
      unread: (text) => buffer.unread(text),
      close() {},
    };
  }

  *open(call: CommandCall, client?: readonly string[]): ShellProgram<number> {
    const kind = isBash(call.name) ? 'bash' : 'sh';
    return Number(
      yield* this.request({
        kind,
        ...(client ? { client } : {}),
        root: worldOf(call).root,
        cwd: call.shell.cwd,
        env: call.env,
      }),
    );
  }

  private *request(wanted: InteractiveProgram | 'read'): ShellProgram<TerminalReply['value']> {
    const { world } = this;
    const reply = this.replies[this.requests++];
    // A pipe delivers its text and its end in one run, so the output between them has not been shown.
    const isPiped = this.isAttached && !this.isInteractive;
    if ((reply && !isPiped) || (this.isAttached && this.requests === 1))
      this.replayed = {
        chunks: world.chunks.length,
        changes: world.files.written.length,
        signals: world.signals.length,
      };
    if (!reply) {
      this.pending = wanted;
      for (;;) yield { for: 'line' };
    }
    world.clock = Math.max(world.clock, reply.at);
    return reply.value;
  }
}

/** A shell whose standard input is a terminal. Until a client attaches with one, it reads its input as a script. */
export const interactiveShell: ShellCommand = (call) => {
  const { session } = worldOf(call);
  if (session?.isInteractive) return session.open(call);
  const { input } = call;
  return tools.bash(
    deriveCall(call, {
      input: {
        terminal: false,
        read: () => input.read(),
        unread: (text) => input.unread(text),
        close: () => input.close(),
      },
    }),
  );
};

/** Wraps a database client so that it shows its prompt when it is started on a terminal without a statement to run. */
export const withDialogue =
  (command: ShellCommand, repl: ClientRepl): ShellCommand =>
  (call) => {
    const { session } = worldOf(call);
    return session?.isInteractive && call.input.terminal && repl.isOpenedBy(call.args)
      ? session.open(call, [call.name, ...call.args])
      : command(call);
  };
