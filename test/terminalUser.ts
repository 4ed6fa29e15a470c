// A simulated user at the terminal of a cluster's base host, in simulated time.

import { connectToApiServer } from '#app/cluster/index.ts';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { resolveShellPath, ShellInterrupted } from '#linux/shell/index.ts';
import { type TerminalState, UserTerminal } from '#practice/session/index.ts';
import type { TerminalDeps } from '#practice/terminal/index.ts';

export class TerminalDriver {
  cluster: Cluster;
  readonly terminal: UserTerminal;

  constructor(
    state: ClusterState | Cluster,
    kept?: TerminalState,
    /** Simulates an editor: maps the original file contents to the saved contents. */
    private readonly edits: (text: string) => string = (text) => text,
    beforeSsh?: TerminalDeps['beforeSsh'],
  ) {
    this.cluster = state instanceof Cluster ? state : new Cluster(state, false);
    this.terminal = new UserTerminal(
      {
        cluster: () => this.cluster,
        connect: (server) => connectToApiServer(this.cluster, server),
        window: () => ({ columns: 80, rows: 24 }),
        beforeSsh,
      },
      kept,
    );
  }

  /** Types several lines and returns the combined screen output. */
  async session(lines: readonly string[]): Promise<string> {
    let screen = '';
    for (const line of lines) screen += await this.type(line);
    return screen;
  }

  /** Types a line and returns the prompt, the line and its output. */
  async type(
    line: string,
    { typed = [] as string[], interruptAfter = Number.POSITIVE_INFINITY, withNotices = false } = {},
  ): Promise<string> {
    let screen = `${this.terminal.prompt}${line}\n`;
    const write = (text: string) => {
      screen += text;
    };
    const command = this.terminal.run(line, write);
    const program = withNotices ? this.terminal.thenReportSettings(command, write) : command;
    const lines = [...typed];
    let step = program.next();
    for (let waits = 0; !step.done; waits += 1) {
      const wait = step.value;
      if (waits >= interruptAfter) step = program.throw(new ShellInterrupted());
      else if (wait.for === 'listen') step = program.next({ port: wait.port });
      else if (wait.for === 'line') step = program.next(lines.shift());
      else if (wait.for === 'editing') {
        const { files } = wait.machine;
        for (const word of wait.args)
          files.write(
            resolveShellPath(wait.cwd, word),
            this.edits(
              files.stat(resolveShellPath(wait.cwd, word)) ? files.read(resolveShellPath(wait.cwd, word)) : '',
            ),
          );
        step = program.next({ status: 0, complaints: [] });
      } else if (wait.for === 'editor') step = program.next({ text: this.edits(wait.text), path: '/tmp/edited' });
      else {
        if (wait.for === 'instant') this.cluster.advance(wait.at);
        if (wait.for === 'change') this.cluster.step(wait.until ?? this.cluster.now + 3600_000);
        step = program.next(undefined);
      }
    }
    return screen;
  }
}
