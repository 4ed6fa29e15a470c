// Column alignment for tables: turns tab-separated cells into aligned lines.
import { alignTabbedText, TabWriter, tableOptions } from '#lib/go/tabwriter.ts';
import type { PrinterWrite } from './printer.ts';

export interface ColumnWriter {
  /** Buffers lines of tab-terminated cells. */
  write(text: string): void;
  /** Aligns and outputs the text written since the last flush. */
  flush(): void;
  /** Resets the column widths for subsequent output. */
  forgetWidths(): void;
}

export function columnWriter(write: PrinterWrite): ColumnWriter {
  let writer = new TabWriter(tableOptions);
  return {
    write: (text) => writer.write(text),
    flush: () => write(writer.flush()),
    forgetWidths: () => {
      writer = new TabWriter(tableOptions);
    },
  };
}

/** Aligns a single block of text, independently of other output. */
export function alignColumns(text: string): string {
  return alignTabbedText(text, tableOptions);
}
