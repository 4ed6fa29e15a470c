// The OpenAPI operations at each path of a resource. Clients read them to find out which parameters and patch types the
// server supports.
import { textBefore } from '#lib/strings.ts';
import type { ResourceDefinition } from '../../apis/resources.ts';
import { deleteOptionsType, listTypeNameOf, patchType, statusType, typeNameForGvk } from './schemas.ts';

/** An operation, independent of the OpenAPI version. */
export interface OpenApiOperation {
  method: 'get' | 'put' | 'post' | 'delete' | 'patch';
  /** The value of x-kubernetes-action. */
  action: string;
  kind: { group: string; version: string; kind: string };
  query: readonly OpenApiParameter[];
  /** The type of the request body and its accepted content types. */
  body?: { type: string; accepts: readonly string[] };
  response: string;
  tag: string;
  id: string;
}

export interface OpenApiParameter {
  name: string;
  type: 'string' | 'integer' | 'boolean';
}

export interface OpenApiPath {
  path: string;
  /** The path parameters: name, namespace. */
  parameters: readonly string[];
  operations: readonly OpenApiOperation[];
}

const stringParams = (...names: string[]): OpenApiParameter[] => names.map((name) => ({ name, type: 'string' }));
const booleanParams = (...names: string[]): OpenApiParameter[] => names.map((name) => ({ name, type: 'boolean' }));
const integerParams = (...names: string[]): OpenApiParameter[] => names.map((name) => ({ name, type: 'integer' }));

const pretty = stringParams('pretty');
const listing = [
  ...booleanParams('allowWatchBookmarks'),
  ...stringParams('continue', 'fieldSelector', 'labelSelector'),
  ...integerParams('limit'),
  ...stringParams('resourceVersion', 'resourceVersionMatch'),
  ...booleanParams('sendInitialEvents'),
  ...integerParams('timeoutSeconds'),
  ...booleanParams('watch'),
];
const writing = stringParams('dryRun', 'fieldManager', 'fieldValidation');
const deleting = [
  ...stringParams('dryRun'),
  ...integerParams('gracePeriodSeconds'),
  ...booleanParams('ignoreStoreReadErrorWithClusterBreakingPotential', 'orphanDependents'),
  ...stringParams('propagationPolicy'),
];

const patches = [
  'application/apply-patch+yaml',
  'application/json-patch+json',
  'application/merge-patch+json',
  'application/strategic-merge-patch+json',
];
const any = ['*/*'];

type Shape = Pick<OpenApiOperation, 'method' | 'action' | 'query'> & {
  of?: 'itself' | 'patch' | 'deleteOptions';
  responseKind?: 'list' | 'status';
};

const shapes: Readonly<Record<string, Shape>> = {
  list: { method: 'get', action: 'list', query: listing, responseKind: 'list' },
  create: { method: 'post', action: 'post', query: writing, of: 'itself' },
  deletecollection: {
    method: 'delete',
    action: 'deletecollection',
    query: [...deleting, ...listing],
    of: 'deleteOptions',
    responseKind: 'status',
  },
  get: { method: 'get', action: 'get', query: [] },
  update: { method: 'put', action: 'put', query: writing, of: 'itself' },
  patch: { method: 'patch', action: 'patch', query: [...writing, ...booleanParams('force')], of: 'patch' },
  delete: { method: 'delete', action: 'delete', query: deleting, of: 'deleteOptions', responseKind: 'status' },
};

const onCollection = ['list', 'create', 'deletecollection'];
const onItem = ['get', 'update', 'delete', 'patch'];

interface Subject {
  resource: ResourceDefinition;
  kind: { group: string; version: string; kind: string };
  type: string;
  part: string;
}

function operationOf({ resource, kind, type, part }: Subject, verb: string, isNamespaced: boolean): OpenApiOperation {
  const { of, responseKind, ...shape } = shapes[verb] as Shape;
  const bodies = {
    itself: { type, accepts: any },
    patch: {
      type: patchType,
      accepts: resource.isCustom ? patches.filter((each) => !each.includes('strategic')) : patches,
    },
    deleteOptions: { type: deleteOptionsType, accepts: any },
  };
  const group = resource.group ? textBefore(resource.group, '.') : 'core';
  const camel = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
  return {
    ...shape,
    query: [...pretty, ...shape.query],
    kind,
    ...(of ? { body: bodies[of] } : {}),
    response: responseKind === 'list' ? listTypeNameOf(resource) : responseKind === 'status' ? statusType : type,
    tag: `${group}_${resource.version}`,
    id: `${verb}${camel(group)}${camel(resource.version)}${isNamespaced ? 'Namespaced' : ''}${resource.kind}${camel(part)}`,
  };
}

/** Returns the paths of a resource and its subresources. */
export function buildOpenApiPaths(resource: ResourceDefinition): OpenApiPath[] {
  const { group, version, resource: plural, namespaced, verbs } = resource;
  const root = group ? `/apis/${group}/${version}` : `/api/${version}`;
  const collection = namespaced ? `${root}/namespaces/{namespace}/${plural}` : `${root}/${plural}`;
  const within = namespaced ? ['namespace'] : [];
  const itself: Subject = { resource, kind: resource, type: resource.typeName, part: '' };
  const at = (
    path: string,
    parameters: readonly string[],
    subject: Subject,
    among: readonly string[],
    known: readonly string[],
  ): OpenApiPath[] => {
    const operations = among
      .filter((verb) => known.includes(verb))
      .map((verb) => operationOf(subject, verb, parameters.includes('namespace')));
    return operations.length > 0 ? [{ path, parameters, operations }] : [];
  };
  return [
    ...(namespaced ? at(`${root}/${plural}`, [], itself, ['list'], verbs) : []),
    ...at(collection, within, itself, onCollection, verbs),
    ...at(`${collection}/{name}`, ['name', ...within], itself, onItem, verbs),
    ...[...resource.subresources.values()].flatMap(({ name, gvk, verbs: known }) =>
      at(
        `${collection}/{name}/${name}`,
        ['name', ...within],
        { resource, kind: gvk, type: typeNameForGvk(gvk) || resource.typeName, part: name },
        ['get', 'create', 'update', 'patch', 'delete'],
        known,
      ),
    ),
  ];
}
