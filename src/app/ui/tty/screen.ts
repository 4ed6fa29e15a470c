// Paints frames on the terminal's alternate screen, redrawing only the changed lines, and restores the terminal
// afterward. Ink writes whole frames here (its `debug` mode) instead of erasing its previous output, so no row is lost,
// there is no flicker, and the cursor can be placed at the input position. A line that spans several rows is written as
// one, so that copying it with the mouse adds no newlines.
import { widthOf } from '../text/width.ts';

/** The subset of process.stdout that is needed. */
export interface ScreenOutput {
  rows: number;
  columns: number;
  write(text: string): unknown;
}

export interface CursorPosition {
  x: number;
  y: number;
}

const enterSequence = '\x1b[?1049h\x1b[?2004h\x1b[?7l\x1b[H\x1b[2J';
/** Reports clicks, drags and the wheel in the SGR format. */
const mouseOnSequence = '\x1b[?1000h\x1b[?1002h\x1b[?1006h';
const mouseOffSequence = '\x1b[?1006l\x1b[?1002l\x1b[?1000l';
const leaveSequence = '\x1b[0m\x1b[?7h\x1b[?2004l\x1b[?25h\x1b[?1049l';
/** Undoes everything that the app may have set. */
export const restoreSequence = mouseOffSequence + leaveSequence;

export class AlternateScreen {
  private shown: string[] = [];
  private shownOpen: ReadonlySet<number> = new Set();
  private lines: string[] = [];
  private shownCursor = '';
  private entered = false;
  private isMouseOn = false;

  constructor(
    private readonly output: ScreenOutput,
    /** Returns the cursor position in the frame, or undefined to hide the cursor. */
    private readonly cursor: () => CursorPosition | undefined,
    /** Returns the rows of the frame that wrap onto the next row. */
    private readonly open: () => readonly number[] = () => [],
    private readonly wantsMouse: () => boolean = () => false,
  ) {}

  enter(): void {
    if (this.entered) return;
    this.entered = true;
    this.output.write(enterSequence);
    this.repaint();
  }

  leave(): void {
    if (!this.entered) return;
    this.entered = false;
    this.setMouse(false);
    this.output.write(leaveSequence);
  }

  private setMouse(isOn: boolean): void {
    if (isOn !== this.isMouseOn) this.output.write(isOn ? mouseOnSequence : mouseOffSequence);
    this.isMouseOn = isOn;
  }

  /** Redraws the whole screen, for example after a resize. */
  repaint(): void {
    this.shown = [];
    this.shownOpen = new Set();
    this.shownCursor = '';
    if (this.entered) this.output.write('\x1b[0m\x1b[2J');
    this.paint(this.lines.slice(0, this.output.rows));
  }

  show(frame: string): void {
    this.paint(frame.split('\n').slice(0, this.output.rows));
  }

  private paint(lines: string[]): void {
    this.lines = lines;
    const cursor = this.cursor();
    if (!this.entered) return;

    this.setMouse(this.wantsMouse());
    const open = new Set(this.open().filter((y) => y + 1 < lines.length));
    const isNew = (y: number): boolean =>
      (lines[y] ?? '') !== this.shown[y] ||
      open.has(y) !== this.shownOpen.has(y) ||
      open.has(y - 1) !== this.shownOpen.has(y - 1);
    let text = '';
    for (let y = 0; y < Math.max(lines.length, this.shown.length); y++) {
      const first = y;
      while (open.has(y)) y += 1;
      const rows = lines.slice(first, y + 1);
      if (rows.some((_, i) => isNew(first + i)) || isNew(y)) text += this.written(rows, first);
    }

    // An input method draws its unfinished letter at the cursor even if that is hidden, so it waits in the footer.
    const place = cursor ? `\x1b[${cursor.y + 1};${cursor.x + 1}H\x1b[?25h` : `\x1b[${this.output.rows};1H\x1b[?25l`;
    if (text === '' && place === this.shownCursor) return;

    this.shown = lines;
    this.shownOpen = open;
    this.shownCursor = place;
    this.output.write(`${text === '' ? '' : '\x1b[?25l'}${text}${place}`);
  }

  /** Returns the output that draws one logical line. The terminal wraps it if it spans several rows. */
  private written(rows: readonly string[], first: number): string {
    const { columns } = this.output;
    const place = (y: number): string => `\x1b[${y + 1};1H\x1b[0m`;
    if (rows.length < 2) return `${place(first)}\x1b[K${rows[0] ?? ''}\x1b[0m`;
    const cleared = rows.map((_, i) => `${place(first + i)}\x1b[K`).join('');
    const whole = rows.map((row, i) =>
      i < rows.length - 1 ? row + ' '.repeat(Math.max(0, columns - widthOf(row))) : row,
    );
    return `${cleared}${place(first)}\x1b[?7h${whole.join('\x1b[0m')}\x1b[0m\x1b[?7l`;
  }
}
