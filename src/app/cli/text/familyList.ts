// The output of `cka-lab labs --generated`.
import type { FamilySummary } from '#practice/session/index.ts';
import { formatUserMessage } from '../../system/invocation.ts';
import type { OutputStyle } from './outputStyle.ts';
import { formatTable } from './table.ts';

export function formatFamilyList(families: readonly FamilySummary[], { theme }: OutputStyle): string {
  const head = ['FAMILY', 'TITLE', 'SOLVED'].map(theme.quiet);
  const rows = families.map(({ id, title, tried, solved }) => [
    theme.strong(id),
    title,
    tried === 0 ? '' : `${solved} of ${tried}`,
  ]);
  const advice =
    'Run `cka-lab start FAMILY` for a new task. Add `--level easy` or `--level hard` for an easier or a harder one.\n';
  return `${formatTable(rows, { head })}\n${formatUserMessage(advice)}`;
}
