// The output of `cka-lab labs --generated`.
import Table from 'cli-table3';
import type { FamilySummary } from '#practice/session/index.ts';
import { formatUserMessage } from '../../system/invocation.ts';
import { trimLineEnds } from './labList.ts';
import type { OutputStyle } from './outputStyle.ts';
import { borderlessTableOptions } from './table.ts';

export function formatFamilyList(families: readonly FamilySummary[], { theme }: OutputStyle): string {
  const table = new Table({ ...borderlessTableOptions, head: ['FAMILY', 'TITLE', 'SOLVED'].map(theme.quiet) });
  for (const { id, title, tried, solved } of families)
    table.push([theme.strong(id), title, tried === 0 ? '' : `${solved} of ${tried}`]);
  const advice =
    'Run `cka-lab start FAMILY` for a new task. Add `--level easy` or `--level hard` for an easier or a harder one.\n';
  return `${trimLineEnds(table.toString())}\n\n${formatUserMessage(advice)}`;
}
