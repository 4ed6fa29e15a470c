// Parses YAML as Helm does: every number is a float64.
import { withErrorPrefix } from '#lib/errors.ts';
import { jsonKind } from '#lib/go/goJson.ts';
import { decode, type Shape, yamlUnmarshalOptions } from '#lib/go/unmarshal.ts';
import { type Json, mapValues } from '#lib/json.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';

function convertBigIntsToFloats(value: Json): Json {
  if (typeof value === 'bigint') return Number(value);
  if (Array.isArray(value)) return value.map(convertBigIntsToFloats);
  if (value === null || typeof value !== 'object') return value;
  return mapValues(value, (each) => convertBigIntsToFloats(each));
}

/** Parses the first document as JSON. Throws errors with the messages of sigs.k8s.io/yaml. */
export function readYaml(text: string): Json {
  return withErrorPrefix('error converting YAML to JSON: ', () => {
    const value = parseYaml(text);
    // The parser returns a bigint only for long numbers, so shorter ones need no conversion.
    return /\d{16}/.test(text) ? convertBigIntsToFloats(value) : value;
  });
}

/** Like readYaml, but requires a map. An empty document yields an empty map. */
export function readYamlMapping(text: string, type = 'map[string]interface {}'): Record<string, Json> {
  const value = readYaml(text);
  if (value === null) return {};
  if (typeof value === 'object' && !Array.isArray(value)) return value;
  throw new Error(
    `error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${jsonKind(value)} into Go value of type ${type}`,
  );
}

/** Decodes a parsed YAML document into a Go struct. */
export const decodeStruct = (
  value: unknown,
  shape: Shape<unknown>,
  onUnknownField = (_name: string): void => {},
): Json => decode(value, shape, { ...yamlUnmarshalOptions(), keepsOrder: true, onUnknownField });
