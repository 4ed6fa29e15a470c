// The dashboard's selection and its arrow-key navigation.
import type { ClusterOverview } from '#practice/dashboard/index.ts';
import type { KeyPress } from '../../screen/keyboard.ts';
import { widthOf } from '../../text/width.ts';
import type { DashboardLine, DashboardItem } from './layout.ts';

interface ItemPosition {
  line: number;
  /** The starting column. */
  x: number;
  item: DashboardItem;
}

function locateItems(lines: readonly DashboardLine[]): ItemPosition[] {
  return lines.flatMap((pieces, line) => {
    let x = 0;
    return pieces.flatMap(({ text, item }) => {
      const place = { line, x };
      x += widthOf(text);
      return item ? [{ ...place, item }] : [];
    });
  });
}

/** Returns the item that most needs attention: a broken Node or Pod, then a waiting one, or else the first item. */
function findMostUrgent({ nodes, unscheduled }: ClusterOverview): DashboardItem | undefined {
  const all: DashboardItem[] = [...nodes, ...unscheduled, ...nodes.flatMap(({ pods }) => pods)];
  return all.find(({ health }) => health === 'broken') ?? all.find(({ health }) => health === 'waiting') ?? all[0];
}

export class DashboardSelection {
  /** Undefined until the user moves the selection; until then the most urgent item is selected. */
  private id: string | undefined;
  private positions: readonly ItemPosition[] = [];
  /** The column that ↑ and ↓ try to stay in. */
  private x: number | undefined;

  /** Returns the selected item in these lines, or the most urgent one if the selection no longer exists. */
  selectAmong(lines: readonly DashboardLine[], overview: ClusterOverview): DashboardItem | undefined {
    this.positions = locateItems(lines);
    const place = this.positions.find(({ item }) => item.id === this.id);
    if (!place) this.id = undefined;
    return place?.item ?? findMostUrgent(overview);
  }

  select({ id }: DashboardItem): void {
    this.id = id;
    this.x = undefined;
  }

  /** Moves the selection from `from`. Returns false if the key is not a navigation key. */
  press({ name }: KeyPress, from: DashboardItem | undefined): boolean {
    const { positions } = this;
    const at = positions.findIndex(({ item }) => item === from);
    const steps: Readonly<Record<string, () => ItemPosition | undefined>> = {
      left: () => positions[at - 1],
      right: () => positions[at + 1],
      up: () => this.nearestItem(positions[at], -1),
      down: () => this.nearestItem(positions[at], 1),
      home: () => positions[0],
      end: () => positions.at(-1),
    };
    const step = steps[name];
    if (!step) return false;
    const to = step() ?? positions[at];
    if (name !== 'up' && name !== 'down') this.x = undefined;
    this.id = to?.item.id;
    return true;
  }

  /** Returns the nearest item in the next line in this direction that has any items. */
  private nearestItem(from: ItemPosition | undefined, direction: -1 | 1): ItemPosition | undefined {
    if (!from) return undefined;
    const x = this.x ?? from.x;
    this.x = x;
    const lines = this.positions.map(({ line }) => line).filter((line) => (line - from.line) * direction > 0);
    const next = direction > 0 ? Math.min(...lines) : Math.max(...lines);
    return this.positions.filter(({ line }) => line === next).sort((a, b) => Math.abs(a.x - x) - Math.abs(b.x - x))[0];
  }
}
