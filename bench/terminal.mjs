// Runs the app in a pseudo-terminal of 160x45, and measures from a keystroke to its result on the screen.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import xterm from '@xterm/headless';

export const timeout = 120_000;
/** The pause between keystrokes of a fast typist, in milliseconds. */
const typingPause = 60;
const size = { cols: 160, rows: 45 };
const clearLine = '\x15';
const clearScreen = '\x0c';

export const millisecondRow = (label, value, aim) => ({ label, value, unit: 'ms', aim });

class AppTerminal {
  emulator = new xterm.Terminal({ ...size, allowProposedApi: true });
  /** Called with the time at which the output arrived, once the emulator has processed it. */
  onOutput = () => {};
  startedAt = performance.now();

  constructor(pty, build, command) {
    this.child = pty.spawn(process.execPath, build.argumentsFor(command), {
      ...size,
      cwd: build.directory,
      env: { ...build.env, TERM: 'xterm-256color', LC_ALL: 'C.UTF-8' },
    });
    this.exited = new Promise((resolve) => this.child.onExit(resolve));
    this.child.onData((data) => {
      const at = performance.now();
      this.emulator.write(data, () => this.onOutput(at));
    });
  }

  get screen() {
    const { active } = this.emulator.buffer;
    const readRow = (_, y) => active.getLine(active.baseY + y)?.translateToString(true) ?? '';
    return Array.from({ length: size.rows }, readRow).join('\n');
  }

  /** The CPU time of all threads of the app so far, in milliseconds. Only Linux reports it. */
  get cpuTime() {
    const threads = `/proc/${this.child.pid}/task`;
    if (!existsSync(`${threads}/${this.child.pid}/schedstat`)) return undefined;
    const read = (thread) => Number.parseInt(readFileSync(`${threads}/${thread}/schedstat`, 'utf8'), 10) / 1e6;
    return readdirSync(threads).reduce((sum, thread) => sum + read(thread), 0);
  }

  /** Returns the milliseconds from `start` until the screen matches a text, a pattern or a function. */
  async waitFor(expected, start = performance.now()) {
    const matches = (screen) =>
      typeof expected === 'function' ? expected(screen) : (expected.test?.(screen) ?? screen.includes(expected));
    const at = await new Promise((resolve, reject) => {
      const timer = setTimeout(() => reject(new Error(`timed out waiting for ${expected}:\n${this.screen}`)), timeout);
      this.onOutput = (time) => {
        if (!matches(this.screen)) return;
        clearTimeout(timer);
        resolve(time);
      };
      this.onOutput(performance.now());
    });
    return at - start;
  }

  /** Sends the input and returns the milliseconds until the screen matches, which it must not do yet. */
  async send(input, expected) {
    const start = performance.now();
    this.child.write(input);
    const elapsed = await this.waitFor(expected, start);
    await pause(typingPause);
    return elapsed;
  }

  /** Types characters at an empty prompt, erases them, and returns the milliseconds that each took to appear. */
  async sampleKeystrokes(count) {
    const times = [];
    for (let typed = 1; typed <= count; typed++) times.push(await this.send('%', `$ ${'%'.repeat(typed)}`));
    await this.send(clearLine, (screen) => !screen.includes('$ %'));
    return times;
  }

  /** Types a command on an empty screen, and returns the milliseconds from Enter until `text` appears. */
  async runCommand(line, text) {
    await this.send(clearScreen, (screen) => !screen.includes(text) && !screen.includes(line));
    await this.send(line, line);
    return this.send('\r', text);
  }
}

/** `run` measures both builds. Each gets its own commands, which depend on what its app has opened. */
async function compareWith(build, run) {
  const { other } = build;
  build.other = undefined;
  const [rows, others] = await run(other);
  build.other = other;
  return rows.map((row, i) => ({ ...row, otherCpu: others?.[i].cpu, otherValue: others?.[i].value }));
}

/** Returns the rows that `measure` gives for a build. The other build runs at the same time, under the same load. */
export const compareBuilds = (build, measure) =>
  compareWith(build, (other) => Promise.all([measure(build), other && measure(other)]));

/** Like `compareBuilds`, for a scenario whose commands block this process, and would delay the other build's times. */
export const compareInTurn = (build, measure) =>
  compareWith(build, async (other) => [await measure(build), other && (await measure(other))]);

/** Runs `measure` with the app open, and returns its result. */
export async function withApp(build, command, measure) {
  const pty = await import('@lydell/node-pty').catch(() => undefined);
  if (!pty) return [{ label: 'skipped: node-pty does not support this platform' }];
  const terminal = new AppTerminal(pty.default, build, command);
  try {
    return await measure(terminal);
  } finally {
    terminal.child.kill('SIGTERM');
    await terminal.exited;
  }
}
