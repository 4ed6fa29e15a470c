// Renders the results of a round, as a row of marks and as a table.
import type { DrillResult, DrillRound, DrillView } from '#practice/session/labs/index.ts';
import { formatShortDuration } from '../../text/duration.ts';
import type { Theme } from '../../text/theme.ts';
import { alignLeftRight } from '../../text/width.ts';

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
  `${time.padStart(8)}${target.padStart(7)}${keys.padStart(8)}`;

function formatResult({ done, time, par, keys, fewestKeys }: DrillResult): string {
  if (!done) return formatColumns('skipped', `${par} s`, '');
  return formatColumns(formatShortDuration(time), `${par} s`, fewestKeys === undefined ? '' : `${keys}/${fewestKeys}`);
}

/** Returns the heading and then one row per drill. */
export const renderResultTable = (
  { results }: DrillRound,
  drill: DrillView | undefined,
  width: number,
  theme: Theme,
): string[] => [
  theme.quiet(alignLeftRight('', formatColumns('time', 'target', 'keys'), width)),
  ...results.map((result) => alignLeftRight(`${markOf(result, theme)} ${result.title}`, formatResult(result), width)),
  // The title names the command, so it would give the solution away.
  ...unsolved(drill).map(({ par }) => alignLeftRight(theme.accent('●'), formatColumns('', `${par} s`, ''), width)),
];
