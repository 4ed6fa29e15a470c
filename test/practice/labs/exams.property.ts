// In an exam, a lab's hosts are reachable, its solution scores 100, and a wrong answer scores the same as in the lab.
import { expect } from 'vitest';
import { readExams, readLabs } from '#app/content/labs.ts';
import { copyClusterState } from '#cluster/copy.ts';
import { Cluster } from '#cluster/index.ts';
import { type ExamPlan, givenFilesOf, type Lab, withValues } from '#practice/labs/index.ts';
import { scoreLab } from '#practice/runner/score.ts';
import type { ExamReport, ExamTask } from '#practice/session/index.ts';
import type { PreparedStart } from '#practice/session/starts/cache.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { type Property, pick } from '../../explore/property.ts';
import { listTaskIds } from '../../tasks/catalog.ts';
import { Candidate } from '../session/exams/candidate.ts';
import { prepareLabCached } from './learner.ts';

/** Returns a mock exam, or an exam of one lab, since a generated exam can include any of them. */
function planExam(id: string): ExamPlan {
  const tasks = readLabs().flatMap(({ id: lab, minutes, domain }) =>
    lab === id ? { n: 1, lab, weight: 1, minutes, domain } : [],
  );
  return (
    readExams().find((exam) => exam.id === id) ?? { id: 'one-lab', title: 'One lab', minutes: 600, pass: 66, tasks }
  );
}

/** The three exams of a case have the same tasks, so each setup runs once. */
const starts = new Map<string, PreparedStart>();

const copyStart = (start: PreparedStart): PreparedStart => ({ ...start, state: copyClusterState(start.state) });

function createCandidate(plan: ExamPlan): Candidate {
  const candidate = new Candidate(readLabs(), plan);
  candidate.store.starts = {
    load(input) {
      const start = starts.get(JSON.stringify(input));
      return start && copyStart(start);
    },
    lifetimeOf: () => 0,
    save: (input, start) => void starts.set(JSON.stringify(input), copyStart(start)),
  };
  return candidate;
}

/** Takes an exam; `answer` returns the script to type for a lab. */
async function takeExam(
  plan: ExamPlan,
  answer: (lab: Lab) => string,
): Promise<{ report: ExamReport; screens: Map<number, string> }> {
  const candidate = createCandidate(plan);
  const screens = new Map<number, string>();
  for (const { n } of plan.tasks) {
    const host = candidate.open(n);
    const { lab } = candidate.session.exam.running().tasks[n - 1] as { lab: Lab };
    screens.set(n, await candidate.solve(host, answer(lab)));
  }
  candidate.leave();
  return { report: candidate.session.exam.finish(), screens };
}

/** Returns the points that a script earns in the standalone lab. */
function pointsFor(lab: Lab, script: string): number {
  const { state, before } = prepareLabCached(lab);
  const cluster = new Cluster(state, false);
  if (script !== '') runScript(cluster, script);
  return scoreLab(lab, cluster, before, (path) => givenFilesOf(lab)[path]).points;
}

async function expectSolved(plan: ExamPlan): Promise<void> {
  const { report, screens } = await takeExam(plan, ({ solution }) => solution);
  const failed = report.tasks
    .filter(({ points }) => points < 100)
    .map(({ lab, n, results }) => [lab, results.flatMap(({ findings }) => findings), screens.get(n)]);
  expect(failed).toEqual([]);
  expect(report.score).toBe(100);
}

async function expectSamePoints(plan: ExamPlan, answer: (lab: Lab) => string): Promise<void> {
  const { report } = await takeExam(plan, answer);
  const expected: [number, number][] = [];
  for (const { n, lab: id, values = {} } of report.tasks) {
    const lab = withValues(readLabs().find((each) => each.id === id) as Lab, values);
    expected.push([n, pointsFor(lab, answer(lab))]);
  }
  expect(report.tasks.map(({ n, points }) => [n, points])).toEqual(expected);
  expect(report.score).toBeLessThan(100);
}

async function expectHostsReachable(exam: ExamPlan): Promise<void> {
  const candidate = createCandidate(exam);
  for (const { n } of exam.tasks) {
    candidate.open(n);
    const { hosts, lab } = candidate.session.exam.running().tasks[n - 1] as ExamTask;
    const seen = [];
    for (const host of hosts) seen.push((await candidate.type(`ssh ${host} hostname`)).split('\n')[1]);
    expect([lab.id, ...seen]).toEqual([lab.id, ...hosts]);
  }
}

export const exams: Property = {
  name: 'exams',
  seconds: 4,
  listSubjects: () => [...readExams().map(({ id }) => id), ...listTaskIds('lab')],
  examples: 'all',
  async run(id, seed) {
    const plan = planExam(id);
    starts.clear();
    await expectSolved(plan);
    await expectSamePoints(plan, ({ wrong }) => pick(Object.values(wrong), seed) ?? '');
    await expectHostsReachable(plan);
  },
};
