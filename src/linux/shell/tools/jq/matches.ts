// Regular expressions in jq: match, test, split.
import { getOwn } from '#lib/json.ts';
import { characterCount } from '../../bytes.ts';
import { type CompiledRegex, compilePerlRegex, isPatternError } from '../../regexp/index.ts';
import type { JqEvaluator } from './evaluator.ts';
import type { JqOutputs } from './items.ts';
import { formatTruncatedJson } from './json.ts';
import type { JqNativeFunction } from './native.ts';
import type { JqClosure } from './scope.ts';
import { JqError, type JqValue, typeOf } from './values.ts';

/** Maps the error messages of `grep -P` to those of Oniguruma, jq's regex library. */
const onigurumaMessages: Readonly<Record<string, string>> = {
  'missing closing parenthesis': 'end pattern with unmatched parenthesis',
  'missing terminating ] for character class': 'premature end of char-class',
  'quantifier does not follow a repeatable item': 'target of repeat operator is not specified',
};

function compileRegex(
  source: JqValue,
  flags: JqValue,
): { pattern: CompiledRegex; isGlobal: boolean; skipsEmpty: boolean } {
  if (typeof source !== 'string')
    throw new JqError(`${typeOf(source)} (${formatTruncatedJson(source)}) cannot be matched, as it is not a string`);
  if (flags !== null && typeof flags !== 'string')
    throw new JqError(`${typeOf(flags)} (${formatTruncatedJson(flags)}) is not a string`);
  const letters = flags ?? '';
  if (/[^gimnpslx]/.test(letters)) throw new JqError(`${letters} is not a valid modifier string`);
  try {
    const bare = letters.includes('x')
      ? source.replace(/\\.|\s+|#.*/g, (part) => (part.startsWith('\\') ? part : ''))
      : source;
    const marks = /[sp]/.test(letters) ? '(?s)' : '';
    return {
      pattern: compilePerlRegex(marks + bare, { ignoreCase: letters.includes('i'), multiline: true }),
      isGlobal: letters.includes('g'),
      skipsEmpty: letters.includes('n'),
    };
  } catch (error) {
    if (isPatternError(error))
      throw new JqError(`Regex failure: ${getOwn(onigurumaMessages, error.message) ?? error.message}`);
    throw error;
  }
}

/** Yields jq match objects. Offsets and lengths count characters, not bytes. */
function* matches(text: JqValue, source: JqValue, flags: JqValue): Generator<JqValue, void, undefined> {
  if (typeof text !== 'string')
    throw new JqError(`${typeOf(text)} (${formatTruncatedJson(text)}) cannot be matched, as it is not a string`);
  const { pattern, isGlobal, skipsEmpty } = compileRegex(source, flags);
  const names = new Map([...pattern.names].map(([name, number]) => [number, name]));
  for (const { index, end, groups } of pattern.all(text)) {
    if (skipsEmpty && end === index) continue;
    const captures = groups.slice(1).map((group, i): JqValue => {
      const offset = group === undefined ? -1 : characterCount(text.slice(0, text.indexOf(group, index)));
      return new Map<string, JqValue>([
        ['offset', offset],
        ['length', group === undefined ? 0 : characterCount(group)],
        ['string', group ?? null],
        ['name', names.get(i + 1) ?? null],
      ]);
    });
    yield new Map<string, JqValue>([
      ['offset', characterCount(text.slice(0, index))],
      ['length', characterCount(text.slice(index, end))],
      ['string', text.slice(index, end)],
      ['captures', captures],
    ]);
    if (!isGlobal) return;
  }
}

const withPattern = (run: (text: JqValue, source: JqValue, flags: JqValue) => Iterable<JqValue>): JqNativeFunction =>
  function* (jq: JqEvaluator, item, source, flags): JqOutputs {
    const values = ({ node, scope }: JqClosure): Iterable<JqValue> => jq.values(node, item, scope);
    for (const flag of values(flags))
      for (const one of values(source))
        for (const value of run(item.value, one, flag)) yield { value, path: undefined };
  };

export const matchFunctions: Readonly<Record<string, JqNativeFunction>> = {
  'match/2': withPattern(matches),
  'test/2': withPattern((text, source, flags) => {
    const [first] = matches(text, source, flags);
    return [first !== undefined];
  }),
  'split/2': withPattern((text, source, flags) => {
    if (typeof text !== 'string')
      throw new JqError(`${typeOf(text)} (${formatTruncatedJson(text)}) cannot be matched, as it is not a string`);
    const out: string[] = [];
    let from = 0;
    const all = [...text];
    for (const match of matches(text, source, `g${flags ?? ''}`)) {
      const { offset, length } = Object.fromEntries(match as ReadonlyMap<string, JqValue>) as {
        offset: number;
        length: number;
      };
      out.push(all.slice(from, offset).join(''));
      from = offset + length;
    }
    return [[...out, all.slice(from).join('')]];
  }),
};
