// Command history navigation with the arrow keys and Ctrl-R. The shell stores the entries.
import { splitHistoryWords } from '#practice/session/index.ts';

/** A history entry, its index from the oldest entry, and the offset of the match in it. */
export interface HistoryMatch {
  line: string;
  index: number;
  at: number;
}

export class HistoryNavigator {
  /** Number of entries back from the line being typed. */
  private back = 0;
  /** Edits made while browsing, keyed by the number of entries back. */
  private drafts = new Map<number, string>();

  constructor(private readonly lines: () => readonly string[]) {}

  /** Returns to the line being typed and discards the drafts. */
  reset(): void {
    this.back = 0;
    this.drafts.clear();
  }

  /** Moves by `step` entries and returns that line, or undefined at either end. Saves `current` as a draft. */
  move(step: number, current: string): string | undefined {
    const next = Math.max(0, Math.min(this.lines().length, this.back - step));
    if (next === this.back) return undefined;
    this.drafts.set(this.back, current);
    this.back = next;
    return this.drafts.get(next) ?? this.lines()[this.lines().length - next] ?? '';
  }

  /** The current history index. The line being typed comes after the last entry. */
  get index(): number {
    return this.lines().length - this.back;
  }

  /** Sets the position from which the arrow keys continue. */
  goTo(index: number, current: string): void {
    this.drafts.set(this.back, current);
    this.back = this.lines().length - index;
  }

  /** Searches for `text` backward or forward from a position. `current` is the line being typed. */
  search(
    text: string,
    from: { index: number; at: number },
    direction: -1 | 1,
    current: string,
  ): HistoryMatch | undefined {
    const lines = this.lines();
    for (let index = from.index; index >= 0 && index <= lines.length; index += direction) {
      const line = lines[index] ?? current;
      const start = index === from.index ? from.at : direction < 0 ? line.length : 0;
      const at = start < 0 ? -1 : direction < 0 ? line.lastIndexOf(text, start) : line.indexOf(text, start);
      if (at >= 0) return { line, index, at };
    }
    return undefined;
  }

  /** Returns the last word of the entry `back` lines ago, for the Alt-. shortcut. */
  lastWord(back: number): string | undefined {
    const lines = this.lines();
    const line = lines[lines.length - back];
    return line === undefined ? undefined : (splitHistoryWords(line).at(-1) ?? '');
  }
}
