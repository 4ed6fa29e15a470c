// Template functions that encode and decode YAML, JSON, TOML, base64 and base32.

import { base32 } from '@scure/base';
import { errorMessage, tryOr } from '#lib/errors.ts';
import { fromBase64 } from '#lib/go/goBase64.ts';
import { goFunction } from '#lib/go/goFunctions.ts';
import { checkJson, findUnmarshalMapError, jsonKind } from '#lib/go/goJson.ts';
import { type GoFunction, GoInt, isList, isMap, taggedGoTypeOf } from '#lib/go/goValues.ts';
import { type Json, mapValues } from '#lib/json.ts';
import { toCompactJson, toJson, toYaml } from '#lib/yaml/yaml.ts';
import { toStyledYaml, type YamlStyle } from '#lib/yaml/yamlPrint.ts';
import { readYaml, readYamlMapping } from '../../yaml.ts';
import { fromToml, toToml } from './toml.ts';

/** Converts a template value to plain JSON as encoding/json would, dropping Go type information. */
function toPlainJson(value: Json): Json {
  if (typeof value === 'number' && !Number.isFinite(value)) throw new Error(`json: unsupported value: ${value}`);
  if (typeof value !== 'object' || value === null) return value ?? null;
  if (value instanceof GoInt) return value.value;
  if (value instanceof Uint8Array) return Buffer.from(value).toString('base64');
  if (isList(value)) return value.map(toPlainJson);
  if (!isMap(value) && taggedGoTypeOf(value)?.text) return taggedGoTypeOf(value)?.text?.(value);
  return mapValues(value, (each) => toPlainJson(each));
}

const orEmptyString =
  (write: (value: Json) => string) =>
  (value: Json): string =>
    tryOr(() => write(value), '');

/** The output style of go-yaml v3, used by toYamlPretty. */
const pretty: YamlStyle = { listIndent: 2, width: Number.POSITIVE_INFINITY, hasFloats: true };

/** Wraps a function so that it returns the error message in place of its output, as some template functions do. */
const orErrorMessage =
  (write: (value: Json) => string) =>
  (value: Json): string => {
    try {
      return write(value);
    } catch (error) {
      return errorMessage(error);
    }
  };

const yaml = (value: Json): string => toYaml(toPlainJson(value)).replace(/\n$/, '');
const json = (value: Json): string => toCompactJson(toPlainJson(value));
const prettyJson = (value: Json): string => toJson(toPlainJson(value), true, '  ');
const rawJson = (value: Json): string =>
  json(value).replace(
    /\\(u003c|u003e|u0026|.)/g,
    (found, code: string) => ({ u003c: '<', u003e: '>', u0026: '&' })[code] ?? found,
  );

/** Returns a parse error under the `Error` key of the result, where charts expect it. */
function mappingFrom(read: () => Json): Json {
  try {
    return read();
  } catch (error) {
    return { Error: errorMessage(error) };
  }
}

function listFrom(read: () => Json, type: string): Json {
  try {
    const value = read();
    if (value === null || Array.isArray(value)) return value ?? [];
    throw new Error(`${type}json: cannot unmarshal ${jsonKind(value)} into Go value of type []interface {}`);
  } catch (error) {
    return [errorMessage(error)];
  }
}

function parseJsonOrThrow(text: string): Json {
  const checked = checkJson(text);
  if ('error' in checked) throw new Error(checked.error);
  return JSON.parse(text);
}

function jsonMapping(text: string): Json {
  const wrong = findUnmarshalMapError(text);
  if (wrong) throw new Error(wrong);
  return JSON.parse(text) ?? {};
}

const yamlErrorPrefix = 'error unmarshaling JSON: while decoding JSON: ';

export const encodingFunctions: Readonly<Record<string, GoFunction>> = {
  b32dec: goFunction(
    'string',
    orErrorMessage((text) => Buffer.from(base32.decode(text.replace(/[\r\n]/g, ''))).toString()),
  ),
  b32enc: goFunction('string', (text) => base32.encode(Buffer.from(text))),
  b64dec: goFunction(
    'string',
    orErrorMessage((text) => fromBase64(text).toString()),
  ),
  b64enc: goFunction('string', (text) => Buffer.from(text).toString('base64')),
  fromJson: goFunction('string', (text) => mappingFrom(() => jsonMapping(text))),
  fromJsonArray: goFunction('string', (text) => listFrom(() => parseJsonOrThrow(text), '')),
  fromToml: goFunction('string', (text) => mappingFrom(() => fromToml(text))),
  fromYaml: goFunction('string', (text) => mappingFrom(() => readYamlMapping(text))),
  fromYamlArray: goFunction('string', (text) => listFrom(() => readYaml(text), yamlErrorPrefix)),
  mustFromJson: goFunction('string', parseJsonOrThrow),
  mustToJson: goFunction('any', json),
  mustToPrettyJson: goFunction('any', prettyJson),
  mustToRawJson: goFunction('any', rawJson),
  mustToToml: goFunction('any', toToml),
  mustToYaml: goFunction('any', yaml),
  toJson: goFunction('any', orEmptyString(json)),
  toPrettyJson: goFunction('any', orEmptyString(prettyJson)),
  toRawJson: goFunction('any', rawJson),
  toToml: goFunction('any', orErrorMessage(toToml)),
  toYaml: goFunction('any', orEmptyString(yaml)),
  toYamlPretty: goFunction(
    'any',
    orEmptyString((value) => toStyledYaml(toPlainJson(value), pretty).replace(/\n$/, '')),
  ),
};
