// The one order of hints: the way, then what differs or the cause, and then the repair. `sources/` has their content.
import { addReading } from './reading.ts';
import { joinParagraphs, mergeHints } from './text.ts';
import type { Hint, HintSeries, HintSteps, TaskContext } from './types.ts';

const maxHints = 3;

/** Hints without a place of their own share the last one. */
const fitHints = (hints: readonly Hint[], room: number): readonly Hint[] =>
  hints.length > room ? [...hints.slice(0, room - 1), mergeHints(hints.slice(room - 1))] : hints;

const prependText = (text: string | undefined, hint: Hint): Hint => ({
  ...hint,
  text: joinParagraphs([text, hint.text]),
});

/** The reason of a check, a written hint and the author's sentence for a mistake can be the same text. */
function omitRepetitions(hints: readonly Hint[]): Hint[] {
  const said = new Set<string>();
  const isNew = (paragraph: string): boolean => {
    // A part of a code block, or the line that introduces one, does not end like a sentence.
    const isRepeated = paragraph.endsWith('.') && said.has(paragraph);
    said.add(paragraph);
    return !isRepeated;
  };
  return hints.flatMap((hint) => {
    const text = hint.text.split('\n\n').filter(isNew).join('\n\n');
    return text === '' && hint.text !== '' && !hint.repair ? [] : { ...hint, text };
  });
}

/** A step is left out if it has nothing new to say. */
function listSteps(steps: HintSteps, isDifferenceShown: boolean): Hint[] {
  const { key, way, differs, cause, repair = [], rule = '', passage, isSlip } = steps;
  const news = isDifferenceShown ? undefined : differs;
  const third: Hint[] = repair.length > 0 ? [{ topic: 'repair', text: rule, repair, ids: [`${key} repair`] }] : [];
  if (isSlip && third[0]) return [prependText(news, third[0])];

  const isOnlyStep = way.length + third.length === 0;
  const difference: Hint = { topic: 'what', text: '', ids: [`${key} what`], ...cause };
  const text = joinParagraphs([news, cause?.text]) || (isOnlyStep && differs);
  const second = text ? [{ ...difference, text }] : [];
  const first = fitHints(way, maxHints - second.length - third.length);

  return [...first, ...second, ...third].map((hint, i) => (i === 0 && passage ? { ...hint, passage } : hint));
}

/** The result of a test or an exam has shown what differs, so the lab that continues it must not say less. */
function continueResult(steps: HintSteps): HintSteps {
  const [first, ...rest] = steps.way;
  if (!first || !steps.differs) return steps;

  return { ...steps, way: steps.cause?.topic === 'cause' ? [] : [prependText(steps.differs, first), ...rest] };
}

export function orderHints(context: TaskContext, found: HintSteps): HintSeries {
  const { opened, lab } = context;
  const followsResult = (opened.testTime ?? opened.retry?.host) !== undefined;
  const steps = followsResult ? continueResult(found) : found;
  const isDifferenceShown = opened.diagnosisShown === steps.key || (followsResult && steps.way.length > 0);
  const ordered = omitRepetitions(listSteps(steps, isDifferenceShown));
  const hints = steps.isSlip || steps.isUndoing ? ordered : addReading(context, ordered, steps.fault);

  const last = hints.at(-1);
  const needsSolution = last && !last.repair && lab.solution.trim() !== '';
  return { key: steps.key, hints: needsSolution ? hints.with(-1, { ...last, solution: steps.solution ?? {} }) : hints };
}

/** Returns the index of the hint to show. It never goes back, and repeats the last hint. */
export function findNextHint({ hints }: HintSeries, read: readonly string[]): number {
  const isRead = (id: string): boolean => read.includes(id);
  const latest = hints.findLastIndex(({ ids }) => ids?.some(isRead));
  const isFinished = hints[latest]?.ids?.every(isRead) ?? true;

  return Math.min(latest + Number(isFinished), hints.length - 1);
}
