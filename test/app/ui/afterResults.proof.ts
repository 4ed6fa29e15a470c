// Tests the screens after a result with a real session. results.proof.tsx has their layout.
import { expect, it } from 'vitest';
import { describeTestResult } from '#app/cli/text/resultText.ts';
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
  expect(screen.match(/(?<=100 of 100 points\s+)\S.*/)?.[0]).toBe("0 → retest Thu · Repaired. The test's score stays");
});

it('leads the result of a won retest with its gain', { tags: ['nightly'] }, async () => {
  const computer = new Computer();
  const { session } = computer;
  session.startTest('gen-rbac-1-1');
  session.submit();
  computer.wait(3 * 86_400);
  session.startTest('gen-rbac-1-1');
  computer.work('all');

  await computer.openApp();
  for (const key of ['\r', keys.f2]) await computer.press(key);
  const screen = await computer.press('\r');
  computer.quitApp();
  expect(
    screen
      .split('\n')
      .slice(2, 5)
      .map((row) => row.slice(19)),
  ).toMatchInlineSnapshot(`
    [
      "✓ 0 → 100 · You can now do this without help",
      "Solved in 0:04",
      "4:56 under the target",
    ]
  `);
  expect(describeTestResult(session, session.opened(), true)).toMatchInlineSnapshot(
    `"0 → 100: you can now do this without help. You had recently seen a task like this one, so this test does not change your estimate. "Roles and bindings" is now proven."`,
  );
});

it('starts a solved exam task as a new lab', { tags: ['nightly'] }, async () => {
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

it.each([
  ['is running', 60],
  ['ran out while the app was closed', 86_400],
])('removes an exam from Home that %s and is finished in another window', { tags: ['nightly'] }, async (_, seconds) => {
  const computer = new Computer();
  const { exam } = computer.session;
  exam.start('placement', { seed: 1 });
  computer.wait(seconds);
  await computer.openApp();
  const isShown = (screen: string): boolean[] => [
    / left$/m.test(screen.split('\n')[0]!),
    /▌ Exam +(See|Continue|Open)/.test(screen),
  ];
  const before = await computer.look();

  exam.finish();
  computer.wait(10);
  const after = await computer.look();
  computer.quitApp();
  expect([isShown(before), isShown(after)]).toEqual([
    [true, true],
    [false, false],
  ]);
  expect(after).toMatch(/\n The exam was finished in another window\. +\^G Menu$/);
});
