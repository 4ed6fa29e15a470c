// Formats the lab list as one table per domain, with the user's progress.
import { domains, levelNameOf } from '#practice/labs/index.ts';
import type { LabSummary } from '#practice/session/index.ts';
import { formatClockDuration } from '../../ui/text/duration.ts';
import type { OutputStyle } from './outputStyle.ts';
import { formatTable } from './table.ts';

const states = { new: '', open: 'open', tried: 'tried', solved: 'solved', due: 'due', passed: 'passed' } as const;

const passedNote = 'passed: all checks that a real cluster can grade have passed.\n';

/** Widths of the columns after TITLE. */
const trailingColumnWidths = [7, 5, 8, 6, 7];

export const maxTextLength = (texts: readonly string[]): number => Math.max(0, ...texts.map((text) => text.length));

/** Column widths shared by all tables. The title column shrinks on narrow terminals. */
function computeColumnWidths(labs: readonly LabSummary[], width: number): number[] {
  const id = maxTextLength(labs.map(({ lab }) => lab.id)) + 4;
  const rest = trailingColumnWidths.reduce((sum, one) => sum + one, 0);
  const title = maxTextLength(labs.map(({ lab }) => lab.title)) + 2;
  return [id, Math.max(12, Math.min(title, width - id - rest)), ...trailingColumnWidths];
}

export function formatLabList(labs: readonly LabSummary[], { theme, width }: OutputStyle): string {
  const colWidths = computeColumnWidths(labs, width);
  const parts = Object.entries(domains).flatMap(([domain, title]) => {
    const own = labs.filter(({ lab }) => lab.domain === domain);
    if (own.length === 0) return [];
    const head = ['  LAB', 'TITLE', 'LEVEL', 'MIN', 'STATUS', 'BEST', 'TIME'].map(theme.quiet);
    const rows = own.map(({ lab, state, record }) => {
      const color = {
        new: (text: string) => text,
        open: theme.warning,
        tried: (text: string) => text,
        solved: theme.success,
        due: theme.warning,
        passed: theme.warning,
      }[state];
      const best = record && record.checks > 0 ? String(record.best) : '';
      const time = record?.fastest === undefined ? '' : formatClockDuration(record.fastest);
      return [
        `  ${theme.strong(lab.id)}`,
        lab.title,
        levelNameOf(lab.difficulty),
        String(lab.minutes),
        color(states[state]),
        best,
        time,
      ];
    });
    return [`${theme.title(title)}\n${formatTable(rows, { head, colWidths, wordWrap: true })}`];
  });
  return [...parts, ...(labs.some(({ state }) => state === 'passed') ? [passedNote] : [])].join('\n');
}
