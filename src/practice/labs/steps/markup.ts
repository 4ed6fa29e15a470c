// The Markdown extensions of a page, which are Killercoda's: `{{exec}}` and other markers after code, and sections that
// `<details>` folds. The result is plain Markdown.
import { convertHtml } from './html.ts';

/** Code that the user can type into the terminal with one key. */
export interface RunnableBlock {
  /** Counted from 1 over the whole page, including folded sections. */
  number: number;
  code: string;
  /** `interrupt` stops the running command first. `copy` marks text that need not be a command. */
  action: 'exec' | 'interrupt' | 'copy';
}

interface PagePiece {
  markdown: string;
  /** The index of the outermost folded section that contains the piece. */
  fold: number | undefined;
  block?: RunnableBlock;
}

interface ParsedPage {
  pieces: readonly PagePiece[];
  /** The summaries of the folded sections. */
  folds: readonly string[];
  /** All fenced code, whether it has a marker or not. */
  fences: readonly { code: string; language: string }[];
}

/** Labels a runnable block. After a code fence's language, the renderer shows it next to the code. */
export const formatBlockLabel = (number: number): string => `[►${number}]`;

/** Marks the place of a block's label in a piece. The text of a page has no other NUL characters. */
const labelSlot = '\0';

const marker = String.raw`\{\{ *((?:exec|copy|open)[\w -]*)?\}\}`;
const openingFence = /^([ \t>]*(?:(?:[-*+]|\d+[.)]) +)?)(`{3,}|~{3,})([^`]*)$/;
const closingFence = new RegExp(`^(.*?)(?<![\`~])(\`{3,}|~{3,}) *(?:(${marker}).*|(</?\\w+>.*))?$`);
/** A code span with its marker, an HTML comment, or a tag of a folded section. */
const inlineToken = new RegExp(
  [
    `(?<!\`)(\`{1,3})(?!\`)((?:[^\\n]|\\n(?!\\n)){1,2000}?)(?<!\`)\\1(?!\`)( ?${marker})?`,
    '<!--[^]*?(?:-->|$)',
    '<(/?)(details|summary)\\b[^<>]*>',
  ].join('|'),
  'gi',
);

/** Rendering takes very long if lists or quotes are nested hundreds of levels deep. */
const limitNesting = (line: string): string => line.replace(/^(?:[> \t]|[-*+] |\d+[.)] ){41,}/, '');

function actionOf(words: string | undefined): RunnableBlock['action'] | undefined {
  if (words?.startsWith('exec')) return words.includes('interrupt') ? 'interrupt' : 'exec';
  return words?.startsWith('copy') ? 'copy' : undefined;
}

class PageParser implements ParsedPage {
  readonly pieces: PagePiece[] = [];
  readonly folds: string[] = [];
  readonly fences: { code: string; language: string }[] = [];
  private depth = 0;
  private blocks = 0;
  /** The text so far, while inside `<summary>`. */
  private summary: string | undefined;

  constructor(text: string) {
    const lines = text.replaceAll('\0', '').split('\n');
    let prose = '';
    let isInComment = false;
    for (let i = 0; i < lines.length; i++) {
      const line = limitNesting(lines[i] as string);
      const opening = isInComment ? null : openingFence.exec(line);
      // A fence with a marker and nothing else closes a block that the author forgot to open.
      if (opening?.[3]?.trim().startsWith('{{')) continue;
      if (!opening) {
        prose += `${line}\n`;
        const opened = line.lastIndexOf('<!--');
        const closed = line.lastIndexOf('-->');
        if (opened !== closed) isInComment = opened > closed && line[opened - 1] !== '`';
        continue;
      }
      this.addProse(prose);
      [i, prose] = this.addFence(opening, lines, i + 1);
    }
    this.addProse(prose);
  }

  private add(markdown: string, block?: RunnableBlock): void {
    const fold = this.depth > 0 ? this.folds.length - 1 : undefined;
    if (this.summary === undefined) this.pieces.push({ markdown, fold, ...(block && { block }) });
    else this.summary += markdown.replace(labelSlot, '');
  }

  private createBlock(code: string, words: string | undefined): RunnableBlock | undefined {
    const action = actionOf(words);
    return action && code.trim() !== '' ? { number: ++this.blocks, code, action } : undefined;
  }

  /** Returns the index of the closing line, and the text that follows the fence on that line. */
  private addFence(opening: RegExpExecArray, lines: readonly string[], first: number): [number, string] {
    const [, prefix = '', fence = '', info = ''] = opening;
    const indent = new RegExp(`^[ \\t${prefix.includes('>') ? '>' : ''}]{0,${prefix.length}}`);
    const body: string[] = [];
    let closing: RegExpExecArray | null = null;
    let last = first;
    for (; last < lines.length; last++) {
      const line = (lines[last] as string).replace(indent, '');
      closing = line.includes(fence) ? closingFence.exec(line.trimEnd()) : null;
      // Authors often put the closing fence on the last line of the code, but only together with a marker.
      if (closing && closing[1]?.trim() !== '' && closing[3] === undefined) closing = null;
      if (!closing || closing[1]?.trim()) body.push(closing?.[1] ?? line);
      if (closing) break;
    }

    const code = body.join('\n');
    const language = /^\s*([\w-]*)/.exec(info)?.[1]?.toLowerCase() ?? '';
    const block = this.createBlock(code, closing?.[4]);
    const head = `${prefix}${fence}${language || 'text'}${block ? labelSlot : ''}`;
    const margin = prefix.replace(/[^>\t]/g, ' ');
    this.fences.push({ code, language });
    this.add(`${[head, ...[...body, fence].map((line) => margin + line)].join('\n')}\n`, block);
    return [last, closing?.[5] === undefined ? '' : `${closing[5]}\n`];
  }

  private addProse(text: string): void {
    // Code spans are replaced by numbered placeholders, so that the HTML around them is converted as a whole.
    const spans: { markdown: string; block: RunnableBlock | undefined }[] = [];
    let pending = '';
    const flush = (): void => {
      for (const [i, part] of convertHtml(pending).split('\0').entries()) {
        const span = i % 2 === 1 ? spans[Number(part)] : undefined;
        this.add(span?.markdown ?? part, span?.block);
      }
      pending = '';
    };
    let from = 0;
    for (const match of text.matchAll(inlineToken)) {
      const [whole, ticks, code = '', , words, slash, name] = match;
      pending += text.slice(from, match.index);
      from = match.index + whole.length;
      if (ticks !== undefined) {
        const block = this.createBlock(code.trim(), words);
        const label = block ? labelSlot : '';
        pending += `\0${spans.push({ markdown: ticks + code + ticks + label, block }) - 1}\0`;
      } else if (name !== undefined) {
        flush();
        this.handleFoldTag(name.toLowerCase(), slash === '/');
      }
    }
    pending += text.slice(from);
    flush();
  }

  private handleFoldTag(name: string, isClosing: boolean): void {
    const summary = this.summary?.replace(/[*#]/g, '').replace(/\s+/g, ' ').trim();
    this.summary = undefined;
    if (summary && this.depth === 1) this.folds[this.folds.length - 1] = summary;
    else if (summary) this.add(`\n\n**${summary}**`);
    if (name === 'summary' && !isClosing) this.summary = '';
    else {
      if (name === 'details' && !isClosing && this.depth === 0) this.folds.push('Details');
      if (name === 'details') this.depth = Math.max(0, this.depth + (isClosing ? -1 : 1));
      this.add('\n\n');
    }
  }
}

export const parsePage = (text: string): ParsedPage => new PageParser(text);

/** Returns the page with its first `unfolded` sections open. `foldedNote` follows the summary of the next one. */
export function renderPage(
  { pieces, folds }: ParsedPage,
  unfolded: number,
  foldedNote: string,
  hasLabels = false,
): { markdown: string; blocks: RunnableBlock[] } {
  let markdown = '';
  const blocks: RunnableBlock[] = [];
  for (const [i, { fold, block, markdown: text }] of pieces.entries()) {
    if (fold !== undefined && fold !== pieces[i - 1]?.fold)
      markdown += `\n\n**${fold < unfolded ? '▾' : '▸'} ${folds[fold]}** ${fold === unfolded ? foldedNote : ''}\n\n`;
    if (fold !== undefined && fold >= unfolded) continue;
    markdown += text.replace(labelSlot, block && hasLabels ? ` ${formatBlockLabel(block.number)}` : '');
    if (block) blocks.push(block);
  }
  return { markdown: markdown.replace(/^\n+/, '').trimEnd(), blocks };
}

/** Returns each folded section, with its summary, as Markdown. */
export function listFoldedSections({ pieces, folds }: ParsedPage): string[] {
  const bodies = folds.map(() => '');
  for (const { fold, markdown } of pieces) if (fold !== undefined) bodies[fold] += markdown.replace(labelSlot, '');
  return bodies.map((body, i) => `**${folds[i]}**\n\n${body.replace(/^\s*\n/, '').trimEnd()}`);
}
