// Runs commands on the nodes of the disposable cluster, through the command that the maintainer provided.
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { splitCommandLine } from '#lib/formats/shellWords.ts';

export interface CommandResult {
  status: number;
  /** Standard output and standard error. */
  output: string;
}

export const controlPlaneNode = 'controlplane';

/** The exit status of `timeout`. */
export const timedOutStatus = 124;
const commandTimeoutMs = 300_000;

export const quote = (word: string): string => `'${word.replaceAll("'", `'\\''`)}'`;

export class Nodes {
  /** `command`, followed by a node's name and a program with its arguments, runs the program as root on that node. */
  constructor(private readonly command: string) {}

  spawn(node: string, argv: readonly string[]): ChildProcessWithoutNullStreams {
    const [program = '', ...args] = splitCommandLine(this.command);
    const child = spawn(program, [...args, node, ...argv]);
    // The exit status reports a program that did not read its input.
    child.stdin.on('error', () => {});
    return child;
  }

  /** Runs a script as root. */
  run(node: string, script: string, input: string | Buffer = ''): Promise<CommandResult> {
    const child = this.spawn(node, ['timeout', String(commandTimeoutMs / 1000), 'bash', '-c', `cd\n${script}`]);
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => (output += data));
    child.stdin.end(input);
    return new Promise((resolve, reject) => {
      child.on('error', reject).on('close', (status) => resolve({ status: status ?? 1, output }));
    });
  }

  /** Like `run`, but stops at the first failed command and throws. Returns the output. */
  async require(node: string, script: string, input?: string | Buffer): Promise<string> {
    const { status, output } = await this.run(node, `set -e\n${script}`, input);
    if (status !== 0) throw new Error(`A command failed on ${node}: ${output.trim().split('\n').slice(-3).join(' ')}`);
    return output;
  }
}

/** A bash of the user `candidate` that keeps its variables and its directory between commands. It plays the base host. */
export class CandidateShell {
  private child: ChildProcessWithoutNullStreams | undefined;

  constructor(
    private readonly nodes: Nodes,
    readonly home: string,
  ) {}

  private start(): ChildProcessWithoutNullStreams {
    const child = this.nodes.spawn(controlPlaneNode, ['runuser', '-u', 'candidate', '--', 'setsid', '-w', 'bash']);
    child.stdin.write(
      `exec 2>&1; export HOME=${quote(this.home)} KUBECACHEDIR=/tmp/kubectl-cache; cd; echo $$ > .pid\n`,
    );
    child.on('exit', () => {
      if (this.child === child) this.child = undefined;
    });
    return child;
  }

  /** A command that times out ends the shell, and the next command gets a new one. */
  run(command: string, timeoutMs = commandTimeoutMs): Promise<CommandResult> {
    this.child ??= this.start();
    const { child } = this;
    const marker = randomUUID();
    return new Promise((resolve) => {
      let output = '';
      const finish = (status: number, text = output): void => {
        clearTimeout(timer);
        child.stdout.off('data', read);
        child.off('exit', onExit);
        resolve({ status, output: text });
      };
      const read = (data: Buffer): void => {
        output += data;
        const match = new RegExp(`${marker} (\\d+)\n`).exec(output);
        if (match) finish(Number(match[1]), output.slice(0, match.index));
      };
      const onExit = (status: number | null): void => finish(status || 1);
      const timer = setTimeout(() => {
        child.off('exit', onExit);
        void this.close().then(() => finish(timedOutStatus));
      }, timeoutMs);
      child.stdout.on('data', read);
      child.on('exit', onExit);
      child.stdin.write(`eval ${quote(command)} < /dev/null; echo ${marker} $?\n`);
    });
  }

  /** Also ends the shell's background jobs. */
  async close(): Promise<void> {
    if (!this.child) return;
    this.child = undefined;
    await this.nodes.run(controlPlaneNode, `kill -KILL -- -"$(cat ${quote(this.home)}/.pid)"`);
  }
}
