// Renders the result of a check and the hints, which appear next to the task.
import { type CheckResult, checkStatusOf, type LabScore, printable } from '#practice/session/labs/index.ts';
import { renderMarkdown } from '../../text/markdown.ts';
import { formatHintTitle } from '../../text/task.ts';
import { hangIndent, type TextStyle, wrapText } from '../../text/textStyle.ts';
import { wrapSpans } from '../../text/wrap.ts';
import { listReasons, renderLikelyMistake } from '../pager/checks.ts';
import { type NotePart, optionalRank, type TaskNote } from '../work/fit.ts';

/** In a small pane, the titles of all failed checks take precedence over their findings. */
const ranks = { summary: 0, failed: 1, finding: 2, why: optionalRank, passed: optionalRank + 1 };

/** Only the first finding is shown. The details page lists more. */
function renderResult(result: CheckResult, { width, theme, translations }: TextStyle): NotePart[] {
  const status = checkStatusOf(result);
  const mark = { passed: theme.success('✓'), failed: theme.failure('✗'), 'not scored': theme.quiet('-') }[status];
  const title =
    status === 'not scored' ? translations.format('check.deferredTitle', { title: result.title }) : result.title;
  const heading = hangIndent(`${mark} `, wrapText(printable(title), width - 2));
  if (status !== 'failed') return [{ lines: heading, rank: ranks.passed }];
  const wrap = (key: string, text: string): string[] =>
    wrapSpans([{ text: `${translations.format(key)} `, style: theme.quiet }, { text: printable(text) }], width - 2).map(
      (line) => `  ${line}`,
    );
  const { findings, output, cause } = result;
  const [finding] = findings;
  const findingLines = [
    ...(finding ? [...wrap('check.expected', finding.expected), ...wrap('check.found', finding.found)] : []),
    ...(output ? wrap('check.output', output.slice(output.lastIndexOf('\n') + 1)) : []),
  ];
  return [
    { lines: heading, rank: ranks.failed },
    { lines: findingLines, rank: ranks.finding },
    { lines: listReasons(result).flatMap((reason) => wrap(...reason)), rank: cause ? ranks.finding : ranks.why },
  ];
}

/** Failed checks come first. */
export function scoreNote(score: LabScore, summary: string, style: TextStyle): TaskNote {
  const { points, passed, results } = score;
  const { width, theme, translations } = style;
  const isFailed = (result: CheckResult): boolean => checkStatusOf(result) === 'failed';
  const ordered = [...results.filter(isFailed), ...results.filter((result) => !isFailed(result))];
  const title = translations.format(passed ? 'check.solved' : 'check.points', { points });
  return {
    title: passed ? theme.strong(theme.success(title)) : theme.warning(title),
    parts: [
      ...(summary ? [{ lines: wrapSpans([{ text: summary, style: theme.strong }], width), rank: ranks.summary }] : []),
      { lines: renderLikelyMistake(score, style), rank: ranks.finding },
      ...ordered.flatMap((result) => renderResult(result, style)),
    ],
  };
}

/** Returns the hints, the most recent first. */
export const hintNotes = (hints: readonly string[], total: number, style: TextStyle): TaskNote[] =>
  hints
    .map((hint, index) => ({
      title: style.theme.strong(formatHintTitle(index + 1, total && Math.max(total, hints.length), style.translations)),
      parts: [{ lines: renderMarkdown(hint, style.width, style.theme), rank: ranks.summary }],
    }))
    .reverse();
