// An in-process simulated user with a terminal, files and a cluster.
import { spawn } from 'node:child_process';
import { chmodSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { adminKubeconfig, connectToApiServer } from '#app/cluster/index.ts';
import { editInRealEditor } from '#app/run/editor.ts';
import { createLabPathRedirect, createRealFileSystem } from '#app/run/files.ts';
import { fetchFromLoopback } from '#app/run/loopback.ts';
import { run as helm } from '#clients/helm/index.ts';
import { run as kubectl } from '#clients/kubectl/index.ts';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { download } from '#kubernetes/addons/published.ts';
import { EndlessWait, generousLimits, runToCompletion } from '#practice/terminal/scripts/driver.ts';
import type { WaitAnswers } from '#practice/terminal/scripts/unattended.ts';
import { parseSimpleCommand, type SimpleCommand } from './words.ts';

const programs = { helm, kubectl };

export interface UserCommandResult {
  stdout: string;
  stderr: string;
  status: number;
}

interface ProgramCall {
  program: string;
  argv: readonly string[];
  cwd: string;
  env: Readonly<Record<string, string | undefined>>;
  out(text: string): void;
  err(text: string): void;
  input(): string;
}

/** Approximate duration of a real command in milliseconds. helm makes many API requests and waits between them. */
export const commandTime = (line: string): number => (/\bhelm\b/.test(line) ? 5000 : 150);

/** Bash stub for kubectl and helm: forwards its arguments to this process and prints the responses in order. */
const client = `#!/bin/bash
# The test cannot open this shell's file descriptors, so a process substitution is copied to a file.
args=()
for arg; do
  if [[ $arg =~ ^(.*)(/dev/fd/[0-9]+)$ ]]; then
    arg=\${BASH_REMATCH[1]}$HOME/fd-$$-\${#args[@]}
    cat "\${BASH_REMATCH[2]}" > "$HOME/fd-$$-\${#args[@]}"
  fi
  args+=("$arg")
done
set -- "\${args[@]}"
exec 3<>/dev/tcp/127.0.0.1/$STUB_PORT
{ printf '%s\\0' "\${0##*/}" "$PWD" "$#" "$@"; env -0; } | base64 -w0 >&3
echo >&3
while read -r kind text <&3; do
  case $kind in
    out) base64 -d <<< "$text" ;;
    err) base64 -d <<< "$text" >&2 ;;
    input) base64 -w0 >&3; echo >&3 ;;
    end) exit "$text" ;;
  esac
done
exit 1
`;

export class SimulatedUser {
  private readonly home = mkdtempSync(join(tmpdir(), 'compare-'));
  readonly cwd = join(this.home, 'work');
  readonly cluster: Cluster;
  private server: Server | undefined;

  constructor(state: ClusterState, files: Readonly<Record<string, string>>) {
    this.cluster = new Cluster(state, false);
    for (const folder of ['work', 'lab', 'bin']) mkdirSync(join(this.home, folder));
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(this.cwd, name)), { recursive: true });
      writeFileSync(join(this.cwd, name), text);
    }
    writeFileSync(join(this.home, 'lab', 'kubeconfig'), adminKubeconfig(state));
  }

  leave(): void {
    this.server?.close();
    rmSync(this.home, { recursive: true, force: true });
  }

  wait(seconds: number): void {
    this.cluster.advance(this.cluster.now + seconds * 1000);
  }

  async type(line: string): Promise<UserCommandResult> {
    this.cluster.advance(this.cluster.now + commandTime(line));
    const simple = parseSimpleCommand(line, Object.keys(programs));
    return simple ? this.here(simple) : this.inBash(line);
  }

  private baseEnv(): Record<string, string | undefined> {
    // npm adds nonexistent directories to the PATH, which kubectl would warn about.
    const folders = [
      join(this.home, 'bin'),
      ...(process.env.PATH ?? '').split(delimiter).filter((folder) => existsSync(folder)),
    ];
    const env: Record<string, string | undefined> = {
      ...process.env,
      NO_COLOR: undefined,
      HOME: this.home,
      TERM: 'dumb',
      LC_ALL: 'C',
      PATH: folders.join(delimiter),
    };
    for (const name of [
      'KUBECONFIG',
      'COLUMNS',
      'LINES',
      'XDG_DATA_HOME',
      'NODE_EXTRA_CA_CERTS',
      'EDITOR',
      'KUBE_EDITOR',
      'PWD',
      'OLDPWD',
    ])
      delete env[name];
    return env;
  }

  private here({ program, argv, env }: SimpleCommand): UserCommandResult {
    const typed = { stdout: '', stderr: '', status: 0 };
    typed.status = this.run({
      program,
      argv,
      cwd: this.cwd,
      env: { ...this.baseEnv(), ...env },
      out: (text) => {
        typed.stdout += text;
      },
      err: (text) => {
        typed.stderr += text;
      },
      input: () => '',
    });
    return typed;
  }

  private run(call: ProgramCall): number {
    const { cluster, home } = this;
    const edge: WaitAnswers = {
      // The editor's output becomes kubectl's output. Editors in the recordings write only to stdout.
      edit: (wait) => editInRealEditor(wait, { env: call.env, cwd: call.cwd, print: call.out }),
      input: call.input,
      line: () => undefined,
    };
    const environment = {
      stdout: call.out,
      stderr: call.err,
      files: createRealFileSystem(call.cwd, createLabPathRedirect(home, join(home, 'lab'), call.env)),
      env: call.env,
      cwd: call.cwd,
      home,
      user: 'root',
      terminal: false,
      connect: (origin: string) => connectToApiServer(cluster, origin),
      fetch: (address: string) => download(address) ?? fetchFromLoopback(address),
      keepsDiscovery: 'whole' as const,
      now: () => cluster.now,
    };
    try {
      return runToCompletion(
        programs[call.program as keyof typeof programs](call.argv, environment),
        cluster,
        edge,
        generousLimits,
      );
    } catch (error) {
      call.err(`${error instanceof EndlessWait ? error.message : (error as Error).stack}\n`);
      return 124;
    }
  }

  private async inBash(line: string): Promise<UserCommandResult> {
    const port = await this.listen();
    const env = { ...this.baseEnv(), STUB_PORT: String(port) };
    return new Promise((done) => {
      const child = spawn('bash', ['-c', line], { cwd: this.cwd, env, stdio: ['ignore', 'pipe', 'pipe'] });
      const limit = setTimeout(() => child.kill('SIGKILL'), 300_000);
      const typed = { stdout: '', stderr: '' };
      child.stdout.on('data', (data) => {
        typed.stdout += data;
      });
      child.stderr.on('data', (data) => {
        typed.stderr += data;
      });
      child.on('close', (code) => {
        clearTimeout(limit);
        done({ ...typed, status: code ?? 124 });
      });
    });
  }

  private async listen(): Promise<number> {
    if (!this.server) {
      for (const name of Object.keys(programs)) {
        writeFileSync(join(this.home, 'bin', name), client);
        chmodSync(join(this.home, 'bin', name), 0o755);
      }
      this.server = createServer((socket) => this.serve(socket));
      await new Promise<void>((ready) => this.server?.listen(0, '127.0.0.1', ready));
    }
    return (this.server.address() as AddressInfo).port;
  }

  /** Serves one command from bash. Stdin is requested up front because it cannot be fetched while the command runs. */
  private serve(socket: Socket): void {
    let received = '';
    let words: string[] | undefined;
    socket.on('error', () => socket.destroy());
    socket.on('data', (data) => {
      received += data;
      if (!received.endsWith('\n')) return;
      const text = Buffer.from(received, 'base64').toString('utf8');
      received = '';
      if (words) return this.answer(socket, words, text);
      words = text.split('\0');
      const argv = words.slice(3, 3 + Number(words[2]));
      if (argv.some((word) => /^(-|.*=-|-f-|\/dev\/stdin)$/.test(word))) socket.write('input -\n');
      else this.answer(socket, words, '');
    });
  }

  private answer(socket: Socket, words: readonly string[], input: string): void {
    const program = words[0] ?? '';
    const cwd = words[1] ?? '';
    const count = Number(words[2]);
    const pairs = words.slice(3 + count).filter((pair) => pair.includes('='));
    const send = (kind: string) => (text: string) =>
      void socket.write(`${kind} ${Buffer.from(text).toString('base64')}\n`);
    const env = Object.fromEntries(
      pairs.map((pair) => [pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1)]),
    );
    const status = this.run({
      program,
      argv: words.slice(3, 3 + count),
      cwd,
      env,
      out: send('out'),
      err: send('err'),
      input: () => input,
    });
    socket.end(`end ${status}\n`);
  }
}
