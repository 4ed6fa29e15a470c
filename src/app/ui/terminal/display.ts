// The terminal's viewport: the latest output followed by the current input, or earlier output when scrolled back.

import { widthOf } from '../text/width.ts';
import type { CursorPosition } from '../tty/screen.ts';
import { layOutInput } from './inputLayout.ts';
import { Scrollback } from './scrollback.ts';

export interface TerminalFrame {
  rows: string[];
  cursor: CursorPosition | undefined;
  /** For each row, whether its line wraps onto the next row. */
  open: readonly boolean[];
}

export class TerminalDisplay {
  readonly printed = new Scrollback();
  scrolled = 0;
  size = { width: 80, height: 24 };

  /** Returns false if the key is not a scroll key. */
  scroll(name: string): boolean {
    const page = Math.max(1, this.size.height - 1);
    const step = {
      'shift-up': 1,
      'shift-down': -1,
      'shift-pageup': page,
      'shift-pagedown': -page,
      'alt-pageup': page,
      'alt-pagedown': -page,
    }[name];
    if (step === undefined) return false;
    this.scrolled = Math.min(this.countOverflow(this.size.width, this.size.height), Math.max(0, this.scrolled + step));
    return true;
  }

  /** The rows that do not fit in a pane of this size. The last printed row is the one of the prompt. */
  countOverflow(width: number, height: number): number {
    return Math.max(0, this.printed.height(width) - height);
  }

  toNewest(): void {
    this.scrolled = 0;
  }

  /** Writes the prompt and the entered text to the scrollback, so that they stay where they were typed. */
  echo(prompt: string, text: string): void {
    this.printed.write(
      `${prompt}${layOutInput(text, 0, Number.POSITIVE_INFINITY, widthOf(prompt)).rows.join('\n').trimEnd()}\n`,
    );
  }

  beginRow(): void {
    if (this.printed.isMidLine) this.printed.write('\n');
  }

  resize(width: number, height: number): void {
    this.size = { width, height };
    this.printed.screenRows = height;
  }

  /** Returns the rows that fit. `at` is the cursor offset in the input text. */
  draw(width: number, height: number, text: string, at: number): TerminalFrame {
    if (this.scrolled > 0) return { ...this.printed.rows(width, height, this.scrolled), cursor: undefined };
    const { rows: printed, open } = this.printed.rows(width, height);
    const last = printed.at(-1) ?? '';
    const typed = layOutInput(text, at, width, widthOf(last));
    const rows = [...printed.slice(0, -1), last + typed.rows[0], ...typed.rows.slice(1)];
    const y = typed.cursor.y + Math.max(0, printed.length - 1);

    // Keep the cursor visible even if the input is taller than the window.
    const first = Math.max(0, Math.min(rows.length - height, y));
    return {
      rows: rows.slice(first, first + height),
      open: open.slice(first),
      cursor: { x: typed.cursor.x, y: y - first },
    };
  }
}
