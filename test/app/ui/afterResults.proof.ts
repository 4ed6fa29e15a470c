// Tests the screens after a result with a real session. results.proof.tsx has their layout.
import { expect, it } from 'vitest';
import { Computer } from './simulatedUser/computer.ts';
import { keys } from './window.tsx';

it("says that a repair leaves the test's score as it is", async () => {
  const computer = new Computer();
  const { session } = computer;
  session.startTest('gen-rbac-1-1');
  computer.type('kubectl create namespace work');
  session.submit();
  session.reviews.retry(session.reviews.resolve(undefined), 1);
  computer.work('all');

  await computer.openApp();
  await computer.press('\r');
  const screen = await computer.press(keys.f2);
  computer.quitApp();
  expect(screen.match(/(?<=100 of 100 points\s+)\S.*/)?.[0]).toBe("Repaired. The test's score stays");
});

it('starts a solved exam task as a new lab', async () => {
  const computer = new Computer();
  const { session } = computer;
  const { lab } = session.exam.start('placement', { seed: 1 }).tasks[3]!;
  session.exam.open(4);
  computer.work('all');
  session.exam.finish();

  await computer.openApp();
  await computer.press('5');
  // The report is the last row of Exams, and the solved task the last row of the report.
  for (const key of [keys.down.repeat(12), '\r', keys.down.repeat(4), '\r']) await computer.press(key);
  computer.quitApp();
  expect([session.opened().lab.id, session.opened().kind]).toEqual([lab.id, 'lab']);
});
