// Custom resource kinds for the goals about CRDs.
import type { Manifest } from '../manifests.ts';

export interface CustomKind {
  kind: string;
  plural: string;
  shortName: string;
  /** A string field and its valid values, each with its meaning. */
  choice: { field: string; subject: string; values: Record<string, string> };
  /** An integer field. */
  amount: { field: string; subject: string };
}

export const customKinds: readonly CustomKind[] = [
  {
    kind: 'Backup',
    plural: 'backups',
    shortName: 'bk',
    choice: {
      field: 'mode',
      subject: 'What is copied',
      values: { full: 'all data', delta: 'only changed data', meta: 'only metadata' },
    },
    amount: { field: 'retain', subject: 'number of copies to keep' },
  },
  {
    kind: 'Cache',
    plural: 'caches',
    shortName: 'cch',
    choice: {
      field: 'eviction',
      subject: 'What is evicted first',
      values: {
        lru: 'the least recently used entry',
        lfu: 'the least frequently used entry',
        fifo: 'the oldest entry',
      },
    },
    amount: { field: 'shards', subject: 'number of partitions' },
  },
  {
    kind: 'Queue',
    plural: 'queues',
    shortName: 'qu',
    choice: {
      field: 'storage',
      subject: 'Where messages are kept',
      values: { transient: 'in memory', durable: 'on one disk', quorum: 'on several nodes' },
    },
    amount: { field: 'retries', subject: 'number of delivery attempts' },
  },
  {
    kind: 'Report',
    plural: 'reports',
    shortName: 'rpt',
    choice: {
      field: 'format',
      subject: 'What is produced',
      values: { csv: 'a spreadsheet', pdf: 'a printable document', html: 'a web page' },
    },
    amount: { field: 'window', subject: 'number of days to cover' },
  },
];

export const apiGroupNames: readonly string[] = ['ops', 'infra', 'tools', 'stack', 'grid'].map(
  (name) => `${name}.example.com`,
);

interface DefinitionOptions {
  group: string;
  version: string;
  isNamespaced: boolean;
  shortNames?: string[];
  /** The schema of `spec`. */
  schema: object;
  /** Further fields of the version. */
  extras?: object;
}

export function definitionManifest(
  { kind, plural }: CustomKind,
  { group, version, isNamespaced, shortNames, schema, extras }: DefinitionOptions,
): Manifest {
  const isRequired = 'required' in schema && schema.required !== undefined;
  const openAPIV3Schema = { type: 'object', required: isRequired ? ['spec'] : undefined, properties: { spec: schema } };
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: {
      group,
      scope: isNamespaced ? 'Namespaced' : 'Cluster',
      names: { kind, plural, singular: kind.toLowerCase(), shortNames },
      versions: [{ name: version, served: true, storage: true, schema: { openAPIV3Schema }, ...extras }],
    },
  };
}

export const describeChoice = ({ choice }: CustomKind): string =>
  `${choice.subject}: ${Object.entries(choice.values)
    .map(([value, meaning]) => `${meaning} (${value})`)
    .join(', ')}.`;

/** A schema with descriptions, from which `kubectl explain` prints the documentation. */
export const createDocumentedSchema = (custom: CustomKind): object => ({
  type: 'object',
  properties: {
    [custom.choice.field]: {
      type: 'string',
      description: describeChoice(custom),
      enum: Object.keys(custom.choice.values),
    },
    [custom.amount.field]: { type: 'integer', description: `The ${custom.amount.subject}.` },
    priority: { type: 'integer', description: 'The position in the work queue of the controller.' },
  },
});
