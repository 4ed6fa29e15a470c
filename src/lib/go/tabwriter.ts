// Aligns tab-terminated cells like Go's text/tabwriter: a column is as wide as its widest cell among the adjacent lines
// that have it.

export interface TabWriterOptions {
  /** The minimum cell width, including padding. */
  minwidth: number;
  /** Used only when padding with tabs. */
  tabwidth: number;
  padding: number;
  flags?: {
    /** A column stays at least as wide as it was before the last flush (kubectl get -w). */
    rememberWidths?: boolean;
    /** Pads cells with tabs instead of spaces. */
    padsWithTabs?: boolean;
  };
}

/** The options that kubectl get uses. */
export const tableOptions: TabWriterOptions = { minwidth: 6, tabwidth: 4, padding: 3, flags: { rememberWidths: true } };
/** The options that kubectl describe uses. */
export const describeOptions: TabWriterOptions = { minwidth: 0, tabwidth: 8, padding: 2 };

const widthOf = (cell: string): number => {
  let width = 0;
  for (const _ of cell) width++;
  return width;
};

export class TabWriter {
  private text = '';
  private readonly remembered: number[] = [];

  constructor(private readonly options: TabWriterOptions) {}

  write(text: string): void {
    this.text += text;
  }

  /** Returns the aligned text written since the last flush. A form feed flushes the text before it. */
  flush(): string {
    const { text } = this;
    this.text = '';
    return text
      .split('\f')
      .map((part, i, parts) => this.block(part) + (i < parts.length - 1 ? '\n' : ''))
      .join('');
  }

  private block(text: string): string {
    const lines = text.split('\n').map((line) => line.split('\t'));
    const widths = lines.map((): number[] => []);
    this.measure(lines, widths, 0, 0, lines.length);
    return lines.map((cells, i) => cells.map((cell, j) => this.padded(cell, widths[i]?.[j])).join('')).join('\n');
  }

  private padded(cell: string, width: number | undefined): string {
    if (width === undefined) return cell;
    const { flags, tabwidth } = this.options;
    if (!flags?.padsWithTabs) return cell + ' '.repeat(Math.max(width - widthOf(cell), 0));
    return cell + '\t'.repeat(Math.ceil((Math.ceil(width / tabwidth) * tabwidth - widthOf(cell)) / tabwidth));
  }

  /** Computes a column's width for each block of adjacent lines, then recurses into the block's next column. */
  private measure(lines: readonly string[][], widths: number[][], column: number, from: number, to: number): void {
    const hasCell = (line: number): boolean => column < (lines[line] as string[]).length - 1;
    for (let start = from; start < to; start++) {
      if (!hasCell(start)) continue;
      let end = start;
      while (end < to && hasCell(end)) end++;
      const width = this.width(
        lines.slice(start, end).map((cells) => widthOf(cells[column] as string)),
        column,
      );
      for (const row of widths.slice(start, end)) row[column] = width;
      this.measure(lines, widths, column + 1, start, end);
      start = end - 1;
    }
  }

  private width(cells: number[], column: number): number {
    const { minwidth, padding, flags } = this.options;
    const width = Math.max(minwidth, Math.max(...cells) + padding);
    if (!flags?.rememberWidths) return width;
    const remembered = Math.max(width, this.remembered[column] ?? 0);
    this.remembered[column] = remembered;
    return remembered;
  }
}

/** Aligns a single block of text. */
export function alignTabbedText(text: string, options: TabWriterOptions): string {
  const writer = new TabWriter(options);
  writer.write(text);
  return writer.flush();
}

export const alignRows = (rows: readonly (readonly string[])[], options: TabWriterOptions): string =>
  alignTabbedText(rows.map((row) => `${row.join('\t')}\n`).join(''), options);
