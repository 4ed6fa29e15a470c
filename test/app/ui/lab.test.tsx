// One quick case of the lab's screen. work.proof.tsx and ticks.proof.tsx have the others.
import { expect, it, vi } from 'vitest';
import type { HelpJob } from '#practice/session/ticks/helpTypes.ts';
import type { AttemptTicks } from '#practice/session/ticks/index.ts';
import type { TickJob } from '#practice/session/ticks/job.ts';
import { waitUntil } from '../../until.ts';
import { keys, openTestApp } from './window.tsx';

it("shows the hint that its job has found with the app's priority, and searches for nothing itself", async () => {
  const { app, deps, type, frame } = openTestApp(80, 24);
  const { session, background } = deps;
  const ticks: Partial<AttemptTicks> = {
    readChanges: () => ({ version: '1', isChanging: false, changedAt: 0, commandCount: 0, subjects: [] }),
    readClock: () => 0,
    identifyWork: () => 'key',
    sendJob: (goal, send) => send({ goal, state: { sim: { now: 0 } } } as TickJob),
    sendHelpJob: (about, send) => send(about as HelpJob),
    readDiagnosis: () => undefined,
    adoptDiagnosis() {},
    recordTicksShown() {},
  };
  const help = { diagnosis: { key: 'key', diagnosis: undefined, hasStarted: true, isComplete: true }, searches: {} };
  session.reviews.openTicks = () => ticks as AttemptTicks;
  background.runTickJob = async () => ({ score: { points: 0, passed: false, results: [] } });
  background.runHelpJob = async (_, isUrgent) => (isUrgent ? help : new Promise(() => {}));
  const hint = vi.spyOn(session, 'hint');

  session.start('web');
  app.work('lab', 'web');
  await type('', keys.f3);
  await waitUntil(() => frame().includes('Look at kubectl create --help.'));

  expect(hint.mock.calls.map(([, known]) => known)).toEqual([{ results: [], ...help }]);
});
