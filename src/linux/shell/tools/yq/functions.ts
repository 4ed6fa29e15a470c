// The functions that yq adds to jq's language: environment variables, documents and other formats.
import { parseDocument } from 'yaml';
import { errorMessage } from '#lib/errors.ts';
import { goRegexp } from '#lib/go/goRegexp.ts';
import type { JqDefinition, JqNode } from '../jq/ast.ts';
import { toJqString } from '../jq/formats.ts';
import { jqNativeFunctions } from '../jq/functions.ts';
import { defineValueFunction, describeJqValue, type JqNativeFunction } from '../jq/native.ts';
import { applyJqOperator } from '../jq/operators.ts';
import { parseJqDefinitions, parseJqProgram } from '../jq/parser.ts';
import {
  compare,
  isArray,
  isNumber,
  isObject,
  JqError,
  type JqObjectMembers,
  type JqValue,
  sortedKeys,
} from '../jq/values.ts';
import { yamlNodeToValue } from './nodes.ts';

export interface YqDocumentSource {
  file: string;
  fileIndex: number;
  documentIndex: number;
}

/** Maps functions that behave differently in jq to their yq implementations. */
const renamed: Readonly<Record<string, string>> = { 'has/1': '_has', 'type/0': 'tag' };

/** Parses a user's expression with yq semantics. The library is written in jq and is not rewritten this way. */
export function readYqProgram(text: string): JqNode {
  const visit = (node: unknown): void => {
    if (typeof node !== 'object' || node === null) return;
    const call = node as { type?: string; name?: string; args?: readonly unknown[] };
    const name = call.type === 'call' ? renamed[`${call.name}/${call.args?.length}`] : undefined;
    if (name) call.name = name;
    // In yq, a path through a scalar is no error, so the alternative applies.
    const step = node as JqNode;
    if (step.type === 'logical' && step.operator === '//')
      step.left = { type: 'try', body: step.left, otherwise: undefined };
    for (const one of Object.values(node)) visit(one);
  };
  const program = parseJqProgram(text);
  visit(program);
  return program;
}

export const loadYqLibrary = (): readonly JqDefinition[] =>
  parseJqDefinitions(`
def upcase: ascii_upcase;
def downcase: ascii_downcase;
def ireduce(f): f;
def with(path; update): path |= update;
def omit(keys): with_entries(select(.key as $k | keys | index($k) | not));
def sort_keys(f): f |= _sorted_keys;
def to_number: tonumber;
def to_string: tostring;
def filter(f): map(select(f));
def to_json: tojson;
def from_json: fromjson;
def di: documentIndex;
def fi: fileIndex;
def document_index: documentIndex;
def file_index: fileIndex;
def explode(f): .;
`);

const tags: Readonly<Record<string, string>> = { null: '!!null', boolean: '!!bool', string: '!!str' };

const tagOf = (value: JqValue): string => {
  if (isArray(value)) return '!!seq';
  if (isObject(value)) return '!!map';
  if (value === null) return '!!null';
  return tags[typeof value] ?? (Number.isInteger(Number(value)) ? '!!int' : '!!float');
};

const sortedDeep = (value: JqValue): JqValue =>
  isObject(value)
    ? sortedKeys(value).reduce<JqObjectMembers>((map, key) => map.set(key, value.get(key) as JqValue), new Map())
    : value;

/** yq's arithmetic is more lenient than jq's: any value can be added to an array, and a number to a string. */
export function operateLeniently(operator: string, a: JqValue, b: JqValue): JqValue {
  const isPlain = (value: JqValue): boolean => typeof value === 'string' || isNumber(value);
  if (operator === '-' && typeof a === 'string') throw new JqError('strings cannot be subtracted');
  if (operator !== '+' || a === null || b === null) return applyJqOperator(operator, a, b);
  if (isArray(a) && !isArray(b)) return [...a, b];
  if (isPlain(a) && isPlain(b) && !(isNumber(a) && isNumber(b))) return toJqString(a) + toJqString(b);
  if (tagOf(a) !== tagOf(b) && !(isNumber(a) && isNumber(b)))
    throw new JqError(`${tagOf(b)} () cannot be added to a ${tagOf(a)} ()`);
  return applyJqOperator(operator, a, b);
}

function replaceMatches(text: string, pattern: string, by: string): string {
  try {
    return goRegexp(pattern).replaceAll(text, by);
  } catch (error) {
    throw new JqError(errorMessage(error));
  }
}

/** `sub("a", "b")` replaces all matches. jq's grammar parses the two strings as a single argument. */
const substitute: JqNativeFunction = function* (jq, item, arg) {
  const [pattern = '', by = ''] = [...jq.values(arg.node, item, arg.scope)].map(String);
  if (typeof item.value !== 'string')
    throw new JqError(
      `cannot substitute with ${tagOf(item.value)}, can only substitute strings. Hint: Most often you'll want to use '|=' over '=' for this operation`,
    );
  yield { value: replaceMatches(item.value, pattern, by), path: undefined };
};

function parseYamlValue(text: string): JqValue {
  const document = parseDocument(text);
  const [error] = document.errors;
  if (error) throw new JqError(`yaml: ${error.message.split('\n', 1)[0]}`);
  return yamlNodeToValue(document.contents, document);
}

/** In `env(NAME)`, the argument is a literal name, not an expression. */
const fromEnvironment = (reads: (text: string) => JqValue): JqNativeFunction =>
  function* (jq, _, arg) {
    const name = arg.node.type === 'call' ? arg.node.name : '';
    const found = jq.host.environment.get(name);
    if (found === undefined) throw new JqError(`Value for env variable '${name}' not provided in env()`);
    yield { value: reads(found), path: undefined };
  };

export const createYqFunctions = (
  source: () => YqDocumentSource,
  yamlText: (value: JqValue) => string,
  load: (path: string) => string,
): Readonly<Record<string, JqNativeFunction>> => ({
  'documentIndex/0': defineValueFunction(() => source().documentIndex),
  'fileIndex/0': defineValueFunction(() => source().fileIndex),
  'filename/0': defineValueFunction(() => source().file),
  'keys/0': jqNativeFunctions['keys_unsorted/0'] as JqNativeFunction,
  'tag/0': defineValueFunction(tagOf),
  'sub/1': substitute,
  '_has/1': defineValueFunction((value, key) =>
    isObject(value) ? value.has(String(key)) : isArray(value) && Number(key) < value.length,
  ),
  'kind/0': defineValueFunction((value) => (isArray(value) ? 'seq' : isObject(value) ? 'map' : 'scalar')),
  '_sorted_keys/0': defineValueFunction(sortedDeep),
  'strenv/1': fromEnvironment((text) => text),
  'env/1': fromEnvironment(parseYamlValue),
  'to_yaml/0': defineValueFunction((value) => yamlText(value)),
  'from_yaml/0': defineValueFunction((value) => {
    if (typeof value !== 'string') throw new JqError(`${describeJqValue(value)} only strings can be parsed`);
    return parseYamlValue(value);
  }),
  'load/1': defineValueFunction((_, path) => parseYamlValue(load(path as string))),
  'load_str/1': defineValueFunction((_, path) => load(path as string)),
  'envsubst/0': function* ({ host }, { value }) {
    const text = String(value).replace(
      /\$\{(\w+)(?::?-([^}]*))?\}|\$(\w+)/g,
      (_whole, braced: string, otherwise: string | undefined, bare: string) =>
        host.environment.get(braced ?? bare) ?? otherwise ?? '',
    );
    yield { value: text, path: undefined };
  },
  'unique/0': defineValueFunction((value) =>
    isArray(value) ? value.filter((one, i) => value.findIndex((other) => compare(one, other) === 0) === i) : value,
  ),
});
