// The metrics.k8s.io/v1beta1 resources that metrics-server serves.

import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import { parseQuantity } from '../../apimachinery/quantity.ts';
import type { TableRowCell } from '../../apis/kind.ts';
import type { ColumnDefinition, ResourceDefinition } from '../../apis/resources.ts';
import type { OpenApiSchema } from '../../apis/schema.ts';

const group = 'metrics.k8s.io';
const version = 'v1beta1';

const columns: readonly ColumnDefinition[] = [
  { name: 'Name', type: 'string', format: 'name' },
  { name: 'cpu', type: 'string', format: 'quantity' },
  { name: 'memory', type: 'string', format: 'quantity' },
  { name: 'Window', type: 'string', format: 'duration' },
];

const usagesOf = (object: KubeObject): Json[] =>
  object.containers ? object.containers.map(({ usage }: Json) => usage) : [object.usage];

function total(object: KubeObject, resource: string): string {
  const [first = parseQuantity('0'), ...rest] = usagesOf(object).map((usage) => parseQuantity(usage[resource]));
  return rest.reduce((sum, amount) => sum.add(amount), first).toString();
}

const row = (object: KubeObject): TableRowCell[] => [
  object.metadata.name,
  total(object, 'cpu'),
  total(object, 'memory'),
  object.window,
];

const text: OpenApiSchema = { type: 'string' };
const usage: OpenApiSchema = { type: 'object', additionalProperties: text };

function schemaOf(kind: string, own: Record<string, OpenApiSchema>): OpenApiSchema {
  const metadata: OpenApiSchema = { $ref: '#/components/schemas/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta' };
  const properties = {
    apiVersion: text,
    kind: text,
    metadata,
    timestamp: { type: 'string', format: 'date-time' } satisfies OpenApiSchema,
    window: text,
    ...own,
  };
  return {
    type: 'object',
    properties,
    required: ['timestamp', 'window', ...Object.keys(own)],
    'x-kubernetes-group-version-kind': [{ group, version, kind }],
  };
}

function buildResourceInfo(
  resource: string,
  kind: string,
  namespaced: boolean,
  own: Record<string, OpenApiSchema>,
): ResourceDefinition {
  return {
    group,
    version,
    kind,
    resource,
    singular: '',
    namespaced,
    verbs: ['get', 'list'],
    shortNames: [],
    categories: [],
    subresources: new Map(),
    typeName: `io.k8s.metrics.pkg.apis.metrics.v1beta1.${kind}`,
    schema: schemaOf(kind, own),
    columns,
    // Like custom resources, these have a separate schema and no type in the API server's OpenAPI document.
    isCustom: true,
    logic: { resource: `${resource}.${group}`, row },
    prefix: `/${group}/${resource}/`,
  };
}

export const metricsResources: readonly ResourceDefinition[] = [
  buildResourceInfo('nodes', 'NodeMetrics', false, { usage }),
  buildResourceInfo('pods', 'PodMetrics', true, {
    containers: {
      type: 'array',
      items: { type: 'object', properties: { name: text, usage }, required: ['name', 'usage'] },
    },
  }),
];
