// Tests the saved list of final checks and its draws.
import { expect, it } from 'vitest';
import { readExams } from '#app/content/labs.ts';
import { drawAnswer, rankFinalCheckTasks, readFinalCheckCases } from '#practice/families/finalChecks/cases.ts';
import { parseGeneratedId } from '#practice/families/id.ts';
import { generateTask } from '#practice/families/index.ts';
import { domains as examDomains } from '#practice/labs/index.ts';
import { isRightAnswer, listAnswerScripts } from '#practice/session/finalChecks/answer.ts';
import { FinalCheckJudge } from './eligibility.ts';

const cases = readFinalCheckCases();
const tasks = Object.entries(cases).filter(([, { wrong }]) => wrong.length > 0);
const seeds = Array.from({ length: 500 }, (_, seed) => seed);

function draw(seed: number, list = cases): { task: string; answer: string } {
  const [task = ''] = rankFinalCheckTasks(seed, list);
  return { task, answer: drawAnswer(task, seed, list) };
}

it('has at least 250 mistakes, in all domains, and only scripts that exist', { tags: ['nightly'] }, () => {
  const domains = tasks.flatMap(([id, { right, wrong }]) => {
    const options = parseGeneratedId(id);
    const lab = options && generateTask(options);
    expect(lab && [...listAnswerScripts(lab).keys()], id).toEqual(expect.arrayContaining([...right, ...wrong]));
    return wrong.map(() => lab?.domain);
  });
  expect(domains.length).toBeGreaterThanOrEqual(250);
  expect(new Set(domains)).toEqual(new Set(Object.keys(examDomains)));
  expect(readExams().flatMap((exam) => exam.tasks.filter(({ lab }) => cases[lab]))).toEqual([]);
});

it('draws a right answer about 40% of the time, including other solutions', () => {
  const right = seeds.map((seed) => draw(seed).answer).filter(isRightAnswer);
  expect(right.length / seeds.length).toBeCloseTo(0.4, 1);
  expect(right.some((name) => name.startsWith('also/'))).toBe(true);
});

it('changes only the seeds that draw a new task or script', () => {
  const grown = Object.fromEntries([
    ['gen-new', { right: ['solution.sh'], wrong: ['wrong/new.sh'] }],
    ...tasks.map(([id, { right, wrong }]) => [id, { right, wrong: ['wrong/new.sh', ...wrong] }]),
  ]);
  for (const seed of seeds.slice(0, 100)) {
    const drawn = draw(seed, grown);
    if (drawn.task !== 'gen-new' && drawn.answer !== 'wrong/new.sh') expect(drawn).toEqual(draw(seed));
  }
});

it('keeps what a seed draws', () => {
  expect([1, 2, 3, 4].map((seed) => Object.values(draw(seed)).join(' '))).toMatchInlineSnapshot(`
    [
      "gen-rbac-2-247 wrong/all-verbs.sh",
      "gen-rbac-2-824 solution.sh",
      "gen-packaging-3-310 solution.sh",
      "gen-queries-3-76 wrong/cpu-scope.sh",
    ]
  `);
});

it.each([
  ['gen-rbac-2-332', 'wrong/cluster-admin.sh', 'looks unfinished'],
  ['gen-rbac-2-477', 'wrong/all-bindings.sh', 'deletes an object'],
  ['gen-routing-1-985', 'wrong/replaced.sh', 'needs an overwritten value (ledger)'],
])('rejects %s %s, which %s', (id, name, objection) => {
  expect(new FinalCheckJudge(id).findObjection(name)).toBe(objection);
});
