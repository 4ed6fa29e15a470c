// The dashboard's selection and its arrow-key navigation.
import { useState } from 'react';
import type { ClusterOverview } from '#practice/live/dashboard/index.ts';
import { useKeys } from '../../frame/hooks.ts';
import { type DashboardItem, type DashboardLine, indentOf } from './layout.ts';

interface ItemPosition {
  line: number;
  /** The starting column. */
  x: number;
  item: DashboardItem;
}

function locateItems(lines: readonly DashboardLine[]): ItemPosition[] {
  return lines.flatMap((pieces, line) => {
    let x = indentOf(pieces);
    return pieces.flatMap(({ width, item }) => {
      const place = { line, x };
      x += width;
      return item ? [{ ...place, item }] : [];
    });
  });
}

/** Returns the item that most needs attention: a broken Node or Pod, then a waiting one, or else the first item. */
function findMostUrgent({ nodes, unscheduled }: ClusterOverview): DashboardItem | undefined {
  const all: DashboardItem[] = [...nodes, ...unscheduled, ...nodes.flatMap(({ pods }) => pods)];
  return all.find(({ health }) => health === 'broken') ?? all.find(({ health }) => health === 'waiting') ?? all[0];
}

/** Returns the item nearest to column `x` in the next line in this direction that has any items. */
function findNearest(positions: readonly ItemPosition[], from: ItemPosition, x: number, direction: -1 | 1) {
  const lines = positions.map(({ line }) => line).filter((line) => (line - from.line) * direction > 0);
  const next = direction > 0 ? Math.min(...lines) : Math.max(...lines);
  return positions.filter(({ line }) => line === next).sort((a, b) => Math.abs(a.x - x) - Math.abs(b.x - x))[0];
}

/** The most urgent item is selected until the user moves the selection, and whenever the selected item is missing. */
export function useDashboardSelection(lines: readonly DashboardLine[], overview: ClusterOverview | undefined) {
  // `x` is the column that ↑ and ↓ try to stay in.
  const [chosen, setChosen] = useState<{ id: string; x?: number }>();
  const positions = locateItems(lines);
  const selected = positions.find(({ item }) => item.id === chosen?.id)?.item ?? (overview && findMostUrgent(overview));
  useKeys(({ name }) => {
    const index = positions.findIndex(({ item }) => item === selected);
    const from = positions[index];
    if (!from) return;
    const x = chosen?.x ?? from.x;
    const target = new Map(
      Object.entries({ left: index - 1, right: index + 1, home: 0, end: positions.length - 1 }),
    ).get(name);
    if (target !== undefined) setChosen({ id: (positions[target] ?? from).item.id });
    else if (name === 'up' || name === 'down')
      setChosen({ id: (findNearest(positions, from, x, name === 'up' ? -1 : 1) ?? from).item.id, x });
  });
  return { selected, select: ({ id }: DashboardItem): void => setChosen({ id }) };
}
