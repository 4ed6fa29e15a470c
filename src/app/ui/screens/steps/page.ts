// One page of a lab with steps as the user reads it: its folded sections, and the block that was typed last.
import {
  formatBlockLabel,
  type LabPage,
  type ParsedPage,
  parsePage,
  renderPage,
  type RunnableBlock,
} from '#practice/session/labs/steps.ts';
import { renderMarkdown } from '../../text/markdown.ts';
import type { TextStyle } from '../../text/textStyle.ts';

export class PageView {
  private readonly parsed: ParsedPage;
  private rendered: ReturnType<typeof renderPage>;
  private typed: RunnableBlock | undefined;

  /** `foldedNote` tells the user how to unfold the next section. */
  constructor(
    private readonly page: LabPage | undefined,
    private readonly foldedNote: string,
    private unfolded = 0,
  ) {
    this.parsed = parsePage(page?.text ?? '');
    this.rendered = renderPage(this.parsed, unfolded, foldedNote, true);
  }

  get markdown(): string {
    const title = this.page?.title;
    const { markdown } = this.rendered;
    return title === undefined || markdown.startsWith('#') ? markdown : `## ${title}\n\n${markdown}`;
  }

  get hasBlocks(): boolean {
    return this.rendered.blocks.length > 0;
  }

  get foldCount(): number {
    return this.parsed.folds.length;
  }

  get hasFolded(): boolean {
    return this.unfolded < this.foldCount;
  }

  /** Unfolds the next section, or folds all of them again. Returns the number of open sections. */
  toggleFold(): number {
    this.unfolded = this.hasFolded ? this.unfolded + 1 : 0;
    this.rendered = renderPage(this.parsed, this.unfolded, this.foldedNote, true);
    return this.unfolded;
  }

  lines({ width, theme }: TextStyle): readonly string[] {
    const typed = this.typed && formatBlockLabel(this.typed.number);
    return renderMarkdown(this.markdown, width, theme).map((line) =>
      line.replace(/\[\u25ba\d+\]/g, (label) => (label === typed ? theme.chosen(label) : theme.key(label))),
    );
  }

  /** Selects the previous or the next block. Blocks above the `visible` lines are skipped. */
  selectBlock(direction: -1 | 1, visible: readonly string[]): RunnableBlock | undefined {
    const { blocks } = this.rendered;
    const last = this.typed?.number ?? 0;
    const later = blocks.filter(({ number }) => number > last);
    const below = visible.join('\n');
    const next = later.find(({ number }) => below.includes(formatBlockLabel(number))) ?? later[0] ?? blocks[0];
    this.typed = direction > 0 ? next : (blocks.findLast(({ number }) => number < last) ?? blocks.at(-1));
    return this.typed;
  }
}
