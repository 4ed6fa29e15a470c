// The output writer for `kubectl describe`: collects indented lines of tab-separated cells and aligns them on flush.
import { shortDayNames, shortMonthNames } from '#lib/formats/calendar.ts';
import { describeOptions, TabWriter } from '#lib/go/tabwriter.ts';
import { type TimeZone, wallTime } from '#lib/go/timeZone.ts';
import { parseTime } from '#lib/json.ts';
import type { Release } from '#releases/index.ts';

/** Indents by two spaces per level. */
const indent = (level: number): string => '  '.repeat(level);

/** Makes escape and carriage return characters visible so that the terminal does not interpret them. */
const escapeControlCharacters = (text: string): string => text.replaceAll('\u001b', '^[').replaceAll('\r', '\\r');

class AlignedOutput {
  private readonly writer = new TabWriter(describeOptions);
  private settled = '';

  write(text: string): void {
    this.writer.write(escapeControlCharacters(text));
  }

  settle(): void {
    this.settled += this.writer.flush();
  }

  text(): string {
    this.settle();
    return this.settled;
  }
}

export class DescribeWriter {
  constructor(
    /** The release of kubectl, which determines the layout. */
    readonly release: Release,
    /** The time zone for timestamps. */
    private readonly zone?: TimeZone,
    private readonly page = new AlignedOutput(),
    /** Prefix for every write, not only at the start of a line, as kubectl does for content nested in a volume. */
    private readonly margin = '',
  ) {}

  /** Returns a writer to the same output that is indented by `level` more levels. */
  nested(level: number): DescribeWriter {
    return new DescribeWriter(this.release, this.zone, this.page, this.margin + indent(level));
  }

  /** Formats a timestamp as `Sat, 21 Nov 2026 01:31:40 +0000`. A missing timestamp prints as Go's zero time. */
  time(time: string | null | undefined): string {
    const at = parseTime(time);
    if (Number.isNaN(at)) return 'Mon, 01 Jan 0001 00:00:00 +0000';
    const { iso, offset } = wallTime(at, this.zone);
    const day = shortDayNames[new Date(`${iso}Z`).getUTCDay()];
    return `${day}, ${iso.slice(8, 10)} ${shortMonthNames[Number(iso.slice(5, 7)) - 1]} ${iso.slice(0, 4)} ${iso.slice(11, 19)} ${offset.replace(':', '')}`;
  }

  /** Writes raw text after the margin. */
  piece(text: string): void {
    this.page.write(this.margin + text);
  }

  /** Writes one line of cells. The last cell does not affect the width of its column. */
  row(level: number, ...cells: readonly unknown[]): void {
    this.piece(`${indent(level)}${cells.join('\t')}\n`);
  }

  /** Writes `Label: value`. */
  field(label: string, value: unknown, level = 0): void {
    this.row(level, `${label}:`, value);
  }

  /** Writes `Label:` on a separate line, as a section heading. */
  heading(label: string, level = 0): void {
    this.row(level, `${label}:`);
  }

  /** Writes a field with one value per line, or `<none>` if there are no values. */
  fields(label: string, values: readonly string[], before = ''): void {
    this.piece(`${before}${label}:\t`);
    if (values.length === 0) this.piece('<none>\n');
    values.forEach((value, i) => {
      if (i > 0) {
        this.piece(before);
        this.piece('\t');
      }
      this.piece(`${value}\n`);
    });
  }

  /** Writes column headers underlined with dashes. */
  titles(level: number, ...titles: readonly string[]): void {
    this.row(level, ...titles);
    this.row(level, ...titles.map((title) => '-'.repeat(title.length)));
  }

  /** Flushes the output so that the following lines are aligned independently. */
  settle(): void {
    this.page.settle();
  }

  text(): string {
    return this.page.text();
  }
}
