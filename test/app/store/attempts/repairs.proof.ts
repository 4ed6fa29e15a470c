// Tests the repair of an exam's lost tasks, and the protection of work that continues a result.
import { describe, expect, it } from 'vitest';
import { newTerminal } from '#practice/session/index.ts';
import { AttemptFixture } from './fixture.ts';

const create = 'kubectl create configmap offers -n shop';
const answer = 'echo done > answer.txt';

/** Task 1 gets these commands, and task 2 is never opened. */
async function finishExam(...lines: string[]) {
  const user = new AttemptFixture();
  const { session, store } = user;
  session.exam.start('mock-x');
  await user.type(`ssh ${session.exam.open(1).hosts[0]}`, ...lines);
  const { startedAt } = session.exam.finish();
  user.wait(60);

  const { repairs } = session.reviews;
  return {
    ...{ user, session, store, repairs, startedAt },
    openFirst: () => repairs.open(repairs.findFirst(startedAt)!),
    listSaved: () =>
      store
        .readProgress()
        .attempts.map(({ lab, points, hints, untimed, helped }) => ({ lab, points, hints, untimed, helped })),
  };
}

describe('a repair', () => {
  it('counts after the clock has been set back', async () => {
    const { user, session, repairs, startedAt, openFirst } = await finishExam(create);
    user.wait(-7200);
    openFirst();
    await user.type(answer);

    expect(session.check().passed).toBe(true);
    expect(repairs.list(startedAt).map(({ isRepaired }) => isRepaired)).toEqual([true, false]);
  });

  it("opens on the task's host, also in a new terminal, although the user had left it", async () => {
    const { user, session, store, openFirst } = await finishExam(create, 'exit', 'clear');
    const [host] = store.readProgress().exams[0]?.tasks[0]?.hosts ?? [];
    openFirst();
    expect(await user.type('hostname')).toMatch(new RegExp(`^${host}\\r?\\n`));

    session.saveTerminal(newTerminal());
    expect(await user.terminal.start('hostname', user.openShell()).done).toMatch(new RegExp(`^${host}\\r?\\n`));
  });

  it('continues the work, saves only its solve, and leaves the exam alone', async () => {
    const { user, session, store, openFirst, listSaved } = await finishExam(create);
    const { exams } = store.readProgress();
    openFirst();
    session.hint();
    expect([session.opened().kind, session.check().points, listSaved()]).toEqual(['continuedRepair', 70, []]);
    expect(session.hasUnsavedWork()).toBe(false);

    await user.type(answer);
    expect(session.hasUnsavedWork()).toBe(true);
    session.check();
    expect(listSaved()).toEqual([{ lab: 'wl-offers', points: 100, hints: 1, untimed: true }]);
    expect(session.exam.report().tasks.map(({ repaired }) => repaired)).toEqual([true, false]);
    expect(store.readProgress().exams).toEqual(exams);
  });

  it('is no free solve of a task that is solved or repaired', async () => {
    const solved = await finishExam(create, answer, 'ls');
    solved.session.reviews.retry(1, 4);
    expect([solved.session.check().passed, solved.session.opened().kind, solved.listSaved()]).toEqual([
      true,
      'retry',
      [],
    ]);

    const { user, session, openFirst, listSaved } = await finishExam(create);
    openFirst();
    session.solution();
    await user.type(answer, 'ls');
    session.check();
    user.wait(86_400);
    session.reviews.retry(session.reviews.resolve(), 2);
    expect([session.check().passed, session.opened().kind]).toEqual([true, 'retry']);
    expect(listSaved()).toEqual([{ lab: 'wl-offers', points: 100, hints: 1, untimed: true, helped: true }]);
  });

  it('stays one after a retry and a restart, and is resumed instead of replaced', async () => {
    const { user, session, openFirst } = await finishExam(create);
    session.reviews.retry(1, 2);
    await user.type('kubectl create configmap other');
    openFirst();
    expect(session.hasUnsavedWork()).toBe(true);

    session.reviews.retry(session.reviews.resolve(), 1);
    expect(session.opened()).toMatchObject({ kind: 'continuedRepair', repair: { task: 1 } });
    expect(session.reset()).toMatchObject({ kind: 'repair', repair: { task: 1 } });
  });

  it('leads to each other lost task once, also past a skipped one', async () => {
    const { user, session, repairs, startedAt } = await finishExam(create);
    const { next } = repairs.findNext({ exam: startedAt, task: 1 });
    expect(next).toMatchObject({ task: 2, skipped: [1] });

    repairs.open(next!);
    await user.type(create, answer);
    session.check();
    expect(repairs.findNext(next!)).toEqual({ next: undefined, repaired: 1, total: 2 });
    expect(repairs.findFirst(startedAt)?.task).toBe(1);
  });
});

it('protects the practice after a test only once the user has changed something', async () => {
  const user = new AttemptFixture();
  const { session } = user;
  session.startTest('gen-rbac-1-1');
  await user.type('kubectl create configmap before');
  session.submit();
  user.wait(5);
  await user.type('kubectl get configmaps');
  expect(session.hasUnsavedWork()).toBe(false);

  await user.type('kubectl create configmap after');
  expect(session.hasUnsavedWork()).toBe(true);
});

it('credits the command of a repair only with the points that it adds', async () => {
  const { user, openFirst } = await finishExam(create);
  openFirst();
  await user.type(answer);
  expect(user.review()).toMatchObject({ startPoints: 70, points: 100 });
});

it('saves the checks that a written lab has lost as a test', async () => {
  const user = new AttemptFixture();
  const { id } = user.session.startTest(user.store.labs()[0]!.id).lab;
  await user.type(create);
  const failed = user.session.submit().results.filter(({ passed }) => !passed);

  expect(failed).toHaveLength(1);
  expect(user.store.readProgress().attempts).toMatchObject([{ lab: id, mode: 'test', lostChecks: [failed[0]!.id] }]);
});
