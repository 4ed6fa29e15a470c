// Bash history expansion: `!!`, `!$`, `^old^new` and related forms.
import { singleQuoted } from '#lib/formats/stringFormat.ts';
import { scanContinuation } from './lineContinuation.ts';

/** Splits a line into words as history expansion does: a quoted string is one word, and so is each operator. */
export const splitHistoryWords = (line: string): string[] =>
  line.match(
    /(?:\\.|'[^']*'?|"(?:\\.|[^"\\])*"?|[^\s'"\\|&;<>()])+|\d*(?:<<<|<<-?|>>|<&|>&|&>>|&>|[<>])|\|\||&&|;;|\|&|[|&;()]/g,
  ) ?? [];

export type HistoryExpansionResult = { text: string; changed: boolean; onlyShown: boolean } | { error: string };

class HistoryExpansionError extends Error {}

/** Parses an event designator. Returns the history line it refers to and the designator's length. */
function parseEventDesignator(text: string, history: readonly string[], quote = ''): { line: string; length: number } {
  const ago = (count: number, designator: string): { line: string; length: number } => {
    const line = history[history.length - count];
    if (line === undefined || count < 1) throw new HistoryExpansionError(`${designator}: event not found`);
    return { line, length: designator.length };
  };
  if (text.startsWith('!!')) return ago(1, '!!');

  const number = /^!(-?\d+)/.exec(text);
  if (number)
    return ago(Number(number[1]) < 0 ? -Number(number[1]) : history.length + 1 - Number(number[1]), number[0]);

  const holding = /^!\?([^?\n]+)\??/.exec(text);
  if (holding)
    return ago(history.length - history.findLastIndex((line) => line.includes(holding[1] as string)), holding[0]);

  // `!$` and similar forms refer to words of the previous line.
  if (/^![$^*:]/.test(text)) return { ...ago(1, '!'), length: 1 };
  // Only the quote that is open ends the prefix.
  const beginning = new RegExp(`^![^\\s:;&|<>()$^*${quote}]+`).exec(text)?.[0];
  if (beginning === undefined) throw new HistoryExpansionError('!: event not found');

  return ago(history.length - history.findLastIndex((line) => line.startsWith(beginning.slice(1))), beginning);
}

const wordsPattern = /^(?::(\d+|\^|\$)?(?:(-)(\d+|\$)?|(\*))?(?![a-zA-Z&])|([$^*]))/;

/** Applies a word designator to a history line: `:2`, `:2-4`, `:2*`, `^`, `$`, `*`. */
function applyWordDesignator(text: string, line: string): { text: string; length: number } {
  const found = wordsPattern.exec(text);
  if (!found || found[0] === ':') return { text: line, length: 0 };

  const words = splitHistoryWords(line);
  const last = words.length - 1;
  const place = (mark: string | undefined): number => (mark === '^' ? 1 : mark === '$' ? last : Number(mark ?? 0));
  const [, first, dash, end, rest, sign] = found;
  const findRange = (): [number, number] => {
    if (sign) return sign === '*' ? [1, last] : [place(sign), place(sign)];
    const start = place(first ?? (rest ? '1' : '0'));
    if (rest) return [start, last];
    if (!dash) return [start, place(first)];
    return [start, end ? place(end) : last - 1];
  };
  const [from, to] = findRange();
  if (from > last + (rest || sign === '*' ? 1 : 0) || to > last)
    throw new HistoryExpansionError(`${found[0]}: bad word specifier`);

  return { text: words.slice(from, to + 1).join(' '), length: found[0].length };
}

/** Applies modifiers: `:s/a/b/`, `:gs/a/b/`, `:h`, `:t`, `:r`, `:e`, `:p`, `:q`. */
function applyModifiers(text: string, chosen: string): { text: string; length: number; onlyShown: boolean } {
  let length = 0;
  let onlyShown = false;
  let changed = chosen;
  const next = () =>
    /^:(?:(g|a)?s(.)((?:\\.|(?!\2)[^\n])*)\2((?:\\.|(?!\2)[^\n])*)\2?|([htrepqx]))/.exec(text.slice(length));
  for (let found = next(); found; found = next()) {
    const [all, everywhere, , old = '', by = '', letter] = found;
    length += all.length;
    if (letter === undefined) {
      if (!changed.includes(old)) throw new HistoryExpansionError(`${all}: substitution failed`);
      changed = everywhere ? changed.replaceAll(old, () => by) : changed.replace(old, () => by);
    } else if (letter === 'p') onlyShown = true;
    else changed = pathParts[letter]?.(changed) ?? changed;
  }
  return { text: changed, length, onlyShown };
}

const pathParts: Readonly<Record<string, (path: string) => string>> = {
  h: (path) => path.replace(/\/[^/]*$/, ''),
  t: (path) => path.replace(/^.*\//, ''),
  r: (path) => path.replace(/\.[^./]*$/, ''),
  e: (path) => /\.[^./]*$/.exec(path)?.[0] ?? '',
  q: singleQuoted,
};

/** Whether this `!` is literal. Inside double quotes, that includes a `!` directly before the closing quote. */
const isLiteralBang = (text: string, isQuoted: boolean): boolean =>
  /^!(?:[\s=(]|$)/.test(text) || (isQuoted && text.startsWith('!"'));

/** Returns the length of the literal text before the next `!` that starts an expansion. */
function scanLiteralPrefix(text: string, quote: string): { length: number; quote: string } {
  let open = quote;
  for (let i = 0; i < text.length; i += 1) {
    const char = text.charAt(i);
    if (char === '\\' && open !== "'") i += 1;
    else if (open === '' ? char === "'" || char === '"' : char === open) open = open === '' ? char : '';
    else if (char === '#' && open === '' && (i === 0 || /[\s;|&(]/.test(text.charAt(i - 1)))) break;
    else if (char === '!' && open !== "'" && !isLiteralBang(text.slice(i), open === '"'))
      return { length: i, quote: open };
  }
  return { length: text.length, quote: open };
}

function expandLine(line: string, history: readonly string[], quote: string): { text: string; onlyShown: boolean } {
  const plain = scanLiteralPrefix(line, quote);
  const before = line.slice(0, plain.length);
  if (plain.length === line.length) return { text: before, onlyShown: false };

  let rest = line.slice(plain.length);
  const event = parseEventDesignator(rest, history, plain.quote);
  rest = rest.slice(event.length);

  const words = applyWordDesignator(rest, event.line);
  rest = rest.slice(words.length);

  const result = applyModifiers(rest, words.text);
  const after = expandLine(rest.slice(result.length), history, plain.quote);
  return { text: before + result.text + after.text, onlyShown: result.onlyShown || after.onlyShown };
}

/** Expands the history references in a line. `begun` holds the preceding lines of the same multiline command. */
export function expandHistory(
  line: string,
  history: readonly string[],
  begun: readonly string[] = [],
): HistoryExpansionResult {
  const { quote, documents } = scanContinuation(begun);
  if (!/[!^]/.test(line) || documents.length > 0) return { text: line, changed: false, onlyShown: false };
  const quick = begun.length > 0 ? null : /^\^((?:\\.|[^^])*)\^((?:\\.|[^^])*)\^?/.exec(line);
  try {
    const { text, onlyShown } = quick
      ? applyModifiers(`:s^${quick[1]}^${quick[2]}^`, parseEventDesignator('!!', history).line)
      : expandLine(line, history, quote);
    return { text: quick ? text + line.slice(quick[0].length) : text, changed: text !== line, onlyShown };
  } catch (error) {
    if (error instanceof HistoryExpansionError) return { error: error.message };
    throw error;
  }
}
