// Formats drills for the terminal: the list with personal bests, a goal, and a round summary.
import { drillGroups } from '#practice/labs/index.ts';
import type { DrillRound, DrillSummary, DrillView } from '#practice/session/index.ts';
import { renderCorrection } from '../../ui/text/drillCommands.ts';
import { needsAdvice, renderDrillHeading, renderRoundTotals } from '../../ui/text/drillFeedback.ts';
import { formatClockDuration, formatShortDuration } from '../../ui/text/duration.ts';
import { plainText } from '../../ui/text/inlineText.ts';
import { renderMarkdown } from '../../ui/text/markdown.ts';
import { formatSprintPace, renderSprint, renderSprintMarks } from '../../ui/text/sprint.ts';
import type { TextStyle } from '../../ui/text/textStyle.ts';
import { maxTextLength } from './labList.ts';
import type { OutputStyle } from './outputStyle.ts';
import { formatTable } from './table.ts';

const stateOf = ({ runs, done, missed, isDue }: DrillSummary): string => {
  if (runs === 0) return '';
  if (missed) return isDue ? 'missed, due' : 'missed';
  return done > 0 && isDue ? 'due' : 'done';
};

/** Widths of the columns after GOAL. */
const trailingColumnWidths = [7, 8, 11, 12];

export function formatDrillList(offers: readonly DrillSummary[], { theme, width }: OutputStyle): string {
  const id = maxTextLength(offers.map((offer) => offer.id)) + 4;
  const goal = Math.max(20, width - id - trailingColumnWidths.reduce((sum, one) => sum + one, 0));
  const parts = Object.entries(drillGroups).flatMap(([group, title]) => {
    const own = offers.filter((offer) => offer.group === group);
    if (own.length === 0) return [];
    const head = ['  DRILL', 'GOAL', 'TARGET', 'BEST', 'KEYSTROKES', 'STATUS'].map(theme.quiet);
    const rows = own.map((offer) => [
      `  ${theme.strong(offer.id)}`,
      plainText(offer.goal),
      `${offer.par} s`,
      offer.best === undefined ? '' : formatShortDuration(offer.best),
      offer.keys === undefined ? '' : String(offer.keys),
      stateOf(offer),
    ]);
    const table = formatTable(rows, { head, colWidths: [id, goal, ...trailingColumnWidths] });
    return [`${theme.title(title)}${theme.quiet(` (${group})`)}\n${table}`];
  });
  return parts.join('\n');
}

/** The ID often names the command, so only scripts get it before the verdict. */
export function formatDrillGoal(view: DrillView, { theme, width }: OutputStyle, isTerminal: boolean): string {
  const { id, goal, par, n, of, remaining = 0 } = view;
  const position = of === undefined ? `${n}, ${formatClockDuration(remaining)} left` : of > 1 ? `${n} of ${of}` : '';
  const heading = `${theme.title(isTerminal ? 'Drill' : id)}${position ? ` (${position})` : ''}, target ${par} s`;
  return ['', heading, ...renderMarkdown(goal, width, theme)].join('\n');
}

/** The marks of a sprint so far, its speed and the record. */
export const formatSprintStatus = (round: DrillRound, style: TextStyle): string =>
  round.sprint ? `${renderSprintMarks(round, style.theme)}   ${formatSprintPace(round.sprint, style)}`.trimEnd() : '';

function offerMissed({ missed, sprint }: DrillRound): string[] {
  if (missed.length === 0) return [];

  const list = `Missed: ${missed.join(', ')}`;
  return sprint
    ? ['', list, 'To retry now, run `cka-lab drill missed`.']
    : [list, 'These come first in the next round. To retry now, run `cka-lab drill missed`.'];
}

export function formatDrillRound(round: DrillRound, style: TextStyle): string {
  const { theme } = style;
  if (round.results.length === 0) return `\n${theme.title(`${round.title}:`)} no drills attempted.\n`;
  if (round.sprint) {
    const { score, drills } = renderSprint(round, round.sprint, style);
    const speed = round.unplayed === 0 ? `speed ${round.sprint.speed}  ` : '';
    const heading = `${theme.title(`${round.title}:`)} ${speed}${renderSprintMarks(round, theme)}`;
    return ['', heading, '', ...score, '', ...drills, ...offerMissed(round), ''].join('\n');
  }

  const corrections = round.results
    .filter((result) => result.correction && needsAdvice(round, result))
    .flatMap((result) => [renderDrillHeading(result, style), ...renderCorrection(result, style)]);
  const lines = [...renderRoundTotals(round, style), ...corrections, ...offerMissed(round)];
  return lines.length === 0 ? '' : ['', ...lines, ''].join('\n');
}
