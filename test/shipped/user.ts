// A simulated user who runs the built programs in bash, with a private fake clock (clock.mjs).
import { spawnSync } from 'node:child_process';
import { chmodSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { UserCommandResult } from '../recorded/user.ts';
import { node, programs } from './package.ts';

const preload = pathToFileURL(join(import.meta.dirname, 'clock.mjs')).href;

export class ShippedUser {
  private readonly home = mkdtempSync(join(tmpdir(), 'shipped-'));
  readonly cwd = join(this.home, 'work');
  protected readonly env: NodeJS.ProcessEnv;
  /** Approximate duration of a real command in milliseconds. */
  protected commandTime = 150;

  /** Copies another user's clock and clusters, or starts empty at the given time. */
  constructor(before: ShippedUser | number, files: Readonly<Record<string, string>> = {}) {
    const bin = join(this.home, 'bin');
    for (const folder of [this.cwd, bin]) mkdirSync(folder);
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(this.cwd, name)), { recursive: true });
      writeFileSync(join(this.cwd, name), text);
    }
    for (const [name, program] of Object.entries({ ...programs, helm: `${programs['cka-lab']}' 'helm` })) {
      writeFileSync(join(bin, name), `#!/bin/sh\nexec '${node}' --import='${preload}' '${program}' "$@"\n`);
      chmodSync(join(bin, name), 0o755);
    }
    const own = {
      HOME: this.home,
      CKA_LAB_HOME: join(this.home, 'lab'),
      CLOCK: join(this.home, 'clock'),
      PATH: `${bin}${delimiter}${process.env.PATH}`,
    };
    this.env = { ...process.env, ...own, TERM: 'dumb', LC_ALL: 'C', NO_COLOR: '1' };
    if (typeof before !== 'number') cpSync(join(before.home, 'lab'), join(this.home, 'lab'), { recursive: true });
    writeFileSync(own.CLOCK, String(typeof before === 'number' ? before : before.now));
  }

  private get now(): number {
    return Number(readFileSync(this.env.CLOCK as string, 'utf8'));
  }

  wait(seconds: number): void {
    writeFileSync(this.env.CLOCK as string, String(this.now + seconds * 1000));
  }

  type(line: string, input = ''): UserCommandResult {
    return this.spawn('bash', ['-c', line], input);
  }

  /** Runs cka-lab without a shell, so that it also works on Windows. */
  run(args: readonly string[], input: string | Buffer = ''): UserCommandResult {
    return this.spawn(node, [`--import=${preload}`, programs['cka-lab'], ...args], input);
  }

  private spawn(program: string, args: readonly string[], input: string | Buffer): UserCommandResult {
    this.wait(this.commandTime / 1000);
    const { stdout, stderr, status } = spawnSync(program, args, {
      cwd: this.cwd,
      env: this.env,
      input,
      encoding: 'utf8',
    });
    return { stdout, stderr, status: status ?? 124 };
  }

  leave(): void {
    rmSync(this.home, { recursive: true, force: true });
  }
}
