// The rows of the drill list: the rounds, the groups with their progress, and the drills of open groups.
import { type DrillSummary, drillGroups, searchDrills } from '#practice/session/labs/index.ts';
import type { ListRow } from '../../frame/list.tsx';
import { renderBar } from '../../text/bar.ts';
import type { DrillTextStyle } from '../../text/drillFeedback.ts';
import { formatShortDuration } from '../../text/duration.ts';
import { plainText } from '../../text/inlineText.ts';
import { alignLeftRight, fitToWidth } from '../../text/width.ts';

/** Each item is the name of a round: a drill, a group, `mixed`, or `missed`. */
type DrillListRow = ListRow<string>;

interface DrillListState {
  readonly offers: readonly DrillSummary[];
  readonly openGroups: readonly string[];
  readonly query: string;
}

const titleWidth = 28;

function statusOf({ missed, isDue, runs }: DrillSummary, { theme, translations }: DrillTextStyle): string {
  const label = (name: string): string => translations.format(`drills.status.${name}`);
  if (runs === 0) return theme.quiet(label('new'));
  if (missed) return theme.failure(label('missed'));
  return isDue ? theme.warning(label('due')) : theme.success(label('done'));
}

function drillRow(offer: DrillSummary, style: DrillTextStyle): DrillListRow {
  const { width, theme, translations } = style;
  const best = offer.best === undefined ? '-' : formatShortDuration(offer.best);
  const target = translations.format('drill.seconds', { seconds: String(offer.par).padStart(3) });
  const right = `  ${fitToWidth(statusOf(offer, style), 6)}${best.padStart(7)} / ${target}`;
  const left = `  ${fitToWidth(offer.title, titleWidth)}${width >= 100 ? theme.quiet(plainText(offer.goal)) : ''}`;
  return { text: left, right, item: offer.id };
}

function formatGroupProgress(offers: readonly DrillSummary[], { theme, translations }: DrillTextStyle): string {
  const done = offers.filter((offer) => offer.done > 0).length;
  const count = alignLeftRight('', translations.format('drills.progress', { done, total: offers.length }), 9);
  return `  ${renderBar(done / offers.length, 11, theme, theme.success)}${count}`;
}

function roundRows(offers: readonly DrillSummary[], { translations }: DrillTextStyle): DrillListRow[] {
  const count = offers.filter((offer) => offer.missed).length;
  const row = (item: string, right: string): DrillListRow => ({
    text: translations.format(`drills.groups.${item}`),
    right,
    item,
  });
  return [
    row('mixed', translations.format('drills.mixedDuration')),
    ...(count > 0 ? [row('missed', translations.format('drills.count', { count }))] : []),
    { text: '' },
  ];
}

/** A search shows the matching drills, with their groups as headings. */
export function listRows({ offers, openGroups, query }: DrillListState, style: DrillTextStyle): DrillListRow[] {
  const matches = searchDrills(offers, query);
  const groups = Object.keys(drillGroups).flatMap((group): DrillListRow[] => {
    const own = matches.filter((offer) => offer.group === group);
    if (own.length === 0) return [];
    const title = style.translations.format(`drills.groups.${group}`);
    const isOpen = query !== '' || openGroups.includes(group);
    const drills = isOpen ? own.map((offer) => drillRow(offer, style)) : [];
    if (query !== '') return [{ text: title }, ...drills];
    return [{ text: `${isOpen ? '▾' : '▸'} ${title}`, right: formatGroupProgress(own, style), item: group }, ...drills];
  });
  return query === '' ? [...roundRows(offers, style), ...groups] : groups;
}
