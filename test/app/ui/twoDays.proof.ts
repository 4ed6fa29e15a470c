// Plays two days in the built app, with keys only.
// @module-tag nightly
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { pty, start } from './ptyApp.ts';

/** Starts the app at 80x24 on a computer whose clock is at 09:00 on the given day. */
function startOnDay(home: string, date: string) {
  const clock = join(home, 'clock.mjs');
  writeFileSync(
    clock,
    `const real = Date.now;
const now = () => real() + ${Date.parse(`${date}T09:00:00Z`) - Date.now()};
globalThis.Date = class extends Date {
  constructor(...args) { super(...(args.length === 0 ? [now()] : args)); }
  static now() { return now(); }
};
`,
  );
  const app = start(80, 24, home, [], { NODE_OPTIONS: `--import=${clock}`, TZ: 'UTC' });
  return {
    ...app,
    async press(keys: string, expected: string | RegExp): Promise<void> {
      app.child.write(keys);
      await app.see(expected);
    },
    /** The kind and the title of each planned item in a panel. */
    listItems(title: string): string[] {
      const panel = app.seen().split(`\n ${title} ─`)[1]?.split('\n\n')[0] ?? '';
      return [...panel.matchAll(/^ [▌ ] (\S+) +(.+?) +\d+ min *$/gm)].map(([, kind, name]) => `${kind}: ${name}`);
    },
  };
}

const f6 = '\x1b[17~';
const filledCells = /Workloads & Scheduling +◧ ◧( ·)+ *\n/;

it.skipIf(!pty || process.platform === 'win32')(
  'fills cells and keeps the list on the first day, and has a new list on the second',
  async () => {
    const home = mkdtempSync(join(tmpdir(), 'pty-'));
    const first = startOnDay(home, '2031-03-03');
    await first.see('Where do you want to begin?');
    await first.press('\x1b[B\r', 'When is your exam?');
    await first.press('2031-04-14\r', 'How many minutes a day?');
    await first.press('14\r', /0 of 10 tests.*▌ Exam +First exam.*Menu/s);
    await first.press('\r', 'Start the 25-minute exam?');
    await first.press('\r', 'base:~$');
    await first.press('\x07x', 'Discard the exam');
    await first.press('r', /points in your first exam.*Menu/s);
    await first.press(f6, / Today ─.*\n ▌ Test .*Menu/s);

    await first.press('\r', 'Your first test');
    await first.press('\r', /TEST .*base:~\$/s);
    await first.press('\x1bOQ', 'Submit?');
    await first.press('\r', /Finish this task from where you stopped.*Enter {2}Finish as a lab/s);
    await first.press(f6, /1 of 10 tests.*Menu/s);
    const planned = first.listItems('Today');
    expect(planned).not.toEqual([]);

    await first.press('2', 'Search');
    await first.press('/wl-rollout-undo-revision\r', /▌ .*Roll back a Deployment.*Enter {2}Open/s);
    await first.press('\r', /LAB {2}Roll back.*base:~\$/s);
    await first.press('k -n studio rollout undo deploy leaflet --to-revision=3\r', 'rolled back');
    await first.see('✓ 1. ');
    await first.press('echo 6 > ~/revision.txt\r', /✓ Solved.*Enter {2}Result/s);
    await first.press('\r', /◧ Rollouts: not yet → practiced +◧ Deployments: not yet → practiced.*F6 Home/s);
    await first.press(f6, /✓ Lab +Roll back.*◧ ◧ .*Menu/s);
    expect(first.seen()).toMatch(filledCells);
    expect(first.listItems('Today')).toEqual(planned);
    first.child.write('q');
    expect(await first.exit()).toBe(0);

    const second = startOnDay(home, '2031-03-04');
    await second.see(/1 of 10 tests.* Today ─.*Menu/s);
    expect(second.seen()).toMatch(filledCells);
    expect(second.seen()).not.toContain(' done ');
  },
);
