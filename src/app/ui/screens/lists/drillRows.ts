// The rows of the drill list: the rounds, the groups with their progress, and the drills of open groups.
import { drillGroups } from '#practice/labs/index.ts';
import { type DrillSummary, searchDrills } from '#practice/session/index.ts';
import { finalCheckItem, sprintRound } from '#practice/progress/study/index.ts';
import type { ListRow } from '../../frame/list.tsx';
import { formatShortDuration } from '../../text/duration.ts';
import { renderBar, renderMark } from '../../text/glyphs.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import { alignRight } from '../../text/width.ts';

/** Each item is the name of a round: a drill, a group, `sprint`, `mixed`, `final-check`, or `missed`. */
type DrillListRow = ListRow<string>;

interface DrillListState {
  readonly offers: readonly DrillSummary[];
  readonly openGroups: readonly string[];
  readonly query: string;
}

function markOf({ missed, isDue, runs }: DrillSummary, { theme }: TextStyle): string | undefined {
  if (runs === 0) return undefined;
  if (missed) return renderMark('failed', theme);
  return isDue ? theme.warning('✓!') : renderMark('passed', theme);
}

function drillRow(offer: DrillSummary, style: TextStyle): DrillListRow {
  const { translations } = style;
  const best = offer.best === undefined ? '' : `${formatShortDuration(offer.best, translations)} /`;
  const target = translations.format('drills.target', { seconds: offer.par });
  return { cells: [`  ${offer.title}`, best, target], mark: markOf(offer, style), item: offer.id };
}

function formatGroupProgress(offers: readonly DrillSummary[], { theme, translations }: TextStyle): string {
  const done = offers.filter((offer) => offer.done > 0 && !offer.missed).length;
  const count = alignRight(translations.format('drills.progress', { done, total: offers.length }), 9);
  return renderBar(done / offers.length, 11, theme) + theme.quiet(count);
}

function roundRows(offers: readonly DrillSummary[], { translations }: TextStyle): DrillListRow[] {
  const count = offers.filter((offer) => offer.missed).length;
  const row = (item: string, right: string): DrillListRow => ({
    cells: [translations.format(`drills.groups.${item}`), right],
    isSpanning: true,
    item,
  });
  return [
    row('sprint', translations.format('drills.count', { count: sprintRound.length })),
    row('mixed', translations.format('drills.mixedDuration')),
    row(finalCheckItem.id, translations.format('finalCheck.duration', finalCheckItem)),
    ...(count > 0 ? [row('missed', translations.format('drills.count', { count }))] : []),
    { cells: [] },
  ];
}

/** A search shows the matching drills, with their groups as headings. */
export function listRows({ offers, openGroups, query }: DrillListState, style: TextStyle): DrillListRow[] {
  const matches = searchDrills(offers, query);
  const groups = Object.keys(drillGroups).flatMap((group): DrillListRow[] => {
    const own = matches.filter((offer) => offer.group === group);
    if (own.length === 0) return [];
    const title = style.translations.format(`drills.groups.${group}`);
    const isOpen = query !== '' || openGroups.includes(group);
    const drills = isOpen ? own.map((offer) => drillRow(offer, style)) : [];
    if (query !== '') return [{ cells: [title] }, ...drills];
    const cells = [`${isOpen ? '▾' : '▸'} ${title}`, formatGroupProgress(own, style)];
    return [{ cells, isSpanning: true, item: group }, ...drills];
  });
  return query === '' ? [...roundRows(offers, style), ...groups] : groups;
}
