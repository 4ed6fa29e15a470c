// Converts between YAML nodes and jq values. Unchanged values keep their comments, quoting and flow style.
import {
  type Document,
  isAlias,
  isMap,
  isPair,
  isScalar,
  isSeq,
  type Node,
  Pair,
  Scalar,
  YAMLMap,
  YAMLSeq,
} from 'yaml';
import {
  compare,
  isArray,
  isNumber,
  isObject,
  JqNumberLiteral,
  type JqObjectMembers,
  type JqValue,
  numberOf,
  parseNumberLiteral,
} from '../jq/values.ts';

/** The YAML node that each map or array was read from. */
const origins = new WeakMap<object, Node>();

function scalarValue({ value, source }: Scalar): JqValue {
  if (typeof value === 'number' && source !== undefined && /^-?\d+(?:\.\d+)?$/.test(source))
    return parseNumberLiteral(source);
  if (value === null || typeof value === 'boolean' || typeof value === 'number' || typeof value === 'string')
    return value;
  return value === undefined
    ? null
    : typeof value === 'bigint'
      ? parseNumberLiteral(String(value))
      : String(source ?? value);
}

export function yamlNodeToValue(node: unknown, document: Document): JqValue {
  if (isAlias(node)) return yamlNodeToValue(node.resolve(document), document);
  if (isScalar(node)) return scalarValue(node);
  if (isSeq(node)) {
    const list = node.items.map((item) => yamlNodeToValue(item, document));
    origins.set(list, node);
    return list;
  }

  if (!isMap(node)) return null;
  const map: JqObjectMembers = new Map();
  for (const { key, value } of node.items) {
    const inner = yamlNodeToValue(value, document);
    // A merge key (`<<: *base`) copies the entries of the referenced map.
    if (isScalar(key) && key.value === '<<' && isObject(inner)) for (const [name, one] of inner) map.set(name, one);
    else map.set(isScalar(key) ? String(key.source ?? key.value) : String(key), inner);
  }

  origins.set(map, node);
  return map;
}

function scalar(value: JqValue, before: unknown): Scalar {
  const old = isScalar(before) ? before : undefined;
  if (old && compare(scalarValue(old), value) === 0) return old;

  const created = new Scalar(isNumber(value) ? numberOf(value) : value);
  if (value instanceof JqNumberLiteral) created.source = value.text;

  // A string keeps the quoting style of the string that it replaces.
  if (old?.type && typeof value === 'string' && typeof old.value === 'string') created.type = old.type;
  if (old?.comment) created.comment = old.comment;
  if (old?.commentBefore) created.commentBefore = old.commentBefore;
  return created;
}

/** Converts a value to a YAML node. `before` is the node that it replaces. */
export function valueToYamlNode(value: JqValue, before?: unknown): Node {
  if (!isArray(value) && !isObject(value)) return scalar(value, before);
  const own = origins.get(value);
  if (own) return own;
  if (isArray(value)) {
    const old = isSeq(before) ? before : undefined;
    const list = new YAMLSeq();
    list.items = value.map((one, i) => valueToYamlNode(one, old?.items[i]));
    list.flow = value.length === 0 || (old?.flow ?? false);
    return list;
  }

  const old = isMap(before) ? before : undefined;
  const map = new YAMLMap();
  map.items = [...value].map(([key, one]) => {
    const pair = old?.items.find(
      (item) =>
        isPair(item) && (isScalar(item.key) ? String(item.key.source ?? item.key.value) : String(item.key)) === key,
    );
    return new Pair(pair?.key ?? new Scalar(key), valueToYamlNode(one, pair?.value));
  });

  map.flow = value.size === 0 || (old?.flow ?? false);
  if (old?.commentBefore) map.commentBefore = old.commentBefore;
  if (old?.comment) map.comment = old.comment;
  return map;
}
