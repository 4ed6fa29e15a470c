// Generates src/kubernetes/apis/facts/types.d.ts for the newest release, whose types include all that the code uses.
// With --check, only verifies that it is up to date.
import { readFileSync, writeFileSync } from 'node:fs';
import type { Json } from '#lib/json.ts';
import { factsDirectory as facts, readApiData } from './api/releases.ts';

const read = (name: string): string => readFileSync(new URL(name, facts), 'utf8');
const { schemas, nullFields, discovery } = readApiData();

/** Types that are written inline. The project's own ObjectMeta requires a name, which templates do not have. */
const inlineTypes: Record<string, string> = {
  Quantity: 'string',
  Time: 'string',
  MicroTime: 'string',
  IntOrString: 'number | string',
  ObjectMeta: 'Partial<ObjectMeta>',
  OwnerReference: 'OwnerReference',
};

/**
 * When names collide, the first match in this list keeps the plain name. The others get their group or version as a
 * prefix.
 */
const plainNameOwners = [
  '.resource.v1.',
  '.core.v1.',
  '.autoscaling.v2.',
  '.rbac.v1.',
  '.authentication.v1.',
  '.admissionregistration.v1.',
  '.meta.v1.',
];

/** Fields that the schema marks as optional but that validation requires. */
const validatedFields: Record<string, string[]> = {
  ControllerRevision: ['revision'],
  DaemonSetCondition: ['type', 'status'],
  DeploymentCondition: ['type', 'status'],
  ReplicaSetCondition: ['type', 'status'],
  StatefulSetCondition: ['type', 'status'],
  ResourceClaimTemplateSpec: ['spec'],
  PodTemplateSpec: ['spec'],
  JobTemplateSpec: ['spec'],
  DaemonSetSpec: ['template'],
  ReplicaSetSpec: ['template'],
  ReplicationControllerSpec: ['template'],
};

const shortName = (id: string): string => id.split('.').at(-1)!;
const isInline = (id: string): boolean => Object.hasOwn(inlineTypes, shortName(id)) || !schemas[id].properties;
const kindsOf = (id: string): { group: string; version: string; kind: string }[] =>
  schemas[id]['x-kubernetes-group-version-kind'] ?? [];
const capitalize = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);
const union = (values: string[]): string => values.map((value) => `'${value}'`).join(' | ');
const propertyKey = (name: string): string => (/^[\w$]+$/.test(name) ? name : `'${name}'`);

function typeName(id: string): string {
  const [group = '', version = '', name = ''] = id.split('.').slice(-3);
  const namesakes = Object.keys(schemas).filter((other) => shortName(other) === name);
  const owner = plainNameOwners.flatMap((part) => namesakes.filter((other) => other.includes(part)))[0];
  if (namesakes.length === 1 || id === owner) return name;
  return capitalize(owner?.includes(`.${group}.`) ? version : group) + name;
}

function renderType(schema: Json): string {
  if (schema.$ref)
    return isInline(schema.$ref) ? (inlineTypes[shortName(schema.$ref)] ?? 'Json') : typeName(schema.$ref);
  if (schema.enum) return union(schema.enum);
  if (schema.type === 'array') {
    const item = renderType(schema.items);
    return item.includes('|') ? `(${item})[]` : `${item}[]`;
  }
  if (schema.additionalProperties) return `Record<string, ${renderType(schema.additionalProperties)}>`;
  return { string: 'string', integer: 'number', number: 'number', boolean: 'boolean' }[String(schema.type)] ?? 'Json';
}

function renderInterface(id: string): string {
  const { properties, required = [] } = schemas[id];
  const isKind = kindsOf(id).length > 0 && properties.metadata?.$ref?.endsWith('.ObjectMeta');
  // A spec is a struct in Go, so decoding adds an empty one even where validation does not require it.
  const present = new Set([
    ...required,
    ...(validatedFields[typeName(id)] ?? []),
    ...(isKind ? ['apiVersion', 'kind', 'metadata', 'spec'] : []),
  ]);
  const fields = Object.entries(properties).map(([name, schema]) => {
    const type = isKind && name === 'metadata' ? 'StoredObjectMeta' : renderType(schema);
    const isNullable = nullFields[id]?.split(' ').includes(name);
    return `  ${propertyKey(name)}${present.has(name) ? '' : '?'}: ${type}${isNullable ? ' | null' : ''};\n`;
  });
  return `export interface ${typeName(id)} {\n${fields.join('')}}\n`;
}

/** Discovery lists the preferred version of a resource first. */
function renderResourceMap(): string {
  const types = new Map();
  for (const { groupVersion, name, kind } of discovery.resources) {
    const [version, group = ''] = groupVersion.split('/').reverse();
    const resource = group ? `${name}.${group}` : name;
    if (name.includes('/') || types.has(resource)) continue;
    const id = Object.keys(schemas).find((each) =>
      kindsOf(each).some((gvk) => gvk.group === group && gvk.version === version && gvk.kind === kind),
    );
    if (!id) throw new Error(`schema.json has no type for ${resource}`);
    types.set(resource, typeName(id));
  }
  return `export interface BuiltInResources {\n${[...types].map(([resource, type]) => `  ${propertyKey(resource)}: ${type};\n`).join('')}}\n`;
}

const output = [
  "// Generated by `npx tsx scripts/apiTypes.ts` from the JSON files in src/kubernetes/apis/facts. Do not edit.\nimport type { Json } from '#lib/json.ts';\nimport type { ObjectMeta, OwnerReference, StoredObjectMeta } from '../../apimachinery/object.ts';\n",
  ...Object.keys(schemas)
    .filter((id) => !isInline(id))
    .map(renderInterface),
  renderResourceMap(),
  `export type BuiltInGroup = ${union(discovery.groups.map((group) => group.name))};\n`,
].join('\n');

if (!process.argv.includes('--check')) writeFileSync(new URL('types.d.ts', facts), output);
else if (read('types.d.ts').replaceAll('\r\n', '\n') !== output) {
  console.error('src/kubernetes/apis/facts/types.d.ts is out of date. Run `npx tsx scripts/apiTypes.ts`.');
  process.exitCode = 1;
}
