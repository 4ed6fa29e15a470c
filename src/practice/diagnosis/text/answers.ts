// Describes an answer file by the lines that its checks reject.
import { spendWork } from '#lib/sim/index.ts';
import { catchApiErrors } from '../../labs/checks/apiErrors.ts';
import { normalizeLines, repeatsKey } from '../../labs/checks/file.ts';
import { getCheckKind } from '../../labs/checks/index.ts';
import { createLabWorld } from '../../runner/world.ts';
import { isCredentialLine } from '../compare/credentials.ts';
import type { Difference } from '../compare/difference.ts';
import { applyLines, compareLines, type Hunk, subtract, valueAt } from '../compare/values.ts';
import { baseNameOf, isAnswerFile, isFileCheck, isKubeconfig, maxComparedLength, parseDocuments } from '../files.ts';
import type { GradedState } from '../inputs.ts';
import { phrase, quoteDifference } from '../phrases.ts';
import { forkCluster } from '../scripts.ts';
import type { Phrase } from '../types.ts';

const isPem = (text: string): boolean => text.startsWith('-----BEGIN ');

const countUsers = (kubeconfig: string): number => [valueAt(parseDocuments(kubeconfig), [0, 'users'])].flat().length;

/** Returns a line of a kubeconfig's credentials if they differ. The names of its entries are the user's choice. */
export const findOwnCredentialLine = (text: string, expected: string): string | undefined =>
  isKubeconfig(text) && countUsers(text) === countUsers(expected)
    ? subtract(text.split('\n'), expected.split('\n')).find(isCredentialLine)
    : undefined;

/** `kubectl config` writes such a line for each part of a kubeconfig that has not been set yet. */
const isEmptySection = (line: string): boolean => /^[\w-]+: (null|"")$/.test(line);

export function describeAnswer(text: string, expected: string, subject: Phrase): Phrase {
  const mine = normalizeLines(text);
  const reference = normalizeLines(expected);
  const extra = subtract(mine, reference);
  const missing = subtract(reference, mine);
  const params = { subject, line: quoteDifference(extra[0] ?? '', missing, 70) };
  if (mine.length === 0) return phrase('answer.empty', params);
  if (findOwnCredentialLine(text, expected)) return phrase('state.credentials', params, 'value');
  if (isPem(text) && extra.length > 1) return phrase('answer.otherPem', params);
  if (extra.length === 1) return phrase(mine.length === 1 ? 'answer.value' : 'state.line', params, 'value');
  if (extra.length > 1 && isKubeconfig(text) && extra.every(isEmptySection)) return phrase('answer.incomplete', params);
  if (extra.length > 1) return phrase('answer.lines', params, 'value');
  if (missing.length > 0) return phrase('answer.incomplete', params);
  if (mine.length > reference.length) return phrase('answer.repeated', params);

  return phrase(mine.join() === reference.join() ? 'answer.spacing' : 'answer.order', params);
}

const maxGradedLines = 60;
const workOfGrading = 200;

/** Returns the reference's answer in the user's spelling wherever the checks accept that, such as `pod/web` for `web`. */
function adoptSpelling(own: readonly string[], reference: string, passes: (text: string) => boolean): string {
  let lines = normalizeLines(reference);
  const extra = subtract(own, lines).slice(0, maxGradedLines);
  const toText = (each: readonly string[]): string => `${each.join('\n')}\n`;
  let text = reference;
  for (const [i, line] of lines.slice(0, maxGradedLines).entries()) {
    const other = !own.includes(line) && extra.find((each) => hasWord(each, line) || hasWord(line, each));
    if (!other || !passes(toText(lines.with(i, other)))) continue;
    lines = lines.with(i, other);
    text = toText(lines);
  }
  return text;
}

const hasWord = (line: string, word: string): boolean => line.split(/[\s/]+/).includes(word);

/** Keeps only the changes of an answer that its checks need, because ages, names and the order can differ harmlessly. */
export function narrowAnswer({ task, state }: GradedState, difference: Difference): Difference {
  if (difference.type !== 'file' || !isAnswerFile(task, difference)) return difference;
  const { subject, mine, reference } = difference;
  if (!mine || !reference || mine.text.length > maxComparedLength || isPem(mine.text)) return difference;

  const { lab, before } = task;
  const checks = lab.checks.filter((spec) => isFileCheck(spec) && baseNameOf(spec.path) === baseNameOf(subject));
  const lines = normalizeLines(mine.text);
  const wanted = normalizeLines(reference.text);
  const hasExtraLines = subtract(lines, wanted).length > 0;
  const sorted = wanted.filter((line) => lines.includes(line));
  if (checks.length === 0 || lines.length < 2 || (!hasExtraLines && sorted.join() === lines.join())) return difference;

  const world = createLabWorld(forkCluster(state));
  const accepts = (text: string): boolean => {
    spendWork(workOfGrading + lines.length);
    const context = { world, before, files: lab.files, readFile: () => text };
    return checks.every((spec) => catchApiErrors(spec, () => getCheckKind(spec.kind).run(spec, context)).length === 0);
  };

  // A missing line, such as a header, may be optional, so that only the order is wrong.
  if (!hasExtraLines) {
    const text = `${sorted.join('\n')}\n`;
    return sorted.length < wanted.length && accepts(text)
      ? { ...difference, reference: { ...reference, text } }
      : difference;
  }

  const passes = (changes: readonly Hunk[]): boolean => {
    const text = applyLines(mine.text, changes);
    // A line that a later one only overrides is still wrong.
    return accepts(text) && (!repeatsKey(text) || repeatsKey(mine.text));
  };
  const adopted = adoptSpelling(lines, reference.text, accepts);
  if (subtract(lines, normalizeLines(adopted)).length === 0)
    return { ...difference, reference: { ...reference, text: adopted } };

  const hunks = compareLines(mine.text, adopted);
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
