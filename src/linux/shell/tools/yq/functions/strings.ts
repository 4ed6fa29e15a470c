// yq's functions on strings, including regular expressions.
import { errorMessage } from '#lib/errors.ts';
import { type GoRegexp, goRegexp } from '#lib/go/goRegexp.ts';
import { byteLength } from '../../../bytes.ts';
import { splitText } from '../arithmetic.ts';
import { YqError } from '../errors.ts';
import {
  createBoolean,
  createInteger,
  createMap,
  createNull,
  createScalar,
  createSequence,
  createString,
  formatPath,
  inPlaceOf,
  isNull,
  isNumber,
  resolveTag,
  typeOf,
  type YqNode,
} from '../nodes.ts';
import { listOperands } from '../parser.ts';
import { formatYamlNode } from '../yaml.ts';
import { mapEachNode, mapWithValue, requireItems, withArgument, type YqFunction, type YqFunctions } from './define.ts';

export const assignmentHint = "Hint: Most often you'll want to use '|=' over '=' for this operation";

/** A scalar's text, or a collection as YAML. */
export const formatAsText = (node: YqNode | undefined): string =>
  node?.kind === 'scalar' ? node.text : node ? formatYamlNode(node).replace(/\n+$/, '') : '';

export function requireText(node: YqNode, message: string): string {
  if (typeOf(node) !== '!!str') throw new YqError(message);
  return node.text;
}

const defineEdit = (action: string, edit: (text: string) => string): YqFunction =>
  mapEachNode((node) => {
    const text = requireText(node, `cannot ${action} ${node.tag}, can only operate on strings. `);
    return { ...createScalar(node.tag, edit(text)), style: node.style };
  });

function compilePattern(pattern: string): GoRegexp {
  try {
    return goRegexp(pattern);
  } catch (error) {
    throw new YqError(errorMessage(error));
  }
}

/** Defines a function whose arguments are a pattern and, optionally, a second string. */
const defineSearch = (
  action: 'match' | 'substitute',
  search: (text: string, pattern: GoRegexp, second: string) => YqNode[],
): YqFunction =>
  withArgument((context, argument) => {
    const [source = '', second = ''] = listOperands(argument).map((one) => context.readOnly().run(one)[0]?.text);
    const pattern = compilePattern(source);
    if (action === 'match' && second.includes('i'))
      throw new YqError(`'i' is not a valid option for match. To ignore case, use an expression like match("(?i)cat")`);

    return context.nodes.flatMap((node) => {
      const text = requireText(
        node,
        `cannot ${action} with ${node.tag}, can only ${action} strings. ${assignmentHint}`,
      );
      return search(text, pattern, second).map((result) => inPlaceOf(node, result));
    });
  });

type MatchedGroup = ReturnType<GoRegexp['findAllGroups']>[number][number];

/** Offsets and lengths count bytes. */
const describeGroup = (whole: string, { text, start }: MatchedGroup): [string, YqNode][] => [
  ['string', start < 0 ? createNull() : createString(text)],
  ['offset', createInteger(start < 0 ? -1 : byteLength(whole.slice(0, start)))],
  ['length', createInteger(byteLength(text))],
];

const defineMatch = (describe: (text: string, groups: MatchedGroup[]) => [string, YqNode][]): YqFunction =>
  defineSearch('match', (text, pattern, flags) =>
    pattern.findAllGroups(text, flags.includes('g') ? -1 : 1).map((groups) => createMap(describe(text, groups))),
  );

function describeMatch(text: string, [whole, ...groups]: MatchedGroup[]): [string, YqNode][] {
  const captures = groups.map((group) =>
    createMap([...describeGroup(text, group), ...(group.name ? [['name', createString(group.name)] as const] : [])]),
  );
  return [...describeGroup(text, whole as MatchedGroup), ['captures', createSequence(captures)]];
}

const upcase = defineEdit('change case with', (text) => text.toUpperCase());
const downcase = defineEdit('change case with', (text) => text.toLowerCase());

export const stringFunctions: YqFunctions = {
  upcase,
  asciiupcase: upcase,
  downcase,
  asciidowncase: downcase,
  trim: defineEdit('trim', (text) => text.trim()),
  tostring: mapEachNode((node) => ({
    ...createString(formatAsText(node)),
    style: node.tag === '!!str' ? '' : 'double',
  })),
  tonumber: mapEachNode((node) => {
    const number = createScalar(resolveTag(node.text), node.text);
    if (node.kind === 'scalar' && isNumber(number)) return number;
    const value = node.kind === 'scalar' ? `value [${node.text}] ` : '';
    throw new YqError(`cannot convert node ${value}at path ${formatPath(node)} of tag ${node.tag} to number`);
  }),
  join: mapWithValue((node, separator) => {
    const items = requireItems(node, `cannot join with ${node.tag}, can only join arrays of scalars`);
    return createString(items.map((item) => (isNull(item) ? '' : item.text)).join(separator?.text ?? ''));
  }),
  split: (context, ...rest) =>
    mapWithValue((node, separator) =>
      splitText(requireText(node, `cannot split ${node.tag}, can only split strings`), separator?.text ?? ''),
    )(context.onAll(context.nodes.filter((node) => !isNull(node))), ...rest),
  sub: defineSearch('substitute', (text, pattern, by) => [createString(pattern.replaceAll(text, by))]),
  test: defineSearch('match', (text, pattern) => [createBoolean(pattern.test(text))]),
  match: defineMatch(describeMatch),
  capture: defineMatch((_, groups) =>
    groups.slice(1).map(({ name, text, start }) => [name, start < 0 ? createNull() : createString(text)]),
  ),
};
