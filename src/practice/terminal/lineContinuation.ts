// Multiline commands: tracks unterminated quotes and here-documents, and joins the lines into one history entry.

type Quote = '' | "'" | '"';

interface ContinuationState {
  quote: Quote;
  /** The delimiters of the unterminated here-documents, in order. */
  documents: string[];
}

/** Returns the delimiter of the here-document that `text` starts with, if any. */
function readDelimiter(text: string): string[] {
  const document = /^<<(?!<)-?\s*(?:'([^']+)'|"([^"]+)"|\\?([^\s;&|<>()]+))/.exec(text);
  const delimiter = document?.[1] ?? document?.[2] ?? document?.[3];
  return delimiter === undefined ? [] : [delimiter];
}

function scanLine({ quote, documents }: ContinuationState, line: string): ContinuationState {
  if (quote === '' && documents.length > 0)
    return { quote, documents: line.trimStart() === documents[0] ? documents.slice(1) : documents };
  const more = [...documents];
  let open: Quote = quote;
  let isInOperator = false;
  for (let i = 0; i < line.length; i += 1) {
    const char = line.charAt(i);
    if (char === '\\' && open !== "'") i += 1;
    else if (char === open) open = '';
    else if (open !== '') continue;
    else if (char === "'" || char === '"') open = char;
    else if (char === '#' && /^$|[\s;|&(]$/.test(line.slice(0, i))) break;
    else if (char === '<' && !isInOperator) more.push(...readDelimiter(line.slice(i)));
    isInOperator = char === '<';
  }
  return { quote: open, documents: more };
}

const initialState: ContinuationState = { quote: '', documents: [] };

/** Returns the quote and here-documents that are still unterminated after these lines. */
export const scanContinuation = (lines: readonly string[]): ContinuationState => lines.reduce(scanLine, initialState);

/** Matches line endings after which the next line is joined without a semicolon. */
const needsNoSemicolon =
  /(?:[|&;({]|(?:^|[;|&({]\s*|\b(?:do|then|else)\s+)(?:do|then|else|elif|if|while|until|!)|\b(?:case|for|select)\s[^;]*\sin)$/;

/**
 * Joins a multiline command into one history entry, as bash does. Newlines in quoted strings and here-documents are
 * preserved.
 */
export function joinForHistory(text: string): string {
  const [first = '', ...rest] = text.split('\n');
  let all = first;
  let open = scanLine(initialState, first);
  let hasDocument = open.documents.length > 0;
  for (const line of rest) {
    if (open.quote !== '' || hasDocument) all += `\n${line}`;
    else if (/(^|[^\\])(\\\\)*\\$/.test(all)) all = all.slice(0, -1) + line;
    else all += `${needsNoSemicolon.test(all.trimEnd()) || line.trim() === '' ? ' ' : '; '}${line}`;
    open = scanLine(open, line);
    hasDocument ||= open.documents.length > 0;
  }
  return all;
}
