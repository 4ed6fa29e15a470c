// The rows of the drill list: the rounds, the groups with their progress, and the drills of open groups.
import { type DrillSummary, drillGroups, searchDrills } from '#practice/session/labs/index.ts';
import type { ListRow } from '../../frame/list.ts';
import { renderBar } from '../../text/bar.ts';
import { formatShortDuration } from '../../text/duration.ts';
import { formatCount, plainText } from '../../text/inlineText.ts';
import type { Theme } from '../../text/theme.ts';
import { alignLeftRight, fitToWidth } from '../../text/width.ts';

/** Each item is the name of a round: a drill, a group, `mixed`, or `missed`. */
type DrillListRow = ListRow<string>;

export interface DrillListState {
  readonly offers: readonly DrillSummary[];
  readonly openGroups: Set<string>;
  query: string;
}

const titleWidth = 28;

function statusOf({ missed, isDue, runs }: DrillSummary, theme: Theme): string {
  if (runs === 0) return theme.quiet('new');
  if (missed) return theme.failure('missed');
  return isDue ? theme.warning('due') : theme.success('done');
}

function drillRow(offer: DrillSummary, width: number, theme: Theme): DrillListRow {
  const best = offer.best === undefined ? '-' : formatShortDuration(offer.best);
  const right = `  ${fitToWidth(statusOf(offer, theme), 6)}${best.padStart(7)} / ${`${offer.par} s`.padStart(4)}`;
  const left = `  ${offer.title.padEnd(titleWidth)}${width >= 100 ? theme.quiet(plainText(offer.goal)) : ''}`;
  return { text: alignLeftRight(left, right, width), item: offer.id };
}

function groupText(title: string, offers: readonly DrillSummary[], width: number, theme: Theme): string {
  const done = offers.filter((offer) => offer.done > 0).length;
  const count = `${done} of ${offers.length}`.padStart(9);
  return alignLeftRight(title, `  ${renderBar(done / offers.length, 11, theme, theme.success)}${count}`, width);
}

function roundRows(offers: readonly DrillSummary[], width: number): DrillListRow[] {
  const missed = offers.filter((offer) => offer.missed).length;
  return [
    { text: alignLeftRight('Mixed round', '5 minutes', width), item: 'mixed' },
    ...(missed > 0
      ? [{ text: alignLeftRight('Missed drills', formatCount(missed, 'drill'), width), item: 'missed' }]
      : []),
    { text: '' },
  ];
}

/** A search shows the matching drills, with their groups as headings. */
export function listRows({ offers, openGroups, query }: DrillListState, width: number, theme: Theme): DrillListRow[] {
  const matches = searchDrills(offers, query);
  const groups = Object.entries(drillGroups).flatMap(([group, title]): DrillListRow[] => {
    const own = matches.filter((offer) => offer.group === group);
    if (own.length === 0) return [];
    const isOpen = query !== '' || openGroups.has(group);
    const drills = isOpen ? own.map((offer) => drillRow(offer, width, theme)) : [];
    if (query !== '') return [{ text: title }, ...drills];
    return [{ text: groupText(`${isOpen ? '▾' : '▸'} ${title}`, own, width, theme), item: group }, ...drills];
  });
  return query === '' ? [...roundRows(offers, width), ...groups] : groups;
}
