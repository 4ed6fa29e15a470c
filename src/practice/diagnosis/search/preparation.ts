// Tells the commands of a solution that do the work from those that only prepare them.
import { isReadOnly } from '../../walkthrough/readOnly.ts';
import { isRestart } from '../compare/difference.ts';
import { listStateDifferences } from '../compare/index.ts';
import { isShellSetup, isWait } from '../lines.ts';
import type { ScriptRun, ScriptStep } from '../scripts.ts';
import type { DiagnosedTask, WorkStep } from '../types.ts';
import { splitWords } from '../words.ts';

function changesTask(task: DiagnosedTask, { line, loadBefore, after, effects }: ScriptStep): boolean {
  const before = loadBefore();
  if (!before || !effects || isReadOnly(line)) return false;
  const hasWritten = effects.kubectl.length > 0 && effects.writes.some(({ outcome }) => outcome === 'accepted');
  if (hasWritten || isShellSetup(line) || isWait(line)) return hasWritten;
  const isScratch = effects.filesWritten.length > 0 && !effects.programs.some(({ argv }) => argv[0] === 'ssh');
  return !isScratch || listStateDifferences(task, before, after).some((each) => !isRestart(each));
}

const actions = new WeakMap<ScriptRun, ScriptStep[]>();

/** Returns the commands that change something that the task is about, and not only a scratch file or a variable. */
export function listActions(task: DiagnosedTask, script: ScriptRun): ScriptStep[] {
  const steps = actions.getOrInsertComputed(script, () => script.steps.filter((step) => changesTask(task, step)));
  return steps;
}

export function prepares({ line, effects }: WorkStep, later: readonly WorkStep[]): boolean {
  const variable = /^(\w+)=/.exec(line)?.[1];
  if (variable) return later.some((step) => step.line.includes('$') && splitWords(step.line).includes(variable));
  const read = later.flatMap((step) => step.effects?.filesRead.map(({ path }) => path) ?? []);
  return isShellSetup(line) || (effects?.filesWritten.some(({ path }) => read.includes(path)) ?? false);
}

/** Adds the earlier commands that set the variables and write the files which these use, and the waits between them. */
export function addPreparation(task: DiagnosedTask, script: ScriptRun, chosen: readonly ScriptStep[]): ScriptStep[] {
  const start = script.steps.findIndex((step) => chosen.includes(step));
  const needed: ScriptStep[] = [];
  for (const [index, step] of [...script.steps.entries()].reverse()) {
    const isCandidate = needed.length > 0 && step.effects && !listActions(task, script).includes(step);
    if (chosen.includes(step) || (isCandidate && (isWait(step.line) ? index > start : prepares(step, needed))))
      needed.unshift(step);
  }
  return needed;
}
