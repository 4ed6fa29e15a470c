// Splits rendered templates into one manifest per object, separates the hooks, and sorts both into install order.
import { withErrorPrefix } from '#lib/errors.ts';
import { byCodePoint } from '#lib/go/goFormat.ts';
import { map, string, struct } from '#lib/go/unmarshal.ts';
import type { HelmLogger } from '../chart/chart.ts';
import { decodeStruct, readYaml } from '../yaml.ts';

export interface HelmManifest {
  /** The path of the template, such as `shop/templates/service.yaml`. */
  source: string;
  apiVersion: string;
  kind: string;
  name: string;
  text: string;
}

export interface HelmHook extends HelmManifest {
  events: string[];
  weight: number;
  deletePolicies: string[];
  outputLogPolicies: string[];
}

/** Kinds are installed before the kinds that depend on them. Unlisted kinds are installed last. */
const installOrder = (
  'PriorityClass Namespace NetworkPolicy ResourceQuota LimitRange PodSecurityPolicy PodDisruptionBudget ServiceAccount Secret SecretList ConfigMap StorageClass ' +
  'PersistentVolume PersistentVolumeClaim CustomResourceDefinition ClusterRole ClusterRoleList ClusterRoleBinding ClusterRoleBindingList Role RoleList RoleBinding ' +
  'RoleBindingList Service DaemonSet Pod ReplicationController ReplicaSet Deployment HorizontalPodAutoscaler StatefulSet Job CronJob IngressClass Ingress APIService ' +
  'MutatingWebhookConfiguration ValidatingWebhookConfiguration'
).split(' ');

function sortByInstallOrder<Item extends { kind: string }>(items: readonly Item[]): Item[] {
  const rankOf = ({ kind }: Item): number =>
    installOrder.includes(kind) ? installOrder.indexOf(kind) : installOrder.length;
  return [...items].sort((a, b) => rankOf(a) - rankOf(b) || byCodePoint(a.kind, b.kind));
}

const hookEvents = new Set([
  'pre-install',
  'post-install',
  'pre-delete',
  'post-delete',
  'pre-upgrade',
  'post-upgrade',
  'pre-rollback',
  'post-rollback',
  'test',
]);

const simpleHeadSchema = struct('util.SimpleHead', {
  apiVersion: string,
  kind: string,
  metadata: struct('v2.SimpleHead', { name: string, annotations: map(string) }),
});

/** Splits YAML into documents. `---` at the start of a line is a separator, regardless of the text that follows it. */
export const splitManifests = (text: string): string[] =>
  text
    .trimStart()
    .split(/^---\s*/m)
    .map((document, i, all) => (i < all.length - 1 ? document.trim() : document.trimStart()))
    .filter((document) => document !== '');

const parseCommaList = (text = ''): string[] =>
  text === '' ? [] : text.split(',').map((each) => each.trim().toLowerCase());

function parseManifestHead(
  source: string,
  text: string,
): { apiVersion?: string; kind?: string; metadata?: { name?: string; annotations?: Record<string, string> } } {
  return withErrorPrefix(`YAML parse error on ${source}: `, () => decodeStruct(readYaml(text), simpleHeadSchema));
}

/** Splits rendered files into manifests and hooks, each in install order. */
export function sortManifests(
  files: ReadonlyMap<string, string>,
  log: HelmLogger,
): { manifests: HelmManifest[]; hooks: HelmHook[] } {
  const manifests: HelmManifest[] = [];
  const hooks: HelmHook[] = [];
  for (const [source, content] of [...files].sort(([a], [b]) => byCodePoint(a, b))) {
    for (const text of splitManifests(content)) {
      const { apiVersion = '', kind = '', metadata = {} } = parseManifestHead(source, text);
      const manifest = { source, apiVersion, kind, name: metadata.name ?? '', text };
      const { 'helm.sh/hook': types, ...annotations } = metadata.annotations ?? {};
      if (types === undefined) manifests.push(manifest);
      else {
        const named = parseCommaList(types).map((type) => (type === 'test-success' ? 'test' : type));
        if (named.length > 0 && named.every((type) => hookEvents.has(type)))
          hooks.push({ ...manifest, events: named, ...parseHookAnnotations(annotations) });
        else log('INFO', 'skipping unknown hooks', { hookTypes: types });
      }
    }
  }
  return { manifests: sortByInstallOrder(manifests), hooks: sortByInstallOrder(hooks) };
}

const parseHookAnnotations = (
  annotations: Readonly<Record<string, string>>,
): Pick<HelmHook, 'weight' | 'deletePolicies' | 'outputLogPolicies'> => ({
  weight: /^[+-]?\d+$/.test(annotations['helm.sh/hook-weight'] ?? '') ? Number(annotations['helm.sh/hook-weight']) : 0,
  deletePolicies: parseCommaList(annotations['helm.sh/hook-delete-policy']),
  outputLogPolicies: parseCommaList(annotations['helm.sh/hook-output-log-policy']),
});

/** Prefixes a manifest with a document separator and a `# Source:` comment. */
export const addSourceHeader = (source: string, text: string): string => `---\n# Source: ${source}\n${text}\n`;
