// The OpenAPI documents: v3 (an index and one document per group version) and v2 (a single document).
import { createHash } from 'node:crypto';
import type { Json } from '#lib/json.ts';
import type { Release } from '#releases/index.ts';
import { noSuchResource } from '../../apimachinery/status.ts';
import type { ResourceDefinition } from '../../apis/resources.ts';
import type { RequestContext } from '../context.ts';
import { listGroupVersionResources } from './groups.ts';
import { buildOpenApiPaths, type OpenApiOperation, type OpenApiParameter, type OpenApiPath } from './operations.ts';
import { collectOpenApiSchemas } from './schemas.ts';

const infoOf = ({ build }: Release): Json => ({ title: 'Kubernetes', version: build.gitVersion });
const v3 = { version: 3, prefix: '#/components/schemas/' } as const;
const v2 = { version: 2, prefix: '#/definitions/' } as const;
const responseContentTypes = ['application/json', 'application/yaml'];

const gvk = ({ group, version: v, kind }: OpenApiOperation['kind']): Json => ({ group, version: v, kind });
const codesOf = (method: string): string[] =>
  ({ post: ['200', '201', '202'], put: ['200', '201'], patch: ['200', '201'], delete: ['200', '202'] })[method] ?? [
    '200',
  ];

const shared = ({ tag, id, action, kind }: OpenApiOperation): Json => ({
  tags: [tag],
  operationId: id,
  'x-kubernetes-action': action,
  'x-kubernetes-group-version-kind': gvk(kind),
});

function operationV3(operation: OpenApiOperation): Json {
  const { method, query, body, response } = operation;
  const content = (types: readonly string[], type: string): Json =>
    Object.fromEntries(types.map((each) => [each, { schema: { $ref: `${v3.prefix}${type}` } }]));
  return {
    ...shared(operation),
    parameters: query.map(({ name, type }) => ({ name, in: 'query', schema: { type, uniqueItems: true } })),
    ...(body
      ? {
          requestBody: {
            content: content(body.accepts, body.type),
            ...(method === 'delete' ? {} : { required: true }),
          },
        }
      : {}),
    responses: Object.fromEntries(
      codesOf(method).map((code) => [code, { description: 'OK', content: content(responseContentTypes, response) }]),
    ),
  };
}

function operationV2(operation: OpenApiOperation): Json {
  const { method, query, body, response } = operation;
  const fields = query.map(({ name, type }: OpenApiParameter) => ({ name, in: 'query', type, uniqueItems: true }));
  return {
    ...shared(operation),
    consumes: body?.accepts ?? ['*/*'],
    produces: responseContentTypes,
    schemes: ['https'],
    parameters: [
      ...(body
        ? [
            {
              name: 'body',
              in: 'body',
              ...(method === 'delete' ? {} : { required: true }),
              schema: { $ref: `${v2.prefix}${body.type}` },
            },
          ]
        : []),
      ...fields,
    ],
    responses: Object.fromEntries(
      codesOf(method).map((code) => [code, { description: 'OK', schema: { $ref: `${v2.prefix}${response}` } }]),
    ),
  };
}

const document = (
  paths: readonly OpenApiPath[],
  write: (operation: OpenApiOperation) => Json,
  parameter: (name: string) => Json,
): Json =>
  Object.fromEntries(
    paths.map(({ path, parameters, operations }) => [
      path,
      {
        ...Object.fromEntries(operations.map((operation) => [operation.method, write(operation)])),
        ...(parameters.length > 0 ? { parameters: parameters.map(parameter) } : {}),
      },
    ]),
  );

const documentCache = new Map<string, Json>();

/** Caches documents that contain only built-in resources. */
function getOrBuildDocument(key: string, resources: readonly ResourceDefinition[], make: () => Json): Json {
  if (resources.some((r) => r.isCustom)) return make();
  return documentCache.getOrInsertComputed(key, () => Object.freeze(make()));
}

export function buildOpenApiV3(context: RequestContext, group: string, v: string): Json {
  const resources = listGroupVersionResources(context, group, v);
  if (resources.length === 0) throw noSuchResource();
  const parameter = (name: string): Json => ({
    name,
    in: 'path',
    required: true,
    schema: { type: 'string', uniqueItems: true },
  });
  const release = context.server.release();
  return getOrBuildDocument(`${release.name} ${group}/${v}`, resources, () => ({
    openapi: '3.0.0',
    info: infoOf(release),
    paths: document(resources.flatMap(buildOpenApiPaths), operationV3, parameter),
    components: { schemas: collectOpenApiSchemas(resources, v3, release) },
  }));
}

const groupVersionPath = (group: string, v: string): string => (group ? `apis/${group}/${v}` : `api/${v}`);

/** The hash changes with the document's content, because clients cache a document by its URL. */
function hashOf(path: string, resources: readonly ResourceDefinition[], { build }: Release): string {
  const custom = resources.filter((r) => r.isCustom).map((r) => [r.kind, r.verbs, r.schema]);
  return createHash('sha512')
    .update(`${build.gitVersion} ${path} ${JSON.stringify(custom)}`)
    .digest('hex')
    .toUpperCase();
}

export function buildOpenApiIndex(context: RequestContext): Json {
  const byPath = Map.groupBy(context.server.resources(), (r) => groupVersionPath(r.group, r.version));
  return {
    paths: Object.fromEntries(
      [...byPath]
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([path, resources]) => [
          path,
          { serverRelativeURL: `/openapi/v3/${path}?hash=${hashOf(path, resources, context.server.release())}` },
        ]),
    ),
  };
}

export function buildOpenApiV2(context: RequestContext): Json {
  const resources = context.server.resources();
  const parameter = (name: string): Json => ({ name, in: 'path', required: true, type: 'string', uniqueItems: true });
  const release = context.server.release();
  return getOrBuildDocument(`${release.name} v2`, resources, () => ({
    swagger: '2.0',
    info: infoOf(release),
    paths: document(resources.flatMap(buildOpenApiPaths), operationV2, parameter),
    definitions: collectOpenApiSchemas(resources, v2, release),
  }));
}
