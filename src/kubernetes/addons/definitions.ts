// Builders for add-on CustomResourceDefinitions, each with a single served and stored version.
import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../apimachinery/object.ts';

export interface CrdOptions {
  group: string;
  kind: string;
  plural?: string;
  shortNames?: string[];
  version: string;
  scope?: 'Cluster' | 'Namespaced';
  description?: string;
  spec?: Json;
  /** Whether `spec` is required. */
  needsSpec?: boolean;
  status?: Json;
  columns?: Json[];
}

/** A schema that preserves all unknown fields. */
export const freeFormSchema: Json = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };

export const stringSchema = (description?: string): Json => ({
  ...(description ? { description } : {}),
  type: 'string',
});
export const arraySchema = (items: Json, description?: string): Json => ({
  ...(description ? { description } : {}),
  items,
  type: 'array',
});

export const buildCrd = ({
  group,
  kind,
  plural = `${kind.toLowerCase()}s`,
  shortNames,
  version,
  scope = 'Namespaced',
  description,
  spec = freeFormSchema,
  needsSpec,
  status,
  columns,
}: CrdOptions): KubeObject => ({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: `${plural}.${group}` },
  spec: {
    group,
    names: {
      kind,
      listKind: `${kind}List`,
      plural,
      ...(shortNames ? { shortNames } : {}),
      singular: kind.toLowerCase(),
    },
    scope,
    versions: [
      {
        ...(columns ? { additionalPrinterColumns: columns } : {}),
        name: version,
        schema: {
          openAPIV3Schema: {
            ...(description ? { description } : {}),
            properties: {
              apiVersion: stringSchema(),
              kind: stringSchema(),
              metadata: { type: 'object' },
              spec,
              ...(status ? { status } : {}),
            },
            ...(needsSpec ? { required: ['spec'] } : {}),
            type: 'object',
          },
        },
        served: true,
        storage: true,
        ...(status ? { subresources: { status: {} } } : {}),
      },
    ],
  },
});

/**
 * Builds schemaless CRDs from lines such as `applications.argoproj.io Application v1alpha1`. Append `Cluster` for a
 * cluster-scoped kind.
 */
export const buildSchemalessCrds = (...lines: readonly string[]): KubeObject[] =>
  lines.map((line) => {
    const [name = '', kind = '', version = 'v1', scope] = line.split(' ');
    const [plural = '', ...group] = name.split('.');
    return buildCrd({
      group: group.join('.'),
      kind,
      plural,
      version,
      ...(scope === 'Cluster' ? { scope } : {}),
      status: freeFormSchema,
    });
  });
