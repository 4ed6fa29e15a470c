// Renders the result of a check and the hints, which appear next to the task.
import { type CheckResult, checkStatusOf, type LabScore, printable } from '#practice/session/labs/index.ts';
import { formatHintTitle } from '../../text/hint.ts';
import { renderMarkdown } from '../../text/markdown.ts';
import type { Theme } from '../../text/theme.ts';
import { wrapSpans } from '../../text/wrap.ts';
import type { TaskNote } from '../work/state.ts';

/** Only the first finding is shown. The details page lists more. */
function renderResult(result: CheckResult, width: number, theme: Theme): string[] {
  const status = checkStatusOf(result);
  const mark = { passed: theme.success('✓'), failed: theme.failure('✗'), 'not scored': theme.quiet('-') }[status];
  const wrap = (label: string, text: string): string[] =>
    wrapSpans([{ text: label, style: theme.quiet }, { text: printable(text) }], width - 2);
  const [finding] = result.findings;
  const details = [
    ...(finding ? [...wrap('Expected: ', finding.expected), ...wrap('Found: ', finding.found)] : []),
    ...(result.output ? wrap('Output: ', result.output.slice(result.output.lastIndexOf('\n') + 1)) : []),
    ...(result.why ? wrap('Why: ', result.why) : []),
  ];
  const title = status === 'not scored' ? `${result.title} (scored once another check passes)` : result.title;
  return [...wrap('', title), ...(status === 'failed' ? details : [])].map(
    (line, index) => `${index === 0 ? mark : ' '} ${line}`,
  );
}

/** Failed checks come first, because the end of a note is the first part to be hidden. */
export function scoreNote(score: LabScore, summary: string, width: number, theme: Theme): TaskNote {
  const { points, passed, results } = score;
  const isFailed = (result: CheckResult): boolean => checkStatusOf(result) === 'failed';
  const ordered = [...results.filter(isFailed), ...results.filter((result) => !isFailed(result))];
  return {
    title: passed ? theme.strong(theme.success(`Solved: ${points} of 100`)) : theme.warning(`${points} of 100`),
    lines: [
      ...(summary === '' ? [] : wrapSpans([{ text: summary, style: theme.strong }], width)),
      ...ordered.flatMap((result) => renderResult(result, width, theme)),
    ],
  };
}

/** Returns the hints, the most recent first. */
export const hintNotes = (hints: readonly string[], total: number, width: number, theme: Theme): TaskNote[] =>
  hints
    .map((hint, index) => ({
      title: theme.strong(formatHintTitle(index + 1, total)),
      lines: renderMarkdown(hint, width, theme),
    }))
    .reverse();
