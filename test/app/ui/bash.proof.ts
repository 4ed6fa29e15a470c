// Compares the terminal with real bash on Linux: the same keys must produce the same screen (recorded by record.mjs).
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { type LabLease, openLab } from '#app/cluster/index.ts';
import { InteractiveShell } from '#app/shell/terminal.ts';
import { Terminal } from '#app/ui/terminal/terminal.ts';
import { Keyboard } from '#app/ui/tty/keyboard.ts';
import { piecesOf } from './bash/keys.mjs';

interface Recorded {
  name: string;
  columns: number;
  history: string[];
  keys: string;
  rows: string[];
  cursor: [number, number];
}

const recorded = JSON.parse(readFileSync(join(import.meta.dirname, 'bash/recorded.json'), 'utf8')) as Recorded[];
const height = 16;
let folder: string;
let lease: LabLease;

beforeAll(() => {
  // Fake timers advance only during waits, regardless of system load.
  vi.useFakeTimers({ toFake: ['Date', 'setTimeout', 'clearTimeout'] });
  folder = mkdtempSync(join(tmpdir(), 'bash-'));
  lease = openLab(join(folder, 'lab'), 'plain');
});

afterAll(() => {
  vi.useRealTimers();
  rmSync(folder, { recursive: true, force: true });
});

const pause = (milliseconds: number) => vi.advanceTimersByTimeAsync(milliseconds);
/** Masks PIDs and the login shell's name prefix. */
const masked = (row: string): string => row.replace(/^(\[\d+\]) \d+$/, '$1 PID').replace(/^-bash: /, 'bash: ');

it.each(recorded)('$name', async ({ columns, history, keys, rows, cursor }) => {
  const shell = new InteractiveShell(
    lease,
    { shells: [{ host: 'base', user: 'candidate', cwd: '/home/candidate', history: [...history] }] },
    () => {},
    {},
  );
  const terminal = new Terminal({
    shell,
    changed: () => {},
    handOver: async (work) => work(),
    edit: async () => undefined,
    onExit: () => {},
  });
  const keyboard = new Keyboard((key) => terminal.press(key));
  terminal.resize(columns, height);
  for (const { text, pause: long } of piecesOf(keys)) {
    keyboard.feed(text);
    terminal.draw(columns, height);
    if (long > 200) await pause(long);
    else for (let i = 0; i < 10 && terminal.isBusy; i++) await pause(10);
  }
  await pause(20);
  const drawing = terminal.draw(columns, height);
  const shown = drawing.rows.map((row) => masked(row.replace(/\x1b\[[\d;]*m/g, '').trimEnd()));
  while (shown.at(-1) === '') shown.pop();
  terminal.close();
  expect({ rows: shown, cursor: [drawing.cursor?.x, drawing.cursor?.y] }).toEqual({ rows: rows.map(masked), cursor });
});
