// yq's functions on sequences and maps.
import { byteLength } from '../../../bytes.ts';
import { compareStrings } from '../../jq/values.ts';
import { compareForSorting, compareValues } from '../arithmetic.ts';
import type { YqContext } from '../context.ts';
import { YqError } from '../errors.ts';
import {
  copyNode,
  createBoolean,
  createInteger,
  createMap,
  createSequence,
  findValue,
  formatPath,
  inPlaceOf,
  isNull,
  isTruthy,
  numberOf,
  type YqNode,
} from '../nodes.ts';
import { updateEach } from '../operators.ts';
import type { YqExpression } from '../parser.ts';
import { listValues } from '../traverse.ts';
import {
  forEachNode,
  type ItemQuery,
  mapEachNode,
  mapWithQuery,
  mapWithValue,
  requireItems,
  withArgument,
  type YqFunction,
  type YqFunctions,
} from './define.ts';
import { formatAsText } from './strings.ts';

const queryItself: ItemQuery = (item) => [item];
const isCollection = ({ kind }: YqNode): boolean => kind === 'map' || kind === 'seq';
const listKeys = (node: YqNode): YqNode[] => node.children.map(({ key }, i) => key ?? createInteger(i));

function toEntries(node: YqNode): YqNode[] {
  if (isNull(node)) return [];
  if (!isCollection(node)) throw new YqError(`${node.tag} has no keys`);
  const entries = node.children.map((value, i) =>
    createMap([
      ['key', value.key ?? createInteger(i)],
      ['value', value],
    ]),
  );
  return [{ ...inPlaceOf(node, createSequence(entries)), header: node.header }];
}

function fromEntries(entries: readonly YqNode[]): YqNode {
  const readField = (entry: YqNode, name: string, position: number): YqNode => {
    const value = findValue(entry, name);
    if (!value) throw new YqError(`expected to find one '${name}' entry but found 0 in position ${position}`);
    return value;
  };
  return createMap(entries.map((entry, i) => [readField(entry, 'key', i), readField(entry, 'value', i)]));
}

function sortBy(node: YqNode, query: ItemQuery): YqNode {
  if (!isCollection(node))
    throw new YqError(`node at path [${formatPath(node)}] is not an array or map (it's a ${node.tag})`);
  const compare = (a: readonly YqNode[], b: readonly YqNode[]): number =>
    a.map((key, i) => (b[i] ? compareForSorting(key, b[i]) : 0)).find(Boolean) ?? a.length - b.length;
  const rows = node.children.map((item) => ({ item, keys: query(item) })).sort((a, b) => compare(a.keys, b.keys));
  return copyNode(
    node,
    rows.map(({ item }) => item),
  );
}

/** Groups keep the order of their first items. */
function groupItems(node: YqNode, query: ItemQuery, name: string): YqNode[][] {
  const groups = new Map<string, YqNode[]>();
  for (const item of requireItems(node, `only arrays are supported for ${name}`)) {
    const [match] = query(item);
    const key = !match ? 'null' : name === 'unique' ? formatAsText(match) : match.text;
    if (!groups.get(key)?.push(item)) groups.set(key, [item]);
  }
  return [...groups.values()];
}

const uniqueBy = (node: YqNode, query: ItemQuery): YqNode =>
  copyNode(
    node,
    groupItems(node, query, 'unique').flatMap((group) => group.slice(0, 1)),
  );

function testItems(node: YqNode, query: ItemQuery, name: 'any' | 'all'): YqNode {
  const answers = requireItems(node, `${name} only supports arrays, was ${node.tag}`).flatMap((item) =>
    query(item).slice(0, 1),
  );
  return createBoolean(name === 'any' ? answers.some(isTruthy) : answers.every(isTruthy));
}

function contains(whole: YqNode, part: YqNode): boolean {
  if (whole.kind === 'seq')
    return (part.kind === 'seq' ? part.children : [part]).every((one) =>
      whole.children.some((item) => contains(item, one)),
    );
  if (whole.kind !== part.kind) return false;
  if (whole.kind === 'map')
    return part.children.every((value) => {
      const own = findValue(whole, value.key?.text ?? '');
      return own !== undefined && contains(own, value);
    });
  if (whole.tag !== part.tag) return false;
  return isNull(whole) || (whole.tag === '!!str' ? whole.text.includes(part.text) : whole.text === part.text);
}

const flatten = (items: readonly YqNode[], depth: number): YqNode[] =>
  items.flatMap((item) => (item.kind === 'seq' && depth > 0 ? flatten(item.children, depth - 1) : item));

const defineExtreme = (sign: number): YqFunction =>
  forEachNode((node) => {
    const [first, ...others] = listValues(node);
    return first ? others.reduce((best, item) => (sign * compareValues(item, best) > 0 ? item : best), first) : [];
  });

const findChild = (node: YqNode, key: YqNode): YqNode | undefined =>
  node.kind === 'map' ? findValue(node, key.text) : node.children[numberOf(key)];

export const selectNodes = (context: YqContext, condition: YqExpression): YqNode[] =>
  context.nodes.filter((node) => context.on(node).readOnly().run(condition).some(isTruthy));

const mapItems = (context: YqContext, compute: (items: YqContext) => YqNode[]): YqNode[] =>
  context.nodes.map((node) => {
    if (isNull(node)) return createSequence([]);
    const items = listValues(node);
    return items.length > 0 ? { ...createSequence(compute(context.onAll(items))), style: node.style } : copyNode(node);
  });

export const collectionFunctions: YqFunctions = {
  length: mapEachNode((node) => createInteger(isNull(node) ? 0 : node.children.length + byteLength(node.text))),
  keys: forEachNode((node) => {
    if (!isCollection(node)) throw new YqError(`cannot get keys of ${node.tag}, keys only works for maps and arrays`);
    return createSequence(listKeys(node));
  }),
  has: mapWithValue((node, key) => createBoolean(key !== undefined && findChild(node, key) !== undefined)),
  contains: withArgument((context, argument) =>
    context.nodes.flatMap((node) =>
      context
        .on(node)
        .readOnly()
        .run(argument)
        .map((part) => {
          if (node.kind !== part.kind) throw new YqError(`${part.tag} cannot check contained in ${node.tag}`);
          return inPlaceOf(node, createBoolean(contains(node, part)));
        }),
    ),
  ),
  map: withArgument((context, argument) => mapItems(context, (items) => items.run(argument))),
  filter: withArgument((context, argument) => mapItems(context, (items) => selectNodes(items, argument))),
  mapvalues: withArgument((context, argument) => {
    updateEach(context.nodes.flatMap(listValues), argument, context);
    return [...context.nodes];
  }),
  toentries: forEachNode(toEntries),
  fromentries: mapEachNode((node) => ({
    ...fromEntries(requireItems(node, 'from entries only runs against arrays')),
    header: node.header,
  })),
  withentries: withArgument((context, argument) =>
    context.nodes.flatMap(toEntries).map(({ children, header }) => ({
      ...fromEntries(children.flatMap((entry) => context.on(entry).run(argument))),
      header,
    })),
  ),
  pick: mapWithValue((node, keys) => {
    if (!isCollection(node)) throw new YqError(`cannot pick indices from type ${node.tag} (${formatPath(node)})`);
    return copyNode(node, keys?.children.flatMap((key) => findChild(node, key) ?? []) ?? []);
  }),
  omit: mapWithValue((node, keys) => {
    const omitted = new Set(keys?.children.map((key) => findChild(node, key)));
    return copyNode(
      node,
      node.children.filter((child) => !omitted.has(child)),
    );
  }),
  sort: mapEachNode((node) => sortBy(node, queryItself)),
  sortby: mapWithQuery(sortBy),
  sortkeys: withArgument((context, argument) => {
    for (const { children } of context.readOnly().run(argument))
      children.sort((a, b) => compareStrings(a.key?.text ?? '', b.key?.text ?? ''));
    return [...context.nodes];
  }),
  reverse: mapEachNode((node) => {
    const items = requireItems(node, `node at path [${formatPath(node)}] is not an array (it's a ${node.tag})`);
    return copyNode(node, items.toReversed());
  }),
  unique: mapEachNode((node) => uniqueBy(node, queryItself)),
  uniqueby: mapWithQuery(uniqueBy),
  groupby: mapWithQuery((node, query) => createSequence(groupItems(node, query, 'group by').map(createSequence))),
  flatten: (context, argument) =>
    context.nodes.map((node) => {
      const depth = argument?.type === 'literal' ? numberOf(argument.value) : Number.POSITIVE_INFINITY;
      return copyNode(node, flatten(requireItems(node, 'only arrays are supported for flatten'), depth));
    }),
  first: (context, argument) =>
    context.nodes.flatMap((node) =>
      (argument
        ? selectNodes(context.onAll(listValues(node)), argument)
        : node.children.map((one) => one.key ?? one)
      ).slice(0, 1),
    ),
  any: mapEachNode((node) => testItems(node, queryItself, 'any')),
  anyc: mapWithQuery((node, query) => testItems(node, query, 'any')),
  all: mapEachNode((node) => testItems(node, queryItself, 'all')),
  allc: mapWithQuery((node, query) => testItems(node, query, 'all')),
  min: defineExtreme(-1),
  max: defineExtreme(1),
};
