// Runs the installed cka-lab in a pseudo-terminal, and reads its screen.
import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { spawn } from '@lydell/node-pty';
import { waitUntil } from '../until.ts';
import type { Installation } from './installation.ts';

const { Terminal } = createRequire(import.meta.url)('@xterm/headless') as typeof import('@xterm/headless');

const size = { cols: 110, rows: 34 };
const timeout = 40_000;

export interface SmokeTerminal {
  type(keys: string): void;
  /** Waits until the screen matches. */
  see(pattern: RegExp): Promise<void>;
}

function createScreen(convertEol: boolean): { write(data: string | Uint8Array): void; read(): string } {
  const screen = new Terminal({ ...size, convertEol, allowProposedApi: true });
  const readRow = (y: number) => screen.buffer.active.getLine(screen.buffer.active.baseY + y)?.translateToString();
  return {
    write: (data) => screen.write(data),
    read: () => Array.from({ length: size.rows }, (_, y) => readRow(y)?.trimEnd()).join('\n'),
  };
}

/** Returns a function that reads the screen which the growing file draws. */
function followOutputCopy(path: string): () => string {
  const screen = createScreen(true);
  let offset = 0;
  writeFileSync(path, '');
  return () => {
    const bytes = readFileSync(path);
    screen.write(bytes.subarray(offset));
    offset = bytes.length;
    return screen.read();
  };
}

/** Resolves to the exit status. `use` must make the program exit. */
export async function runInTerminal(
  { command, env, home, outputCopy }: Installation,
  args: readonly string[],
  use: (terminal: SmokeTerminal) => Promise<void>,
): Promise<number | undefined> {
  const screen = createScreen(false);
  // The copy lacks the prompts of cmd.exe, so both screens count.
  const readers = outputCopy ? [screen.read, followOutputCopy(outputCopy)] : [screen.read];
  const child = spawn(...command(args), { ...size, cwd: home, env });
  let status: number | undefined;
  child.onData(screen.write);
  child.onExit(({ exitCode }) => {
    status = exitCode;
  });
  const wait = (what: string, condition: () => boolean): Promise<void> =>
    waitUntil(condition, timeout).catch(() => {
      throw new Error(`Timed out waiting for ${what}. The screen was:\n${readers.map((read) => read()).join('\n')}`);
    });
  const waitForExit = (): Promise<void> => wait('the exit', () => status !== undefined);
  try {
    await use({
      type: (keys) => child.write(keys),
      see: (pattern) => wait(String(pattern), () => readers.some((read) => pattern.test(read()))),
    });
    await waitForExit();
    return status;
  } finally {
    if (status === undefined) child.kill();
    await waitForExit();
  }
}
