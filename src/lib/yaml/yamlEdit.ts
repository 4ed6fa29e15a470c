// Changes the value of a YAML text, and keeps the layout, quotes and comments of everything that stays the same.
import { type Document, isMap, isNode, isScalar, isSeq, parseDocument, visit } from 'yaml';
import { deepEqual, isObject, type Json } from '../json.ts';
import { parseYaml } from './yaml.ts';

function updateItems(document: Document, items: readonly unknown[], values: readonly Json[]): unknown[] {
  const unused = new Set(items);
  const kept = values.map((value) => {
    const item = [...unused].find((each) => isNode(each) && deepEqual(each.toJS(document), value));
    unused.delete(item);
    return item;
  });
  const changed = [...unused];
  return values.map((value, i) => kept[i] ?? updateNode(document, changed.shift(), value));
}

function updateNode(document: Document, node: unknown, value: Json): unknown {
  if (isMap(node) && node.items.length > 0 && isObject(value)) {
    node.items = node.items.filter(({ key }) => Object.hasOwn(value, String(key)));
    for (const key of Object.keys(value)) node.set(key, updateNode(document, node.get(key, true), value[key]));
    return node;
  }
  if (isSeq(node) && node.items.length > 0 && Array.isArray(value)) {
    node.items = updateItems(document, node.items, value);
    return node;
  }
  return isScalar(node) && node.value === value ? node : document.createNode(value);
}

/** Orders the keys of each object like those of a similar map in the document, so that a moved entry keeps its lines. */
function adoptKeyOrder(document: Document, value: Json): Json {
  const orders: string[][] = [];
  visit(document, {
    Map(_, { items }) {
      if (items.length > 1) orders.push(items.map(({ key }) => String(key)));
    },
  });
  orders.sort((a, b) => b.length - a.length);

  const reorder = (each: Json): Json => {
    if (Array.isArray(each)) return each.map(reorder);
    if (!isObject(each)) return each;
    const known = orders.find((keys) => keys.every((key) => Object.hasOwn(each, key))) ?? [];
    return Object.fromEntries([...new Set([...known, ...Object.keys(each)])].map((key) => [key, reorder(each[key])]));
  };
  return reorder(value);
}

/** Returns undefined if the result would not have this value, as can happen with anchors. */
export function updateYamlText(text: string, value: Json): string | undefined {
  const document: Document = parseDocument(text, { version: '1.1' });
  if (document.errors.length > 0 || !isMap(document.contents)) return undefined;
  updateNode(document, document.contents, adoptKeyOrder(document, value));
  try {
    const indentSeq = /^( *)[^\s#-].*:\r?\n\1 +- /m.test(text);
    const updated = document.toString({ indentSeq, lineWidth: 0, flowCollectionPadding: /[[{] /.test(text) });
    return deepEqual(parseYaml(updated), value) ? updated : undefined;
  } catch {
    return undefined;
  }
}
