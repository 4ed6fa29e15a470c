// The rows of the drill list: the rounds, the groups with their progress, and the drills of open groups.
import { drillGroups } from '#practice/labs/index.ts';
import { finalCheckItem, sprintRound } from '#practice/progress/study/index.ts';
import { type DrillSummary, searchDrills } from '#practice/session/index.ts';
import type { ListRow } from '../../frame/list.tsx';
import { formatShortDuration } from '../../text/duration.ts';
import { renderBar, renderMark } from '../../text/glyphs.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import { alignRight } from '../../text/width.ts';

/** Each item is the name of a round: a drill, a group, `sprint`, `mixed`, or `final-check`. */
type DrillListRow = ListRow<string>;

interface DrillListState {
  readonly offers: readonly DrillSummary[];
  readonly openGroups: readonly string[];
  readonly query: string;
  readonly sprintRecord: number | null;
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

function roundRows({ offers, sprintRecord: record }: DrillListState, { translations }: TextStyle): DrillListRow[] {
  const count = offers.filter((offer) => offer.missed).length;
  const row = (item: string, ...notes: (string | false)[]): DrillListRow => ({
    cells: [translations.format(`drills.groups.${item}`), notes.filter(Boolean).join(' · ')],
    isSpanning: true,
    item,
  });
  return [
    row(
      'sprint',
      record !== null && translations.format('sprint.shortRecord', { record }),
      translations.format('drills.count', { count: sprintRound.length }),
    ),
    row(
      'mixed',
      count > 0 && translations.format('drills.missedCount', { count }),
      translations.format('drills.mixedDuration'),
    ),
    row(finalCheckItem.id, translations.format('finalCheck.duration', finalCheckItem)),
    { cells: [] },
  ];
}

/** A search shows the matching drills, with their groups as headings. */
export function listRows(state: DrillListState, style: TextStyle): DrillListRow[] {
  const { offers, openGroups, query } = state;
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
  return query === '' ? [...roundRows(state, style), ...groups] : groups;
}
