// Sprig's regular expression functions.
import { errorMessage, tryOr } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { goFunction } from '#lib/go/goFunctions.ts';
import { type GoRegexp, goRegexp } from '#lib/go/goRegexp.ts';
import { type GoFunction, goStringSlice } from '#lib/go/goValues.ts';
import { escapeRegExp } from '#lib/strings.ts';

const quotePattern = (pattern: string): string => (pattern.includes('`') ? goQuote(pattern) : `\`${pattern}\``);

/** Compiles a pattern. On failure, throws with the message of Go's regexp.MustCompile. */
function mustCompile(pattern: string): GoRegexp {
  try {
    return goRegexp(pattern);
  } catch (error) {
    throw new Error(`regexp: Compile(${quotePattern(pattern)}): ${errorMessage(error)}`);
  }
}

/** Creates a function and its `must` variant, which differ only in the error message for an invalid pattern. */
const withMustVariant = (
  name: string,
  takes: string,
  call: (regexp: GoRegexp, ...args: never[]) => unknown,
): Readonly<Record<string, GoFunction>> => ({
  [name]: goFunction(takes, (pattern, ...args) => call(mustCompile(pattern), ...(args as never[]))),
  [`must${name.charAt(0).toUpperCase()}${name.slice(1)}`]: goFunction(takes, (pattern, ...args) =>
    call(goRegexp(pattern), ...(args as never[])),
  ),
});

export const regexpFunctions: Readonly<Record<string, GoFunction>> = {
  ...withMustVariant('regexMatch', 'string string', (regexp, text: string) => regexp.test(text)),
  regexMatch: goFunction('string string', (pattern, text) => tryOr(() => goRegexp(pattern).test(text), false)),
  ...withMustVariant('regexFind', 'string string', (regexp, text: string) => regexp.findAll(text, 1)[0] ?? ''),
  ...withMustVariant('regexFindAll', 'string string int', (regexp, text: string, limit: number) =>
    goStringSlice(regexp.findAll(text, limit)),
  ),
  ...withMustVariant('regexReplaceAll', 'string string string', (regexp, text: string, by: string) =>
    regexp.replaceAll(text, by),
  ),
  ...withMustVariant('regexReplaceAllLiteral', 'string string string', (regexp, text: string, by: string) =>
    regexp.replaceAll(text, by.replaceAll('$', '$$$$')),
  ),
  ...withMustVariant('regexSplit', 'string string int', (regexp, text: string, limit: number) =>
    goStringSlice(regexp.split(text, limit)),
  ),
  regexQuoteMeta: goFunction('string', escapeRegExp),
};
