// Word expansion: parameters, command substitution, arithmetic and quotes, followed by field splitting and pathname
// expansion.

import {
  type CompoundList,
  type HereDocBody,
  type ParameterDefaultOperation,
  type ParameterExpansionPart,
  type ParsedScript,
  parse,
  type Word,
  type WordPart,
} from 'unbash';
import { singleQuoted } from '#lib/formats/stringFormat.ts';
import { escapeRegExp } from '#lib/strings.ts';
import { type ArithmeticVariables, evaluateArithmetic } from './arithmetic.ts';
import { bracesOf } from './braceExpansion.ts';
import { characterCount } from './bytes.ts';
import { expandEscapes } from './escapes.ts';
import { expandFieldGlob, splitFields, type WordSegment } from './fields.ts';
import { allocationError, ExpansionError, maxShellStringLength } from './flow.ts';
import { FileError } from './machine.ts';
import { isShellOptionOn } from './options.ts';
import { quotePattern, removeMatchingAffix, replaceGlobMatches } from './patterns.ts';
import { quote } from './quote.ts';
import type { ShellProgram } from './tasks.ts';
import type { Shell } from './types.ts';
import { declareFlagsOf } from './variables.ts';
import { expandAssignmentTilde, expandTilde, literalPieces, multiFieldPiece, plain, quoted } from './wordSegments.ts';

/** Exposes the shell's variables to arithmetic expressions. */
export const arithmeticVariablesOf = (shell: Shell): ArithmeticVariables => ({
  get: (name, index) => (index === undefined ? shell.parameter(name) : getArrayElement(shell, name, index)),
  set: (name, value, index) => {
    if (index === undefined) shell.variables.set(name, value);
    else shell.variables.setElement(name, index, () => Number(index), value);
  },
});

/** `${name[index]}` */
export function getArrayElement(shell: Shell, name: string, index: string): string | undefined {
  const value = shell.variables.find(name)?.value;
  if (value instanceof Map) return value.get(index);
  const list = shell.list(name) ?? (Array.isArray(value) ? value : value === undefined ? [] : [value]);
  const at = Number(evaluateArithmetic(index, arithmeticVariablesOf(shell)));
  if (at < -list.length) shell.standard.err.push(shell.formatError(`${name}: bad array subscript`));
  return list.at(at);
}

/** Evaluates an arithmetic expression after expanding its parameters and substitutions. */
export function* expandArithmetic(shell: Shell, text: string): ShellProgram<bigint> {
  return evaluateArithmetic(
    text.includes('$') || text.includes('`') ? yield* expandText(shell, text) : text,
    arithmeticVariablesOf(shell),
  );
}

/** Expands only parameters, substitutions and arithmetic, as in a here-document. */
export function* expandText(shell: Shell, text: string): ShellProgram<string> {
  const script = parse(`x <<'E' <<E2\nE\n${text}\nE2\n`);
  const redirects = script.commands[0]?.command.type === 'Command' ? script.commands[0].command.redirects : [];
  const document = redirects.find((redirect) => redirect.type === 'HereDoc' && !redirect.delimiter?.quoted);
  if (document?.type !== 'HereDoc') return text;
  return (yield* expandHereDocument(shell, document.body)).slice(0, -1);
}

/** One pass, so that an escaped backslash does not go on to join two lines. */
const unescapeHereDocument = (text: string): string => text.replace(/\\(?:([$`\\])|\n)/g, '$1');

export function* expandHereDocument(shell: Shell, body: HereDocBody): ShellProgram<string> {
  if (!body.parts) return unescapeHereDocument(body.text);
  let out = '';
  for (const part of body.parts) {
    if (part.type === 'Literal') out += unescapeHereDocument(part.text);
    else out += (yield* piecesOf(shell, part, true)).map(({ text }) => text).join('');
  }
  return out;
}

// ── parameters ──

const isAllElementsIndex = (index: Word | undefined): boolean => index?.value === '@' || index?.value === '*';

function listOf(shell: Shell, name: string): string[] {
  if (name === '@' || name === '*') return shell.args.slice();
  const value = shell.variables.find(name)?.value;
  const own = shell.list(name);
  if (own) return [...own];
  if (value instanceof Map) return [...value.values()];
  return Array.isArray(value) ? value.filter((one) => one !== undefined) : value === undefined ? [] : [value];
}

function keysOf(shell: Shell, name: string): string[] {
  const value = shell.variables.find(name)?.value;
  if (value instanceof Map) return [...value.keys()];
  return Array.isArray(value) ? Object.keys(value) : value === undefined ? [] : ['0'];
}

function* parameterText(shell: Shell, part: ParameterExpansionPart): ShellProgram<string | undefined> {
  const { parameter, index } = part;
  if (!index) return shell.parameter(parameter);
  return getArrayElement(shell, parameter, yield* expandToString(shell, index));
}

/** Selects the elements of `${name[@]:offset:length}` from `list`. */
function* sliceElements(
  shell: Shell,
  parameter: string,
  list: readonly string[],
  operation: Extract<ParameterOperation, { type: 'Slice' }>,
): ShellProgram<string[]> {
  const from = Number(yield* expandArithmetic(shell, yield* expandToString(shell, operation.offset)));
  const length =
    operation.length && Number(yield* expandArithmetic(shell, yield* expandToString(shell, operation.length)));
  const whole = parameter === '@' || parameter === '*' ? [shell.name, ...list] : list;
  const value = shell.variables.find(parameter)?.value;
  const places = Array.isArray(value)
    ? value.flatMap((one, i) => (one === undefined ? [] : [i]))
    : whole.map((_, i) => i);
  const first = from < 0 ? (places.at(-1) ?? -1) + 1 + from : from;

  // Arrays can be sparse, so the offset refers to indexes and not to positions.
  const start = places.filter((place) => place < first).length;
  return first < 0 ? [] : whole.slice(start, length === undefined ? undefined : start + length);
}

function* parameterPieces(shell: Shell, part: ParameterExpansionPart, inQuotes: boolean): ShellProgram<WordSegment[]> {
  const { parameter, index, prefix, operation } = part;
  const piece = (text: string): WordSegment => ({ text, quoted: inQuotes, split: !inQuotes });
  const all = isAllElementsIndex(index) || parameter === '@' || parameter === '*';
  if (operation?.type === 'Unknown') throw new ExpansionError(`${part.text}: bad substitution`, 1);
  if (
    prefix === '#' &&
    shell.options.has('nounset') &&
    !/^\W$/.test(parameter) &&
    listOf(shell, parameter).length === 0
  )
    throw new ExpansionError(`${parameter}: unbound variable`, 1);

  if (prefix === '#')
    return [
      piece(String(all ? listOf(shell, parameter).length : characterCount((yield* parameterText(shell, part)) ?? ''))),
    ];

  if (prefix === '!' && isAllElementsIndex(index))
    return [multiFieldPiece(shell, keysOf(shell, parameter), index?.value === '*', inQuotes)];
  if (prefix === '!' && operation?.type === 'Names') {
    const names = shell.variables.names().filter((name) => name.startsWith(parameter));
    return [multiFieldPiece(shell, names, operation.operator === '*', inQuotes)];
  }

  if (all) {
    const star = parameter === '*' || index?.value === '*';
    const list = listOf(shell, parameter);
    if (!operation) return [multiFieldPiece(shell, list, star, inQuotes)];
    if (operation.type === 'Slice')
      return [multiFieldPiece(shell, yield* sliceElements(shell, parameter, list, operation), star, inQuotes)];
    if (operation.type !== 'Default') {
      const changed: string[] = [];
      for (const value of list) changed.push(yield* applyParameterOperation(shell, value, operation));
      return [multiFieldPiece(shell, changed, star, inQuotes)];
    }
  }

  return yield* scalarPieces(shell, part, all, inQuotes);
}

/** Implements `${name@A}`. */
function formatAssignment(name: string, value: string | undefined, flags: string): string {
  if (value === undefined) return '';
  return `${flags ? `declare -${flags} ` : ''}${name}=${singleQuoted(value)}`;
}

/** Implements `-`, `+`, `?` and `=`, with or without a colon. Returns a string if the result is a single value. */
function* applyDefault(
  shell: Shell,
  parameter: string,
  value: string | undefined,
  { operator, operand }: ParameterDefaultOperation,
  inQuotes: boolean,
): ShellProgram<string | WordSegment[]> {
  const isEmpty = value === undefined || (operator.startsWith(':') && value === '');
  const sort = operator.at(-1);
  if (sort === '+') return isEmpty ? '' : yield* wordPieces(shell, operand, inQuotes);
  if (!isEmpty) return value;
  if (sort !== '?' && sort !== '=') return yield* wordPieces(shell, operand, inQuotes);

  const text = yield* expandToString(shell, operand);
  if (sort === '?') {
    const standard = operator === '?' ? 'parameter not set' : 'parameter null or not set';
    throw new ExpansionError(`${parameter}: ${text || standard}`);
  }
  shell.variables.set(parameter, text);
  return text;
}

/** Expands a parameter as a single value. With `all`, that value is the elements joined by spaces. */
function* scalarPieces(
  shell: Shell,
  part: ParameterExpansionPart,
  all: boolean,
  inQuotes: boolean,
): ShellProgram<WordSegment[]> {
  const { parameter, index, prefix, operation } = part;
  const piece = (text: string): WordSegment => ({ text, quoted: inQuotes, split: !inQuotes });
  let value = all ? listOf(shell, parameter).join(' ') || undefined : yield* parameterText(shell, part);
  if (prefix === '!') value = value === undefined ? undefined : shell.parameter(value);
  if (!operation) {
    if (value === undefined && !all && shell.options.has('nounset'))
      throw new ExpansionError(`${parameter}${index ? `[${index.text}]` : ''}: unbound variable`);
    return [piece(value ?? '')];
  }

  if (operation.type === 'Transform') {
    const marks = declareFlagsOf(shell.variables.find(parameter) ?? { value });
    const operator = yield* expandToString(shell, operation.operand);
    if (operator === 'a') return [piece(marks)];
    if (operator === 'A') return [piece(formatAssignment(parameter, value, marks))];
  }

  if (operation.type !== 'Default') return [piece(yield* applyParameterOperation(shell, value ?? '', operation))];
  const result = yield* applyDefault(shell, parameter, value, operation, inQuotes);
  return typeof result === 'string' ? [piece(result)] : result;
}

type ParameterOperation = Exclude<NonNullable<ParameterExpansionPart['operation']>, { type: 'Default' }>;

/** Implements `${name@operator}`. */
function* transformValue(shell: Shell, value: string, operator: string): ShellProgram<string> {
  if (operator === 'Q') return /[\x00-\x1f\x7f]/.test(value) ? quote(value) : singleQuoted(value);
  if (operator === 'u') return value.slice(0, 1).toUpperCase() + value.slice(1);
  if (operator === 'U') return value.toUpperCase();
  if (operator === 'L') return value.toLowerCase();
  if (operator === 'E') return expandEscapes(value).text;
  return operator === 'P' ? yield* expandText(shell, value) : value;
}

function* applyParameterOperation(shell: Shell, value: string, operation: ParameterOperation): ShellProgram<string> {
  switch (operation.type) {
    case 'Remove':
      return removeMatchingAffix(value, operation.operator, yield* expandToPattern(shell, operation.operand));
    case 'Replace':
      return replaceGlobMatches(
        value,
        operation.operator,
        yield* expandToPattern(shell, operation.pattern),
        yield* replacementOf(shell, operation.replacement),
        shell.options.has('nocasematch'),
      );
    case 'Slice': {
      const from = Number(yield* expandArithmetic(shell, yield* expandToString(shell, operation.offset)));
      const length = operation.length
        ? Number(yield* expandArithmetic(shell, yield* expandToString(shell, operation.length)))
        : undefined;
      const start = from < 0 ? Math.max(value.length + from, 0) : from;
      if (length === undefined) return value.slice(start);
      return value.slice(start, length < 0 ? value.length + length : start + length);
    }
    case 'CaseModification': {
      const change = (text: string): string =>
        operation.operator.startsWith('^') ? text.toUpperCase() : text.toLowerCase();
      return operation.operator.length === 2 ? change(value) : change(value.slice(0, 1)) + value.slice(1);
    }
    case 'Transform':
      return yield* transformValue(shell, value, yield* expandToString(shell, operation.operand));
    default:
      throw new ExpansionError('bad substitution', 1);
  }
}

/** Builds the replacement for a pattern match. An unquoted `&` expands to the matched text. */
function* replacementOf(shell: Shell, word: Word): ShellProgram<(match: string) => string> {
  const pieces = expandTilde(shell, yield* wordPieces(shell, word));
  const isPlain = !isShellOptionOn(shell, 'patsub_replacement');
  return (match) =>
    pieces
      .map(({ text, quoted: isQuoted }) =>
        isQuoted || isPlain ? text : text.replace(/\\([\\&])|&/g, (_, char: string | undefined) => char ?? match),
      )
      .join('');
}

// ── parts ──

function* runCommandSubstitution(
  shell: Shell,
  script: ParsedScript | CompoundList | undefined,
  source: string,
): ShellProgram<string> {
  if (!script) return '';
  const only = script.commands.length === 1 ? script.commands[0]?.command : undefined;
  // `$(<file)` expands to the file's contents.
  const read = only?.type === 'Command' && !only.name && only.prefix.length === 1 ? only.prefix[0] : undefined;
  if (read?.type === 'Redirect' && read.operator === '<' && read.target)
    return yield* fileText(shell, yield* expandToString(shell, read.target));
  return (yield* shell.capture(script as ParsedScript, source)).replace(/[\n\0]+$/, '').replaceAll('\0', '');
}

// biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
function* fileText(shell: Shell, path: string): ShellProgram<string> {
  try {
    shell.substituted = 0;
    return shell.readFile(path).replace(/\n+$/, '');
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    shell.standard.err.push(shell.formatError(`${path}: ${error.message}`, 'open'));
    shell.substituted = 1;
    return '';
  }
}

/** Strips the delimiters from `$(( x ))` or `$[ x ]`. */
const stripArithmeticDelimiters = (text: string): string =>
  text.startsWith('$[') ? text.slice(2, -1) : text.slice(3, -2);

function* piecesOf(shell: Shell, part: WordPart, inQuotes: boolean): ShellProgram<WordSegment[]> {
  const piece = (text: string): WordSegment => ({ text, quoted: inQuotes, split: !inQuotes });
  switch (part.type) {
    case 'Literal':
      // `value` has the backslashes removed, but escaped characters must not act as pattern characters.
      if (inQuotes) return [quoted(part.value)];
      return part.text.includes('\\') ? literalPieces(part.text) : [plain(part.value)];
    case 'SingleQuoted':
    case 'AnsiCQuoted':
      return [quoted(part.value)];
    case 'DoubleQuoted':
    case 'LocaleString': {
      const pieces: WordSegment[] = [];
      for (const child of part.parts) pieces.push(...(yield* piecesOf(shell, child, true)));
      // `"$@"` expands to no words if there are no arguments. Any other quoted string is one word, even if empty.
      const isNothing = pieces.length > 0 && pieces.every(({ fields }) => fields?.length === 0);
      return isNothing ? [] : [quoted(''), ...pieces];
    }
    case 'SimpleExpansion': {
      const name = part.text.slice(1);
      if (name === '@' || name === '*') return [multiFieldPiece(shell, shell.args, name === '*', inQuotes)];
      const value = shell.parameter(name);
      if (value === undefined && shell.options.has('nounset') && !/^\W$/.test(name))
        throw new ExpansionError(`${name}: unbound variable`);
      return [piece(value ?? '')];
    }
    case 'ParameterExpansion':
      return yield* parameterPieces(shell, part, inQuotes);
    case 'CommandExpansion':
      return [piece(yield* runCommandSubstitution(shell, part.script, part.text))];
    case 'ArithmeticExpansion':
      return [piece(String(yield* expandArithmetic(shell, stripArithmeticDelimiters(part.text))))];
    case 'ProcessSubstitution':
      return [quoted(yield* shell.substitutions.place(shell, part))];
    case 'Glob':
      return part.kind === 'bracket' ? yield* expandDelimited(shell, '[', part.parts, ']') : [plain(part.text)];
    case 'ExtendedGlob':
      return part.parts ? yield* expandDelimited(shell, `${part.operator}(`, part.parts, ')') : [plain(part.text)];
    case 'BraceExpansion':
      return part.parts ? yield* expandDelimited(shell, '{', part.parts, '}') : [plain(part.text)];
  }
}

/** Expands the contents of pattern brackets, or of braces that are not a brace expansion, and keeps the delimiters. */
function* expandDelimited(
  shell: Shell,
  open: string,
  parts: readonly WordPart[],
  close: string,
): ShellProgram<WordSegment[]> {
  const pieces: WordSegment[] = [plain(open)];
  for (const part of parts) pieces.push(...(yield* piecesOf(shell, part, false)));
  return [...pieces, plain(close)];
}

function* wordPieces(shell: Shell, word: Word, inQuotes = false): ShellProgram<WordSegment[]> {
  if (!word.parts)
    return word.text.includes('\\') && !inQuotes
      ? literalPieces(word.text)
      : [inQuotes ? quoted(word.value) : plain(word.value)];
  const pieces: WordSegment[] = [];
  for (const part of word.parts) pieces.push(...(yield* piecesOf(shell, part, inQuotes)));
  return pieces;
}

const yieldThreshold = 1_000_000;

/** Expands a word to a single string without field splitting, as in an assignment. */
export function* expandToString(shell: Shell, word: Word): ShellProgram<string> {
  const pieces = expandTilde(shell, yield* wordPieces(shell, word));
  const length = pieces.reduce((sum, { text }) => sum + text.length, 0);
  if (length >= maxShellStringLength) throw allocationError(length);
  // Yield, so that Ctrl-C can interrupt a script that builds ever larger strings.
  if (length > yieldThreshold) yield { for: 'instant', at: shell.machine.now() };
  return pieces.map(({ text }) => text).join('');
}

/** Expands a word to a glob pattern, with the quoted parts backslash-escaped. */
export function* expandToPattern(shell: Shell, word: Word): ShellProgram<string> {
  const pieces = expandTilde(shell, yield* wordPieces(shell, word));
  return pieces.map((piece) => (piece.quoted ? quotePattern(piece.text) : piece.text)).join('');
}

/** Expands a word to a regular expression for `=~`, with the quoted parts escaped. */
export function* expandToRegex(shell: Shell, word: Word): ShellProgram<string> {
  const pieces = yield* wordPieces(shell, word);
  return pieces.map((piece) => (piece.quoted ? escapeRegExp(piece.text) : piece.text)).join('');
}

/** Fully expands a word into zero or more fields. */
export function* expandWord(shell: Shell, word: Word): ShellProgram<string[]> {
  if (!word.parts && !/[~\\*?[{]/.test(word.text)) return [word.value];
  const out: string[] = [];
  for (const one of bracesOf(word)) {
    const pieces = expandAssignmentTilde(shell, yield* wordPieces(shell, one));
    for (const field of splitFields(shell, pieces)) out.push(...expandFieldGlob(shell, field));
  }
  return out;
}
