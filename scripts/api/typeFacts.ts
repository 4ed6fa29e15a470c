// Derives the facts about a Go struct that src/kubernetes/apis/facts records, by the rules of upstream's openapi-gen.
import type { Json } from '#lib/json.ts';
import type { GoConstant, GoField, GoType, TypeFinder } from './goPackages.ts';

type ResolvedType = GoType & { values?: GoConstant[] };

type JsonField = GoField & { owner: string; resolved: ResolvedType };

const scalars: Record<string, { type: keyof typeof zeroValues; format?: string }> = {
  string: { type: 'string' },
  bool: { type: 'boolean' },
  int32: { type: 'integer', format: 'int32' },
  int64: { type: 'integer', format: 'int64' },
};
const zeroValues = { string: '', boolean: false, integer: 0 };
/** Structs with their own JSON encoding. */
const customTypes = new Set(['Time', 'MicroTime', 'Duration', 'Quantity', 'IntOrString', 'RawExtension', 'FieldsV1']);

const shortName = (name: string): string => name.slice(name.lastIndexOf('.') + 1);
const openApiName = (goName: string): string => goName.replace('k8s.io/', 'io.k8s.').replaceAll('/', '.');
const goName = (name: string): string =>
  name.replace(/^io\.k8s\.(.*)(\.\w+)$/, (_, path, type) => `k8s.io/${path.replaceAll('.', '/')}${type}`);
const messageName = (name: string): string => name.split('.').slice(-3).join('.');

const markersOf = (comment: string[], name: string): string[] =>
  comment
    .flatMap((line) => new RegExp(`^\\s*\\+${name}(?:=(.*))?$`).exec(line)?.slice(1) ?? [])
    .map((value) => value ?? '');

function describe(comment: string[]): string | undefined {
  let text = '';
  for (const line of comment) {
    if (line === '---') break;
    if (line === '') text = `${text.slice(0, -1)}\n\n`;
    else if (/^ *(TODO|\+)/.test(line)) continue;
    else text = /^\s/.test(line) ? `${text.slice(0, -1)}\n${line}\n` : `${text}${line} `;
  }
  return text.trim() || undefined;
}

/** Follows named types to a struct or a built-in type, and collects the wrappers and enum values on the way. */
function resolveType(find: TypeFinder, { wrappers, name }: GoType): ResolvedType {
  const declared = name.includes('.') ? find(name) : undefined;
  if (!declared?.underlying) return { wrappers, name };
  const inner = resolveType(find, declared.underlying);
  const isEnum = markersOf(declared.comment, '(?:k8s:)?enum').length > 0;
  const values = isEnum ? declared.constants.filter(({ type }) => type === name) : undefined;
  return { ...inner, wrappers: [...wrappers, ...inner.wrappers], values };
}

function schemaOfType({ wrappers: [first, ...wrappers], name, values }: ResolvedType): Json {
  if (first === '[]' && name === 'byte' && wrappers.length === 0) return { type: 'string', format: 'byte' };
  if (first) {
    const inner = schemaOfType({ wrappers, name, values });
    if (first === '*') return inner;
    return first === 'map' ? { type: 'object', additionalProperties: inner } : { type: 'array', items: inner };
  }
  if (!scalars[name]) return { $ref: openApiName(name) };
  return { ...scalars[name], ...(values ? { enum: [...new Set(values.map(({ value }) => value))].sort() } : {}) };
}

function defaultOf(find: TypeFinder, owner: string, field: GoField, type: GoType): Json {
  const [text] = markersOf(field.comment, 'default');
  const [, constant] = /^ref\((\w+)\)$/.exec(text ?? '') ?? [];
  if (constant) return find(owner)?.constants.find(({ name }) => name === constant)?.value;
  if (text !== undefined) return JSON.parse(text);
  if (type.wrappers.length > 0 || customTypes.has(shortName(type.name))) return undefined;
  if (!scalars[type.name]) return {};
  return field.omitsEmpty ? undefined : zeroValues[scalars[type.name]!.type];
}

function extensionsOf({ comment, tags = {} }: { comment: string[]; tags?: GoField['tags'] }): Json {
  const keys = markersOf(comment, 'listMapKey');
  return {
    'x-kubernetes-list-map-keys': keys.length > 0 ? keys : undefined,
    'x-kubernetes-list-type': markersOf(comment, 'listType')[0],
    'x-kubernetes-map-type': markersOf(comment, '(?:map|struct)Type')[0],
    'x-kubernetes-patch-merge-key': tags.patchMergeKey,
    'x-kubernetes-patch-strategy': tags.patchStrategy,
  };
}

function describeField({ comment }: GoField, { wrappers, values }: ResolvedType): string | undefined {
  if (!values || wrappers.some((wrapper) => wrapper !== '*')) return describe(comment);
  const lines = values.map(({ name, value, comment: own }) => {
    const text = own.join(' ').trim();
    return ` - \`"${value}"\` ${(text.startsWith(name) ? text.slice(name.length) : text).trim().replace(/\s+/g, ' ')}`;
  });
  return describe([...comment, '', 'Possible enum values:', ...lines.sort().map((line) => line.trimEnd())]);
}

/** Returns the JSON fields of a struct, with those of embedded structs in their place. */
const jsonFieldsOf = (find: TypeFinder, name: string): JsonField[] =>
  (find(name)?.fields ?? []).flatMap((field) =>
    field.name
      ? [{ ...field, owner: name, resolved: resolveType(find, field.type) }]
      : jsonFieldsOf(find, field.type.name),
  );

const isRequired = ({ comment, omitsEmpty }: GoField): boolean =>
  markersOf(comment, 'required').length > 0 || (markersOf(comment, 'optional').length === 0 && !omitsEmpty);

function protobufOf(find: TypeFinder, name: string): string {
  const fields = (find(name)?.fields ?? []).flatMap((field) => {
    const number = Number(field.tags.protobuf?.split(',')[1]);
    const { wrappers, name: type } = resolveType(find, field.type);
    const isMessage = type.includes('.') && !customTypes.has(shortName(type));
    const bare = isMessage ? messageName(openApiName(type)) : shortName(type);
    return number ? [[number, field.name || '^', `${wrappers.join('').replace('map', 'map:')}${bare}`] as const] : [];
  });
  return fields
    .sort(([a], [b]) => a - b)
    .map((field) => field.join(' '))
    .join(', ');
}

/** Returns the name of a field's type in error messages, if the type is named but is not a struct. */
function declaredTypeOf(find: TypeFinder, { type: { wrappers, name } }: GoField): string | undefined {
  if (!name.includes('.') || !find(name)?.underlying || wrappers.includes('map')) return undefined;
  return `${wrappers.includes('[]') ? '[]' : ''}${name.slice(name.lastIndexOf('/') + 1)}`;
}

const isNullWhenEmpty = ({ omitsEmpty, tags, resolved: { wrappers, name } }: JsonField): boolean =>
  wrappers.length > 0 ? !omitsEmpty : /\.(Micro)?Time$/.test(name) && !tags.json?.includes('omitzero');

/** Returns the feature gates of a type's fields, by field. */
export const listFeatureGates = (find: TypeFinder, type: string): Map<string, string[]> =>
  new Map(jsonFieldsOf(find, goName(type)).map(({ name, comment }) => [name, markersOf(comment, 'featureGate')]));

/** Returns the facts about a type by its OpenAPI name, or undefined if the type does not exist. */
export function deriveTypeFacts(find: TypeFinder, type: string): Json {
  const name = goName(type);
  const declared = find(name);
  if (!declared?.fields || customTypes.has(shortName(name))) return undefined;
  const fields = jsonFieldsOf(find, name);
  const sorted = fields.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  const byField = (value: (field: JsonField) => Json): Json =>
    Object.fromEntries(sorted.map((field) => [field.name, value(field)]));
  const namesOf = (list: JsonField[]): string[] | undefined =>
    list.length > 0 ? list.map((field) => field.name) : undefined;
  const schema = {
    type: 'object',
    required: namesOf(fields.filter(isRequired)),
    properties:
      fields.length === 0
        ? undefined
        : byField((field) => ({
            ...schemaOfType(field.resolved),
            default: defaultOf(find, field.owner, field, field.resolved),
            ...extensionsOf(field),
          })),
    ...extensionsOf(declared),
  };
  const facts = {
    schema,
    fieldOrder: namesOf(fields)?.join(' '),
    protobuf: protobufOf(find, name),
    goTypes: byField((field) => declaredTypeOf(find, field)),
    nullFields: namesOf(sorted.filter((field) => isNullWhenEmpty(field) && !isRequired(field)))?.join(' '),
    descriptions: { '': describe(declared.comment), ...byField((field) => describeField(field, field.resolved)) },
  };
  // Drops the properties that are undefined.
  return JSON.parse(JSON.stringify(facts));
}
