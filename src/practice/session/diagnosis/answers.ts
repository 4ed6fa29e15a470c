// Explains a wrong answer file: which of its lines fail the checks, and where a wrong value came from.
import { spendWork } from '#lib/sim/index.ts';
import { isRestart, listStateDifferences } from './differences.ts';
import { normalizeLines } from '../../labs/checks/file.ts';
import { getCheckKind } from '../../labs/checks/index.ts';
import { catchApiErrors } from '../../labs/checks/apiErrors.ts';
import { createLabWorld } from '../world.ts';
import { isAnswerFile, isFileCheck } from './files.ts';
import { summarizeCommand } from './lines.ts';
import { baseNameOf, findWriter } from './origins.ts';
import { asCode, phrase } from './phrases.ts';
import { forkCluster, openShell, type ScriptRun } from './scripts.ts';
import type { DiagnosedTask, Difference, Phrase, TracedDifference, Work } from './types.ts';
import { applyLines, compareLines, subtract } from './values.ts';

const isPem = (text: string): boolean => text.startsWith('-----BEGIN ');

export function describeAnswer(text: string, expected: string, subject: Phrase): Phrase {
  const [mine, reference] = [normalizeLines(text), normalizeLines(expected)];
  const [extra, missing] = [subtract(mine, reference), subtract(reference, mine)];
  const say = (key: string, count = 0): Phrase =>
    phrase(`answer.${key}`, { subject, count, line: asCode(extra[0] ?? '') });
  if (mine.length === 0) return say('empty');
  if (isPem(text) && mine[0] === reference[0] && extra.length > 1) return say('otherPem');
  if (extra.length === mine.length) return say(mine.length === 1 ? 'wrong' : 'allWrong');
  if (extra.length === 1 && missing.length > 0)
    return phrase('lines.wrong', { place: subject, line: asCode(extra[0] ?? '') });
  if (extra.length > 0) return say('extra', extra.length);
  if (missing.length > 0) return say('missing', missing.length);
  return say(mine.length > reference.length ? 'repeated' : mine.join() === reference.join() ? 'spacing' : 'order');
}

const maxGradedLines = 60;
const workOfGrading = 200;

/** Replaces the solution's answer with the closest one that passes, because ages, names and the order can differ harmlessly. */
export function narrowAnswer(task: DiagnosedTask, work: Work, difference: TracedDifference): TracedDifference {
  const { type, host, subject, mine, reference } = difference;
  if (type !== 'file' || !mine || !reference || !isAnswerFile(task, host, subject)) return difference;
  const { lab, before } = task;
  const checks = lab.checks.filter((spec) => isFileCheck(spec) && baseNameOf(spec.path) === baseNameOf(subject));
  const extra = subtract(normalizeLines(mine.text), normalizeLines(reference.text));
  const isOneValue = normalizeLines(mine.text).length === 1 || isPem(mine.text);
  if (checks.length === 0 || extra.length === 0 || isOneValue) return difference;
  const world = createLabWorld(forkCluster(work.state));
  const passes = (text: string): boolean => {
    spendWork(workOfGrading);
    const context = { world, before, files: lab.files, readFile: () => text };
    return checks.every((spec) => catchApiErrors(spec, () => getCheckKind(spec.kind).run(spec, context)).length === 0);
  };
  const hunks = compareLines(mine.text, reference.text);
  const single = hunks.slice(0, maxGradedLines).find((hunk) => passes(applyLines(mine.text, [hunk])));
  if (single?.mine.length === 1 && difference.origin.kind === 'wrote') {
    const command = findWriter(work, { ...difference, type: 'lines', ...single });
    return {
      ...difference,
      reference: { ...reference, text: applyLines(mine.text, [single]) },
      origin: { kind: 'wrote', command },
    };
  }
  let changes = (single ? [single] : hunks).flatMap((hunk) => [
    ...hunk.mine.map((text, i) => ({ line: hunk.line + i, mine: [text], reference: [] })),
    { ...hunk, mine: [] },
  ]);
  for (const change of changes.slice(0, maxGradedLines)) {
    const fewer = subtract(changes, [change]);
    if (fewer.length > 0 && passes(applyLines(mine.text, fewer))) changes = fewer;
  }
  return { ...difference, reference: { ...reference, text: applyLines(mine.text, changes) } };
}

/** Returns the heading of `value`, if it is in the same row of a table as `expected`. */
function findColumn(output: string, value: string, expected: string): string | undefined {
  const [headings = [], ...rows] = output
    .split('\n')
    .filter((line) => /\w/.test(line))
    .map((line) => line.trim().split(/\s*[|│\t]\s*| {2,}/));
  const row = rows.find(
    (cells) => cells.length === headings.length && cells.includes(value) && cells.includes(expected),
  );
  const heading = headings[row?.indexOf(value) ?? -1];
  return heading && /^[A-Z]{2}/.test(heading) ? heading : undefined;
}

const printsTable = /\b(kubectl (get|top)|helm (list|history|search)|crictl (ps|pods)|table)\b/;

/** Says why an answer is empty, or from which column its value is. */
export function explainAnswer(work: Work, solution: ScriptRun, difference: TracedDifference): Phrase | undefined {
  const [value, expected] = [difference.mine.text.trim(), difference.reference.text.trim()];
  const writer = findWriter(solution, difference) ?? 0;
  if (value === '') {
    const [typed = '', intended = ''] = [
      work.steps[(difference.origin.command ?? 0) - 1]?.line,
      solution.steps[writer - 1]?.line,
    ];
    const programOf = (line: string): string => summarizeCommand(line.trim()).split(',', 2).join();
    const isSameProgram = typed.split(/;|&&/).map(programOf).includes(programOf(intended));
    return isSameProgram && intended.includes('2>&1') && !/2>|&>|\|&/.test(typed) ? phrase('answer.stderr') : undefined;
  }
  const tables = solution.steps.slice(0, writer).filter((step) => !step.loadBefore() && printsTable.test(step.line));
  const table = tables.at(-1);
  if (!table || value === expected || /\s/.test(value)) return undefined;
  const chunks: string[] = [];
  openShell(forkCluster(work.state), undefined, (text) => chunks.push(text))(table.line);
  const column = findColumn(chunks.join(''), value, expected);
  return column === undefined ? undefined : phrase('answer.column', { column: asCode(column) });
}

/** Whether the solution saves this answer and then changes the cluster, after which its command may print something else. */
export function isEarlyAnswer(task: DiagnosedTask, solution: ScriptRun, difference: Difference): boolean {
  const isAnswer = ({ host, subject }: Difference): boolean => isAnswerFile(task, host, subject);
  const writer = isAnswer(difference) ? solution.steps[(findWriter(solution, difference) ?? 0) - 1] : undefined;
  const later = writer ? listStateDifferences(task, writer.after, solution.state) : [];
  return later.some((each) => !isAnswer(each) && !isRestart(each));
}
