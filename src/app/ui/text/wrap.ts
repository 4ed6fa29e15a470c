// Word-wraps styled text. Styles are applied per word, so that no style carries over to the next line.
import { charWidth, stripStyles, truncateToWidth, widthOf } from './width.ts';

export interface TextSpan {
  text: string;
  style?: ((text: string) => string) | undefined;
}

type WordGroup = [Word, ...Word[]];

interface Word {
  text: string;
  width: number;
  style: TextSpan['style'];
}

const hardBreak = '\n';

/** Other kinds of space, such as a no-break space, are part of a word. */
const isBlank = ({ text }: Word): boolean => /^[ \t\n]/.test(text);

/** Splits spans into words, whitespace and line breaks. */
function wordsOf(spans: readonly TextSpan[]): Word[] {
  return spans.flatMap(({ text, style }) =>
    (text.match(/\n|[ \t]+|[^ \t-\r]+/g) ?? []).map((part) => ({ text: part, width: widthOf(part), style })),
  );
}

/** Splits a word that is longer than a line. */
function splitLongWord(word: Word, width: number): Word[] {
  if (word.width <= width) return [word];
  const found: Word[] = [];
  let text = '';
  for (const char of word.text) {
    if (widthOf(text) + charWidth(char) > width) {
      found.push({ ...word, text, width: widthOf(text) });
      text = '';
    }
    text += char;
  }
  return [...found, { ...word, text, width: widthOf(text) }];
}

/** Groups words that no whitespace separates, such as `code` and the period after it, so that they wrap together. */
function groupAdjacentWords(words: readonly Word[]): WordGroup[] {
  const found: WordGroup[] = [];
  let open: WordGroup | undefined;
  for (const word of words) {
    const blank = isBlank(word);
    if (!blank && open) open.push(word);
    else {
      const group: WordGroup = [word];
      found.push(group);
      open = blank ? undefined : group;
    }
  }
  return found;
}

const renderWords = (words: readonly Word[]): string =>
  words.map(({ text, style }) => (style && text.trim() !== '' ? style(text) : text)).join('');

function trimTrailingSpace(line: Word[]): Word[] {
  while (line.length > 0 && line.at(-1)?.text.trim() === '') line.pop();
  return line;
}

/** A number that ends a sentence would look like the start of a list item at the start of a line. */
const looksLikeListMarker = (words: readonly Word[]): boolean =>
  /^\d{1,2}\.$/.test(words.map(({ text }) => text).join(''));

/** Removes the last word of a line and returns it with a space, unless it is the only one or wider than `room`. */
function takeLastWord(line: Word[], room: number): Word[] {
  const start = trimTrailingSpace(line).findLastIndex(isBlank) + 1;
  const width = line.slice(start).reduce((sum, word) => sum + word.width, 1);
  return start > 0 && width <= room ? [...line.splice(start), { text: ' ', width: 1, style: undefined }] : [];
}

/** With these spans, a path that is longer than a row breaks after a dot or a slash. */
export const splitPaths = (text: string): TextSpan[] => text.split(/(?<=[./])/).map((part) => ({ text: part }));

export function wrapSpans(spans: readonly TextSpan[], width: number): string[] {
  const lines: Word[][] = [];
  let line: Word[] = [];
  let used = 0;
  const breakLine = (): void => {
    lines.push(trimTrailingSpace(line));
    line = [];
    used = 0;
  };
  for (const unit of groupAdjacentWords(wordsOf(spans))) {
    const first = unit[0];
    const size = unit.reduce((sum, word) => sum + word.width, 0);
    if (first.text === hardBreak) breakLine();
    else if (isBlank(first)) {
      if (used > 0 && used + size <= width) {
        line.push({ ...first, text: ' '.repeat(size) });
        used += size;
      }
    } else {
      if (used > 0 && used + size > width) {
        const carried = looksLikeListMarker(unit) ? takeLastWord(line, width - size) : [];
        breakLine();
        line.push(...carried);
        used = carried.reduce((sum, word) => sum + word.width, 0);
      }
      for (const piece of unit.flatMap((word) => splitLongWord(word, width))) {
        if (used + piece.width > width) breakLine();
        line.push(piece);
        used += piece.width;
      }
    }
  }
  lines.push(trimTrailingSpace(line));
  return lines.map(renderWords);
}

/** Text without a sentence end in this many lines, such as a manifest, is cut at any line. */
const maxDroppedLines = 6;

/** Returns at most `height` lines. If the last one continues with another sentence, an ellipsis replaces that. */
export function cutAtSentence(lines: readonly string[], height: number): string[] {
  if (lines.length <= height) return [...lines];
  for (let end = height; end > Math.max(0, height - maxDroppedLines); end--) {
    const [line = '', next = ''] = lines.slice(end - 1, end + 1).map((text) => stripStyles(text).trimEnd());
    if (line === '') continue;
    const endsBlock = /^\s*($|\u2022 |\d+\. )/.test(next) && !line.endsWith(':');
    if (endsBlock || /[.!?]$/.test(line)) return lines.slice(0, end);
    // The period of an item's number does not end a sentence.
    const sentences = /^.*[^\d\s]\d*[.!?] /.exec(line)?.[0];
    if (sentences) return [...lines.slice(0, end - 1), truncateToWidth(lines[end - 1] ?? '', widthOf(sentences) + 1)];
  }
  return lines.slice(0, height);
}
