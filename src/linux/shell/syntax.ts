// Produces bash's syntax error messages, and determines which complete statements on earlier lines still run.
import { type ParsedScript, parse, type Statement } from 'unbash';
import { lineAt } from './frames.ts';

export interface ShellSyntaxProblem {
  /** The statements on the lines before the error. */
  before: readonly Statement[];
  line: number;
  problem: string;
  /** The source line printed after the message, if any. */
  shown?: string | undefined;
  status: number;
}

const closingTokenPattern = /(?:^|[\s;&|(])(fi|done|esac|then|else|elif|do|\}|\))\s*;?\s*$/;

/**
 * The token that bash reports. unbash gives the position where it expected a token, whereas bash names the token found
 * there.
 */
function findUnexpectedToken(text: string, { message, pos }: { message: string; pos: number }): string | undefined {
  // A keyword was missing before the token that closed the command.
  if (message === "expected 'then'" || message === "expected 'do'") {
    const last = closingTokenPattern.exec(text.slice(0, pos))?.[1];
    if (last !== undefined && last !== 'then' && last !== 'do') return last;
  }

  const before = text.slice(0, pos);
  // A word in the position of `then` or `do`: after `]]` or `))`, or after a loop's word list.
  const early = /^expected '(?:then|do)'$/.test(message)
    ? /(?:\]\]|\)\)|\bfor\s+\w+(?:\s+in\b[^;\n]*)?[;\n])\s*([^\s;&|<>()]+)\s+$/.exec(before)?.[1]
    : undefined;

  // `echo (a)` starts like a function definition.
  const argument =
    message === "unexpected token ')'"
      ? /(?:^|[;&|\n]|\b(?:then|do|else)\s)\s*[^\s()]+\s*\(\s*([^\s()]+)[^()]*$/.exec(before)?.[1]
      : undefined;
  if (early ?? argument) return early ?? argument;

  // For empty braces or parentheses, the closing delimiter is the unexpected token.
  const rest = text.slice(/^expected command in/.test(message) ? pos + 1 : pos).replace(/^[ \t]+/, '');
  const next = /^(?:;;&?|;&|&&|\|\|?|[;&<>()]|\n|[^\s;&|<>()]+)/.exec(rest)?.[0];
  if (next !== undefined) return next === '\n' ? 'newline' : next;
  if (message === 'expected redirect target') return 'newline';
  if (message === "expected 'do'") return /;\s*([^\s;]+)[^;]*$/.exec(text)?.[1];

  return message.startsWith("expected '") && !message.includes('to close')
    ? closingTokenPattern.exec(text)?.[1]
    : undefined;
}

/** bash's message for an invalid `[[ ]]` expression, naming the missing operand or operator. */
function describeConditionError(text: string, { message, pos }: { message: string; pos: number }): string {
  const words = text
    .slice(text.lastIndexOf('[[', pos) + 2, pos)
    .trim()
    .split(/\s+/);
  if (message.includes('unary')) return "unexpected argument `]]' to conditional unary operator";
  if (message.startsWith('unexpected token') && words.length === 1) return 'conditional binary operator expected';
  if (words.at(-1) === ']]' && /^(?:[=!]=|=~?|-(?:eq|ne|[lg][te]|nt|ot|ef)|[<>])$/.test(words.at(-2) ?? ''))
    return "unexpected argument `]]' to conditional binary operator";
  const next = message.startsWith('expected') ? /^\s*(;|&&?|\|\|?)/.exec(text.slice(pos))?.[1] : undefined;
  return `syntax error in conditional expression${next ? `: unexpected token \`${next}'` : ''}`;
}

const closingDelimiters: readonly (readonly [RegExp, string])[] = [
  [/single quote|ANSI/, "'"],
  [/double quote|locale/, '"'],
  [/backtick|backquote/, '`'],
  [/parameter|brace expansion/, '}'],
  [/substitution|arithmetic|glob|array|test/, ')'],
];

/** Returns the first syntax error, or undefined if there is none. */
export function findSyntaxError(text: string, script: ParsedScript = parse(text)): ShellSyntaxProblem | undefined {
  const [error] = script.errors ?? [];
  if (!error) return undefined;

  const good = script.commands.filter(({ pos, end, command }) => end > pos && end <= error.pos && command.end > 0);
  // bash parses a whole line before running any of it.
  const rest = text.slice(good.at(-1)?.end ?? 0);
  const begin = text.length - rest.replace(/^[\s;]+/, '').length;
  const before = good.filter(({ end }) => lineAt(text, end) < lineAt(text, begin));
  const line = lineAt(text, error.pos);
  if (
    /^\[\[|conditional|'\]\]'/.test(error.message) ||
    (script.errors ?? []).some(({ message }) => message.includes("']]'"))
  )
    return { before, line, problem: describeConditionError(text, error), status: 0 };

  if (error.message.startsWith('unterminated')) {
    const mark = closingDelimiters.find(([what]) => what.test(error.message))?.[1] ?? ')';
    return {
      before,
      line: /command sub/.test(error.message) ? lineAt(text.trimEnd(), text.length) + 1 : line,
      problem: `unexpected EOF while looking for matching \`${mark}'`,
      status: 2,
    };
  }

  const word = findUnexpectedToken(text, error);
  if (word === undefined)
    return {
      before,
      line: lineAt(text, text.length) + (text.endsWith('\n') ? 0 : 1),
      problem: 'syntax error: unexpected end of file',
      status: 2,
    };

  return {
    before,
    line,
    problem: `syntax error near unexpected token \`${word}'`,
    shown: text.split('\n')[line - 1],
    status: 2,
  };
}

/** Whether the text is an incomplete command, so that more lines must be read before it runs. */
export function isIncompleteCommand(text: string): boolean {
  if (/(^|[^\\])(\\\\)*\\$/.test(text)) return true;
  const script = parse(`${text}\n`);
  // A group that is still empty can get its command on the next line.
  const errors = (script.errors ?? []).filter(({ message }) => !message.startsWith('expected command in'));
  const [first] = errors;
  if (!first) return findUnterminatedHereDoc(script) !== undefined;

  // Further lines can correct only an error at the end of the input, which follows the line break.
  return first.pos > text.length || errors.some(({ message }) => message.startsWith('unterminated'));
}

/** Finds a here-document whose closing delimiter is missing. */
export function findUnterminatedHereDoc(node: unknown): { pos: number; delimiter: string } | undefined {
  if (typeof node !== 'object' || node === null) return undefined;
  const {
    type,
    closing: end,
    pos,
    delimiter,
  } = node as { type?: string; closing?: unknown; pos: number; delimiter?: { value: string } };
  if (type === 'HereDoc' && end === undefined) return { pos, delimiter: delimiter?.value ?? '' };
  for (const [key, value] of Object.entries(node)) {
    const found = key !== 'parts' && typeof value === 'object' ? findUnterminatedHereDoc(value) : undefined;
    if (found) return found;
  }
  return undefined;
}
