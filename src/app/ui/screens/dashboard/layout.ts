// The dashboard layout: a column of Nodes, each with its Pods, in as much detail as fits in the window.

import type { Translations } from '#practice/i18n/index.ts';
import type {
  ClusterOverview,
  DashboardHealth,
  DashboardNodeSummary,
  DashboardPodSummary,
  NodeLoad,
} from '#practice/live/dashboard/index.ts';
import { alignRight, widthOf } from '../../text/width.ts';

export type DashboardItem = DashboardNodeSummary | DashboardPodSummary;

/** A Node, a Pod or a label. Its width includes one column on the left for the mark of the selection. */
export interface DashboardTile {
  text: string;
  /** The load of a Node, or the status of an unhealthy Pod. */
  note?: string;
  width: number;
  item?: DashboardItem;
  isHeading?: boolean;
}

export type DashboardLine = readonly DashboardTile[];

const podIndent = 2;

export const indentOf = (line: DashboardLine): number => (line[0]?.isHeading ? 0 : podIndent);

const healthMarks: Readonly<Record<DashboardHealth, string>> = {
  fine: '•',
  done: '✓',
  waiting: '…',
  ending: '-',
  broken: '×',
};

export const isUnhealthy = ({ health }: DashboardItem): boolean => health !== 'fine' && health !== 'done';

const bar = (share: number, width: number): string =>
  '━'.repeat(Math.min(width, Math.round(share * width))).padEnd(width, '─');
const percent = (share: number): string => `${Math.round(share * 100)}%`.padStart(4);

/** Formats a Node's CPU and memory load. `bars` is the width of the bars, or 0 for none. */
function loadText(load: NodeLoad | undefined, bars: number, translations: Translations): string {
  if (!load) return '';
  const one = (name: string, share: number): string =>
    `${name} ${bars > 0 ? `${bar(share, bars)} ` : ''}${percent(share)}`;
  return `${load.by === 'requested' ? `${translations.format('dashboard.requested')} ` : ''}${one('cpu', load.cpu)}  ${one('memory', load.memory)}`;
}

/** The status takes priority for space, and all Nodes use the same bar width. */
function nodeTiles(nodes: readonly DashboardNodeSummary[], width: number, translations: Translations): DashboardTile[] {
  const tilesWith = (bars: number) =>
    nodes.map((item) => {
      const pods = alignRight(translations.format('dashboard.pods', { count: item.pods.length }), 8);
      const text = `${healthMarks[item.health]} ${item.name}  ${item.status}`;
      return { text, note: `${loadText(item.load, bars, translations)} ${pods}`, width, item };
    });
  const fits = ({ text, note = '' }: DashboardTile): boolean => widthOf(text + note) + 3 <= width;
  return [10, 5].map(tilesWith).find((tiles) => tiles.every(fits)) ?? tilesWith(0);
}

/** Breaks the tiles into lines here instead of with `flexWrap`, because the number of lines selects the level of detail. */
function flow(tiles: readonly DashboardTile[], width: number): DashboardLine[] {
  const lines: DashboardTile[][] = [];
  let available = 0;
  for (const tile of tiles) {
    if (tile.width > available) {
      lines.push([]);
      available = width - podIndent;
    }
    lines.at(-1)?.push(tile);
    available -= tile.width;
  }
  return lines;
}

type Pods = readonly DashboardPodSummary[];
/** Lays out one Node's Pods in the given width. `all` is the cluster's Pods, which share the same columns. */
type DetailLevel = (pods: Pods, width: number, all: Pods) => DashboardLine[];

const markTile = (item: DashboardPodSummary): DashboardTile => ({ text: healthMarks[item.health], width: 2, item });

/** Shows only the health marks, with each group of unhealthy Pods preceded by its status. */
const marksByStatus: DetailLevel = (pods, width) => {
  const tiles = pods.flatMap((pod, index) =>
    isUnhealthy(pod) && pods[index - 1]?.status !== pod.status
      ? [{ text: ` ${pod.status}`, width: widthOf(pod.status) + 2 }, markTile(pod)]
      : [markTile(pod)],
  );
  return flow(tiles, width);
};

/** Uses as many columns as fit with full names, and at least `least` columns unless they would be too narrow. */
const names =
  (least: number): DetailLevel =>
  (pods, width, all) => {
    const available = width - podIndent;
    const longest = Math.max(
      20,
      ...all.map((pod) => widthOf(pod.name) + (isUnhealthy(pod) ? widthOf(pod.status) + 1 : 0) + 4),
    );
    const columns = Math.max(1, Math.floor(available / longest), Math.min(least, Math.floor(available / 30)));
    const tiles = pods.map((item) => ({
      text: `${healthMarks[item.health]} ${item.name}`,
      note: isUnhealthy(item) ? item.status : '',
      width: Math.floor(available / columns),
      item,
    }));
    return flow(tiles, width);
  };

const isHealthy = (pod: DashboardPodSummary): boolean => !isUnhealthy(pod);
/** Lists the unhealthy Pods first and the others below them. */
const unhealthyFirst =
  (others: DetailLevel): DetailLevel =>
  (pods, width, all) => [
    ...names(1)(pods.filter(isUnhealthy), width, all.filter(isUnhealthy)),
    ...others(pods.filter(isHealthy), width, all.filter(isHealthy)),
  ];

/** From most to least detailed: all names, the names of unhealthy Pods only, no names. */
const levels: readonly DetailLevel[] = [
  unhealthyFirst(names(2)),
  names(2),
  unhealthyFirst(marksByStatus),
  marksByStatus,
];

/** Longer lines are hard to read, so they are used only if the content does not fit otherwise. */
const preferredWidth = 110;

export function layOutDashboard(
  { nodes, unscheduled: lost }: ClusterOverview,
  width: number,
  height: number,
  translations: Translations,
): DashboardLine[] {
  const all = [...lost, ...nodes.flatMap(({ pods }) => pods)];
  const tried = levels.flatMap((level) => [Math.min(preferredWidth, width), width].map((room) => ({ level, room })));
  let sections: DashboardLine[][] = [];
  for (const { level, room } of tried) {
    const section = (head: DashboardTile, pods: Pods = []) => [
      [{ ...head, isHeading: true }],
      ...level(pods, room, all),
    ];
    const unscheduled = { text: `${healthMarks.waiting} ${translations.format('dashboard.homeless')}`, width: room };
    sections = [
      ...(lost.length > 0 ? [section(unscheduled, lost)] : []),
      ...nodeTiles(nodes, room, translations).map((head, index) => section(head, nodes[index]?.pods)),
    ];
    if (sections.flat().length <= height) break;
  }
  const spaced = sections.flatMap((section, index) => (index === 0 ? section : [[], ...section]));
  return spaced.length <= height ? spaced : sections.flat();
}
