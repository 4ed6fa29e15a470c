// Finds the nodes that a key or an index selects, through aliases and merge keys. As in yq, looking creates what is missing.
import { checkValueCount, YqError, YqLimitError } from './errors.ts';
import {
  adopt,
  appendCopy,
  assignValue,
  copyNode,
  createMap,
  createNull,
  createSequence,
  integerOf,
  isMergeEntry,
  isNull,
  type YqNode,
} from './nodes.ts';

export const resolveAlias = (node: YqNode): YqNode => node.target ?? node;

/** In the pattern, `*` matches any text and `?` one character. */
export function matchesWildcards(text: string, pattern: string): boolean {
  if (!/[*?]/.test(pattern)) return text === pattern;
  const matchesAt = (part: string, at: number): boolean =>
    at + part.length <= text.length && part.split('').every((char, i) => char === '?' || char === text[at + i]);
  const [first = '', ...middle] = pattern.split('*');
  const last = middle.pop();
  if (!matchesAt(first, 0)) return false;
  if (last === undefined) return first.length === text.length;

  let at = first.length;
  for (const part of middle) {
    while (at <= text.length && !matchesAt(part, at)) at += 1;
    at += part.length;
  }
  return at + last.length <= text.length && matchesAt(last, text.length - last.length);
}

function listMergedMaps(value: YqNode): YqNode[] {
  const merged = resolveAlias(value);
  return (merged.kind === 'seq' ? merged.children.map(resolveAlias) : [merged]).filter(({ kind }) => kind === 'map');
}

/** A key keeps its first position and its last value. */
const withoutRepeatedKeys = (values: readonly YqNode[]): YqNode[] => [
  ...new Map(values.map((value) => [value.key?.text, value])).values(),
];

/** The items of a sequence, or the values of a map with those that it merges. */
export function listValues(node: YqNode): YqNode[] {
  const resolved = resolveAlias(node);
  return resolved.kind === 'map' ? listMapValues(resolved, []) : [...resolved.children];
}

/** `mergedInto` has the maps that merge this one. */
function listMapValues(map: YqNode, mergedInto: readonly YqNode[]): YqNode[] {
  if (mergedInto.includes(map)) throw new YqLimitError('a map that merges itself');
  const listMerged = (value: YqNode): YqNode[] =>
    listMergedMaps(value).flatMap((merged) => listMapValues(merged, [...mergedInto, map]));
  return withoutRepeatedKeys(map.children.flatMap((value) => (isMergeEntry(value) ? listMerged(value) : value)));
}

export const listDescendants = (node: YqNode, includesKeys: boolean): YqNode[] => [
  node,
  ...node.children.flatMap((child) => [
    ...(includesKeys && child.key ? [child.key] : []),
    ...listDescendants(child, includesKeys),
  ]),
];

function append(parent: YqNode, key?: YqNode): YqNode {
  if (parent.children.length === 0) parent.style = '';
  return adopt(parent, createNull(), key && copyNode(key));
}

function selectItem(sequence: YqNode, key: YqNode, isOptional: boolean): YqNode[] {
  const integer = integerOf(key);
  if (integer === undefined && isOptional) return [];
  if (integer === undefined)
    throw new YqError(
      `cannot index array with '${key.text}' (strconv.ParseInt: parsing ${JSON.stringify(key.text)}: invalid syntax)`,
    );

  const index = Number(integer);
  checkValueCount(index);
  while (sequence.children.length <= index) append(sequence);
  const item = sequence.children.at(index);
  if (!item) throw new YqError(`index [${index}] out of range, array size is ${sequence.children.length}`);
  return [item];
}

export interface TraversalOptions {
  /** A missing key selects nothing, instead of being added with the value null. */
  isReadOnly: boolean;
  /** A key that is not a number selects nothing in a sequence, instead of failing. */
  isOptional?: boolean;
}

export function selectChildren(parent: YqNode, key: YqNode, options: TraversalOptions): YqNode[] {
  const node = resolveAlias(parent);
  if (isNull(node) && !options.isReadOnly) assignValue(node, key.tag === '!!int' ? createSequence([]) : createMap([]));
  if (node.kind === 'seq') return selectItem(node, key, options.isOptional === true);
  if (node.kind !== 'map') return [];

  const values = key.text === '<<' ? node.children : listValues(node);
  const found = values.filter((value) => matchesWildcards(value.key?.text ?? '', key.text));
  return found.length > 0 || options.isReadOnly ? found : [append(node, key)];
}

/** Of several merged maps, the first one counts. It also overrides the keys that precede it, unlike in the standard. */
function mergeEntries(map: YqNode): YqNode[] {
  const listMerged = (value: YqNode): YqNode[] =>
    listMergedMaps(value)
      .reverse()
      .flatMap(({ children }) => children);
  return withoutRepeatedKeys(map.children.flatMap((value) => (isMergeEntry(value) ? listMerged(value) : value)));
}

/** Replaces the aliases and merge keys in a node with copies, and removes its anchors. */
export function explode(root: YqNode): YqNode {
  const open = new Set<YqNode>();
  let count = 0;
  const expand = (node: YqNode): void => {
    const { target } = node;
    count += 1;
    checkValueCount(count);
    node.anchor = undefined;
    if (target) {
      if (open.has(target)) throw new YqLimitError('expanding an alias that contains itself');
      const { kind, tag, text, style, children } = target;
      Object.assign(node, { kind, tag, text, style, target: undefined, children: [] });
      for (const child of children) appendCopy(node, child);
    }

    open.add(target ?? node);
    for (const child of node.children) for (const part of child.key ? [child.key, child] : [child]) expand(part);
    open.delete(target ?? node);
    if (!node.children.some(isMergeEntry)) return;

    const values = mergeEntries(node);
    node.children = [];
    for (const value of values) appendCopy(node, value);
  };
  expand(root);
  return root;
}
