// The saved diagnosis of every `wrong` script. `npm run update` writes them for review, and the proofs compare them.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { maskIncidental } from '../masks.ts';
import { describeWrongScripts } from '../practice/diagnosis/scripts.ts';
import type { Task } from './catalog.ts';

export const diagnosisPathOf = ({ id }: Task): string => join(import.meta.dirname, 'diagnoses', `${id}.txt`);

/** A goal is diagnosed at its lowest level, because the other proofs have level 2. */
const loadDiagnosed = ({ kind, load }: Task) => load(kind === 'goal' ? 1 : 0);

export function describeDiagnoses(task: Task): string {
  return `${maskIncidental(describeWrongScripts(loadDiagnosed(task)))}\n`;
}

export function expectSavedDiagnosis(task: Task): void {
  if (loadDiagnosed(task).steps) return;
  const saved = readFileSync(diagnosisPathOf(task), 'utf8');
  expect(describeDiagnoses(task), `run \`npm run update -- ${task.id}\`, and review the diff`).toBe(saved);
}
