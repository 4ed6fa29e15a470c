// A built checkout under test. Runs and measures its programs with a temporary lab home.
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const preload = fileURLToPath(new URL('usage.cjs', import.meta.url));
const { KUBECONFIG, CKA_LAB_PROFILE, ...inherited } = process.env;
const timeout = 300_000;

export const median = (numbers) => [...numbers].sort((a, b) => a - b)[numbers.length >> 1];

export class Build {
  /** If `other` is given, every kubectl and cka-lab command also runs on that build. */
  constructor(checkout, other) {
    this.other = other;
    this.isFirst = true;
    this.ahead = 0;
    this.root = resolve(checkout);
    if (!existsSync(join(this.root, 'dist', 'built')))
      throw new Error(`${checkout} is not built. Run "npm ci" in that directory.`);
    this.directory = mkdtempSync(join(tmpdir(), 'bench-'));
    this.home = join(this.directory, 'home');
  }

  remove() {
    rmSync(this.directory, { recursive: true, force: true });
  }

  get env() {
    const { directory, home } = this;
    const bench = { BENCH_USAGE: join(directory, 'usage'), BENCH_AHEAD: String(this.ahead) };
    return { ...inherited, HOME: directory, CKA_LAB_HOME: home, ...bench };
  }

  /** Returns Node's arguments for a command, given as an array or as a line without quotes. */
  argumentsFor(command) {
    const [program, ...args] = Array.isArray(command) ? command : command.split(' ');
    return ['--require', preload, join(this.root, 'bin', `${program}.js`), ...args];
  }

  /** Runs any program, and returns its output and its wall-clock time in milliseconds. */
  spawn(program, args, { input = '', ahead = this.ahead, status: expected = 0 } = {}) {
    const env = { ...this.env, BENCH_AHEAD: String(ahead) };
    const start = performance.now();
    const { status, stdout, stderr, error } = spawnSync(program, args, {
      env,
      cwd: this.directory,
      input,
      encoding: 'utf8',
      timeout,
    });
    if (status !== expected) throw new Error(`${args.join(' ')} exited with ${status}: ${error?.message ?? stderr}`);
    return { stdout, wall: performance.now() - start };
  }

  /**
   * Runs kubectl or cka-lab. The result also has its CPU time and peak memory. The builds alternate in running first, so
   * that a busy computer affects both equally.
   */
  run(command, options) {
    this.isFirst = !this.isFirst;
    const runOther = () => this.other?.run(command, options).cpu;
    const before = this.isFirst ? undefined : runOther();
    const spawnCommand = () => this.spawn(process.execPath, this.argumentsFor(command), options);
    const result = options?.onCopy ? this.withCopyOfHome(spawnCommand) : spawnCommand();
    return { ...result, ...JSON.parse(readFileSync(this.env.BENCH_USAGE, 'utf8')), otherCpu: before ?? runOther() };
  }

  /** Adds `ratio` to the result of `work`: its wall-clock time in multiples of `node -e 0` just before and after. */
  compareWithNode(work) {
    const baseline = () => median([0, 1, 2].map(() => this.spawn(process.execPath, ['-e', '0']).wall));
    const before = baseline();
    const result = work();
    return { ...result, ratio: result.wall / ((before + baseline()) / 2) };
  }

  measure(command, options) {
    return this.compareWithNode(() => this.run(command, options));
  }

  /** Calls `measure` with a copy of the lab home, on a computer whose clock is ahead by this many milliseconds. */
  async after(milliseconds, measure) {
    const later = Object.assign(new Build(this.root), { ahead: milliseconds });
    cpSync(this.home, later.home, { recursive: true, preserveTimestamps: true });
    try {
      return await measure(later);
    } finally {
      later.remove();
    }
  }

  /** Timestamps are preserved, because save files are checked by them. */
  withCopyOfHome(work) {
    const { home } = this;
    this.home = join(this.directory, 'copy');
    cpSync(home, this.home, { recursive: true, preserveTimestamps: true });
    try {
      return work();
    } finally {
      rmSync(this.home, { recursive: true, force: true });
      this.home = home;
    }
  }
}
