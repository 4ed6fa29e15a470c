// Runs a real program that takes over the terminal until it exits or is suspended. Ctrl-Z returns to the lab's shell.

import { type ChildProcess, type SpawnOptions, spawnSync } from 'node:child_process';
import { closeSync, existsSync, openSync, readFileSync } from 'node:fs';
import { tryOr } from '#lib/errors.ts';
import { withAbsolutePath } from '../system/programs.ts';
import { removeFile } from '../system/remove.ts';
import { startProgram, toExitStatus } from '../system/spawn.ts';

export interface FullScreenLaunch {
  program: string;
  words: readonly string[];
  env: Readonly<Record<string, string | undefined>>;
  cwd: string;
  /** The file to use as standard input instead of the keyboard. */
  inputPath?: string | undefined;
  /**
   * Run in a separate process session, so that the stop signals it sends to its process group do not reach cka-lab.
   * Must be false for programs that open /dev/tty, and on Windows, where a forwarded signal kills the program.
   */
  isApart: boolean;
  /** The path of a marker file that the program writes when it wants to be suspended. */
  stopNote: string;
}

export type FullScreenOutcome = { status: number } | { error: NodeJS.ErrnoException } | 'stopped';

const pollInterval = 50;
/** Running `ps` is expensive, so it is done only once per this many polls. */
const pollsPerPs = 10;
/** Resets the terminal modes that a suspended program leaves enabled: alternate screen, keyboard and mouse. */
const resetTerminalModes =
  '\x1b[?1000l\x1b[?1002l\x1b[?1006l\x1b[?1004l\x1b[?2004l\x1b[>4;0m\x1b[?1l\x1b>\x1b[0m\x1b[?25h\x1b[?1049l';

/** On Windows, cmd.exe runs such a file, and the file expands its arguments a second time. */
const isBatchFile = (program: string): boolean => /\.(?:bat|cmd)$/i.test(program);

/** No escaping survives the second expansion: the text after a quote or a line break could run as a command. */
const isUnsafeForBatchFile = (word: string): boolean => /["%!\r\n]/.test(word);

export class FullScreenProgram {
  private child: ChildProcess | undefined;
  private outcome: FullScreenOutcome | undefined;
  /** The program was stopped before it could leave the alternate screen, and does so when it continues. */
  private leavesScreenLater = false;
  /** Called when the program exits or fails to start. */
  private onExit = (): void => {};

  /** True while the program has the terminal. */
  isInForeground = false;

  constructor(private readonly started: FullScreenLaunch) {}

  get hasStarted(): boolean {
    return this.child !== undefined;
  }

  /** Starts or resumes the program. */
  async run(): Promise<FullScreenOutcome> {
    const { child } = this;
    // This saves the cursor position that the program then restores.
    if (this.leavesScreenLater && process.stdout.isTTY) process.stdout.write('\x1b[?1049h');
    if (child) child.kill('SIGCONT');
    else this.start();

    const interrupt = (): void => this.signal('SIGINT');
    const resized = (): void => this.signal('SIGWINCH');
    process.on('SIGINT', interrupt);
    process.on('SIGWINCH', resized);

    // Vim reads the size itself, and the signal would make it draw while it is on the normal screen.
    if (child && !this.leavesScreenLater) resized();
    this.leavesScreenLater = false;
    this.isInForeground = true;
    try {
      return await this.ended();
    } finally {
      this.isInForeground = false;
      process.off('SIGINT', interrupt);
      process.off('SIGWINCH', resized);
    }
  }

  private start(): void {
    const { program, words, env, cwd, inputPath, isApart } = this.started;
    const unsafe = isBatchFile(program) ? words.find(isUnsafeForBatchFile) : undefined;
    if (unsafe !== undefined) {
      this.end({ error: new Error(`a batch file cannot safely receive the argument ${JSON.stringify(unsafe)}`) });
      return;
    }

    const stdin = inputPath === undefined ? undefined : openSync(inputPath, 'r');
    const options: SpawnOptions = {
      env: withAbsolutePath(env),
      cwd,
      detached: isApart,
      stdio: [stdin ?? 'inherit', 'inherit', 'inherit'],
    };
    this.child = startProgram(program, words, options, (error) => this.end({ error }));
    if (stdin !== undefined) closeSync(stdin);
    this.child?.on('exit', (status, signal) => this.end({ status: toExitStatus(status, signal) }));
  }

  private end(outcome: FullScreenOutcome): void {
    this.outcome ??= outcome;
    this.onExit();
  }

  /** Forwards a terminal signal, which a program in a separate session does not receive directly. */
  private signal(name: NodeJS.Signals): void {
    if (this.started.isApart) this.child?.kill(name);
  }

  private ended(): Promise<FullScreenOutcome> {
    return new Promise((resolve) => {
      let polls = 0;
      const poll = (): void => {
        polls += 1;
        if (!this.outcome && !(this.started.isApart && this.isStopped(polls))) return;
        clearInterval(timer);
        if (!this.outcome && process.stdout.isTTY) process.stdout.write(resetTerminalModes);
        resolve(this.outcome ?? 'stopped');
      };
      const timer = setInterval(poll, pollInterval);
      this.onExit = poll;
      if (this.outcome) poll();
    });
  }

  private isStopped(polls: number): boolean {
    const { stopNote } = this.started;
    const pid = this.child?.pid;
    if (existsSync(stopNote)) {
      this.child?.kill('SIGSTOP');
      this.leavesScreenLater = true;
      removeFile(stopNote);
      return true;
    }
    if (pid === undefined) return false;
    if (existsSync('/proc/self/stat')) return /\) T /.test(readProcStat(pid));
    return (
      polls % pollsPerPs === 0 && /^T/.test(String(spawnSync('/bin/ps', ['-o', 'state=', '-p', String(pid)]).stdout))
    );
  }

  /** Kills a program that will not be resumed. */
  kill(): void {
    if (!this.outcome) this.child?.kill('SIGKILL');
  }
}

function readProcStat(pid: number): string {
  return tryOr(() => readFileSync(`/proc/${pid}/stat`, 'utf8'), '');
}
