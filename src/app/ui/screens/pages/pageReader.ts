// The state of an open documentation page: its scroll position and the selected manifest or command example.
import {
  type DocsPage,
  codeBlockLines,
  bestMatchingLines,
  type PagePart,
  splitPageParts,
} from '#practice/session/labs/index.ts';
import { renderCodeLines } from '../../text/code.ts';
import { languageOfFence } from '../../text/highlight.ts';
import { renderMarkdown } from '../../text/markdown.ts';
import { docsLinkLines } from '../../text/task.ts';
import type { Theme } from '../../text/theme.ts';
import { fitToWidth, stripStyles } from '../../text/width.ts';
import { PagerState } from '../pager/state.ts';

/** A fenced code block and its line range. */
interface CodeExample {
  part: PagePart;
  first: number;
  last: number;
}

interface RenderedPage {
  width: number;
  lines: readonly string[];
  pieces: readonly CodeExample[];
}

/** The number of lines shown above a line that was jumped to. */
const contextLines = 3;

export class DocsPageReader {
  private readonly state: PagerState;
  private drawn: RenderedPage = { width: 0, lines: [], pieces: [] };
  private height = 1;
  private selected: PagePart | undefined;
  /** The lines that match the search. `stop` is the index of the current match. */
  private stops: readonly number[] = [];
  private stop = 0;

  /** `words` are the search terms. The page opens at their first match. */
  constructor(
    readonly page: DocsPage,
    private readonly theme: Theme,
    private readonly words: readonly string[] = [],
  ) {
    this.state = new PagerState({ title: page.title, lines: () => [...this.drawn.lines] });
  }

  private draw(width: number): void {
    if (this.drawn.width === width) return;
    const lines: string[] = [...renderMarkdown(`# ${this.page.title}`, width, this.theme), ''];
    const pieces: CodeExample[] = [];
    for (const part of splitPageParts(this.page)) {
      const first = lines.length;
      if (part.fence === undefined) lines.push(...renderMarkdown(part.text, width, this.theme));
      else lines.push(...renderCodeLines(codeBlockLines(part), width, this.theme, languageOfFence(part.fence)));
      if (/^(yaml|bash)/.test(part.fence ?? '')) pieces.push({ part, first, last: lines.length - 1 });
      lines.push('');
    }
    lines.push(...docsLinkLines(this.page.docs, width, this.theme).slice(1));
    this.drawn = { width, lines, pieces };
    this.stops = bestMatchingLines(lines.map(stripStyles), this.words);
    const match = this.stops[this.stop];
    if (match !== undefined) this.goTo(match);
  }

  private goTo(line: number): void {
    this.state.first = Math.max(0, line - contextLines);
  }

  /** Returns the visible lines, with a bar next to the selected example and the current match in reverse video. */
  visible(width: number, height: number): string[] {
    this.height = height;
    this.draw(width);
    const seen = this.state.visible(width, height);
    const { first } = this.state;
    const piece = this.piece;
    const found = this.stops[this.stop];
    return seen.map((line, index) => {
      const at = first + index;
      const marked =
        piece && at >= piece.first && at <= piece.last ? `${this.theme.accent('┃')}${line.slice(1)}` : line;
      return at === found ? this.theme.chosen(fitToWidth(stripStyles(marked), width)) : marked;
    });
  }

  private isSeen({ first, last }: CodeExample): boolean {
    return last >= this.state.first && first < this.state.first + this.height;
  }

  /** The selected example if it is visible, or else the first visible one. */
  private get piece(): CodeExample | undefined {
    const seen = this.drawn.pieces.filter((piece) => this.isSeen(piece));
    return seen.find(({ part }) => part === this.selected) ?? seen[0];
  }

  get part(): PagePart | undefined {
    return this.piece?.part;
  }

  get position(): string {
    return this.state.position;
  }

  get hasPlaces(): boolean {
    return this.stops.length > 1;
  }

  /** Returns false if the key is not a navigation key. */
  press(name: string): boolean {
    return this.state.press(name);
  }

  scroll(lines: number): void {
    this.state.scroll(lines);
  }

  nextMatch(): void {
    this.stop = (this.stop + 1) % this.stops.length;
    this.goTo(this.stops[this.stop] as number);
  }

  /** Selects the next or previous example, wrapping around at the ends. */
  selectExample(step: 1 | -1): void {
    const { pieces } = this.drawn;
    const { piece } = this;
    const below = pieces.findIndex(({ first }) => first >= this.state.first);
    const at = piece ? pieces.indexOf(piece) + step : step === 1 ? below : below - 1;
    const next = pieces.at(at % pieces.length);
    if (!next) return;
    this.selected = next.part;
    if (next.first < this.state.first || next.last >= this.state.first + this.height) this.goTo(next.first);
  }
}
