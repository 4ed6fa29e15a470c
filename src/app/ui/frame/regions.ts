// The boxes on the screen that respond to the mouse or show the cursor. Their positions come from Ink's layout.
import { type DOMElement, measureElement } from 'ink';
import type { CursorPosition } from '../tty/screen.ts';

/** Positions are relative to the region's top left cell. */
export interface RegionOptions {
  onClick?: ((position: CursorPosition) => void) | undefined;
  /** Responds to a click while the menu is open, when `onClick` does not. */
  onMenuClick?: (() => void) | undefined;
  /** Outside such regions, the wheel acts as the up and down arrow keys. */
  onWheel?: ((step: -1 | 1) => void) | undefined;
  /** Whether a text selection that starts in the region stays within it. */
  isPane?: boolean | undefined;
  /** The rows whose text continues on the next row, so that copying them yields a single line. */
  wrappedRows?: readonly number[] | undefined;
  cursor?: CursorPosition | undefined;
  /** The names in a pane that a single click copies. */
  names?: readonly string[] | undefined;
}

/** A rectangle of the window. All positions are relative to the window. */
export interface Pane {
  x: number;
  y: number;
  width: number;
  height: number;
  wrappedRows?: readonly number[];
  names?: readonly string[];
}

/** The lines that one step of the mouse wheel scrolls. */
export const wheelLines = 3;

const findRoot = (node: DOMElement | undefined): DOMElement | undefined =>
  node?.parentNode ? findRoot(node.parentNode) : node;

function locate(node: DOMElement, { wrappedRows = [], names = [] }: RegionOptions): Required<Pane> {
  const { x, y, width, height } = measureElement(node);
  return { x, y, width, height, wrappedRows: wrappedRows.map((row) => y + row), names };
}

const listInPaintOrder = (node: DOMElement): DOMElement[] => [
  node,
  ...node.childNodes.flatMap((child) => (child.nodeName === 'ink-box' ? listInPaintOrder(child) : [])),
];

export class Regions {
  private readonly all = new Map<DOMElement, RegionOptions>();

  /** Returns a function that removes the region. */
  add(node: DOMElement, options: RegionOptions): () => void {
    this.all.set(node, options);
    return () => void this.all.delete(node);
  }

  /** Returns the topmost region at the position that has the option. */
  find({ x, y }: CursorPosition, option: keyof RegionOptions): (RegionOptions & { pane: Pane }) | undefined {
    const root = findRoot([...this.all.keys()][0]);
    for (const node of root ? listInPaintOrder(root).reverse() : []) {
      const options = this.all.get(node);
      if (!options?.[option]) continue;
      const pane = locate(node, options);
      if (x >= pane.x && x < pane.x + pane.width && y >= pane.y && y < pane.y + pane.height)
        return { ...options, pane };
    }
    return undefined;
  }

  get cursor(): CursorPosition | undefined {
    for (const [node, { cursor }] of this.all) {
      if (!cursor) continue;
      const { x, y } = locate(node, {});
      return { x: x + cursor.x, y: y + cursor.y };
    }
    return undefined;
  }

  /** The user's terminal can join only the rows of a region that spans the window. */
  listWrappedRows(columns: number): number[] {
    return [...this.all]
      .flatMap(([node, options]) => (options.wrappedRows?.length ? [locate(node, options)] : []))
      .flatMap(({ width, wrappedRows }) => (width === columns ? wrappedRows : []));
  }
}
