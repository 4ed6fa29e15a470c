// The tokenizer and parser for nginx configuration files.
import { memoizeByText } from '#lib/memoize.ts';
import { type CompiledRegex, compilePerlRegex } from '#linux/shell/index.ts';

export interface NginxDirective {
  name: string;
  args: readonly string[];
  /** The directives inside the braces. */
  block?: readonly NginxDirective[];
  file: string;
  line: number;
}

/** An invalid configuration, with nginx's error message. */
export class NginxConfigurationError extends Error {
  constructor(problem: string, at?: { file: string; line: number }) {
    super(at ? `${problem} in ${at.file}:${at.line}` : problem);
  }
}

/** Compiles a PCRE pattern. */
export const compilePcre = (text: string, ignoresCase = false): CompiledRegex =>
  compilePerlRegex(text, { ignoreCase: ignoresCase });

type Token = { sort: 'word'; text: string; line: number } | { sort: ';' | '{' | '}' | 'end'; line: number };

const escapes: Readonly<Record<string, string>> = { t: '\t', r: '\r', n: '\n', '"': '"', "'": "'", '\\': '\\' };

/** Reads one token at an offset: a quoted string, or the characters up to a space, semicolon or opening brace. */
function readWord(text: string, from: number): { text: string; end: number } | undefined {
  const quote = text[from] === '"' || text[from] === "'" ? text[from] : undefined;
  let word = '';
  for (let i = quote ? from + 1 : from; i < text.length; i++) {
    const char = text.charAt(i);
    if (char === '\\' && i + 1 < text.length) {
      const next = text.charAt(++i);
      word += escapes[next] ?? `\\${next}`;
    } else if (quote ? char === quote : /[\s;{]/.test(char) && !(char === '{' && text[i - 1] === '$'))
      return { text: word, end: quote ? i + 1 : i };
    else word += char;
  }
  return quote ? undefined : { text: word, end: text.length };
}

function* tokenize(text: string, file: string): Generator<Token> {
  let line = 1;
  for (let i = 0; i < text.length;) {
    const char = text.charAt(i);
    if (char === '\n') line++;
    if (/\s/.test(char)) i++;
    else if (char === '#') i = text.indexOf('\n', i) === -1 ? text.length : text.indexOf('\n', i);
    else if (char === ';' || char === '{' || char === '}') {
      yield { sort: char, line };
      i++;
    } else {
      const word = readWord(text, i);
      if (!word) break;
      const isQuoted = char === '"' || char === "'";
      const next = text[word.end];
      if (isQuoted && next !== undefined && !/[\s;{)]/.test(next))
        throw new NginxConfigurationError(`unexpected "${next}"`, { file, line });
      yield { sort: 'word', text: word.text, line };
      line += text.slice(i, word.end).split('\n').length - 1;
      i = word.end;
    }
  }
  yield { sort: 'end', line };
}

/**
 * Returns the tokens, followed by the error at which they end, if any. Cached, because the start of nginx is replayed
 * for every probe and connection.
 */
const readTokens = memoizeByText((text: string, file: string): readonly (Token | NginxConfigurationError)[] => {
  const tokens: Token[] = [];
  try {
    for (const token of tokenize(text, file)) tokens.push(token);
    return tokens;
  } catch (error) {
    if (!(error instanceof NginxConfigurationError)) throw error;
    return [...tokens, error];
  }
});

/** Whether a block, such as `types` or `map`, contains arbitrary entries instead of directives. */
const isTable = (name: string): boolean => ['types', 'map', 'geo', 'split_clients', 'charset_map'].includes(name);

export interface NginxParseHooks {
  /** Validates a directive after it is read and before its block is parsed. */
  check(directive: NginxDirective, within: string, hasBlock: boolean): void;
  /** Returns the directives that an `include` expands to. */
  include(directive: NginxDirective, within: string): readonly NginxDirective[];
}

/** A directive must end with `;` or `{`, a block with `}`, and the file outside any block. */
function findTerminatorProblem({ sort }: Token, hasWords: boolean, isOutermost: boolean): string | undefined {
  if (sort === 'end' && hasWords) return 'unexpected end of file, expecting ";" or "}"';
  if (sort === 'end') return isOutermost ? undefined : 'unexpected end of file, expecting "}"';
  if (sort === '}') return hasWords || isOutermost ? 'unexpected "}"' : undefined;
  return hasWords ? undefined : `unexpected "${sort}"`;
}

/** Parses a file. `within` names the enclosing block. */
export function parseNginxConfig(
  text: string,
  file: string,
  within: string,
  { check, include }: NginxParseHooks,
): NginxDirective[] {
  const tokens = readTokens(text, file);
  let position = 0;

  function next(): Token {
    const token = tokens[position++];
    if (token instanceof NginxConfigurationError) throw token;
    return token as Token;
  }

  /** Reads the words of one directive, and the token that ends them. */
  function readWords(): { words: string[]; startLine: number; last: Token } {
    const words: string[] = [];
    let last = next();
    const startLine = last.line;
    for (; last.sort === 'word'; last = next()) words.push(last.text);
    return { words, startLine, last };
  }

  function block(name: string, isOutermost: boolean): NginxDirective[] {
    const found: NginxDirective[] = [];
    for (;;) {
      const { words, startLine, last } = readWords();
      const problem = findTerminatorProblem(last, words.length > 0, isOutermost);
      if (problem) throw new NginxConfigurationError(problem, { file, line: last.line });
      const [head, ...args] = words;
      if (head === undefined) return found;

      const directive: NginxDirective = { name: head, args, file, line: isTable(name) ? startLine : last.line };
      if (!isTable(name)) check(directive, name, last.sort === '{');
      if (last.sort === '{') found.push({ ...directive, block: block(head, false) });
      else if (head === 'include' && args.length === 1) found.push(...include(directive, name));
      else found.push(directive);
    }
  }
  return block(within, true);
}

interface NginxStatement {
  words: readonly string[];
  /** The words that open each enclosing block, joined with spaces. */
  blocks: readonly string[];
  ending: Exclude<Token['sort'], 'word'>;
}

/** Lists the directives as the server reads them, but also of an invalid file, which a grader must still compare. */
export function listNginxStatements(text: string): NginxStatement[] {
  const statements: NginxStatement[] = [];
  let blocks: string[] = [];
  let words: string[] = [];
  for (const token of readTokens(text, '')) {
    if (token instanceof NginxConfigurationError) break;
    if (token.sort === 'word') {
      words.push(token.text);
      continue;
    }
    if (words.length > 0) statements.push({ words, blocks, ending: token.sort });
    // After a quoted word, the parenthesis that closes a condition is a word of its own.
    if (token.sort === '{') blocks = [...blocks, words.join(' ').replace(/ \)$/, ')')];
    if (token.sort === '}') blocks = blocks.slice(0, -1);
    words = [];
  }
  return statements;
}
