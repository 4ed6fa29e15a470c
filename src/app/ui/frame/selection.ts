// Selects text with the mouse. While the app receives mouse events, the terminal selects text only if Shift is held, and
// its selection would span several panes.

import { extractEditedText } from '../text/editDiff.ts';
import type { Theme } from '../text/theme.ts';
import { charWidth, stripStyles, widthOf } from '../text/width.ts';
import type { CursorPosition } from '../tty/screen.ts';
import type { Pane } from './regions.ts';

/** The longest pause between the clicks of a double click, in milliseconds. */
const doubleClickInterval = 400;

/** Splits a row into the text before, in and after a range of columns, without styles. */
function splitColumns(row: string, start: number, end: number): [string, string, string] {
  const parts: [string, string, string] = ['', '', ''];
  let column = 0;
  for (const char of stripStyles(row)) {
    parts[column < start ? 0 : column < end ? 1 : 2] += char;
    column += charWidth(char);
  }
  return parts;
}

export class TextSelection {
  private rows: readonly string[] = [];
  private anchor: (CursorPosition & { pane: Pane; time: number }) | undefined;
  private head: CursorPosition | undefined;

  /** Starts a selection in a pane. A double click selects the name, path or flag at the position. */
  start({ x, y }: CursorPosition, pane: Pane): void {
    const { anchor } = this;
    const time = performance.now();
    const isDouble = anchor?.x === x && anchor.y === y && time - anchor.time < doubleClickInterval;
    this.anchor = { x, y, pane, time };
    this.head = undefined;
    if (!isDouble) return;

    const [before, rest] = splitColumns(this.rows[y] ?? '', x, pane.x + pane.width);
    const left = /[\w./:=@~-]*$/.exec(before)?.[0] ?? '';
    const right = /^[\w./:=@~-]*[\w/]/.exec(rest)?.[0];
    if (right === undefined) return;

    this.anchor.x = x - left.length;
    this.head = { x: x + right.length - 1, y };
  }

  /** Call when the button is released. As in the exam, a single click on a name of the task selects it. */
  selectClickedName(): void {
    const { anchor } = this;
    if (!anchor || this.head) return;
    const [before, rest] = splitColumns(this.rows[anchor.y] ?? '', anchor.x, anchor.pane.x + anchor.pane.width);
    const row = before + rest;
    for (const name of (anchor.pane.names ?? []).toSorted((a, b) => b.length - a.length)) {
      const start = row.lastIndexOf(name, before.length);
      const end = start + name.length;
      if (start < 0 || end <= before.length || /\w/.test(row.charAt(start - 1) + row.charAt(end))) continue;
      anchor.x = widthOf(row.slice(0, start));
      this.head = { x: anchor.x + widthOf(name) - 1, y: anchor.y };
      return;
    }
  }

  extend({ x, y }: CursorPosition): void {
    const pane = this.anchor?.pane;
    if (pane) this.head = { x, y: Math.max(pane.y, Math.min(pane.y + pane.height - 1, y)) };
  }

  get isStarted(): boolean {
    return this.anchor !== undefined;
  }

  clear(): void {
    this.anchor = undefined;
    this.head = undefined;
  }

  /** Returns the selected columns of a row, or undefined if it has none. */
  private rangeOf(y: number): [start: number, end: number] | undefined {
    const { anchor, head } = this;
    if (!anchor || !head) return undefined;
    const [from, to] = (anchor.y - head.y || anchor.x - head.x) <= 0 ? [anchor, head] : [head, anchor];
    if (y < from.y || y > to.y) return undefined;
    const { x, width } = anchor.pane;
    return [Math.max(x, y === from.y ? from.x : x), Math.min(x + width, y === to.y ? to.x + 1 : x + width)];
  }

  /** The selected text. A line that wraps over several rows is joined again, and an edit yields its resulting lines. */
  get text(): string {
    const pane = this.anchor?.pane;
    const rows = this.rows.flatMap((row, y) => {
      const range = this.rangeOf(y);
      if (!range || !pane) return [];
      const [, text] = splitColumns(row, ...range);
      const [, before] = splitColumns(row, pane.x, range[0]);
      return [{ before, text: pane.wrappedRows?.includes(y) ? text : `${text.trimEnd()}\n` }];
    });
    const selected = rows
      .map(({ text }) => text)
      .join('')
      .trimEnd();
    return extractEditedText(rows[0]?.before ?? '', selected) ?? selected;
  }

  /** Records the frame, and returns it with the selection highlighted. */
  render(rows: readonly string[], theme: Theme): readonly string[] {
    this.rows = rows;
    return rows.map((row, y) => {
      const range = this.rangeOf(y);
      if (!range) return row;
      const [before, selected, after] = splitColumns(row, ...range);
      return `${before}${theme.chosen(selected)}${after}`;
    });
  }
}
