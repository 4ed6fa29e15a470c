// Tests the way from the list of drills through a final check to the next one.
import { expect, it } from 'vitest';
import { readSkills } from '#app/content/labs.ts';
import { Session } from '#practice/session/index.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { findFinalCheckSeed } from '../../practice/session/finalChecks/seeds.ts';
import { keys, openTestApp, pauseTyping } from './window.tsx';

it('continues the open final check from Drills, explains it, and starts another', async () => {
  const { type, frame, app, deps } = openTestApp(80, 24, {
    session: new Session(createMemorySessionStore([], initialClusterState, () => 0, { skills: readSkills() })),
  });
  deps.session.finalChecks.start(findFinalCheckSeed('gen-rbac-1-507', 'wrong/all-verbs.sh'));
  app.navigate('drills');
  await type('', keys.down, keys.down, '\r');
  expect(frame()).toMatchSnapshot('task');
  await type(keys.f2, '\r');
  await pauseTyping(app);
  expect(frame()).toMatchSnapshot('result');
  await type('\r');
  expect(frame()).toMatch(/^ +FINAL CHECK .*This task has been answered/s);
  expect(deps.session.opened().lab.id).not.toBe('gen-rbac-1-507');
});
