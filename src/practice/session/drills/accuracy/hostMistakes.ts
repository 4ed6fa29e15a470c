// Finds a change that a program of the solution made on another host, or to something else.
import type { CommandEffects, ProgramRun } from '#lib/effects.ts';
import { hasChangedKernelOrPackages, isUserFile } from './steps.ts';
import { loadRightAnswer } from './trial.ts';
import type { AnswerStep, DrillMistake, DrillTask } from './types.ts';

/** Such as the start of a unit, or a file of the system. Objects and the user's own files are judged separately. */
const changesHost = ({ writes, filesWritten, endsWithChange }: CommandEffects): boolean =>
  writes.length === 0 &&
  (filesWritten.length > 0 ? filesWritten.some(({ path }) => !isUserFile(path)) : endsWithChange);

/** `ssh` and `sudo` only pass a command on, and an edit is judged by its file. */
const listPrograms = ({ programs }: CommandEffects): ProgramRun[] =>
  programs.filter(({ argv: [name = ''], status }) => status === 0 && !['ssh', 'sudo', 'tee', 'sed'].includes(name));

const listOperands = ({ argv }: ProgramRun): string[] =>
  argv
    .slice(2)
    .filter((word) => !word.startsWith('-'))
    .map((word) => word.replace(/\.service$/, ''));

export function findHostMistake(task: DrillTask, step: AnswerStep): DrillMistake | undefined {
  const { effects } = step;
  if (!changesHost(effects) && !hasChangedKernelOrPackages(step)) return undefined;
  const wanted = loadRightAnswer(task).lines.flatMap(listPrograms);
  for (const program of listPrograms(effects)) {
    const subject = program.argv.slice(0, 2).join(' ');
    const meant = wanted.find(({ argv }) => argv.slice(0, 2).join(' ') === subject);
    if (!meant) continue;
    if (program.host !== meant.host) return { kind: 'node', subject, found: program.host, expected: meant.host };
    const found = listOperands(program).find((word) => !meant.argv.includes(word));
    const expected = listOperands(meant).find((word) => !program.argv.includes(word));
    if (found !== undefined) return { kind: 'value', subject, found, expected };
  }
  return undefined;
}
