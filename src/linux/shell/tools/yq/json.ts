// Reads and writes yq's nodes as JSON.
import { formatJqJson, JqJsonError, JqJsonReader } from '../jq/json.ts';
import { isArray, isNumber, isObject, JqNumberLiteral, type JqValue, numberOf as numberOfJson } from '../jq/values.ts';
import { checkDepth, YqError } from './errors.ts';
import {
  adopt,
  copyNode,
  createMap,
  createScalar,
  createSequence,
  createString,
  integerOf,
  isTruthy,
  numberOf,
  resolveTag,
  typeOf,
  type YqNode,
} from './nodes.ts';
import { explode } from './traverse.ts';

function toNode(value: JqValue, depth = 0): YqNode {
  checkDepth(depth);
  if (typeof value === 'string') return createString(value);
  if (!isArray(value) && !isObject(value)) {
    const text =
      value instanceof JqNumberLiteral && /^-?\d+$/.test(value.text)
        ? value.text
        : String(isNumber(value) ? numberOfJson(value) : value);
    return createScalar(resolveTag(text), text);
  }

  const node = isArray(value) ? createSequence([]) : createMap([]);
  for (const [key, child] of value.entries())
    adopt(node, toNode(child, depth + 1), typeof key === 'string' ? createString(key) : undefined);
  return node;
}

export function parseJsonNodes(text: string): YqNode[] {
  const reader = new JqJsonReader(text);
  const nodes: YqNode[] = [];
  try {
    for (let value = reader.next(); value !== undefined; value = reader.next()) nodes.push(toNode(value));
  } catch (error) {
    // The reader's own limit is beyond the size of the stack.
    if (error instanceof RangeError) checkDepth(Number.POSITIVE_INFINITY);
    throw error instanceof JqJsonError ? new YqError(`json: ${error.message}`) : error;
  }
  return nodes;
}

function toValue(node: YqNode): JqValue {
  if (node.kind === 'seq') return node.children.map(toValue);
  if (node.kind === 'map') return new Map(node.children.map((value) => [value.key?.text ?? '', toValue(value)]));
  switch (typeOf(node)) {
    case '!!null':
      return null;
    case '!!bool':
      return isTruthy(node);
    case '!!int':
      return new JqNumberLiteral(String(integerOf(node) ?? node.text), numberOf(node));
    case '!!float':
      return /^-?\d+\.\d+$/.test(node.text) ? new JqNumberLiteral(node.text, numberOf(node)) : numberOf(node);
    default:
      return node.text;
  }
}

/** Without a final newline. */
export const formatJsonNode = (node: YqNode, indent: number, colors = false): string =>
  formatJqJson(toValue(explode(copyNode(node))), { indent: ' '.repeat(indent), colors });
