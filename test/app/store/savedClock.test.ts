// Tests that processes which share a data directory agree on how far the computer's clock was set back.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { ClusterClock } from '#app/cluster/clock.ts';
import { readSavedClock } from '#app/store/savedClock.ts';
import { steadyTime } from '#lib/steadyClock.ts';

let home: string;
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'cka-lab-clock-'));
});
afterEach(() => rmSync(home, { recursive: true, force: true }));

const readAt = (now: number, directory = home): number => steadyTime(readSavedClock(directory, () => now));

it('never returns less than a reading that was too recent to be saved', () => {
  expect([90_000, 90_999, 10_000, 15_000].map((now) => readAt(now))).toEqual([90_000, 90_999, 91_000, 96_000]);
});

it('follows the clock if the file is damaged or cannot be written', () => {
  writeFileSync(join(home, 'clock.json'), '{"now":');
  expect([readAt(5000), readAt(7000, join(home, 'missing'))]).toEqual([5000, 7000]);
});

it("moves a cluster's deadline together with the exam's timer", () => {
  let now = 900_000;
  const clock = new ClusterClock(() => now, home);
  clock.set(0, { end: { wall: now + 60_000, folder: 'task' }, guest: true, id: 'a' });
  now += 20_000;
  clock.due();
  now = 100_000;
  clock.due();
  now += 38_999;
  expect([clock.ended, readAt(now)]).toEqual([undefined, 959_999]);
  now += 1;
  expect(clock.ended).toMatchObject({ folder: 'task' });
});
