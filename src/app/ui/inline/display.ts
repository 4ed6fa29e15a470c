// Displays a lab terminal inline in the user's real terminal. Output is passed through unchanged, and the input line is
// drawn after it.
import { TerminalDisplay, type TerminalFrame } from '../terminal/display.ts';
import { layOutInput } from '../terminal/inputLayout.ts';
import { Scrollback } from '../terminal/scrollback.ts';
import { widthOf } from '../text/width.ts';

type Write = (text: string) => void;

/** Passes output through and also records it, because the input line starts where the output ends. */
class PassThroughScrollback extends Scrollback {
  constructor(private readonly pass: Write) {
    super();
  }

  /** A repeated switch of screens is dropped, because it would save or restore the wrong cursor position. */
  protected override append(text: string): void {
    for (const piece of text.split(/(\x1b\[\?1049[hl])/)) {
      if (piece !== '' && piece !== `\x1b[?1049${this.isAlternate ? 'h' : 'l'}`) this.pass(piece);
      super.append(piece);
    }
  }

  override clearScreen(): void {
    this.pass('\x1b[H\x1b[2J');
    super.clearScreen();
  }
}

export class InlineDisplay extends TerminalDisplay {
  /** The input area that is currently drawn after the output and will be redrawn. */
  private painted: TerminalFrame | undefined;
  override readonly printed: Scrollback;

  constructor(private readonly write: Write) {
    super();
    this.printed = new PassThroughScrollback((text) => {
      this.erase();
      this.write(text);
    });
  }

  /** Scrolling is left to the user's real terminal. */
  override scroll(): boolean {
    return false;
  }

  /** The last row of the output. */
  private get last(): string {
    return this.printed.rows(this.size.width, 1).rows.at(-1) ?? '';
  }

  override draw(width: number, height: number, text: string, at: number): TerminalFrame {
    this.size = { width, height };
    const { last } = this;
    const { rows, cursor } = layOutInput(text, at, width, widthOf(last));
    return { rows: [last + rows[0], ...rows.slice(1)], open: [], cursor };
  }

  /** Erases the input area and leaves the cursor at the end of the output. */
  erase(): void {
    if (!this.painted) return;
    const { y = 0 } = this.painted.cursor ?? {};
    this.painted = undefined;
    // tmux copies the screen to its scrollback if it is erased from the top left corner, so start in the second column.
    this.write(`${y > 0 ? `\x1b[${y}A` : ''}\r\x1b[K\x1b[C\x1b[J\r${this.last}`);
  }

  paint(drawing: TerminalFrame): void {
    const { rows, cursor = { x: 0, y: 0 } } = drawing;
    const up = rows.length - 1 - cursor.y;
    this.erase();
    this.write(`\r${rows.join('\r\n')}${up > 0 ? `\x1b[${up}A` : ''}\r${cursor.x > 0 ? `\x1b[${cursor.x}C` : ''}`);
    this.painted = drawing;
  }
}
