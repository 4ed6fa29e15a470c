// Replaces Ink's compositor (ink/build/output.js) in the built app and in the tests. Ink splits every row into styled
// characters for every frame. This one keeps the written strings whole, and cuts only those that overlap or are clipped.
import { charWidth, widthOf } from '#app/ui/text/width.ts';

interface FrameWriteOptions {
  transformers: readonly ((line: string, index: number) => string)[];
}

/** The second coordinate of each axis is exclusive. An axis without coordinates is not clipped. */
interface FrameClip {
  x1: number | undefined;
  x2: number | undefined;
  y1: number | undefined;
  y2: number | undefined;
}

/** A string in a row, from column `start` up to column `end`. */
interface Piece {
  start: number;
  end: number;
  text: string;
}

const noClip = { x1: -Infinity, x2: Infinity, y1: -Infinity, y2: Infinity };

const reset = '\x1b[0m';

/**
 * Returns the columns from `from` up to `to`. All escape sequences are kept, so the styles need not be interpreted. Half
 * of a wide character becomes a space.
 */
function sliceColumns(text: string, from: number, to: number): string {
  let column = 0;
  return text.replace(/(\x1b\[[\d;:]*m)|([\x20-\x7e]+)|./gsu, (match, style?: string, ascii?: string) => {
    if (style) return match;
    const start = column;
    column += ascii ? match.length : charWidth(match);
    if (ascii) return match.slice(Math.max(0, from - start), Math.max(0, to - start));
    // A combining mark belongs to the character before it.
    if (column === start) return start > from && start <= to ? match : '';
    if (start >= from && column <= to) return match;
    return ' '.repeat(Math.max(0, Math.min(column, to) - Math.max(start, from)));
  });
}

/** Returns the part of the piece between two columns, as a list of at most one. */
function cropPiece(piece: Piece, from: number, to: number): Piece[] {
  const start = Math.max(piece.start, from);
  const end = Math.min(piece.end, to);
  if (start >= end) return [];
  if (start === piece.start && end === piece.end) return [piece];
  return [{ start, end, text: sliceColumns(piece.text, start - piece.start, end - piece.start) }];
}

function joinPieces(pieces: readonly Piece[]): string {
  let row = '';
  let column = 0;
  for (const { start, end, text } of pieces) {
    // As in Ink, a style that is left open ends with its string.
    row += ' '.repeat(start - column) + text + (text.includes('\x1b') && !text.endsWith(reset) ? reset : '');
    column = end;
  }
  return row.trimEnd();
}

export class Frame {
  private readonly width: number;
  /** The pieces of each row, from left to right. They never overlap. */
  private readonly rows: Piece[][];
  private readonly clips: (typeof noClip)[] = [];

  constructor({ width, height }: { width: number; height: number }) {
    this.width = width;
    this.rows = Array.from({ length: height }, () => []);
  }

  /** A nested clip stays within the outer one. */
  clip({ x1 = -Infinity, x2 = Infinity, y1 = -Infinity, y2 = Infinity }: FrameClip): void {
    const outer = this.clips.at(-1) ?? noClip;
    this.clips.push({
      x1: Math.max(x1, outer.x1),
      x2: Math.min(x2, outer.x2),
      y1: Math.max(y1, outer.y1),
      y2: Math.min(y2, outer.y2),
    });
  }

  unclip(): void {
    this.clips.pop();
  }

  write(x: number, y: number, text: string, { transformers }: FrameWriteOptions): void {
    if (text === '') return;
    const { x1, x2, y1, y2 } = this.clips.at(-1) ?? noClip;
    const top = Math.max(y, y1);
    const lines = text.split('\n').slice(top - y, Math.max(0, y2 - y));
    // All rows of a vertical border are the same, so they are measured once.
    let measured = { text: '', width: 0 };
    for (const [index, line] of lines.entries()) {
      const visible = x2 === Infinity ? line : sliceColumns(line, x1 - x, x2 - x);
      const styled = transformers.reduce((result, transformer) => transformer(result, top - y + index), visible);
      const start = Math.max(x, x1);
      if (styled !== measured.text) measured = { text: styled, width: widthOf(styled) };
      const piece = { start, end: start + measured.width, text: styled };
      for (const cropped of cropPiece(piece, 0, this.width)) this.place(top + index, cropped);
    }
  }

  private place(y: number, piece: Piece): void {
    const row = this.rows[y];
    if (!row) return;
    // The content of a panel goes between its borders, and overlaps neither.
    const index = row.findLastIndex(({ end }) => end <= piece.start) + 1;
    if (piece.end <= (row[index]?.start ?? piece.end)) row.splice(index, 0, piece);
    else
      this.rows[y] = [
        ...row.flatMap((other) => cropPiece(other, 0, piece.start)),
        piece,
        ...row.flatMap((other) => cropPiece(other, piece.end, this.width)),
      ];
  }

  get(): { output: string; height: number } {
    return { output: this.rows.map(joinPieces).join('\n'), height: this.rows.length };
  }
}
