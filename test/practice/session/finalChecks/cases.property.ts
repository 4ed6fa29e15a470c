// Every saved answer of a generated task still makes a fair final check.
import { expect } from 'vitest';
import { readFinalCheckCases } from '#practice/families/finalChecks/cases.ts';
import { maxDiagnosisWork } from '#practice/session/review/diagnosis.ts';
import { type Property, pick } from '../../../explore/property.ts';
import { toTaskId } from '../../../tasks/catalog.ts';
import { FinalCheckJudge } from './eligibility.ts';

const cases = Object.entries(readFinalCheckCases())
  .filter(([, { wrong }]) => wrong.length > 0)
  .map(([id, { right, wrong }]) => ({ id, goal: toTaskId(id), scripts: [...right, ...wrong] }));

const listCasesOf = (goal: string) => cases.filter((each) => each.goal === goal);

export const finalChecks: Property = {
  name: 'final-checks',
  seconds: 3,
  listSubjects: () => [...new Set(cases.map(({ goal }) => goal))],
  examples: [['gen-scheduling/taint', 1]],
  listSeeds: (goal) => [...listCasesOf(goal).keys()],
  run(goal, seed) {
    const { id, scripts } = pick(listCasesOf(goal), seed);
    const judge = new FinalCheckJudge(id, maxDiagnosisWork.patient);
    for (const name of scripts)
      expect(judge.findObjection(name), `${name}: run \`npx tsx scripts/finalChecks.ts ${id}\``).toBeUndefined();
  },
};
