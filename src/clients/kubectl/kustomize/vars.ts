// `vars`: substitutes field values for $(NAME) in the strings of other objects. Superseded by `replacements`, but still
// supported.

import { splitGroupVersion } from '#kubernetes/apis/resources.ts';
import { goValue } from '#lib/go/goFormat.ts';
import { isObject, type Json, mapValues } from '#lib/json.ts';
import type { KubectlEnvironment } from '../environment.ts';
import { CommandError } from '../errors.ts';
import { logLine } from '../log.ts';
import { changeFields } from './fieldSpecs.ts';
import type { FieldSpec, KustomizeVar } from './fields.ts';
import {
  effectiveNamespace,
  formatGvk,
  idOf,
  isClusterScoped,
  type KustomizeResource,
  type ResourceId,
  sameKind,
  sameNamespace,
} from './resource.ts';

const podFields = ['args', 'command', 'env/value', 'volumeMounts/mountPath'];
const podPaths = ['containers', 'initContainers'].flatMap((list) => podFields.map((field) => `${list}/${field}`));
const templated = ['DaemonSet', 'Deployment', 'Job', 'ReplicaSet', 'StatefulSet'];

/** The fields in which vars are substituted. */
const varReferences: readonly FieldSpec[] = [
  ...podPaths.flatMap((path): FieldSpec[] => [
    { kind: 'CronJob', path: `spec/jobTemplate/spec/template/spec/${path}` },
    ...templated.map((kind) => ({ kind, path: `spec/template/spec/${path}` })),
    { kind: 'Pod', path: `spec/${path}` },
  ]),
  ...templated
    .filter((kind) => kind !== 'StatefulSet')
    .map((kind) => ({ kind, path: 'spec/template/spec/volumes/nfs/server' })),
  { kind: 'Pod', path: 'spec/volumes/nfs/server' },
  { kind: 'Deployment', path: 'spec/template/metadata/annotations' },
  { kind: 'Ingress', path: 'spec/rules/host' },
  { kind: 'Ingress', path: 'spec/tls/hosts' },
  { kind: 'Ingress', path: 'spec/tls/secretName' },
  { kind: 'Service', path: 'spec/ports/port' },
  { kind: 'Service', path: 'spec/ports/targetPort' },
  { kind: 'PersistentVolume', path: 'spec/nfs/server' },
  { path: 'metadata/labels' },
  { path: 'metadata/annotations' },
];

function referencedId({ objref = {} }: KustomizeVar): ResourceId {
  const { apiVersion, group = '', version = '', kind = '', name = '', namespace = '' } = objref;
  return { ...(apiVersion ? splitGroupVersion(apiVersion) : { group, version }), kind, name, namespace };
}

/** Formats a var as `{HOST Service.v1.[noGrp] {metadata.name}}`, using the kind and field known at that stage. */
const formatVar = (
  { name = '' }: KustomizeVar,
  kind: Pick<ResourceId, 'group' | 'version' | 'kind'>,
  field = '',
): string => `{${name} ${formatGvk(kind)} {${field}}}`;
const formatVarAsWritten = (one: KustomizeVar): string =>
  formatVar(
    one,
    { group: one.objref?.group ?? '', version: one.objref?.version ?? '', kind: one.objref?.kind ?? '' },
    one.fieldref?.fieldPath,
  );

const fieldOf = ({ fieldref }: KustomizeVar): string => fieldref?.fieldPath || 'metadata.name';

/** A var without a namespace matches its object in any namespace. */
function matchesReference(id: ResourceId, referenced: ResourceId): boolean {
  if (!sameKind(id, referenced) || id.name !== referenced.name) return false;
  return referenced.namespace === '' || isClusterScoped(referenced)
    ? true
    : sameNamespace(id, referenced) || effectiveNamespace(id.namespace) === effectiveNamespace(referenced.namespace);
}

/**
 * Registers vars and marks the objects they refer to, matching current or previous names. Var names must be unique
 * across bases and overlays.
 */
export function addVars(
  known: KustomizeVar[],
  added: readonly KustomizeVar[],
  resources: readonly KustomizeResource[],
): void {
  const refuse = (reason: string): CommandError =>
    new CommandError(`merging vars [${added.map(formatVarAsWritten).join(' ')}]: ${reason}`);
  for (const one of added) {
    const id = referencedId(one);
    const referenced = resources.filter((resource) =>
      [idOf(resource), ...resource.previous].some((each) => matchesReference(each, id)),
    );
    if (referenced.length > 1)
      throw refuse(
        `found ${referenced.length} resId matches for var ${formatVar(one, id, one.fieldref?.fieldPath)} (unable to disambiguate)`,
      );
    for (const resource of referenced) resource.vars = [...(resource.vars ?? []), one.name ?? ''];
  }
  for (const one of added) {
    if (known.some(({ name }) => name === one.name)) throw refuse(`var '${one.name}' already encountered`);
    known.push(one);
  }
}

function resolveVarValue(one: KustomizeVar, resources: readonly KustomizeResource[]): Json {
  const displayed = formatVar(one, referencedId(one), fieldOf(one));
  const found = resources.find(({ vars }) => vars?.includes(one.name ?? ''));
  if (!found) throw new CommandError(`var '${displayed}' cannot be mapped to a field in the set of known resources`);
  const value = fieldOf(one)
    .split(/\.|\[(\d+)\]/)
    .filter(Boolean)
    .reduce<Json>((at, part) => at?.[part], found.object);
  if (value === undefined)
    throw new CommandError(`field specified in var '${displayed}' not found in corresponding resource`);
  return value;
}

/** Substitutes values for vars and records which vars were used. */
class Replacer {
  readonly visited = new Set<string>();

  constructor(
    private readonly values: ReadonlyMap<string, Json>,
    private readonly log: (text: string) => void,
  ) {}

  /** A list or map cannot be substituted into a string, so the reference is left as is. */
  private valueOf(name: string): Json {
    const value = this.values.get(name);
    if (value === undefined) return `$(${name})`;
    if (typeof value === 'object') {
      this.log(
        `MakePrimitiveReplacer: bad replacement type=${Array.isArray(value) ? '[]interface {}' : 'map[string]interface {}'} val=${goValue(value)}`,
      );
      return `$(${name})`;
    }
    this.visited.add(name);
    return value;
  }

  /**
   * `$$(A)` is an escape for the literal `$(A)`. A string that consists of one reference becomes the var's value,
   * whatever its type.
   */
  private expanded(text: string): Json {
    const whole = /^\$\(([^)]*)\)$/.exec(text)?.[1];
    if (whole !== undefined) return this.valueOf(whole);
    return text.replace(/\$\$|\$\(([^)]*)\)/g, (match, name) => (match === '$$' ? '$' : String(this.valueOf(name))));
  }

  replace(found: Json): Json {
    if (typeof found === 'string') return this.expanded(found);
    if (Array.isArray(found)) return found.map((item) => this.replace(item));
    if (isObject(found)) return mapValues(found, (value) => (typeof value === 'string' ? this.expanded(value) : value));
    return found;
  }
}

/** Substitutes all vars. Call once every object has its final name. */
export function replaceVars(
  environment: KubectlEnvironment,
  resources: readonly KustomizeResource[],
  vars: readonly KustomizeVar[],
  more: readonly FieldSpec[],
): void {
  if (vars.length === 0) return;
  const byName = vars.toSorted((a, b) => ((a.name ?? '') < (b.name ?? '') ? -1 : 1));
  const values = new Map(byName.map((one) => [one.name ?? '', resolveVarValue(one, resources)]));
  const log = (text: string): void => environment.stderr(logLine('I', environment.now(), 'log.go:244', text));
  const replacer = new Replacer(values, log);
  for (const resource of resources)
    changeFields(resource, [...varReferences, ...more], (found) => replacer.replace(found));

  const unused = [...values.keys()].filter((name) => !replacer.visited.has(name));
  if (unused.length > 0) log(`well-defined vars that were never replaced: ${unused.join(',')}`);
}
