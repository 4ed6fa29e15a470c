// Renders the result of a sprint for the app and the CLI: its speed, its accuracy, and advice for three drills.
import { printable } from '#lib/formats/printable.ts';
import type { DrillResult, DrillRound, SprintScore } from '#practice/session/index.ts';
import { describeAccuracy, markOfDrill, renderTrend } from './drillFeedback.ts';
import { renderMark } from './glyphs.ts';
import { renderFigure } from './scales.ts';
import { type TextStyle, wrapText } from './textStyle.ts';
import { formatDrillTitle } from './titles.ts';
import { alignLeftRight, widthOf } from './width.ts';

/** Every mistake is explained, and shorter commands fill the list up to this length. */
const maxAdvice = 3;
const maxWidth = 110;

function describeRecord({ totals }: DrillRound, sprint: SprintScore, { theme, translations }: TextStyle): string {
  const { speed, record, isRecord, seed } = sprint;
  if (seed !== undefined) return translations.format('sprint.seeded', { seed: String(seed) });
  if (totals.done < totals.attempted) return translations.format('sprint.unsolved', { ...totals });
  if (!isRecord) return translations.format('sprint.record', { record: record ?? 0 });
  const text =
    record === null
      ? translations.format('sprint.firstRecord')
      : translations.format('sprint.newRecord', { gain: speed - record });
  return `${renderMark('passed', theme)} ${theme.strong(theme.success(text))}`;
}

function renderAdvice(result: DrillResult, style: TextStyle): string[] {
  const { theme, translations, width } = style;
  const { done, slips: [slip] = [], solution = [], fewestKeys = result.keys } = result;
  const title = formatDrillTitle(translations, { id: result.drill, title: result.title });
  const time = translations.format('sprint.time', { seconds: Math.round(result.time / 1000), target: result.par });
  const wrap = (text: string): string[] => wrapText(text, width - 2).map((row) => `  ${row}`);
  const label = translations.format(done && fewestKeys < result.keys ? 'result.shorter' : 'report.solution');
  return [
    alignLeftRight(`${renderMark(markOfDrill(result), theme)} ${title}`, theme.quiet(time), width),
    ...(slip
      ? [
          ...wrap(printable(slip.line.split('\n', 1)[0] ?? ''))
            .slice(0, 2)
            .map(theme.code),
        ]
      : solution.flatMap(({ text }) => wrap(`${label}: ${text}`).map(theme.code))),
  ];
}

/** Advice that does not fit in `height` rows is left out. */
export function renderSprint(
  round: DrillRound,
  sprint: SprintScore,
  available: TextStyle,
  height = Number.POSITIVE_INFINITY,
): string[] {
  const style = { ...available, width: Math.min(maxWidth, available.width) };
  const { theme, translations, width } = style;
  const { results } = round;
  const lines = [
    describeRecord(round, sprint, style),
    translations.format('sprint.speed'),
    describeAccuracy(results, translations),
  ];
  const [top = '', middle = '', bottom = ''] = renderFigure(
    { value: sprint.speed, color: sprint.isRecord ? theme.success : undefined, lines },
    style,
  );
  const trend = `${renderTrend(sprint.speeds)}  ${translations.format('sprint.count', { count: sprint.speeds.length })}`;
  const hasTrend = sprint.speeds.length > 1 && widthOf(bottom + trend) + 2 <= width;
  const marks = results.map((result) => renderMark(markOfDrill(result), theme)).join(' ');
  const rows = [top, middle, hasTrend ? alignLeftRight(bottom, trend, width) : bottom, '', marks, ''];
  const mistakes = results.filter(({ done, slips }) => slips || !done);
  const advised = [...new Set([...mistakes, ...results.filter(({ solution }) => solution)])];
  for (const result of advised.slice(0, Math.max(maxAdvice, mistakes.length))) {
    const advice = renderAdvice(result, style);
    if (rows.length + advice.length <= height) rows.push(...advice);
  }
  return rows;
}
