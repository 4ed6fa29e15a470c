// Renders the footer: the most useful actions of the current screen, and the keys for the menu and the help.
import type { App } from '../context.ts';
import { alignLeftRight, fitToWidth, widthOf } from '../text/width.ts';
import { type Action, actionLabel, directKeys, formatKey } from './actions.ts';

export interface FooterItem {
  key: string;
  label: string;
  priority?: number;
  run?: (() => void) | undefined;
}

const gap = '  ';

const itemWidth = ({ key, label }: FooterItem): number => widthOf(`${key} ${label}`.trim());
const totalWidth = (items: readonly FooterItem[]): number =>
  items.reduce((sum, item) => sum + itemWidth(item) + gap.length, 0);

export function footerItems(app: App, actions: readonly Action[], acceptsText = false): FooterItem[] {
  return actions.flatMap((action) => {
    const { priority, keyLabel, letter, run } = action;
    if (priority === undefined) return [];
    const [direct] = directKeys(action, acceptsText);
    const key = keyLabel ?? (direct === undefined ? `^G ${letter}` : formatKey(direct).replace(/^Ctrl-(?=.$)/, '^'));
    return [{ key, label: actionLabel(action, app.deps.translations), priority, run }];
  });
}

/** Drops the items with the lowest priority, the last one first, until the rest fit. */
function fitItems(items: readonly FooterItem[], width: number): readonly FooterItem[] {
  if (items.length === 0 || totalWidth(items) <= width) return items;
  const lowest = Math.min(...items.map(({ priority = 0 }) => priority));
  const dropped = items.findLast(({ priority = 0 }) => priority === lowest);
  return fitItems(
    items.filter((item) => item !== dropped),
    width,
  );
}

/** Renders items that start at column `x` of the last row, and makes them clickable. */
export function renderFooterItems({ theme, pointer, size }: App, items: readonly FooterItem[], x: number): string {
  return items
    .map((item, index) => {
      const area = { y: size.rows - 1, x: x + totalWidth(items.slice(0, index)), width: itemWidth(item) };
      if (item.run) pointer.onClick(area, item.run);
      return item.key === '' ? item.label : `${theme.key(item.key)} ${item.label}`;
    })
    .join(gap);
}

/** The `right` items are always shown. */
export function renderFooter(app: App, left: readonly FooterItem[], right: readonly FooterItem[]): string {
  const { columns } = app.size;
  const rightStart = columns - totalWidth(right) + 1;
  return alignLeftRight(
    ` ${renderFooterItems(app, fitItems(left, rightStart - 1), 1)}`,
    `${renderFooterItems(app, right, rightStart)} `,
    columns,
  );
}

/** Shows a message in place of the actions. Only a message that needs the whole row hides the menu key. */
export function renderMessageFooter(app: App, message: string, menu: FooterItem): string {
  const { columns } = app.size;
  const menuStart = columns - itemWidth(menu) - 1;
  if (1 + widthOf(message) + gap.length > menuStart) return app.theme.strong(fitToWidth(` ${message}`, columns));
  return alignLeftRight(` ${app.theme.strong(message)}`, `${renderFooterItems(app, [menu], menuStart)} `, columns);
}
