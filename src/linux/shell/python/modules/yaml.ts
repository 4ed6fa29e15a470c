// PyYAML: loading with its YAML 1.1 scalar rules, and dumping in its block style.
import { type Document, isAlias, isMap, isScalar, isSeq, parseAllDocuments } from 'yaml';
import type { ShellProgram } from '../../program.ts';
import { str } from '../format.ts';
import { callSpecial, collect, createGenerator, yieldItem } from '../objects.ts';
import { comparePyValues } from '../operators.ts';
import {
  createModule,
  getExceptionClass,
  itemsOf,
  type PyCall,
  PyDict,
  PyFunction,
  type PyKeywords,
  type PyModule,
  PyTuple,
  type PyValue,
  raise,
  textOf,
} from '../values.ts';

const errorName = 'yaml.YAMLError';

function resolvePlainScalar(text: string): PyValue {
  if (/^(~|null|Null|NULL|)$/.test(text)) return null;
  if (/^(yes|Yes|YES|true|True|TRUE|on|On|ON)$/.test(text)) return true;
  if (/^(no|No|NO|false|False|FALSE|off|Off|OFF)$/.test(text)) return false;
  const [, sign, digits] = /^([-+]?)(0|[1-9][\d_]*|0[0-7]+|0x[\da-fA-F]+|0b[01]+)$/.exec(text) ?? [];
  if (digits) return BigInt(digits.replaceAll('_', '').replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n);
  return /^([-+]?\d+\.\d*|\.\d+)([eE][-+]\d+)?$/.test(text) ? Number(text) : text;
}

/** Implements the merge key `<<`, whose value is a mapping or a list of them. Existing keys win. */
function mergeInto(dict: PyDict, value: PyValue): void {
  const mappings = (Array.isArray(value) ? value : [value]).filter((each) => each instanceof PyDict);
  for (const mapping of mappings) for (const [name, each] of mapping) if (!dict.has(name)) dict.set(name, each);
}

/** Aliases share their value, as in PyYAML, so that nested aliases cannot multiply the data. */
function convertNode(node: unknown, document: Document, seen: Map<unknown, PyValue>): PyValue {
  if (isAlias(node))
    return convertNode(
      node.resolve(document) ?? raise(errorName, `found undefined alias '${node.source}'`),
      document,
      seen,
    );

  if (isScalar(node))
    return node.type === 'PLAIN' && !node.tag ? resolvePlainScalar(String(node.value)) : String(node.value);
  const known = seen.get(node);
  if (known !== undefined || !(isSeq(node) || isMap(node))) return known ?? null;

  const convert = (child: unknown): PyValue => convertNode(child, document, seen);
  if (isSeq(node)) return seen.set(node, node.items.map(convert)).get(node) ?? null;

  const dict = new PyDict();
  seen.set(node, dict);
  for (const pair of node.items) {
    const key = convert(pair.key);
    const value = convert(pair.value);
    if (key === '<<') mergeInto(dict, value);
    else dict.set(key, value);
  }

  return dict;
}

function* loadDocuments(source: PyValue): ShellProgram<void> {
  const text = textOf((yield* callSpecial(source, 'read')) ?? source);
  for (const document of parseAllDocuments(text, { schema: 'failsafe', uniqueKeys: false })) {
    const [error] = document.errors;
    if (error) raise(errorName, error.message.replace(/:\n[\s\S]*/, ''));
    yield* yieldItem(convertNode(document.contents, document, new Map()));
  }
}

function formatScalar(value: PyValue): string {
  if (value === null || typeof value === 'boolean') return String(value);
  if (typeof value !== 'string') return str(value);
  if (/[^ -~]/.test(value)) return JSON.stringify(value);
  const isAmbiguous = resolvePlainScalar(value) !== value || /^\d{4}-\d\d-\d\d([T ]|$)|^\d+(:[0-5]?\d)+$/.test(value);
  const hasIndicator = /^([#,[\]{}&*!|>'"%@` ]|[-?:]( |$)|---|\.\.\.)|:( |$)| #| $/.test(value);
  return isAmbiguous || hasIndicator ? `'${value.replaceAll("'", "''")}'` : value;
}

/** Returns the lines of a value. Long scalars are not folded. */
function formatBlock(value: PyValue, sortsKeys: boolean): string[] {
  const isList = (each: PyValue): boolean => Array.isArray(each) || each instanceof PyTuple;
  if (isList(value)) {
    const lines = itemsOf(value).flatMap((item) =>
      formatBlock(item, sortsKeys).map((line, i) => (i ? '  ' : '- ') + line),
    );
    return lines.length > 0 ? lines : ['[]'];
  }
  if (!(value instanceof PyDict)) return [formatScalar(value)];
  if (value.size === 0) return ['{}'];
  const entries = sortsKeys ? [...value].sort(([a], [b]) => comparePyValues(a, b)) : [...value];
  return entries.flatMap(([key, item]) => {
    const lines = formatBlock(item, sortsKeys);
    const isNested = (isList(item) || item instanceof PyDict) && itemsOf(item).length > 0;
    if (!isNested) return [`${formatScalar(key)}: ${lines[0]}`];
    return [`${formatScalar(key)}:`, ...(isList(item) ? lines : lines.map((line) => `  ${line}`))];
  });
}

function* dumpDocuments(
  documents: readonly PyValue[],
  stream: PyValue | undefined,
  named: PyKeywords,
): ShellProgram<PyValue> {
  const texts = documents.map((each) => `${formatBlock(each, named.get('sort_keys') !== false).join('\n')}\n`);
  const text = (named.get('explicit_start') ? '---\n' : '') + texts.join('---\n');
  const file = stream ?? named.get('stream') ?? null;
  if (file === null) return text;
  yield* callSpecial(file, 'write', [text]);
  return null;
}

const calls: Readonly<Record<string, PyCall>> = {
  *load([source = null]) {
    const [document = null, other] = yield* collect(createGenerator(loadDocuments(source)));
    return other === undefined ? document : raise(errorName, 'expected a single document in the stream');
  },
  // biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
  *load_all([source = null]) {
    return createGenerator(loadDocuments(source));
  },
  dump: ([value = null, stream], named) => dumpDocuments([value], stream, named),
  *dump_all([values = null, stream], named) {
    return yield* dumpDocuments(yield* collect(values), stream, named);
  },
};

export function createYamlModule(): PyModule {
  const module = createModule('yaml', {
    __version__: '6.0',
    YAMLError: getExceptionClass(errorName),
    ...Object.fromEntries(['Loader', 'SafeLoader', 'FullLoader', 'Dumper', 'SafeDumper'].map((name) => [name, name])),
  });
  for (const [name, call] of Object.entries(calls))
    for (const prefix of ['', 'safe_', 'full_']) module.members.set(prefix + name, new PyFunction(name, call));
  return module;
}
