// Parses Markdown, in the same way for the display and for the items of a task.
import { Marked, type Token, Tokenizer, type Tokens } from 'marked';

/**
 * Skips a tokenizer unless the text contains its marker characters. Compiling marked's rule for it takes longer than
 * parsing most texts. `text` is all that follows a block, so searching a long one would take quadratic time.
 */
const onlyIfMatches = (signs: RegExp) => (text: string) =>
  text.length > 4096 || signs.test(text) ? (false as const) : undefined;

/** marked takes quadratic time for a quote whose lines alternately have and omit the `>`, so a long one is split. */
const alternatingQuote = /^(?:(?: {0,3}>.*\n)+(?:(?! {0,3}>).+\n)+){20}/;

function tokenizeQuote(this: Tokenizer, text: string): Tokens.Blockquote | undefined {
  if (!/^ {0,3}>/.test(text)) return undefined;
  return Tokenizer.prototype.blockquote.call(this, alternatingQuote.exec(text)?.[0] ?? text);
}

const itemStart = /\n {0,3}(\d{1,2})[.)] /;

/**
 * In Markdown, only a list that starts with 1 interrupts a paragraph. In a lab, so does the next number of the previous
 * list, and a list of at least two items after a colon.
 */
function tokenizeParagraph(this: Tokenizer, text: string): Tokens.Paragraph | undefined {
  const paragraph = this.rules.block.paragraph.exec(text)?.[0] ?? '';
  const continuesList = (number: number): boolean => {
    const list = this.lexer.tokens.findLast((token): token is Tokens.List => token.type === 'list' && token.ordered);
    return list !== undefined && number === Number(list.start) + list.items.length;
  };

  const hasSecondItem = (number: number, index: number): boolean =>
    Number(itemStart.exec(text.slice(index + 1))?.[1]) === number + 1;

  const item = [...paragraph.matchAll(new RegExp(itemStart, 'g'))].find(
    ({ 1: number, index }) =>
      continuesList(Number(number)) || (paragraph[index - 1] === ':' && hasSecondItem(Number(number), index)),
  );
  return Tokenizer.prototype.paragraph.call(this, item ? paragraph.slice(0, item.index) : text);
}

/** marked would refuse the list before which `tokenizeParagraph` has ended a paragraph. */
function tokenizeList(this: Tokenizer, text: string): Tokens.List | undefined {
  const { state } = this.lexer;
  if (state.lastToken?.type === 'paragraph' && /^ {0,3}\d{1,2}[.)] /.test(text)) state.lastToken = undefined;
  return Tokenizer.prototype.list.call(this, text);
}

let parser: Marked | undefined;

/** The parser is created on first use, because loading marked is slow and most commands print no Markdown. */
export function tokenizeMarkdown(text: string): Token[] {
  parser ??= new Marked({
    tokenizer: {
      lheading: onlyIfMatches(/^ {0,3}(?:=+|-+)[ \t]*$/m),
      html: onlyIfMatches(/^ {0,3}</),
      blockquote: tokenizeQuote,
      paragraph: tokenizeParagraph,
      list: tokenizeList,
      table: onlyIfMatches(/^ {0,3}[-:| \t]+$/m),
    },
  });
  try {
    return parser.lexer(text);
  } catch (error) {
    // The text is nested so deeply that it overflowed the stack.
    if (!(error instanceof RangeError)) throw error;
    return [{ type: 'code', raw: text, text }];
  }
}

/** Returns the Markdown of each item of the numbered lists that are not inside another block. */
export const listNumberedItems = (text: string): string[] =>
  tokenizeMarkdown(text).flatMap((token) =>
    token.type === 'list' && token.ordered ? token.items.map((item: Tokens.ListItem) => item.text.trimEnd()) : [],
  );
