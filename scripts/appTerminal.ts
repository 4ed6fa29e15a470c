// Runs the built app in a pseudo-terminal, for the scripts that record pictures and saved data.
import { createRequire } from 'node:module';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Terminal } from '@xterm/headless';

const require = createRequire(import.meta.url);

interface TerminalOptions {
  cols: number;
  rows: number;
  cwd: string;
  env: Record<string, string>;
}

export interface AppTerminal {
  screen: Terminal;
  /** Sends the keys, and returns the expected screen once it is stable, because a frame may have arrived only in part. */
  send(keys: string, expected: RegExp): Promise<string>;
  kill(): void;
}

/** `args` are those of Node.js: the program and its arguments. */
export function openAppTerminal(args: string[], options: TerminalOptions): AppTerminal {
  const { cols, rows } = options;
  const { Terminal: Screen } = require('@xterm/headless') as { Terminal: typeof Terminal };
  const { spawn } = require('@lydell/node-pty') as typeof import('@lydell/node-pty');
  const screen = new Screen({ cols, rows, allowProposedApi: true });
  const child = spawn(process.execPath, args, options);
  child.onData((data) => screen.write(data));

  const read = (): string =>
    Array.from(
      { length: rows },
      (_, y) => screen.buffer.active.getLine(screen.buffer.active.baseY + y)?.translateToString(true) ?? '',
    ).join('\n');

  async function send(keys: string, expected: RegExp): Promise<string> {
    child.write(keys);
    const deadline = Date.now() + 300_000;
    for (let last = '', text = read(); ; [last, text] = [text, read()]) {
      if (text === last && expected.test(text)) return text;
      if (Date.now() > deadline) throw new Error(`timed out waiting for ${expected}\n${text}`);
      await sleep(100);
    }
  }
  return { screen, send, kill: () => child.kill('SIGKILL') };
}
