// Decodes YAML values into Go struct shapes like sigs.k8s.io/yaml, which converts a number to a string where a string
// is expected.
import { jsonKind } from '#lib/go/goJson.ts';
import { getOwn, isObject, type Json, mapValues } from '#lib/json.ts';

export interface HelmStructShape {
  /** The Go type and package names, for error messages. */
  struct: string;
  package?: string;
  fields: Readonly<Record<string, HelmFieldShape>>;
  /** String fields that default to an empty string when absent. */
  always?: readonly string[];
}

export type HelmFieldShape = 'string' | 'bool' | 'any' | 'time' | 'texts' | { list: HelmFieldShape } | HelmStructShape;

const goTypes: Readonly<Record<string, string>> = {
  string: 'string',
  bool: 'bool',
  time: 'time.Time',
  texts: 'map[string]string',
};

const typeName = ({ struct, package: inPackage = 'v2' }: HelmStructShape): string => `${inPackage}.${struct}`;

export class HelmStructDecoder {
  /** The first field encountered that the struct does not define. */
  unknown: string | undefined;

  private fail(value: Json, type: string, where: string): never {
    throw new Error(
      `error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${jsonKind(value)} into Go ${where ? `struct field ${where}` : 'value'} of type ${type}`,
    );
  }

  read(value: Json, shape: HelmFieldShape, where = '', path = ''): Json {
    if (value === null || value === undefined) return undefined;
    if (typeof shape === 'object')
      return 'list' in shape ? this.list(value, shape.list, where, path) : this.struct(value, shape, where, path);
    if (shape === 'any') return value;
    if (shape === 'texts') {
      if (!isObject(value)) this.fail(value, goTypes.texts as string, where);
      return mapValues(value, (each) => this.read(each, 'string', where, path) ?? '');
    }
    if (shape === 'bool' ? typeof value === 'boolean' : typeof value !== 'object')
      return shape === 'bool' ? value : String(value);
    return this.fail(value, goTypes[shape] as string, where);
  }

  private list(value: Json, shape: HelmFieldShape, where: string, path: string): Json {
    if (!Array.isArray(value))
      this.fail(value, `[]${typeof shape === 'object' && 'struct' in shape ? `*${typeName(shape)}` : 'string'}`, where);
    return value.map((each) => this.read(each, shape, where, path));
  }

  private struct(value: Json, type: HelmStructShape, where: string, path: string): Json {
    const { struct, fields, always = [] } = type;
    if (!isObject(value)) this.fail(value, typeName(type), where);
    const read: Record<string, Json> = Object.fromEntries(always.map((key) => [key, '']));
    for (const [key, each] of Object.entries(value)) {
      const shape = getOwn(fields, key);
      const field = path ? `${path}.${key}` : key;
      if (!shape) this.unknown ??= key;
      else if (each !== null) read[key] = this.read(each, shape, `${struct}.${field}`, field);
    }
    return read;
  }
}
