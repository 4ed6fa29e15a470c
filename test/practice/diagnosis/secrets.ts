// Finds what the check of an untouched task gives away: a field, a path or a value that its solution writes or removes.

import { expect } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { listShownResults } from '#app/ui/screens/pager/checks.ts';
import { type Difference, isPart, keyOf } from '#practice/diagnosis/compare/difference.ts';
import { listStateDifferences } from '#practice/diagnosis/compare/index.ts';
import { listScalars, subtract } from '#practice/diagnosis/compare/values.ts';
import { concealChecks, noChanges } from '#practice/diagnosis/concealment.ts';
import { baseNameOf, isAnswerFile, isScratchFile } from '#practice/diagnosis/files.ts';
import { forkCluster, recordReference } from '#practice/diagnosis/scripts.ts';
import { listFailures } from '#practice/diagnosis/trial.ts';
import type { DiagnosedTask } from '#practice/diagnosis/types.ts';
import { hasValue } from '#practice/diagnosis/words.ts';
import type { Lab } from '#practice/labs/index.ts';
import type { PreparedLabCluster } from '#practice/runner/prepare.ts';

const splitTerms = (value: unknown): string[] =>
  listScalars(value ?? []).flatMap((text) => text.match(/[\w./-]+/g) ?? []);

/** Of a changed value or line, only the terms that differ count. */
function listTerms(difference: Difference): string[] {
  const { type, host, subject } = difference;
  // Every symptom is about a Deployment, a Service or a node, but a file or a unit is a place to look.
  const place = host !== undefined || type === 'object' ? [subject, baseNameOf(subject)] : [];
  if (!isPart(difference)) return type === 'restart' && host === undefined ? [] : place;
  const broken = splitTerms(difference.mine);
  const repaired = splitTerms(difference.reference);
  return [...place, keyOf(difference), ...subtract(broken, repaired), ...subtract(repaired, broken)];
}

function listSecrets(task: DiagnosedTask): string[] {
  const { state } = recordReference(task, task.lab.solution);
  const differences = listStateDifferences(task, task.start, state).filter(
    (each) => !each.host || !(isAnswerFile(task, each) || isScratchFile(task, each.host, each.subject)),
  );
  // A single digit is a count in most findings.
  return [...new Set(differences.flatMap(listTerms))].filter((term) => term.length > 1);
}

/** Returns the titles, findings and reasons that the check displays for the failed requirements. */
function readUntouchedCheck(task: DiagnosedTask): string[] {
  const results = listFailures(task, forkCluster(task.start));
  const concealed = concealChecks(task.lab, results, noChanges);
  // Every incident has the same titles, so a word in one, such as "name", says nothing about its fault.
  const hasOwnTitles = task.lab.incident === undefined;
  return listShownResults({ results, ...(concealed && { concealed }) }, loadTranslations('en')).flatMap(
    ({ title, findings, why = '' }) => [
      hasOwnTitles ? title : '',
      // The base host is where a request starts, and says nothing about a field named `host`. Nor does curl about `server`.
      ...findings.flatMap(({ expected, found }) => [
        expected.replace(/^the base host /, ''),
        found.replace(/connect to server$/, ''),
      ]),
      why,
    ],
  );
}

function listRevealedSecrets(task: string, secrets: readonly string[], shown: readonly string[]): string[] {
  const isStated = (term: string): boolean => task.toLowerCase().includes(term.toLowerCase());
  return secrets.filter((term) => !isStated(term) && shown.some((text) => hasValue(text, term)));
}

export function expectSecretKept(lab: Lab, { state: start, before }: PreparedLabCluster): void {
  const task = { lab, before, start };
  const shown = readUntouchedCheck(task);
  expect(listRevealedSecrets(lab.task, listSecrets(task), shown), shown.join('\n')).toEqual([]);
}
