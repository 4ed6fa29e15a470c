// The scrollback buffer: stores command output as styled lines, interpreting carriage returns, tabs, colors and erase
// sequences.
import { restrictEscapes } from '#lib/formats/terminalOutput.ts';
import {
  blankCells,
  cellsOf,
  createTerminalLine,
  lineFromCells,
  padCellsTo,
  type TerminalLine,
  wrappedHeightOf,
  wrapRuns,
} from './cells.ts';

/** Maximum number of lines to keep. */
const maxLines = 10_000;
const tab = 8;

const pattern =
  /\x1b\[([\d;:?<=>!]*)([ -/]*[@-~])|\x1b\][^\x07\x1b]*(?:\x07|\x1b\\)|\x1b[()*+][0-9A-B]|\x1b[^[\]]|[\n\r\t\b\f\v\x07]|[\x00-\x06\x0e-\x1a\x1c-\x1f\x7f]|[^\x00-\x1f\x7f]+/g;
/** Matches an incomplete escape sequence at the end of the output. */
const unfinished = /\x1b(?:\[[\d;:?<=>! -/]*|\][^\x07\x1b]*\x1b?|[()*+])?$/;

export class Scrollback {
  private lines: TerminalLine[] = [createTerminalLine()];
  /** The cursor position. */
  private row = 0;
  private column = 0;
  private kept = { row: 0, column: 0 };
  /** The window height that programs assume. */
  screenRows = 24;
  /**
   * Set while a program uses the alternate screen, which is shown from its first row, clipped to the window, and
   * discarded on exit.
   */
  private screenSince: { top: number; begin: number } | undefined;
  private style = '';
  private pending = '';
  /** Index of the first visible line after the screen was cleared. Earlier lines can be reached by scrolling. */
  private top = 0;
  /** Index of the first output line of the running command. */
  private begin = 0;

  /** Whether only the escape sequences that draw on the screen are accepted. */
  isRestricted = false;

  write(text: string): void {
    this.append(this.isRestricted ? restrictEscapes(text) : text);
  }

  protected append(text: string): void {
    const all = this.pending + text;
    const open = unfinished.exec(all);
    this.pending = open && open[0].length < 200 ? open[0] : '';
    const whole = this.pending === '' ? all : all.slice(0, -this.pending.length);
    for (const match of whole.matchAll(pattern)) this.take(match);
    if (this.lines.length > maxLines + maxLines / 10) this.forget(this.lines.length - maxLines);
  }

  /** Whether the last line contains any text. */
  get isMidLine(): boolean {
    return (this.lines.at(-1) as TerminalLine).length > 0;
  }

  /** Erases everything, including the scrollback. */
  clear(): void {
    this.lines = [createTerminalLine()];
    this.row = 0;
    this.column = 0;
    this.top = 0;
    this.begin = 0;
    this.screenSince = undefined;
  }

  /** Clears the screen, keeping its content in the scrollback. */
  clearScreen(): void {
    this.toEnd();
    if (this.isMidLine) this.nextLine();
    this.top = this.lines.length - 1;
  }

  /** Call before a command starts printing. */
  commandBegins(): void {
    this.commandEnds();
    if (this.isMidLine) this.nextLine();
    this.begin = this.lines.length - 1;
  }

  /** Call after a command exits. Moves to the last line, wherever the command left the cursor. */
  commandEnds(): void {
    this.restoreScreen();
    this.toEnd();
  }

  get isAlternate(): boolean {
    return this.screenSince !== undefined;
  }

  /** Leaves the alternate screen for a program that was stopped before it could. */
  restoreScreen(): void {
    if (this.isAlternate) this.append('\x1b[?1049l');
  }

  /** Replaces the first line of the last command's output that has the words of `line`. */
  replaceOutputLine(line: string, styled: string): void {
    const wordsOf = (text: string): string => text.trim().replace(/\s+/g, ' ');
    const isLine = ({ runs }: TerminalLine): boolean =>
      wordsOf(runs.map(({ text }) => text).join('')) === wordsOf(line);
    const index = this.lines.findIndex((each, i) => i >= this.begin && isLine(each));
    if (index < 0) return;

    const { row, column, style } = this;
    this.lines[index] = createTerminalLine();
    Object.assign(this, { row: index, column: 0, style: '' });
    this.append(styled);
    Object.assign(this, { row, column, style });
  }

  private enterScreen(): void {
    if (!this.screenSince) {
      this.toEnd();
      if (this.isMidLine) this.nextLine();
      this.screenSince = { top: this.top, begin: this.begin };
      this.begin = this.lines.length - 1;
    }
    this.clearCommand();
  }

  private leaveScreen(): void {
    if (!this.screenSince) return;
    const { top, begin } = this.screenSince;
    this.screenSince = undefined;
    this.clearCommand();
    Object.assign(this, { top, begin });
  }

  private toEnd(): void {
    if (this.row === this.lines.length - 1) return;
    this.row = this.lines.length - 1;
    this.column = (this.lines[this.row] as TerminalLine).length;
  }

  /** Discards the current command's output, so that a full-screen program's repeated redraws do not accumulate. */
  private clearCommand(): void {
    this.lines = [...this.lines.slice(0, this.begin), createTerminalLine()];
    this.row = this.begin;
    this.column = 0;
    this.top = this.begin;
  }

  private forget(count: number): void {
    this.lines = this.lines.slice(count);
    this.row = Math.max(0, this.row - count);
    this.top = Math.max(0, this.top - count);
    if (this.screenSince)
      this.screenSince = {
        top: Math.max(0, this.screenSince.top - count),
        begin: Math.max(0, this.screenSince.begin - count),
      };
    this.begin = Math.max(0, this.begin - count);
  }

  private get line(): TerminalLine {
    return this.lines[this.row] as TerminalLine;
  }

  private set line(line: TerminalLine) {
    this.lines[this.row] = line;
  }

  private take([piece, parameters, final]: RegExpMatchArray): void {
    if (final !== undefined) this.control(parameters as string, final);
    else if (this.moves[piece]) this.moves[piece]();
    else if (piece.charAt(0) >= ' ' && piece[0] !== '\x7f') this.put(piece);
  }

  private readonly nextLine = (): void => {
    this.goTo(this.row + 1, 0);
  };

  private readonly moves: Readonly<Record<string, () => void>> = {
    '\n': this.nextLine,
    '\v': this.nextLine,
    '\f': this.nextLine,
    '\r': () => {
      this.column = 0;
    },
    '\b': () => {
      this.column = Math.max(0, this.column - 1);
    },
    '\t': () => this.put(' '.repeat(tab - (this.column % tab))),
    '\x1bc': () => this.clear(),
    '\x1b7': () => this.remember(),
    '\x1b8': () => this.goTo(this.kept.row, this.kept.column),
    '\x1bM': () => this.goTo(this.row - 1, this.column),
  };

  private remember(): void {
    this.kept = { row: this.row, column: this.column };
  }

  /** Index of the line that programs treat as the top of the window. */
  private get origin(): number {
    return Math.max(this.top, this.lines.length - this.screenRows);
  }

  private goTo(row: number, column: number): void {
    this.row = Math.max(Math.min(this.origin, this.row), Math.min(row, this.row + this.screenRows));
    this.column = Math.max(0, column);
    while (this.lines.length <= this.row) this.lines.push(createTerminalLine());
  }

  private control(parameters: string, final: string): void {
    if (final === 'm')
      this.style = /^(?:0|0?;0?)?$/.test(parameters)
        ? ''
        : /^0;/.test(parameters)
          ? `\x1b[${parameters}m`
          : `${this.style}\x1b[${parameters}m`;
    else if (parameters === '?1049' && final === 'h') this.enterScreen();
    else if (parameters === '?1049' && final === 'l') this.leaveScreen();
    else if (/^[\d;]*$/.test(parameters)) this.controls[final]?.(Number.parseInt(parameters, 10), parameters);
  }

  /** CSI sequence handlers, keyed by final byte. `count` is the first numeric parameter, if any. */
  private readonly controls: Readonly<Record<string, (count: number, parameters: string) => void>> = {
    A: (count) => this.goTo(this.row - (count || 1), this.column),
    B: (count) => this.goTo(this.row + (count || 1), this.column),
    C: (count) => this.goTo(this.row, this.column + Math.min(count || 1, 500)),
    D: (count) => this.goTo(this.row, this.column - (count || 1)),
    E: (count) => this.goTo(this.row + (count || 1), 0),
    F: (count) => this.goTo(this.row - (count || 1), 0),
    G: (count) => this.goTo(this.row, (count || 1) - 1),
    H: (count, parameters) => this.goTo(this.origin + (count || 1) - 1, (Number(parameters.split(';')[1]) || 1) - 1),
    J: (count) => this.eraseScreen(count || 0),
    K: (count) => this.eraseLine(count || 0),
    P: (count) => this.splice(count || 1, 0),
    '@': (count) => this.splice(0, count || 1),
    s: () => this.remember(),
    u: () => this.goTo(this.kept.row, this.kept.column),
  };

  private eraseScreen(how: number): void {
    if (how === 2) this.clearCommand();
    else if (how === 3) this.clear();
    else if (how === 0) {
      this.lines = this.lines.slice(0, this.row + 1);
      this.eraseLine(0);
    }
  }

  private eraseLine(how: number): void {
    const cells = cellsOf(this.line);
    this.line = lineFromCells(
      how === 1
        ? [...blankCells(Math.min(this.column + 1, cells.length)), ...cells.slice(this.column + 1)]
        : cells.slice(0, how === 2 ? 0 : this.column),
    );
  }

  private splice(gone: number, more: number): void {
    const cells = padCellsTo(this.line, this.column);
    cells.splice(this.column, gone, ...blankCells(more));
    this.line = lineFromCells(cells);
  }

  private put(text: string): void {
    const { line } = this;
    const length = [...text].length;
    if (this.column === line.length) {
      const end = line.runs.at(-1);
      if (end?.style === this.style) end.text += text;
      else line.runs.push({ text, style: this.style });
      line.length += length;
    } else {
      const cells = padCellsTo(line, this.column);
      cells.splice(this.column, length, ...[...text].map((char) => ({ text: char, style: this.style })));
      this.line = lineFromCells(cells);
    }
    this.column += length;
  }

  /** Returns the last `count` wrapped rows, and whether each wraps onto the next visible one. Omits the last `skip` rows. */
  rows(width: number, count: number, skip = 0): { rows: string[]; open: boolean[] } {
    if (this.screenSince && skip === 0)
      return {
        rows: this.lines.slice(this.top, this.top + count).map((line) => wrapRuns(line.runs, width)[0] as string),
        open: [],
      };

    const found: string[] = [];
    const open: boolean[] = [];
    const first = skip > 0 ? 0 : this.top;
    for (let index = this.lines.length - 1; index >= first && found.length < count + skip; index--) {
      const rows = wrapRuns((this.lines[index] as TerminalLine).runs, width);
      found.unshift(...rows);
      open.unshift(...rows.map((_, i) => i < rows.length - 1));
    }

    const seen = <Item>(all: readonly Item[]): Item[] => all.slice(0, all.length - skip).slice(-count);
    return {
      rows: seen(found),
      open: seen(open).map((goesOn, i, all) => goesOn && i < all.length - 1),
    };
  }

  /** Returns the last lines since the screen was cleared, as styled text that can be written again. */
  last(count: number): string {
    const lines = this.lines.slice(Math.max(this.top, this.lines.length - count));
    return lines
      .map(({ runs }) => runs.map(({ text, style }) => (style === '' ? text : `${style}${text}\x1b[0m`)).join(''))
      .join('\n');
  }

  /** Total number of rows when wrapped to `width`. */
  height(width: number): number {
    return this.lines.reduce((sum, line) => sum + wrappedHeightOf(line, width), 0);
  }
}
