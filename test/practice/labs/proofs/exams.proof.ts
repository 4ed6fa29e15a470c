// Verifies exams through the exam terminal: the labs' solutions score 100, and each lab's first wrong answer scores the
// same as in the standalone lab.
import { describe, expect, it } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import { type ExamPlan, givenFilesOf, type Lab, withValues } from '#practice/labs/index.ts';
import { scoreLab } from '#practice/runner/score.ts';
import type { ExamReport } from '#practice/session/index.ts';
import { readExams, readLabs } from '#app/content/labs.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { fullTier, sampleByName } from '../../../sampling.ts';
import { Candidate } from '../../session/exams/candidate.ts';
import { prepareLabCached } from '../learner.ts';

/** Returns an exam of all labs that are in no mock exam, since a generated exam can include any of them. */
function planOfRemainingLabs(plans: readonly ExamPlan[]): ExamPlan {
  const known = new Set(plans.flatMap((plan) => plan.tasks.map(({ lab }) => lab)));
  const labs = readLabs().filter(({ id }) => !known.has(id));
  return {
    id: 'the other labs',
    title: 'All that is in no mock exam',
    minutes: 600,
    pass: 66,
    tasks: labs.map(({ id, minutes, domain }, i) => ({ n: i + 1, lab: id, weight: 1, minutes, domain })),
  };
}

const exams = readExams();
const plans = [...exams, planOfRemainingLabs(exams)];

/** Takes an exam; `answer` returns the script to type for a lab. */
async function takeExam(
  plan: ExamPlan,
  answer: (lab: Lab) => string,
): Promise<{ report: ExamReport; screens: Map<number, string> }> {
  const candidate = new Candidate(readLabs(), plan);
  const screens = new Map<number, string>();
  for (const { n } of plan.tasks) {
    const host = candidate.open(n);
    const { lab } = candidate.session.exam.running().tasks[n - 1] as { lab: Lab };
    screens.set(n, await candidate.solve(host, answer(lab)));
  }
  candidate.leave();
  return { report: candidate.session.exam.finish(), screens };
}

const firstWrong = ({ wrong }: Lab): string => Object.values(wrong)[0] ?? '';

/** Returns the points that a script earns in the standalone lab. */
function pointsFor(lab: Lab, script: string): number {
  const { state, before } = prepareLabCached(lab);
  const cluster = new Cluster(state, false);
  if (script !== '') runScript(cluster, script);
  return scoreLab(lab, cluster, before, (path) => givenFilesOf(lab)[path]).points;
}

const tierOf = sampleByName(
  plans.map(({ id }) => id),
  ['mock-a'],
);

for (const [i, plan] of plans.entries())
  describe(plan.id, () => {
    it('scores 100 with the solutions', tierOf(plan.id, i), async () => {
      const { report, screens } = await takeExam(plan, ({ solution }) => solution);
      const failed = report.tasks
        .filter(({ points }) => points < 100)
        .map(({ lab, n, results }) => [lab, results.flatMap(({ findings }) => findings), screens.get(n)]);
      expect(failed).toEqual([]);
      expect(report.score).toBe(100);
    });

    if (exams.includes(plan))
      it('scores wrong answers the same as the standalone labs', fullTier(plans.length + i), async () => {
        const { report } = await takeExam(plan, firstWrong);
        const expected: [number, number][] = [];
        for (const { n, lab: id, values = {} } of report.tasks) {
          const lab = withValues(readLabs().find((each) => each.id === id) as Lab, values);
          expected.push([n, pointsFor(lab, firstWrong(lab))]);
        }
        expect(report.tasks.map(({ n, points }) => [n, points])).toEqual(expected);
        expect(report.score).toBeLessThan(100);
      });
  });
