// Tests reviews that open before they are graded, and the jobs that complete them.
import { expect, it } from 'vitest';
import { decodeReviewJob, encodeReviewJob } from '#app/background/messages.ts';
import { plainTheme } from '#app/cli/text/outputStyle.ts';
import { formatReview } from '#app/cli/text/reviewText.ts';
import { createDiskSessionStore } from '#app/session/diskSessionStore.ts';
import { WorkBudget } from '#lib/sim/index.ts';
import type { Lab } from '#practice/labs/index.ts';
import { addDiagnoses } from '#practice/session/index.ts';
import { type ReviewJob, runReviewJob, type StagedResult } from '#practice/session/review/index.ts';
import { AttemptFixture } from './fixture.ts';
import { reviewLabs } from './reviewLab.ts';

const create = 'kubectl create configmap offers -n shop';
const answer = 'echo done > answer.txt';
const lab: Lab = {
  ...(reviewLabs[0] as Lab),
  wrong: {
    'a.sh': `# Deletes the prices.\n${create}\n${answer}\nkubectl delete configmap prices -n shop\n`,
    'b.sh': `# Uses the default namespace.\nkubectl create configmap offers\n${answer}\n`,
  },
};

async function attempt(...lines: string[]): Promise<AttemptFixture> {
  const fixture = new AttemptFixture([lab]);
  fixture.session.start(lab.id);
  await fixture.type(...lines);
  return fixture;
}

const throughJson = <Value>(value: Value): Value => JSON.parse(JSON.stringify(value));

const refuseLock = (): never => {
  throw new Error('a job must not take a lock');
};

/** Runs up to `limit` jobs as the background process does, and returns what they graded. */
function runJobs(
  { home, terminal }: AttemptFixture,
  staged: Pick<StagedResult<unknown>, 'nextJob' | 'accept'>,
  limit = 100,
): string[] {
  const disk = createDiskSessionStore(home, terminal.openLease());
  const store = { ...disk, readProgress: refuseLock, readExam: refuseLock, withCluster: refuseLock };
  const nameOf = ({ target }: ReviewJob): string =>
    typeof target === 'string' ? target : target.script === undefined ? 'state' : 'mistake';
  const names: string[] = [];
  for (let job = staged.nextJob(); job && names.length < limit; job = staged.nextJob()) {
    staged.accept(job, throughJson(runReviewJob(store, decodeReviewJob(throughJson(encodeReviewJob(job))))));
    names.push(nameOf(job));
  }
  return names;
}

it('diagnoses each exam task that the user changed and did not solve', async () => {
  const fixture = new AttemptFixture(reviewLabs.map((one) => ({ ...one, domain: 'storage', wrong: lab.wrong })));
  const { exam, reviews } = fixture.session;
  exam.start('mock-x');
  await fixture.type(`ssh ${exam.open(1).hosts[0]}`, 'kubectl get pods');
  await fixture.type(`ssh ${exam.open(2).hosts[0]}`, 'kubectl create cm offers -n default', answer);
  const report = exam.finish();
  const staged = reviews.openExamDiagnoses(report);
  expect([staged.read().size, runJobs(fixture, staged)]).toEqual([0, ['diagnosis']]);
  expect(addDiagnoses(report, staged.read()).tasks.map(({ diagnosis }) => diagnosis?.concept)).toEqual([
    undefined,
    'Uses the default namespace.',
  ]);
});

it('shows the commands at once, then the score, and in the end what `cka-lab review` shows', async () => {
  const fixture = await attempt('kubectl create configmap offers', answer);
  fixture.session.stop();
  const staged = fixture.session.reviews.open(1);
  const format = () => formatReview(staged.read(), { theme: plainTheme, width: 200 });
  expect(staged.read()).toMatchObject({
    commands: [{ line: 'kubectl create configmap offers', points: null }, { line: answer }],
    ...{ points: null, slips: [], notices: [], grading: { n: 1, of: 3 } },
  });
  expect(format()).toMatch(/^Grading state 1 of 3\.\.\. · /m);
  expect(format()).not.toContain('The ConfigMap exists');

  runJobs(fixture, staged, 1);
  expect(format()).toMatch(/^50 of 100 points · .* · Grading state 2 of 3\.\.\.$/m);

  expect(runJobs(fixture, staged)).toEqual(['state', 'state', 'diagnosis', 'shorter', 'mistake', 'mistake']);
  const cached = fixture.session.reviews.open(1);
  expect(runJobs(fixture, cached)).toEqual(['shorter']);
  expect(cached.read()).toEqual(staged.read());

  const other = await attempt('kubectl create configmap offers', answer);
  other.session.stop();
  const { points, checks, slips, commonMistakes } = other.review();
  expect(staged.read()).toMatchObject({ points, checks, slips, commonMistakes });
  expect(staged.read().grading).toBeUndefined();
  expect(commonMistakes.map(({ failsSameChecks }) => failsSameChecks)).toEqual([true, false]);
});

it('grades an attempt in progress as it was when the review opened, and hides the solution until then', async () => {
  const fixture = await attempt(create, answer);
  const staged = fixture.session.reviews.open(1);
  expect(staged.read()).toMatchObject({ solution: null, commonMistakes: [] });
  await fixture.type('kubectl delete configmap prices -n shop');
  runJobs(fixture, staged);
  expect(staged.read()).toMatchObject({ solution: lab.solution, commands: [{ points: 70 }, { points: 100 }] });

  const later = fixture.session.reviews.open(1);
  runJobs(fixture, later);
  expect(later.read()).toMatchObject({ points: 60, solution: null, commonMistakes: [] });
});

it('lists the common mistakes at once, and runs each of them only once in an attempt', async () => {
  const fixture = await attempt('kubectl create configmap offers', answer);
  const listMistakes = ({ read }: ReturnType<typeof open>) =>
    read().commonMistakes.map(({ description, failsSameChecks }) => `${description} ${failsSameChecks}`);
  const open = () => fixture.session.reviews.openAlternatives(lab);
  const first = open();
  expect(listMistakes(first)).toEqual(['Deletes the prices. false', 'Uses the default namespace. false']);
  expect(runJobs(fixture, first)).toEqual(['state', 'mistake', 'mistake']);
  expect(listMistakes(first)).toEqual(['Uses the default namespace. true', 'Deletes the prices. false']);

  await fixture.type(create, 'kubectl delete configmap prices -n shop');
  const second = open();
  expect(runJobs(fixture, second)).toEqual(['state']);
  expect(listMistakes(second)).toEqual(['Deletes the prices. true', 'Uses the default namespace. false']);
});

function prepareAttempt(fixture: AttemptFixture): string[] {
  const { preparation } = fixture.session;
  return runJobs(fixture, { nextJob: () => preparation.takeJob(), accept: (...args) => preparation.accept(...args) });
}

it('prepares the remaining grades after the lab is solved', async () => {
  const fixture = await attempt(create, answer);
  expect(fixture.session.check().passed).toBe(true);

  expect(prepareAttempt(fixture)).toEqual(['walkthrough', 'nextUngraded', 'nextUngraded']);
});

it('prepares the solution once and a grade after each change, so that a result has nothing left to grade', async () => {
  const fixture = await attempt('kubectl get pods');
  const { session } = fixture;
  expect([prepareAttempt(fixture), prepareAttempt(fixture)]).toEqual([['walkthrough'], []]);
  const work = new WorkBudget(0);
  const { steps } = session.peekSolution();
  expect(work.isSpent).toBe(false);
  await fixture.type(create, 'kubectl get pods', answer);
  expect([prepareAttempt(fixture), prepareAttempt(fixture)]).toEqual([['nextUngraded', 'nextUngraded'], []]);
  const review = session.reviews.open(1, session.check()).read();
  expect(review.grading).toBeUndefined();
  expect(review.commands).toEqual(fixture.review().commands);
  expect(steps).toEqual((await attempt()).session.peekSolution().steps);
});

it('does not reuse a check after another command', async () => {
  const fixture = await attempt(create, answer);
  const score = fixture.session.check();
  await fixture.type('kubectl delete configmap prices -n shop');
  const staged = fixture.session.reviews.open(1, score);
  runJobs(fixture, staged);
  expect([score.points, staged.read().points]).toEqual([100, 60]);
});
