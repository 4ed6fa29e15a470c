// Tests practice, tests, active time and disputes, with the records of attempts on disk.
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { saveDisputeReport } from '#app/cli/text/disputeText.ts';
import type { LabAttempt } from '#practice/progress/index.ts';
import { AttemptFixture } from './fixture.ts';

const lab = 'wl-offers';
const task = 'gen-rbac-1-1';
const create = 'kubectl create configmap offers -n shop';
const answer = 'echo done > answer.txt';
const minute = 60;
const hour = 3600;

function startLab(): AttemptFixture {
  const fixture = new AttemptFixture();
  fixture.session.start(lab);
  fixture.session.taskShown();
  return fixture;
}

function startTest(): AttemptFixture {
  const fixture = new AttemptFixture();
  fixture.session.startTest(task);
  fixture.session.taskShown();
  return fixture;
}

async function solve(fixture: AttemptFixture): Promise<void> {
  await fixture.type(create, answer);
  expect(fixture.session.check().points).toBe(100);
}

const solveTask = (fixture: AttemptFixture): Promise<string> => fixture.type(fixture.session.opened().lab.solution);
const attemptsOf = ({ session }: AttemptFixture): LabAttempt[] => session.progress.view().attempts.toReversed();
const fastestOf = ({ session }: AttemptFixture): number | undefined => session.progress.view().bests[0]?.fastest;
const toMinutes = (time = Number.NaN): number => Math.round(time / 60_000);

describe('practice', () => {
  it('saves the help before the first check', () => {
    const fixture = startLab();
    const { session } = fixture;
    session.hint();
    session.check();
    session.solution();
    session.check();
    expect(attemptsOf(fixture)).toMatchObject([{ helped: true, helpAtSubmission: { hints: 1, solution: false } }]);
  });

  it('shows the findings of every check, and saves what the task was', async () => {
    const fixture = startLab();
    expect(fixture.session.check().results[0]?.findings).toHaveLength(1);
    await solve(fixture);
    expect(attemptsOf(fixture)).toMatchObject([
      { lab, points: 100, firstPoints: 0, outline: { title: 'Publish the offers', minutes: 3 } },
    ]);
    expect(attemptsOf(fixture)[0]?.mode).toBeUndefined();
    expect(fastestOf(fixture)).toBeDefined();
  });

  it.each([
    [1, true],
    [9, undefined],
  ])('after a reset %i hours after the solution, `helped` is %s', async (hours, helped) => {
    const fixture = startLab();
    fixture.session.solution();
    fixture.wait(hours * hour);
    fixture.session.reset();
    await solve(fixture);
    expect([attemptsOf(fixture).at(-1)?.helped, fastestOf(fixture) === undefined]).toEqual([helped, helped === true]);
  });

  it('counts neither a review as seeing the solution, nor the result of a retry', async () => {
    const fixture = startLab();
    const { session } = fixture;
    await fixture.type('ls');
    session.stop();
    expect(fixture.review().solution).not.toBeNull();
    session.reviews.retry(session.reviews.resolve(), 1);
    await solve(fixture);
    expect([attemptsOf(fixture), session.opened().solved]).toEqual([[], true]);
    session.start(lab);
    await solve(fixture);
    expect(attemptsOf(fixture).map(({ points, helped }) => [points, helped])).toEqual([[100, undefined]]);
  });

  it('counts only active time, also in the review', async () => {
    const fixture = startLab();
    fixture.wait(9 * minute);
    await fixture.type(create);
    fixture.wait(14 * hour);
    expect(fixture.session.opened().isPaused).toBe(true);
    await fixture.type(answer);
    fixture.wait(minute);
    fixture.session.check();
    fixture.wait(hour);
    const times = [attemptsOf(fixture)[0]?.time, fixture.session.opened().timeUsed, fixture.review().time.total];
    expect(times.map(toMinutes)).toEqual([10, 10, 10]);
  });
});

describe('a test', () => {
  it('refuses help until it is submitted, and then continues as a separate attempt of practice', async () => {
    const fixture = startTest();
    const { session } = fixture;
    const requests = {
      ...{ check: () => session.check(), hint: () => session.hint(), solution: () => session.solution() },
      ...{ reset: () => session.reset(), review: () => session.reviews.list() },
      dispute: () => session.reviews.disputes.find(),
    };
    for (const [name, request] of Object.entries(requests))
      expect(request).toThrow(`A test is in progress, so \`cka-lab ${name}\` is not available. Run \`cka-lab submit\``);
    fixture.wait(2 * minute);
    expect([session.submit().points, session.opened().kind]).toEqual([0, 'afterTest']);
    expect(() => session.submit()).toThrow('No test is in progress.');
    session.hint();
    fixture.wait(minute);
    await solveTask(fixture);
    session.check();
    expect(attemptsOf(fixture).map(({ mode, points, hints, time }) => [mode, points, hints, toMinutes(time)])).toEqual([
      ['test', 0, 0, 2],
      [undefined, 100, 1, 1],
    ]);
    expect(attemptsOf(fixture)[0]?.outline).toMatchObject({
      shape: expect.stringMatching(/^gen-rbac\//),
      skills: expect.arrayContaining(['rbac']),
      difficulty: 1,
    });
  });

  it.each<[string, (session: AttemptFixture['session']) => unknown]>([
    ['stop', (session) => session.stop()],
    ['another lab', (session) => session.start(lab)],
    ['another test', (session) => session.startTest('gen-rbac-1-2')],
    ['an exam', (session) => session.exam.start('mock-x')],
  ])('is graded as it is by %s', async (_, end) => {
    const fixture = startTest();
    await solveTask(fixture);
    end(fixture.session);
    expect(attemptsOf(fixture)).toMatchObject([{ lab: task, mode: 'test', points: 100 }]);
  });

  it('is not ended by a start that fails', () => {
    const { session } = startTest();
    expect(() => session.start('no-such-lab')).toThrow('Unknown lab');
    expect(() => session.startTest('no-such-lab')).toThrow('Unknown lab');
    expect(session.opened().kind).toBe('test');
  });

  it('is paused by quitting, and then has no pace and no best time', async () => {
    const fixture = startTest();
    const { session } = fixture;
    fixture.wait(minute);
    session.reviews.recordPresence('pause');
    fixture.wait(5 * minute);
    session.taskShown();
    await solveTask(fixture);
    session.submit();
    const [{ time, untimed, points } = {}] = attemptsOf(fixture);
    expect([toMinutes(time), untimed, points, fastestOf(fixture)]).toEqual([1, true, 100, undefined]);
  });
});

describe('a dispute', () => {
  it('withdraws the test, reports it as it was submitted, and never replaces a file', {
    tags: ['nightly'],
  }, async () => {
    const fixture = startTest();
    const { session } = fixture;
    const { disputes } = session.reviews;
    await fixture.type('kubectl create configmap before');
    fixture.wait(minute);
    const { results } = session.submit();
    fixture.wait(minute);
    await solveTask(fixture);
    session.check();
    session.start(lab);
    const attempt = disputes.find();
    expect(attempt).toMatchObject({ lab: task, record: 1, kind: 'test', points: 0 });
    const directory = mkdtempSync(join(tmpdir(), 'dispute-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const [path = ''] = [1, 2].map(() => saveDisputeReport(disputes.buildReport(attempt), directory));
    expect(readdirSync(directory).sort()).toEqual([`cka-lab-dispute-${task}-2.md`, `cka-lab-dispute-${task}.md`]);
    const text = readFileSync(path, 'utf8');
    expect(text).toContain('    Seed: 1\n    Mode: test\n    Points: 0 of 100\n');
    expect(text).toContain('## Commands\n\n    base$ kubectl create configmap before\n\n## Findings\n');
    expect(text).toContain(`      Expected: ${results[0]?.findings[0]?.expected}\n`);
    expect(text).not.toContain(fixture.home);
    expect(() => disputes.find(undefined, true)).toThrow('No result is withdrawn.');
    disputes.setWithdrawn(attempt, true);
    expect(attemptsOf(fixture)[0]?.withdrawn).toBe(true);
    // The later decision applies in a merge, in either direction.
    const withdrawn = session.progress.exported();
    disputes.setWithdrawn(disputes.find(undefined, true), false);
    const restored = session.progress.exported();
    session.progress.imported(withdrawn, 'p.json');
    const other = new AttemptFixture();
    for (const file of [withdrawn, restored]) other.session.progress.imported(file, 'p.json');
    expect([fixture, other].map((one) => attemptsOf(one)[0]?.withdrawn)).toEqual([undefined, undefined]);
  });

  it('reports the changed objects and files, without the values of Secrets', async () => {
    const fixture = startLab();
    await fixture.type(
      'kubectl create secret generic db --from-literal=pin=Z --from-literal=token=hunter2hunter2 -n shop',
      `kubectl create secret generic db "--from-literal=pin=never stored" -n shop`,
      'kubectl create configmap copy --from-literal=url=db://app:Z@host -n shop',
      `printf 'stringData:\\n  key: |\\n    %s\\nkind: Secret\\n' "$(uname)" > secret.yaml`,
      'kubectl get secret db -n shop -o jsonpath={.data.token} > token.txt',
    );
    const { disputes } = fixture.session.reviews;
    const text = readFileSync(saveDisputeReport(disputes.buildReport(disputes.find()), fixture.home), 'utf8');
    expect(text).not.toMatch(/\bZ\b|hunter2|never|stored/);
    expect(text.slice(text.indexOf('## Changed objects')).replace(/^ {4}/gm, '')).toBe(`## Changed objects

# ConfigMap shop/copy (created)
apiVersion: v1
data:
  url: db://app:<omitted>@host
kind: ConfigMap
metadata:
  name: copy
  namespace: shop

# Secret shop/db (created)
apiVersion: v1
data:
  pin: <omitted>
  token: <omitted>
kind: Secret
metadata:
  name: db
  namespace: shop
type: Opaque

## Changed files

# base:/home/candidate/secret.yaml (written)
stringData:
  key: <omitted>
kind: Secret

# base:/home/candidate/token.txt (written)
<omitted>
`);
  });

  it('finds the attempt with the given number, and a result whose record was deleted', () => {
    const { session } = startLab();
    const { disputes } = session.reviews;
    session.reset();
    session.check();
    expect(['1', '2'].map((name) => disputes.find(name).points)).toEqual([undefined, 0]);
    session.reviews.remove(2);
    session.reviews.remove(1);
    expect(disputes.buildReport(disputes.find(lab))).toMatchObject({ record: undefined, points: 0, commands: [] });
    expect(() => disputes.find('2')).toThrow('Attempt "2" not found.');
  });

  it("leaves an exam's score, and the exam records which tasks the user changed", async () => {
    const fixture = new AttemptFixture();
    const { exam, reviews } = fixture.session;
    exam.start('mock-x');
    exam.open(1);
    await fixture.type(`ssh ${exam.running().tasks[0]?.hosts[0]}`, 'kubectl get pods');
    exam.open(2);
    exam.recordPages(['pods']);
    await fixture.type(`ssh ${exam.running().tasks[1]?.hosts[0]}`, create, answer);
    exam.finish();
    reviews.disputes.setWithdrawn(reviews.disputes.find('2'), true);
    const { score, tasks } = exam.report();
    expect([score, ...tasks.map(({ changed, withdrawn, pages }) => [changed, withdrawn, pages])]).toEqual([
      50,
      [undefined, undefined, []],
      [true, true, ['pods']],
    ]);
  });
});
