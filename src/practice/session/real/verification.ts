// The Verify step of a lab, with which the user tests by hand what a real cluster cannot grade.
import { hidesFault } from '../../diagnosis/hidden.ts';
import type { Lab, LabScore } from '../../labs/index.ts';
import { outlineScript } from '../../walkthrough/outline.ts';
import { sourceOf } from '../../walkthrough/syntax.ts';

export interface ManualStep {
  title: string;
  note: string;
  commands: string[];
}

/** A script waits, and keeps going after an error. Neither is typed. */
const toTypedCommands = (source: string): string[] =>
  /^(sleep|until) /.test(source) ? [] : [source.replace(/( 2>&1| \|\| true)+$/, '')];

/** Empty if every check was graded. The step can reveal a fault, so it is also empty until that has been repaired. */
export function listManualSteps(lab: Lab, { left, passed }: LabScore): ManualStep[] {
  if (!left || (!passed && hidesFault(lab))) return [];
  const steps = outlineScript(lab.solution) ?? [];
  return steps
    .slice(steps.findLastIndex(({ title }) => !title.startsWith('Verify')) + 1)
    .map(({ title, note, commands }) => ({ title, note, commands: commands.map(sourceOf).flatMap(toTypedCommands) }));
}
