// Formats tables as ctr prints them.
import { alignTabbedText } from '#lib/go/tabwriter.ts';

/** Most tables end every row with a tab; with `endsRows` false, only the header does. */
export function formatCtrTable(
  padding: number,
  [heading = [], ...rows]: readonly (readonly string[])[],
  endsRows = true,
): string {
  return alignTabbedText(
    `${heading.join('\t')}\t\n${rows.map((row) => `${row.join('\t')}${endsRows ? '\t' : ''}\n`).join('')}`,
    { minwidth: padding, tabwidth: 8, padding },
  );
}
