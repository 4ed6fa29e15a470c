// The tree that yq edits in place. A node keeps its source text, style and comments, so `0400` stays `0400`.

export type YqStyle = '' | 'double' | 'single' | 'literal' | 'folded' | 'flow';

export interface YqDocumentSource {
  file: string;
  fileIndex: number;
  documentIndex: number;
}

export interface YqNode {
  kind: 'scalar' | 'seq' | 'map' | 'alias';
  /** Such as `!!str` or `!custom`. */
  tag: string;
  /** A scalar's text without its quotes, or the name of an alias. */
  text: string;
  style: YqStyle;
  /** The items of a sequence, or the values of a map. */
  children: YqNode[];
  parent?: YqNode | undefined;
  /** The key under which a map holds this value. */
  key?: YqNode | undefined;
  anchor?: string | undefined;
  /** The node that an alias refers to. */
  target?: YqNode | undefined;
  /** Whether the tag is written even if the text implies it. */
  isTagged?: boolean | undefined;
  headComment?: string | undefined;
  lineComment?: string | undefined;
  /** The comments, blank lines and `---` at the top of a file, which its first document has. */
  header?: string | undefined;
  /** Whether the node was decoded from a string without a final newline, which encoding it again preserves. */
  isChomped?: boolean;
  /** Only the root of a document has it. */
  source?: YqDocumentSource | undefined;
}

export const createScalar = (tag: string, text: string): YqNode => ({
  kind: 'scalar',
  tag,
  text,
  style: '',
  children: [],
});

export const createString = (text: string): YqNode => createScalar('!!str', text);
export const createInteger = (value: number | bigint): YqNode => createScalar('!!int', String(value));
export const createBoolean = (value: boolean): YqNode => createScalar('!!bool', String(value));
export const createNull = (): YqNode => createScalar('!!null', 'null');

/** Adds the node itself. Pass a copy of one that has another parent. */
export function adopt(parent: YqNode, child: YqNode, key?: YqNode): YqNode {
  Object.assign(child, { parent, key });
  if (key) key.parent = parent;
  parent.children.push(child);
  return child;
}

export function appendCopy(parent: YqNode, child: YqNode, key = child.key): YqNode {
  return adopt(parent, copyNode(child), parent.kind === 'map' && key ? copyNode(key) : undefined);
}

/** Copies everything about a node except its children, which are copies of the given ones. */
export function copyNode(node: YqNode, children: readonly YqNode[] = node.children): YqNode {
  const copy: YqNode = { ...node, children: [] };
  for (const child of children) appendCopy(copy, child);
  return copy;
}

export const createSequence = (items: readonly YqNode[]): YqNode =>
  copyNode({ kind: 'seq', tag: '!!seq', text: '', style: '', children: [] }, items);

export function createMap(entries: readonly (readonly [key: YqNode | string, value: YqNode])[]): YqNode {
  const map: YqNode = { kind: 'map', tag: '!!map', text: '', style: '', children: [] };
  for (const [key, value] of entries) appendCopy(map, value, typeof key === 'string' ? createString(key) : key);
  return map;
}

/** Gives a computed value the place of the node that it was computed from, and so its key and its document. */
export const inPlaceOf = (node: YqNode, value: YqNode): YqNode =>
  Object.assign(value, { parent: node.parent, key: node.key });

export const isNull = (node: YqNode): boolean => node.tag === '!!null';
export const isMergeEntry = (value: YqNode): boolean => value.key?.tag === '!!merge';

export const isTruthy = (node: YqNode | undefined): boolean =>
  node !== undefined && !isNull(node) && (node.tag !== '!!bool' || /^(y|yes|on|true)$/i.test(node.text));

const implicitTags: readonly (readonly [string, RegExp])[] = [
  ['!!null', /^(|~|null|Null|NULL)$/],
  ['!!bool', /^(true|True|TRUE|false|False|FALSE)$/],
  ['!!int', /^[-+]?(\d[\d_]*|0x[\da-fA-F_]+|0o[0-7_]+|0b[01_]+)$/],
  ['!!float', /^([-+]?((\.\d+|\d[\d_]*(\.\d*)?)([eE][-+]?\d+)?|\.(inf|Inf|INF))|\.(nan|NaN|NAN))$/],
  ['!!timestamp', /^\d{4}-\d\d?-\d\d?([Tt]\d\d?:\d\d?:\d\d?(\.\d+)?(Z|[-+]\d\d:\d\d)| \d\d?:\d\d?:\d\d?(\.\d+)?)?$/],
  ['!!merge', /^<<$/],
];

/** The tag of a scalar that is written without quotes. */
export const resolveTag = (text: string): string =>
  implicitTags.find(([, pattern]) => pattern.test(text))?.[0] ?? '!!str';

/** The standard tag that decides how a node with a custom tag is treated. */
export const typeOf = (node: YqNode): string =>
  node.kind === 'scalar' && !node.tag.startsWith('!!') ? resolveTag(node.text) : node.tag;

export const isNumber = (node: YqNode): boolean => ['!!int', '!!float'].includes(typeOf(node));

/** A leading zero does not make the number octal, unlike in Kubernetes. */
export function integerOf({ text }: YqNode): bigint | undefined {
  if (resolveTag(text) !== '!!int') return undefined;
  const magnitude = BigInt(text.replace(/[-+_]/g, '').replace(/^0[xob]$/, '0'));
  return text.startsWith('-') ? -magnitude : magnitude;
}

export const numberOf = (node: YqNode): number =>
  Number(integerOf(node) ?? node.text.replaceAll('_', '').replace(/\.inf$/i, 'Infinity'));

export const findValue = (map: YqNode, key: string): YqNode | undefined =>
  map.children.find((value) => value.key?.text === key);

/** The key of a map's value, or the index of a sequence's item. */
export function keyOf(node: YqNode): YqNode | undefined {
  const index = node.parent?.kind === 'seq' ? node.parent.children.indexOf(node) : -1;
  return index < 0 ? node.key : inPlaceOf(node, createInteger(index));
}

export const pathOf = (node: YqNode): YqNode[] => (node.parent ? [...pathOf(node.parent), keyOf(node) ?? node] : []);

/** The path as error messages show it. */
export const formatPath = (node: YqNode): string =>
  pathOf(node)
    .map(({ tag, text }, i) => (tag === '!!int' || text.includes('.') ? `[${text}]` : i > 0 ? `.${text}` : text))
    .join('');

export const sourceOf = (node: YqNode): YqDocumentSource =>
  node.parent ? sourceOf(node.parent) : (node.source ?? { file: '', fileIndex: 0, documentIndex: 0 });

/** Replaces a node's value. It keeps its place, its anchor, its comments and, for a value of the same type, its style. */
export function assignValue(node: YqNode, value: YqNode, replacesCustomTag = false): void {
  if (node === value) return;
  const { kind, text, target, children } = value;
  const isEmptyCollection = node.kind !== 'scalar' && node.children.length === 0;
  if (node.style === '' || isEmptyCollection || typeOf(node) !== typeOf(value)) node.style = value.style;
  if (replacesCustomTag || !/^![^!]/.test(node.tag)) node.tag = value.tag;
  node.headComment = value.headComment ?? node.headComment;
  node.lineComment = value.lineComment ?? node.lineComment;

  // The value can be an ancestor of the node, so it is copied before the node changes.
  const copies = children.map((child) => [copyNode(child), child.key && copyNode(child.key)] as const);
  Object.assign(node, { kind, text, target, children: [] });
  for (const [child, key] of copies) adopt(node, child, key);
}

export const areEqual = (a: YqNode, b: YqNode): boolean =>
  a.kind === b.kind &&
  typeOf(a) === typeOf(b) &&
  (isNull(a) || a.text === b.text) &&
  a.children.length === b.children.length &&
  a.children.every((child, i) => {
    const other = child.key ? findValue(b, child.key.text) : b.children[i];
    return other !== undefined && areEqual(child, other);
  });
