// Writes test/tasks/diagnoses/ for new tasks, and for those whose ID contains an argument. Without arguments, for all.
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { getTask, listScriptedTaskIds } from '../test/tasks/catalog.ts';
import { describeDiagnoses, diagnosisPathOf } from '../test/tasks/diagnoses.ts';

const words = process.argv.slice(2);

for (const task of listScriptedTaskIds().map(getTask)) {
  const path = diagnosisPathOf(task);
  if (existsSync(path) && words.length > 0 && !words.some((word) => task.id.includes(word))) continue;
  console.log(task.id);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, describeDiagnoses(task));
}
