// Splits a command line into words without a shell: whitespace separates words and quotes group them.

export class QuoteError extends Error {
  override name = 'QuoteError';
}

/** A quoted string, an escaped character or any other character of a word. */
const wordPart = /'[^']*'|"(?:\\.|[^"\\])*"|\\.|\S/g;

const wholeWord = new RegExp(`(?:${wordPart.source})+`, 'g');

/** A word keeps its quotes. */
export const splitShellWords = (line: string): string[] => line.match(wholeWord) ?? [];

function unquotePart(part: string): string {
  if (part.length === 1) return part;
  if (part.startsWith('\\')) return part.slice(1);
  return part.startsWith('"') ? part.slice(1, -1).replace(/\\(["$`\\])/g, '$1') : part.slice(1, -1);
}

export const unquoteWord = (word: string): string => word.replace(wordPart, unquotePart);

/** Returns the arguments of a line in a lab's `prepare`, where a backslash is an ordinary character. */
export function splitCommandLine(line: string): string[] {
  const masked = line.replaceAll('\\', '\0');
  if (masked.match(wordPart)?.some((part) => part === '"' || part === "'"))
    throw new QuoteError(`unterminated quote: ${line}`);
  return splitShellWords(masked).map((word) => unquoteWord(word).replaceAll('\0', '\\'));
}
