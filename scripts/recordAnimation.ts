// npm run animation: records the README's pictures from the built app in a pseudo-terminal, so that they always show
// real output: lab.svg while a mistake in a lab is found and fixed, and home.svg. animation.test.ts fails when one is out of date.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Terminal } from '@xterm/headless';
import { escapeRegExp } from '#lib/strings.ts';
import { renderAnimatedSvg, renderSvgLine, type SvgFrame } from './animatedSvg.ts';

const require = createRequire(import.meta.url);
const lab = 'sn-nodeport-named-port';

/** The keys to send, the screen to wait for, and how long the animation shows it, if at all. */
type Step = readonly [keys: string, expected: RegExp, seconds: number];

/** Types a command three characters at a time, then waits for its output and the next prompt. */
function typeCommand(line: string, output: string, seconds: number): Step[] {
  const typed = (length: number): string => `:~\\$ ${escapeRegExp(line.slice(0, length).trimEnd())} *\\n`;
  const typing = (line.match(/.{1,3}/g) ?? []).map(
    (keys, index): Step => [keys, new RegExp(typed(3 * index + 3)), 0.13],
  );
  return [...typing, ['\r', new RegExp(`${typed(line.length)}[^$]*${output}[^$]*:~\\$ *\\n`), seconds]];
}

const addPort = `k -n arcade patch deploy hatter -p '{"spec":{"template":{"spec":{"containers":[{"name":"hatter","ports":[{"name":"web","containerPort":8800}]}]}}}}'`;

/** A mistake, its cause, the repair, and the map. Apart from the times, nothing depends on the clock or on randomness. */
const labSteps: readonly Step[] = [
  ['\r', /:~\$ *\n/, 4],
  [`${addPort}\r`, /hatter patched[^$]*:~\$ *\n/, 1.5],
  ...typeCommand('k -n arcade create svc nodeport hatter-svc --tcp=80:web --node-port=30180', 'created', 1),
  ...typeCommand('curl node01:30180', 'connect to server', 1.5),
  ['\x1b[20~', /no ready endpoints.*Menu *$/s, 4],
  ['\x1b[17~', /:~\$ *\n.*Menu *$/s, 0],
  ['\x1bOQ', /Check ─.*● .*Menu *$/s, 5],
  ['\x1bOR', /Hint: the repair ─.*Menu *$/s, 5],
  ...typeCommand('k -n arcade set selector svc hatter-svc shop=hatter', 'selector updated', 1),
  ['\x1bOQ', /Solved.*Your commands ─+ ! failed · Tab Select *\n.*F6 Home.*Menu *$/s, 5],
  ['\x1b[17~', /skills practiced of 60.*Menu *$/s, 5],
];

interface Picture {
  path: string;
  columns: number;
  rows: number;
  /** The arguments of the commands that run before the app opens. */
  setup: readonly (readonly string[])[];
  steps: readonly Step[];
}

const pathOf = (name: string): string => resolve(import.meta.dirname, '../docs', name);
const inEightWeeks = new Date(Date.now() + 56 * 86_400_000).toISOString().slice(0, 10);

const setGoal = ['plan', inEightWeeks, '--experience', 'new', '--minutes', '60'];

export const pictures: readonly Picture[] = [
  { path: pathOf('lab.svg'), columns: 100, rows: 32, setup: [setGoal, ['start', lab]], steps: labSteps },
  { path: pathOf('home.svg'), columns: 100, rows: 26, setup: [setGoal], steps: [['', /Skills.*Menu/s, 1]] },
];

/** Waits for the expected screen, and until it is stable, because a frame may have arrived only in part. */
async function waitForScreen(screen: Terminal, expected: RegExp): Promise<void> {
  const read = (): string =>
    Array.from({ length: screen.rows }, (_, y) => screen.buffer.active.getLine(y)?.translateToString(true) ?? '').join(
      '\n',
    );
  const deadline = Date.now() + 300_000;
  for (let last = '', text = read(); text !== last || !expected.test(text); [last, text] = [text, read()]) {
    if (Date.now() > deadline) throw new Error(`timed out waiting for ${expected}\n${text}`);
    await sleep(100);
  }
}

/** Plays the steps in the given program and returns the SVG. */
export async function recordPicture(program: string, { columns, rows, setup, steps }: Picture): Promise<string> {
  const home = mkdtempSync(join(tmpdir(), 'picture-'));
  // Use a minimal environment, because some variables change the colors.
  const env = {
    PATH: process.env.PATH ?? '',
    HOME: home,
    CKA_LAB_HOME: join(home, 'lab'),
    TERM: 'xterm-256color',
    LANG: 'C.UTF-8',
    TZ: 'UTC',
  };
  for (const args of setup) {
    const { status, stderr } = spawnSync(process.execPath, [program, ...args], { env, encoding: 'utf8' });
    if (status !== 0) throw new Error(stderr);
  }
  const { Terminal: Screen } = require('@xterm/headless') as { Terminal: typeof Terminal };
  const screen = new Screen({ cols: columns, rows, allowProposedApi: true });
  const child = (require('@lydell/node-pty') as typeof import('@lydell/node-pty')).spawn(process.execPath, [program], {
    cols: columns,
    rows,
    cwd: home,
    env,
  });
  child.onData((data) => screen.write(data));
  try {
    await waitForScreen(screen, /Labs/);
    const frames: SvgFrame[] = [];
    for (const [keys, expected, seconds] of steps) {
      child.write(keys);
      await waitForScreen(screen, expected);
      if (seconds === 0) continue;
      frames.push({ lines: Array.from({ length: rows }, (_, y) => renderSvgLine(screen, y)), seconds });
    }
    return renderAnimatedSvg(frames, columns, rows);
  } finally {
    child.kill('SIGKILL');
    rmSync(home, { recursive: true, force: true, maxRetries: 10 });
  }
}

if (process.argv[1] === import.meta.filename)
  for (const picture of pictures)
    writeFileSync(picture.path, await recordPicture(resolve(import.meta.dirname, '../bin/cka-lab.js'), picture));
