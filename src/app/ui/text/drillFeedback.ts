// Renders the feedback of a drill round for the app and the CLI: verdicts, near misses, solutions and totals.
import type {
  DrillResult,
  DrillRound,
  DrillRoundTotals,
  DrillView,
  SolutionLine,
} from '#practice/session/labs/index.ts';
import { formatShortDuration } from './duration.ts';
import { formatCount } from './inlineText.ts';
import { renderMarkdown } from './markdown.ts';
import type { Theme } from './theme.ts';
import { type TextSpan, wrapSpans } from './wrap.ts';

/** The most unmet requirements that one near miss lists. */
const maxMissing = 2;

/** The most rounds that the trend shows. */
const trendLength = 12;

/** Wraps a command at spaces where possible, and puts carets below the marked parts. */
function renderSolutionLine({ text, marks }: SolutionLine, width: number, theme: Theme): string[] {
  const carets = Array.from({ length: text.length }, (_, at) =>
    marks.some(([start, end]) => start <= at && at < end) ? '^' : ' ',
  ).join('');
  const rows: string[] = [];
  for (let start = 0; start < text.length; ) {
    const indent = start === 0 ? '  ' : '    ';
    const limit = start + Math.max(1, width - indent.length);
    const space = text.lastIndexOf(' ', limit - 1) + 1;
    const end = limit < text.length && space > (start + limit) / 2 ? space : limit;
    const marked = carets.slice(start, end).trimEnd();
    rows.push(
      indent + theme.code(text.slice(start, end).trimEnd()),
      ...(marked ? [indent + theme.warning(marked)] : []),
    );
    start = end;
  }
  return rows;
}

function describeSuccess(result: DrillResult, theme: Theme): TextSpan[] {
  const { time, par, inPar, missed, isBest, keys, fewestKeys } = result;
  const remark = missed ? ', too slow' : isBest ? ', personal best' : inPar ? '' : ', over target';
  const possible = fewestKeys !== undefined && fewestKeys < keys ? `, possible in ${fewestKeys}` : '';
  return [
    { text: `✓ ${formatShortDuration(time)}${remark}`, style: inPar ? theme.success : theme.warning },
    { text: ` (target ${par} s)` },
    { text: fewestKeys === undefined ? '' : ` · ${formatCount(keys, 'keystroke')}${possible}` },
  ];
}

/** The one-line verdict of a drill, followed by the solution if there is something to learn from it. */
export function renderVerdict(view: DrillView, width: number, theme: Theme): string[] {
  const { result, phase, isRepeat, isPracticed } = view;
  if (!result) return [];
  const skipped: TextSpan = { text: '✗ Skipped.', style: theme.failure };
  const outlook = { text: ` The drill returns ${isRepeat ? 'in the next round' : 'later in this round'}.` };
  if (!result.done && phase === 'finished')
    return wrapSpans([isPracticed ? { text: '✓ Practiced.', style: theme.success } : skipped, outlook], width);
  const verdict = result.done
    ? describeSuccess(result, theme)
    : [skipped, { text: ' Type the solution once to continue:' }];
  return [
    ...wrapSpans(verdict, width),
    ...(result.solution ?? []).flatMap((line) => renderSolutionLine(line, width, theme)),
    ...(result.tip === undefined ? [] : renderMarkdown(result.tip, width - 2, theme).map((row) => `  ${row}`)),
  ];
}

export function renderNearMiss({ missing }: DrillView, width: number, theme: Theme): string[] {
  if (missing.length === 0) return [];
  const text = ` ${missing.slice(0, maxMissing).join('\n')}`;
  return wrapSpans([{ text: '✗ Not yet.', style: theme.failure }, { text }], width);
}

const describeTotals = ({ attempted, done, inPar, pace }: DrillRoundTotals): string =>
  `${done} of ${attempted} done, ${inPar} within target${pace === undefined ? '' : `, in ${pace}% of the target time`}`;

/** A bar chart of the drills that were solved within their target time, by round. */
function describeTrend({ earlier, totals }: DrillRound): string {
  const counts = [...earlier, totals].map(({ inPar }) => inPar);
  const best = Math.max(...counts);
  const bars = counts.slice(-trendLength).map((count) => '▁▂▃▄▅▆▇█'[Math.round((count / Math.max(1, best)) * 7)]);
  return `Within target, by round: ${bars.join('')} (best: ${best})`;
}

function describeSlowest({ results }: DrillRound): string[] {
  const [slowest] = results.filter(({ done, inPar }) => done && !inPar).sort((a, b) => b.time / b.par - a.time / a.par);
  return slowest
    ? [`Slowest: ${slowest.title}, ${(slowest.time / slowest.par / 1000).toFixed(1)} times the target`]
    : [];
}

/** The totals of a round, compared with earlier rounds of the same kind. */
export function renderRoundTotals(round: DrillRound, width: number, theme: Theme): string[] {
  const previous = round.earlier.at(-1);
  const comparison = previous ? [`Previous round: ${describeTotals(previous)}`, describeTrend(round)] : [];
  return [
    ...wrapSpans(
      [{ text: `${round.title}:`, style: theme.title }, { text: ` ${describeTotals(round.totals)}` }],
      width,
    ),
    ...[...comparison, ...describeSlowest(round)].flatMap((text) => wrapSpans([{ text }], width)),
  ];
}
