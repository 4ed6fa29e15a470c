// Splits a command line into arguments without a shell: whitespace separates arguments and quotes group them.

export class QuoteError extends Error {
  override name = 'QuoteError';
}

export function splitCommandLine(line: string): string[] {
  const words: string[] = [];
  const pattern = /\s*(?:'[^']*'|"[^"]*"|[^\s'"])+/gy;
  let end = 0;
  for (const match of line.matchAll(pattern)) {
    words.push(match[0].trimStart().replace(/'([^']*)'|"([^"]*)"/g, (_, single, double) => single ?? double));
    end = match.index + match[0].length;
  }
  if (line.slice(end).trim() !== '') throw new QuoteError(`unterminated quote: ${line}`);
  return words;
}
