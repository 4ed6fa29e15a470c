// Describes an answer file by the lines that its checks reject.
import { spendWork } from '#lib/sim/index.ts';
import { catchApiErrors } from '../../labs/checks/apiErrors.ts';
import { normalizeLines } from '../../labs/checks/file.ts';
import { getCheckKind } from '../../labs/checks/index.ts';
import { createLabWorld } from '../../runner/world.ts';
import type { Difference } from '../compare/difference.ts';
import { applyLines, compareLines, type Hunk, subtract } from '../compare/values.ts';
import { baseNameOf, isAnswerFile, isFileCheck, maxComparedLength } from '../files.ts';
import { asCode, phrase } from '../phrases.ts';
import { forkCluster } from '../scripts.ts';
import type { Phrase } from '../types.ts';
import type { DescribedState } from './places.ts';

const isPem = (text: string): boolean => text.startsWith('-----BEGIN ');

export function describeAnswer(text: string, expected: string, subject: Phrase): Phrase {
  const [mine, reference] = [normalizeLines(text), normalizeLines(expected)];
  const [extra, missing] = [subtract(mine, reference), subtract(reference, mine)];
  const params = { subject, line: asCode(extra[0] ?? '') };
  if (mine.length === 0) return phrase('answer.empty', params);
  if (isPem(text) && extra.length > 1) return phrase('answer.otherPem', params);
  if (extra.length === 1) return phrase(mine.length === 1 ? 'answer.value' : 'state.line', params);
  if (extra.length > 1) return phrase('answer.lines', params);
  if (missing.length > 0) return phrase('answer.incomplete', params);
  if (mine.length > reference.length) return phrase('answer.repeated', params);
  return phrase(mine.join() === reference.join() ? 'answer.spacing' : 'answer.order', params);
}

const maxGradedLines = 60;
const workOfGrading = 200;

/** Keeps only the changes of an answer that its checks need, because ages, names and the order can differ harmlessly. */
export function narrowAnswer({ task, state }: DescribedState, difference: Difference): Difference {
  if (difference.type !== 'file' || !isAnswerFile(task, difference)) return difference;
  const { subject, mine, reference } = difference;
  if (!mine || !reference || mine.text.length > maxComparedLength || isPem(mine.text)) return difference;
  const { lab, before } = task;
  const checks = lab.checks.filter((spec) => isFileCheck(spec) && baseNameOf(spec.path) === baseNameOf(subject));
  const lines = normalizeLines(mine.text);
  if (checks.length === 0 || lines.length < 2 || subtract(lines, normalizeLines(reference.text)).length === 0)
    return difference;
  const world = createLabWorld(forkCluster(state));
  const passes = (changes: readonly Hunk[]): boolean => {
    spendWork(workOfGrading + lines.length);
    const context = { world, before, files: lab.files, readFile: () => applyLines(mine.text, changes) };
    return checks.every((spec) => catchApiErrors(spec, () => getCheckKind(spec.kind).run(spec, context)).length === 0);
  };
  const hunks = compareLines(mine.text, reference.text);
  const single = hunks.slice(0, maxGradedLines).find((hunk) => passes([hunk]));
  if (single?.mine.length === 1) return { ...difference, type: 'lines', path: [], ...single };
  // The first lines of each hunk are tested one by one, and the others together.
  let changes = (single ? [single] : hunks).flatMap(({ line, mine: own, reference: added }): Hunk[] => [
    ...own.slice(0, maxGradedLines).map((text, i) => ({ line: line + i, mine: [text], reference: [] })),
    { line: line + Math.min(own.length, maxGradedLines), mine: own.slice(maxGradedLines), reference: added },
  ]);
  for (const change of changes.slice(0, maxGradedLines))
    if (passes(subtract(changes, [change]))) changes = subtract(changes, [change]);
  return { ...difference, reference: { ...reference, text: applyLines(mine.text, changes) } };
}
