// npx tsx scripts/finalChecks.ts [ID...]: adds the tasks that cases.json lacks, or surveys those again whose ID contains an
// argument. It saves after each task, so an interrupted run continues.
import { writeFileSync } from 'node:fs';
import { fnv32 } from '#lib/sim/index.ts';
import { readFinalCheckCases, type TaskAnswers } from '#practice/families/finalChecks/cases.ts';
import { parseGeneratedId } from '#practice/families/id.ts';
import { outlineGeneratedTask } from '#practice/families/index.ts';
import { solutionName } from '#practice/session/finalChecks/answer.ts';
import { revealedMistakes } from '../test/practice/labs/savedRevealedMistakes.ts';
import { FinalCheckJudge } from '../test/practice/session/finalChecks/eligibility.ts';

const unsuitableGoals = [
  // The Verify step only prints the answer.
  'gen-rbac/audit',
  // The answer replaces what it would have to be compared with: a certificate, a rule, or the order of the revisions.
  'gen-cluster/certificates',
  'gen-network-policy/extend',
  'gen-workloads/rollback',
];

/** These right answers only test the grader. No candidate would type them. */
const contrivedScripts = ['overlay-other-unit.sh', 'select-min.sh', 'sub-path-expression.sh', 'wildcard-off.sh'];

/** Tasks of one family share most of their mistakes, so more would add little but time for proofs. */
const maxMistakes = 3;

const none: TaskAnswers = { right: [], wrong: [] };

function surveyTask(id: string): TaskAnswers {
  const revealed = Object.entries(revealedMistakes[id] ?? {})
    .flatMap(([name, position]) => (position === null ? [] : `wrong/${name}`))
    .sort((a, b) => fnv32(a + id) - fnv32(b + id));
  if (revealed.length === 0) return none;
  const judge = new FinalCheckJudge(id);
  const isSuitable = (name: string): boolean => {
    const objection = judge.findObjection(name);
    console.log(`${id} ${name} ${objection ?? 'is suitable'}`);
    return objection === undefined;
  };
  if (!isSuitable(solutionName)) return none;
  const others = Object.keys(judge.task.lab.also).flatMap((name) =>
    contrivedScripts.includes(name) ? [] : `also/${name}`,
  );
  const right = [solutionName, ...others.filter(isSuitable)];
  const wrong: string[] = [];
  for (const name of revealed) if (wrong.length < maxMistakes && isSuitable(name)) wrong.push(name);
  return wrong.length > 0 ? { right, wrong: wrong.sort() } : none;
}

const ids = Object.keys(revealedMistakes).filter((id) => {
  const options = parseGeneratedId(id);
  return options && !unsuitableGoals.includes(`${options.family}/${outlineGeneratedTask(options).goal}`);
});
const words = process.argv.slice(2);
const cases = { ...readFinalCheckCases() };

for (const id of ids) {
  if (words.length > 0 ? !words.some((word) => id.includes(word)) : cases[id]) continue;
  cases[id] = surveyTask(id);
  const lines = ids.flatMap((each) => (cases[each] ? `"${each}": ${JSON.stringify(cases[each])}` : []));
  writeFileSync('src/practice/families/finalChecks/cases.json', `{\n${lines.join(',\n')}\n}\n`);
}

const count = (kind: keyof TaskAnswers): number => ids.flatMap((id) => cases[id]?.[kind] ?? []).length;
console.log(`${count('wrong')} mistakes and ${count('right')} right answers`);
