// Runs the commands of a session on a real cluster, with the real bash, kubectl and ssh.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import { text } from 'node:stream/consumers';
import { tryOr } from '#lib/errors.ts';
import { type CommandOutput, type RunStep, splitLines } from './session.ts';

const commandTimeoutMs = 15 * 60_000;

export class Recorder {
  /** Not `tmpdir()`, because mask.ts expects this prefix. */
  private readonly home = mkdtempSync('/tmp/session-');
  private readonly cwd = join(this.home, 'work');
  /** No other variable is inherited, so that no program finds another cluster. */
  private readonly env = {
    PATH: process.env.PATH,
    SSH_AUTH_SOCK: process.env.SSH_AUTH_SOCK,
    HOME: this.home,
    KUBECONFIG: join(this.home, '.kube/config'),
    TERM: 'dumb',
    LC_ALL: 'C',
    TZ: 'UTC',
  };
  /** The process groups of the running command and of background jobs. */
  private readonly groups = new Set<number>();

  constructor(private readonly sshConfig = 'none') {}

  /** Copies only the current context, since sessions edit their kubeconfig. Returns the server's version. */
  connect(kubeconfig: string): string {
    const copy = this.runKubectl(['config', 'view', '--minify', '--flatten', `--kubeconfig=${kubeconfig}`]);
    mkdirSync(dirname(this.env.KUBECONFIG));
    writeFileSync(this.env.KUBECONFIG, copy, { mode: 0o600 });
    return JSON.parse(this.runKubectl(['get', '--raw=/version', '--request-timeout=20s'])).gitVersion;
  }

  writeFiles(files: Readonly<Record<string, string>>): void {
    mkdirSync(this.cwd);
    for (const [name, content] of Object.entries(files)) {
      const path = resolve(this.cwd, name);
      if (!path.startsWith(this.cwd + sep)) throw new Error(`${name} is outside the working directory.`);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, content);
    }
  }

  async run({ command, host }: RunStep): Promise<CommandOutput> {
    const sshArgs = ['-F', this.sshConfig, '-oBatchMode=yes', '-oLogLevel=ERROR', `root@${host}`];
    const child = spawn(host ? 'ssh' : 'bash', [...(host ? sshArgs : ['-c']), command], {
      cwd: this.cwd,
      env: this.env,
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true,
    });
    const { pid } = child;
    if (pid) this.groups.add(pid);
    const closed = once(child, 'close', { signal: AbortSignal.timeout(commandTimeoutMs) });
    const [stdout, stderr, [status]] = await Promise.all([text(child.stdout), text(child.stderr), closed]);
    if (pid && !tryOr(() => process.kill(-pid, 0), false)) this.groups.delete(pid);
    return { stdout: splitLines(stdout), stderr: splitLines(stderr), status: status ?? 128 };
  }

  close(): void {
    for (const group of this.groups) tryOr(() => process.kill(-group, 'SIGKILL'), false);
    rmSync(this.home, { recursive: true, force: true });
  }

  private runKubectl(args: readonly string[]): string {
    const { stdout, stderr, status, error } = spawnSync('kubectl', args, { env: this.env, encoding: 'utf8' });
    if (status !== 0) throw new Error(`kubectl failed: ${error?.message ?? stderr.trim()}`);
    return stdout;
  }
}
