// npm run animation -- [NAME...]: records the pictures of pictures.ts from the built app in a pseudo-terminal, so that
// they always show real output. animation.proof.ts fails when one is out of date.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { renderAnimatedSvg, renderSvgLine, type SvgFrame } from './animatedSvg.ts';
import { openAppTerminal } from './appTerminal.ts';
import { firstDay, type Picture, pictures } from './pictures.ts';

export const pathOf = ({ name }: Picture): string => resolve(import.meta.dirname, '../docs', name);

/** Plays the steps in the given program and returns the SVG. */
export async function recordPicture(
  program: string,
  { columns, rows, setup = [], daysLater = 0, args = [], steps }: Picture,
): Promise<string> {
  const home = mkdtempSync(join(tmpdir(), 'picture-'));
  const shift = Date.parse(firstDay) - Date.now();
  // Use a minimal environment, because some variables change the colors.
  const envAfter = (days: number): Record<string, string> => ({
    PATH: process.env.PATH ?? '',
    HOME: home,
    CKA_LAB_HOME: join(home, 'lab'),
    TERM: 'xterm-256color',
    LANG: 'C.UTF-8',
    TZ: 'UTC',
    NODE_OPTIONS: `--require ${JSON.stringify(join(import.meta.dirname, 'shiftedClock.cjs'))}`,
    CLOCK_SHIFT: String(shift + days * 86_400_000),
  });
  for (const words of setup) {
    const { status, stderr } = spawnSync(process.execPath, [program, ...words], { env: envAfter(0), encoding: 'utf8' });
    if (status !== 0) throw new Error(`cka-lab ${words.join(' ')} failed:\n${stderr}`);
  }

  const terminal = openAppTerminal([program, ...args], { cols: columns, rows, cwd: home, env: envAfter(daysLater) });
  try {
    const frames: SvgFrame[] = [];
    for (const [keys, expected, seconds] of steps) {
      await terminal.send(keys, expected);
      if (seconds === 0) continue;
      frames.push({ lines: Array.from({ length: rows }, (_, y) => renderSvgLine(terminal.screen, y)), seconds });
    }
    return renderAnimatedSvg(frames, columns, rows);
  } finally {
    terminal.kill();
    rmSync(home, { recursive: true, force: true, maxRetries: 10 });
  }
}

if (process.argv[1] === import.meta.filename) {
  const names = process.argv.slice(2);
  for (const picture of pictures.filter(({ name }) => names.length === 0 || names.includes(name)))
    writeFileSync(pathOf(picture), await recordPicture(resolve(import.meta.dirname, '../bin/cka-lab.js'), picture));
}
