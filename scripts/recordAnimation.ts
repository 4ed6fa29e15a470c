// npm run animation -- [NAME...]: records the pictures of pictures.ts from the built app in a pseudo-terminal, so that
// they always show real output. animation.proof.ts fails when one is out of date.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Terminal } from '@xterm/headless';
import { renderAnimatedSvg, renderSvgLine, type SvgFrame } from './animatedSvg.ts';
import { type Picture, pictures } from './pictures.ts';

const require = createRequire(import.meta.url);

export const pathOf = ({ name }: Picture): string => resolve(import.meta.dirname, '../docs', name);

/** Waits for the expected screen, and until it is stable, because a frame may have arrived only in part. */
async function waitForScreen(screen: Terminal, expected: RegExp): Promise<void> {
  const read = (): string =>
    Array.from(
      { length: screen.rows },
      (_, y) => screen.buffer.active.getLine(screen.buffer.active.baseY + y)?.translateToString(true) ?? '',
    ).join('\n');
  const deadline = Date.now() + 300_000;
  for (let last = '', text = read(); text !== last || !expected.test(text); [last, text] = [text, read()]) {
    if (Date.now() > deadline) throw new Error(`timed out waiting for ${expected}\n${text}`);
    await sleep(100);
  }
}

/** Plays the steps in the given program and returns the SVG. */
export async function recordPicture(
  program: string,
  { columns, rows, setup = [], args = [], steps }: Picture,
): Promise<string> {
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
  for (const words of setup) {
    const { status, stderr } = spawnSync(process.execPath, [program, ...words], { env, encoding: 'utf8' });
    if (status !== 0) throw new Error(stderr);
  }
  const { Terminal: Screen } = require('@xterm/headless') as { Terminal: typeof Terminal };
  const screen = new Screen({ cols: columns, rows, allowProposedApi: true });
  const child = (require('@lydell/node-pty') as typeof import('@lydell/node-pty')).spawn(
    process.execPath,
    [program, ...args],
    {
      cols: columns,
      rows,
      cwd: home,
      env,
    },
  );
  child.onData((data) => screen.write(data));
  try {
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

if (process.argv[1] === import.meta.filename) {
  const names = process.argv.slice(2);
  for (const picture of pictures.filter(({ name }) => names.length === 0 || names.includes(name)))
    writeFileSync(pathOf(picture), await recordPicture(resolve(import.meta.dirname, '../bin/cka-lab.js'), picture));
}
