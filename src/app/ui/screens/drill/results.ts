// Renders the results of a round, as a row of marks and as a table.
import type { DrillResult, DrillRound, DrillView } from '#practice/session/labs/index.ts';
import { renderSolution } from '../../text/drillFeedback.ts';
import { formatShortDuration } from '../../text/duration.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import type { Theme } from '../../text/theme.ts';
import { formatDrillTitle } from '../../text/titles.ts';
import { alignLeftRight, alignRight } from '../../text/width.ts';

const markOf = ({ done, inPar }: DrillResult, theme: Theme): string =>
  done ? (inPar ? theme.success : theme.warning)('✓') : theme.failure('✗');

/** The drill that has no result yet, as a list of at most one. */
const unsolved = (drill: DrillView | undefined): DrillView[] => (drill && !drill.result ? [drill] : []);

/** One mark per drill. Only the latest ones are shown if they do not fit. */
export function renderMarks(
  { results }: DrillRound,
  drill: DrillView | undefined,
  width: number,
  theme: Theme,
): string {
  const marks = [...results.map((result) => markOf(result, theme)), ...unsolved(drill).map(() => theme.accent('●'))];
  return marks.slice(-Math.floor(width / 2)).join(' ');
}

const formatColumns = (time: string, target: string, keys: string): string =>
  alignRight(time, 8) + alignRight(target, 7) + alignRight(keys, 8);

function renderResultRow(result: DrillResult, { width, theme, translations }: TextStyle): string {
  const { done, time, par, keys, fewestKeys } = result;
  const title = formatDrillTitle(translations, { id: result.drill, title: result.title });
  const columns = formatColumns(
    done ? formatShortDuration(time, translations) : translations.format('drill.columns.skipped'),
    translations.format('drill.seconds', { seconds: par }),
    fewestKeys === undefined ? '' : `${keys}/${fewestKeys}`,
  );
  return alignLeftRight(`${markOf(result, theme)} ${title}`, columns, width);
}

function renderHeading({ width, theme, translations }: TextStyle): string {
  const label = (name: string): string => translations.format(`drill.columns.${name}`);
  return theme.quiet(alignLeftRight('', formatColumns(label('time'), label('target'), label('keys')), width));
}

/** Returns the heading and then one row per drill. */
export function renderResultTable({ results }: DrillRound, drill: DrillView | undefined, style: TextStyle): string[] {
  const { width, theme, translations } = style;
  // The title names the command, so it would give the solution away.
  const current = unsolved(drill).map(({ par }) =>
    alignLeftRight(
      theme.accent('●'),
      formatColumns('', translations.format('drill.seconds', { seconds: par }), ''),
      width,
    ),
  );
  return [renderHeading(style), ...results.map((result) => renderResultRow(result, style)), ...current];
}

/** The table of a finished round, with the solution below each result that has one. */
export function renderResultDetails({ results }: DrillRound, style: TextStyle): string[] {
  const table = { ...style, width: Math.min(60, style.width) };
  const rows = results.flatMap((result) => {
    const solution = renderSolution(result, style);
    return [renderResultRow(result, table), ...solution, ...(solution.length > 0 ? [''] : [])];
  });
  return [renderHeading(table), ...rows];
}
