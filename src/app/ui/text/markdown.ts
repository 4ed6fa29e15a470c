// Renders Markdown to lines of a given width, using marked's lexer: headings, paragraphs, lists, code, quotes and
// tables.

import { type Token, type Tokens, walkTokens } from 'marked';
import { tokenizeMarkdown } from '#lib/formats/markdown.ts';
import { printable } from '#lib/formats/printable.ts';
import { renderCodeLines } from './code.ts';
import { languageOfFence } from './highlight.ts';
import { plainText } from './inlineText.ts';
import { renderTable } from './table.ts';
import type { Theme } from './theme.ts';
import { widthOf } from './width.ts';
import { type TextSpan, wrapSpans } from './wrap.ts';

type Style = TextSpan['style'];

const entities: Readonly<Record<string, string>> = {
  '&lt;': '<',
  '&gt;': '>',
  '&amp;': '&',
  '&quot;': '"',
  '&#39;': "'",
};
/** The lexer decodes numeric entities, so even printable Markdown can yield control characters. */
const plain = (text: string): string =>
  printable(text.replace(/&(?:lt|gt|amp|quot|#39);/g, (entity) => entities[entity] as string));

const composeStyles = (outer: Style, inner: Style): Style =>
  outer && inner ? (text) => outer(inner(text)) : (outer ?? inner);

function spansOf(tokens: readonly Token[], theme: Theme, style?: Style): TextSpan[] {
  return tokens.flatMap((token): TextSpan[] => {
    const inside = 'tokens' in token && token.tokens ? token.tokens : undefined;
    switch (token.type) {
      case 'strong':
        return spansOf(inside ?? [], theme, composeStyles(style, styleOf(token, theme.strong, theme)));
      case 'em':
        return spansOf(inside ?? [], theme, composeStyles(style, theme.emphasis));
      case 'codespan':
        if (theme.hasBoldNames)
          return [{ text: plain(token.text), style: composeStyles(style, styleOf(token, theme.strong, theme)) }];
        return [
          theme.hasColor
            ? { text: plain(token.text), style: composeStyles(style, styleOf(token, theme.code, theme)) }
            : { text: `\`${plain(token.text)}\``, style: composeStyles(style, styleOf(token, undefined, theme)) },
        ];
      case 'link':
        return [
          ...spansOf(inside ?? [], theme, composeStyles(style, theme.link)),
          ...(token.href === token.text ? [] : [{ text: ` (${printable(token.href)})`, style }]),
        ];
      case 'br':
        return [{ text: '\n' }];
      default:
        return inside
          ? spansOf(inside, theme, style)
          : [{ text: plain('text' in token ? token.text : token.raw).replaceAll('\n', ' '), style }];
    }
  });
}

/** Whether bold text is only emphasis rather than a name: `not`, `Where`, `read-only`. */
const isOrdinaryWord = (word: string): boolean => /^[A-Z]?[a-z-]+$/.test(word) || word.includes(' ');

/**
 * The text of a name, which the user has to type exactly. Code spans are names, and so is bold text that is not an
 * ordinary word.
 */
const nameOf = (token: Token): string => plainText(plain('text' in token ? token.text : ''));

/** Caches the names of the most recent text, because a task is redrawn on every keystroke. */
let namesCache: { markdown: string; names: readonly string[] } | undefined;

export function extractTaskNames(markdown: string): readonly string[] {
  if (namesCache?.markdown === markdown) return namesCache.names;
  const names = new Set<string>();
  walkTokens(tokenizeMarkdown(markdown), (token) => {
    if (token.type === 'codespan' || (token.type === 'strong' && !isOrdinaryWord(nameOf(token))))
      names.add(nameOf(token));
  });
  namesCache = { markdown, names: [...names] };
  return namesCache.names;
}

const styleOf = (token: Token, usual: Style, { marked, chosen }: Theme): Style =>
  marked !== undefined && nameOf(token) === marked ? chosen : usual;

/** Caches recent results, because a task is redrawn on every keystroke. */
const renderCache = new Map<string, readonly string[]>();
const maxCacheEntries = 16;

export function renderMarkdown(text: string, width: number, theme: Theme): readonly string[] {
  const key = `${width} ${theme.hasColor} ${theme.hasBoldNames} ${theme.marked} ${text}`;
  const known = renderCache.get(key);
  if (known) return known;
  const lines = trimTrailingBlankLines(blocks(tokenizeMarkdown(text), width, theme));
  renderCache.set(key, lines);
  if (renderCache.size > maxCacheEntries) renderCache.delete(renderCache.keys().next().value as string);
  return lines;
}

function trimTrailingBlankLines(lines: string[]): string[] {
  while (lines.length > 0 && lines.at(-1) === '') lines.pop();
  return lines;
}

const blocks = (tokens: readonly Token[], width: number, theme: Theme): string[] =>
  tokens.flatMap((token) => block(token, Math.max(width, 8), theme));

/** A paragraph of one bold word, such as **Context** or **Task**, is a label for the next block. */
const isLabel = ({ raw }: Token): boolean => /^\*\*\w+\*\*\s*$/.test(raw);

function block(token: Token, width: number, theme: Theme): string[] {
  switch (token.type) {
    case 'heading':
      return [...wrapSpans(spansOf(token.tokens ?? [], theme, theme.title), width), ''];
    case 'paragraph':
      return [...wrapSpans(spansOf(token.tokens ?? [], theme), width), ...(isLabel(token) ? [] : [''])];
    case 'text':
      return wrapSpans(spansOf('tokens' in token && token.tokens ? token.tokens : [token], theme), width);
    case 'code':
      return [...code(token as Tokens.Code, width, theme), ''];
    case 'list':
      return list(token as Tokens.List, width, theme);
    case 'blockquote':
      return [...trimTrailingBlankLines(blocks(token.tokens ?? [], width - 2, theme)).map((line) => `│ ${line}`), ''];
    case 'table':
      return [...table(token as Tokens.Table, width, theme), ''];
    case 'hr':
      return ['─'.repeat(width), ''];
    case 'space':
    case 'checkbox':
    case 'html':
      return [];
    default:
      return [...wrapSpans([{ text: token.raw }], width), ''];
  }
}

/** The label of a runnable block, which follows the language, is shown after a single line and above longer code. */
function code({ text, lang }: Tokens.Code, width: number, theme: Theme): string[] {
  const lines = renderCodeLines(
    text.trimEnd().replaceAll('\t', '    ').split('\n'),
    width,
    theme,
    languageOfFence(lang),
  );
  const label = / (\[\u25ba\d+\])$/.exec(lang ?? '')?.[1];
  if (label === undefined) return lines;
  const inline = `${lines[0]} ${label}`;
  return lines.length === 1 && widthOf(inline) <= width ? [inline] : [label, ...lines];
}

function list({ items, ordered, start, loose }: Tokens.List, width: number, theme: Theme): string[] {
  const first = Number(start) || 1;
  const lines = items.flatMap((item, index) => {
    const mark = ordered ? `${first + index}. ` : item.task ? `[${item.checked ? 'x' : ' '}] ` : '• ';
    const inside = trimTrailingBlankLines(blocks(item.tokens, width - mark.length, theme));
    return [
      ...inside.map((line, at) => (at === 0 ? mark + line : line === '' ? '' : ' '.repeat(mark.length) + line)),
      ...(loose ? [''] : []),
    ];
  });
  return [...trimTrailingBlankLines(lines), ''];
}

function table({ header, rows, align }: Tokens.Table, width: number, theme: Theme): string[] {
  const cells = [
    header.map(({ tokens }) => spansOf(tokens, theme, theme.strong)),
    ...rows.map((row) => row.map(({ tokens }) => spansOf(tokens, theme))),
  ];
  return renderTable(cells, align, width);
}
