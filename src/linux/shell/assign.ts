// Shell assignments to variables, array elements, indexed arrays and associative arrays.
import { type Assignment, type AssignmentPrefix, parse, type Redirection, type Word } from 'unbash';
import { singleQuoted } from '#lib/formats/stringFormat.ts';
import { evaluateArithmetic } from './arithmetic.ts';
import { arithmeticVariablesOf, expandToString, expandWord } from './expand.ts';
import { allocationError, maxShellStringLength } from './flow.ts';
import { quoteForTrace } from './quote.ts';
import type { ShellProgram } from './tasks.ts';
import type { ExpandedAssignment, Shell } from './types.ts';

/** Parses a `[key]=value` element of an array literal. */
function parseKeyedElement(text: string): { key: string; value: Word | undefined } | undefined {
  const [, key, assigned] = /^\[((?:[^\]"']|"[^"]*"|'[^']*')+)\]=([\s\S]*)$/.exec(text) ?? [];
  if (key === undefined) return undefined;
  const command = parse(`x ${assigned}`).commands[0]?.command;
  const value =
    command?.type === 'Command' ? command.suffix.find((part): part is Word => part.type === 'Word') : undefined;
  return { key: key.replace(/^["']|["']$/g, ''), value };
}

type Element = { key: string; value: string } | { value: string };

/** Larger arrays fail with an out-of-memory error. */
const maxElements = 2_000_000;
const elementSize = 64;

function* elementsOf(shell: Shell, words: readonly Word[]): ShellProgram<Element[]> {
  const out: Element[] = [];
  for (const word of words) {
    const found = parseKeyedElement(word.text);
    if (found) out.push({ key: found.key, value: found.value ? yield* expandToString(shell, found.value) : '' });
    else for (const value of yield* expandWord(shell, word)) out.push({ value });
    if (out.length > maxElements) throw allocationError(out.length * elementSize);
  }
  return out;
}

function assignArray(shell: Shell, name: string, elements: readonly Element[], append: boolean): void {
  const { variables } = shell;
  const old = variables.find(name)?.value;
  if (old instanceof Map) {
    const map = append ? old : new Map<string, string>();
    for (const element of elements) if ('key' in element) map.set(element.key, element.value);
    variables.set(name, map);
    return;
  }
  const existing = typeof old === 'string' ? [old] : (old ?? []);
  const list: string[] = append ? [...existing] : [];
  for (const element of elements) {
    if ('key' in element) list[Number(evaluateArithmetic(element.key, arithmeticVariablesOf(shell)))] = element.value;
    else list.push(element.value);
  }
  variables.set(name, list);
}

/** `declares` is true if the assignment is an argument of `export` or a similar builtin. */
export function* expandAssignment(
  shell: Shell,
  assignment: Assignment,
  declares = false,
): ShellProgram<ExpandedAssignment> {
  const { name, value, append = false, index } = assignment;
  const { variables } = shell;
  if (value.type === 'ArrayValue') {
    const elements = yield* elementsOf(shell, value.elements);
    return {
      name,
      get shown() {
        return declares
          ? `${name}=(${elements.map((one) => `${'key' in one ? `[${singleQuoted(one.key)}]=` : ''}${singleQuoted(one.value)}`).join(' ')})`
          : assignment.text;
      },
      apply: () => assignArray(shell, name, elements, append),
    };
  }
  const text = yield* expandToString(shell, value);
  if (index) {
    const key = yield* expandToString(shell, index);
    return {
      name,
      shown: `${name}[${key}]=${quoteForTrace(text)}`,
      apply: () =>
        variables.setElement(name, key, () => Number(evaluateArithmetic(key, arithmeticVariablesOf(shell))), text),
    };
  }
  return {
    name,
    get shown() {
      return `${name}${append ? '+' : ''}=${text === '' ? '' : quoteForTrace(text)}`;
    },
    word: `${name}${append ? '+' : ''}=${text}`,
    apply: () => assignScalar(shell, name, text, append),
  };
}

/** Assigns a scalar. For an integer variable, the text is evaluated as arithmetic. */
function assignScalar(shell: Shell, name: string, text: string, append: boolean): void {
  const { variables } = shell;
  const isInteger = variables.find(name)?.integer === true;
  const value = isInteger ? String(evaluateArithmetic(text, arithmeticVariablesOf(shell))) : text;
  if (name === 'SECONDS') {
    // SECONDS is stored as the instant from which it counts.
    variables.set(name, String(shell.machine.now() - (Number.parseInt(text, 10) || 0) * 1000));
    return;
  }
  const before = append ? (variables.get(name) ?? '') : '';
  if (before.length + value.length >= maxShellStringLength) throw allocationError(before.length + value.length);
  variables.set(name, isInteger && append ? String(BigInt(before || 0) + BigInt(value)) : before + value);
}

/**
 * Parses an assignment produced by an expansion, as in `export "$line"`. Returns undefined if the word is not an
 * assignment.
 */
export function parseAssignmentWord(shell: Shell, word: string): ExpandedAssignment | undefined {
  const found = /^([A-Za-z_]\w*)(?:\[([^\]]*)\])?(\+?)=([\s\S]*)$/.exec(word);
  if (!found) return undefined;
  const [, name = '', index, plus, text = ''] = found;
  if (index !== undefined)
    return {
      name,
      shown: word,
      word,
      apply: () =>
        shell.variables.setElement(
          name,
          index,
          () => Number(evaluateArithmetic(index, arithmeticVariablesOf(shell))),
          text,
        ),
    };
  return {
    name,
    shown: `${name}${plus}=${text === '' ? '' : quoteForTrace(text)}`,
    word,
    apply: () => assignScalar(shell, name, text, plus === '+'),
  };
}

/**
 * Expands the assignments before a command, in order. With `traceAssignment` (no command follows), each is traced and
 * applied immediately, so later ones see earlier ones.
 */
export function* expandPrefixAssignments(
  shell: Shell,
  prefix: readonly (AssignmentPrefix | Redirection)[],
  traceAssignment?: (change: ExpandedAssignment) => ShellProgram<void>,
): ShellProgram<ExpandedAssignment[]> {
  const changes: ExpandedAssignment[] = [];
  for (const part of prefix) {
    if (part.type !== 'Assignment') continue;
    const change = yield* expandAssignment(shell, part);
    if (traceAssignment) {
      yield* traceAssignment(change);
      change.apply();
    }
    changes.push(change);
  }
  return changes;
}
