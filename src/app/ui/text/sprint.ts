// Renders a sprint for the app and the CLI: its marks and speed during play, and its one report.
import { sprintRound } from '#practice/progress/study/index.ts';
import type { DrillResult, DrillRound, SprintScore } from '#practice/session/index.ts';
import { renderAdvice } from './drillCommands.ts';
import { describeAccuracy, markOfDrill, renderDrillHeading, renderTrend } from './drillFeedback.ts';
import { renderMark } from './glyphs.ts';
import { renderFigure } from './scales.ts';
import { renderClearedSlips } from './slips.ts';
import { type TextStyle, wrapText } from './textStyle.ts';
import type { Theme } from './theme.ts';
import { alignLeftRight, widthOf } from './width.ts';

const maxWidth = 110;

/** One mark for each drill, and a dot for those that were not played. */
export const renderSprintMarks = ({ results }: DrillRound, theme: Theme): string =>
  Array.from({ length: sprintRound.length }, (_, i) =>
    renderMark(results[i] ? markOfDrill(results[i]) : 'none', theme),
  ).join(' ');

/** The speed so far and the record, as far as they exist. */
export const formatSprintPace = (
  { speed, record }: SprintScore,
  { translations }: Pick<TextStyle, 'translations'>,
): string =>
  [
    speed !== undefined && translations.format('sprint.pace', { speed }),
    record !== null && translations.format('sprint.shortRecord', { record }),
  ]
    .filter(Boolean)
    .join(' · ');

function describeRecord(
  results: readonly DrillResult[],
  { speed = 0, record, isRecord, isInaccurate, seed }: SprintScore,
  { theme, translations }: TextStyle,
): string {
  if (seed !== undefined) return translations.format('sprint.seeded', { seed: String(seed) });
  if (results.some(({ penalty }) => penalty))
    return translations.format('sprint.incomplete', { of: sprintRound.length });
  if (isInaccurate) return translations.format('sprint.inaccurate', { right: sprintRound.minRight });
  if (!isRecord) return translations.format('sprint.record', { record: record ?? 0 });
  const text =
    record === null
      ? translations.format('sprint.firstRecord')
      : translations.format('sprint.newRecord', { gain: speed - record });
  return `${renderMark('passed', theme)} ${theme.strong(theme.success(text))}`;
}

/** A sprint that was not played to the end has no large number, which would read as a success. */
function renderScore({ results, unplayed }: DrillRound, sprint: SprintScore, style: TextStyle): string[] {
  const { theme, translations, width } = style;
  const accuracy = describeAccuracy(results, translations, sprintRound.length);
  if (unplayed > 0) {
    const counts = { played: results.length, of: sprintRound.length };
    const verdict = translations.format('sprint.abandoned', counts);
    return [
      `${renderMark('failed', theme)} ${theme.strong(verdict)}`,
      translations.format('sprint.noSpeed', counts),
      accuracy,
    ];
  }

  const lines = [describeRecord(results, sprint, style), translations.format('sprint.speed'), accuracy];
  const [top = '', middle = '', bottom = ''] = renderFigure(
    { value: sprint.speed, color: sprint.isRecord ? theme.success : undefined, lines },
    style,
  );
  const trend = `${renderTrend(sprint.speeds)}  ${translations.format('sprint.count', { count: sprint.speeds.length })}`;
  const hasTrend = sprint.speeds.length > 1 && widthOf(bottom + trend) + 2 <= width;
  return [top, middle, hasTrend ? alignLeftRight(bottom, trend, width) : bottom];
}

/** Wrong answers come first, then skipped drills, and then those with a shorter command. */
const rankByAdvice = ({ slips, penalty, solution, lacksAliasOnly }: DrillResult): number => {
  if (slips) return 0;
  if (penalty) return 1;
  return solution && !lacksAliasOnly ? 2 : 3;
};

/** Returns the score, and all drills with their advice. */
export function renderSprint(
  round: DrillRound,
  sprint: SprintScore,
  available: TextStyle,
): { score: string[]; drills: string[] } {
  const style = { ...available, width: Math.min(maxWidth, available.width) };
  const drills = round.results
    .toSorted((a, b) => rankByAdvice(a) - rankByAdvice(b))
    .flatMap((result) => [
      renderDrillHeading(result, style),
      ...(result.lacksAliasOnly && !result.correction ? [] : renderAdvice(result, style)),
    ]);
  if (round.results.some(({ lacksAliasOnly }) => lacksAliasOnly))
    drills.push(...wrapText(style.translations.format('sprint.alias'), style.width).map(style.theme.quiet));

  return { score: [...renderScore(round, sprint, style), ...renderClearedSlips(round.clearedSlips, style)], drills };
}
