// What decoding and defaulting need to know about the fields of a struct. It comes from several tables, so it is
// collected once per field instead of once per request.
import { getOwn } from '#lib/json.ts';
import { isNonPointerField, isOmittedWhenEmpty, nullFields } from './emptyFields.ts';
import { declaredGoType, type OpenApiSchema, type ResolvedSchema, resolveSchemaRef, shortTypeName } from './schema.ts';

export class StructField {
  /** The Go type name, if it cannot be derived from the schema. */
  readonly goType: string | undefined;
  /** Whether Go serializes the field even if it is empty. */
  readonly isAlwaysSerialized: boolean;
  readonly isMap: boolean;
  /** Whether any string is a valid value and is stored as it is. */
  readonly isPlainString: boolean;
  private isNonPointer: boolean | undefined;

  constructor(
    private readonly owner: ResolvedSchema,
    private readonly name: string,
    readonly schema: OpenApiSchema,
  ) {
    this.goType = declaredGoType(owner.name, name);
    this.isAlwaysSerialized = owner.schema.required?.includes(name) || hasDefault(owner, name, schema);
    this.isMap = resolveSchemaRef(schema).schema.additionalProperties !== undefined;
    this.isPlainString = schema.$ref === undefined && schema.type === 'string' && schema.format !== 'byte';
  }

  /** Whether omitempty drops false, 0 and "". Computed on first use, because it loads the protobuf definitions. */
  get omitsZero(): boolean {
    this.isNonPointer ??= isNonPointerField(this.owner.name, this.name);
    return this.isNonPointer;
  }
}

const hasDefault = (owner: ResolvedSchema, field: string, schema: OpenApiSchema): boolean =>
  schema.default !== undefined && !isOmittedWhenEmpty(owner.name, field);

/** A type with a custom encoding, such as a timestamp, can have the default `{}`, which is not a valid value. */
const isUsableDefault = (schema: OpenApiSchema): boolean =>
  typeof schema.default !== 'object' ||
  schema.default === null ||
  Array.isArray(schema.default) ||
  resolveSchemaRef(schema).schema.type === 'object';

/** The keys of a value in the order in which they are decoded. An unknown key has no field. */
type FieldLayout = readonly { name: string; field: StructField | undefined }[];

const maxLayoutsPerType = 16;

const areSameKeys = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && a.every((key, i) => key === b[i]);

class StructType {
  readonly shortName: string | undefined;
  /** Whether unknown fields are kept. */
  readonly isOpen: boolean;
  readonly defaults: readonly { field: string; fallback: unknown }[];
  readonly nullFields: readonly string[];
  private readonly fields = new Map<string, StructField>();
  private readonly layouts: { keys: readonly string[]; layout: FieldLayout }[] = [];

  constructor(readonly node: ResolvedSchema) {
    const { properties } = node.schema;
    this.shortName = node.name ? shortTypeName(node.name) : undefined;
    this.nullFields = nullFields(node.name);
    this.isOpen = node.schema['x-kubernetes-preserve-unknown-fields'] || !properties;
    this.defaults = Object.entries(properties ?? {}).flatMap(([field, schema]) => {
      return hasDefault(node, field, schema) && isUsableDefault(schema) ? [{ field, fallback: schema.default }] : [];
    });
  }

  /** Sorts the keys of a value and looks up their fields. A component sends the same keys again and again. */
  layoutOf(value: object): FieldLayout {
    const keys = Object.keys(value);
    for (const known of this.layouts) if (areSameKeys(known.keys, keys)) return known.layout;
    const layout = keys.toSorted().map((name) => ({ name, field: this.field(name) }));
    if (this.layouts.unshift({ keys, layout }) > maxLayoutsPerType) this.layouts.pop();
    return layout;
  }

  field(name: string): StructField | undefined {
    const known = this.fields.get(name);
    if (known) return known;
    const schema = getOwn(this.node.schema.properties, name);
    const field = schema && new StructField(this.node, name, schema);
    if (field) this.fields.set(name, field);
    return field;
  }
}

const structTypes = new WeakMap<OpenApiSchema, StructType>();

export function structTypeOf(node: ResolvedSchema): StructType {
  let type = structTypes.get(node.schema);
  if (!type || type.node.name !== node.name) {
    type = new StructType(node);
    structTypes.set(node.schema, type);
  }
  return type;
}
