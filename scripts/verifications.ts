// Updates revealedMistakes.json for new tasks, and for those whose ID contains an argument. Without arguments, for all.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageDirectory } from '#app/content/packageFolder.ts';
import { ProofRuns } from '#app/proofs/runs.ts';
import { declaredReleaseOf, drawValues, type Lab, withValues } from '#practice/labs/index.ts';
import { prepareLabCluster } from '#practice/session/index.ts';
import { settledClusterState } from '../test/initialClusters.ts';
import { findRevealedMistakes, listSurveyedTasks } from '../test/practice/labs/revealedMistakes.ts';
import { type RevealedMistakes, revealedMistakes } from '../test/practice/labs/savedRevealedMistakes.ts';
import { toTaskId } from '../test/tasks/catalog.ts';

const words = process.argv.slice(2);

function surveyTask(template: Lab): RevealedMistakes {
  const saved = revealedMistakes[template.id];
  if (saved && words.length > 0 && !words.some((word) => `${template.id} ${toTaskId(template.id)}`.includes(word)))
    return saved;
  const lab = withValues(template, drawValues(template, 0));
  const state = settledClusterState(lab.profile, '2026-03-02T10:00:00Z', declaredReleaseOf(lab));
  return findRevealedMistakes(new ProofRuns(lab, prepareLabCluster(lab, state)));
}

const tasks = listSurveyedTasks();
const entries = tasks.map((lab) => [lab.id, surveyTask(lab)] as const);
const lines = entries.map(([id, mistakes]) => `"${id}": ${JSON.stringify(mistakes)}`).sort();
writeFileSync(join(packageDirectory(), 'test/practice/labs/revealedMistakes.json'), `{\n${lines.join(',\n')}\n}\n`);

const missed = entries.flatMap(([id, mistakes]) =>
  Object.keys(mistakes).flatMap((name) => (mistakes[name] === null ? `${id} ${name}` : [])),
);
const total = entries.flatMap(([, mistakes]) => Object.keys(mistakes)).length;
const uncounted = tasks.flatMap((lab) => Object.keys(lab.wrong)).length - total;
console.log(`${uncounted} scripts are not counted.`);
console.log([`${total - missed.length} of ${total} mistakes are revealed. These are not:`, ...missed].join('\n'));
