// Lists what a user can lose in the sandbox: objects, the settings of Nodes, and files.
import type { ClusterState } from '#cluster/index.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Node } from '#kubernetes/apis/types.ts';
import type { HostState } from '#linux/host/index.ts';
import { candidateHome } from '../../runner/userFiles.ts';

interface SandboxItem {
  name: string;
  /** The name of the item for its Namespace. */
  parent?: string;
  /** Differs after the item has been replaced. */
  content?: unknown;
}

/** By a key that changes if an object is recreated. */
export type SandboxInventory = ReadonlyMap<string, SandboxItem>;

type Entry = [key: string, item: SandboxItem];

/** The components create and delete these on their own. */
const managedKinds = ['Event', 'Lease', 'Endpoints', 'IPAddress', 'CertificateSigningRequest', 'RangeAllocation'];

const userFilePath = /^\/(?:home|tmp|etc\/kubernetes\/manifests)\/(?!.*\/\.)/;

function listNodeSettings({ metadata, spec }: Node): Entry[] {
  const taints = (spec?.taints ?? []).filter(({ key }) => !key.startsWith('node.kubernetes.io/'));
  const settings = [
    ...Object.entries(metadata.labels ?? {}).map(([key, value]) => `label ${key}=${value}`),
    ...taints.map(({ key, value, effect }) => `taint ${key}${value ? `=${value}` : ''}:${effect}`),
    ...(spec?.unschedulable ? ['cordon'] : []),
  ];
  return settings.map((setting) => `Node ${metadata.name} (${setting})`).map((name) => [name, { name }]);
}

function listObjects({ etcd }: ClusterState): Entry[] {
  const isDeleting = (key: string): boolean =>
    (etcd.keys[key]?.value as Partial<KubeObject> | undefined)?.metadata?.deletionTimestamp !== undefined;

  return Object.values(etcd.keys).flatMap(({ key, createRevision, value }): Entry[] => {
    const { kind = '', metadata, status: _, ...content } = value as Partial<KubeObject>;
    const id = `${key}@${createRevision}`;
    // An encrypted value has no metadata.
    if (!metadata) return [[id, { name: key }]];
    if (kind === 'Node') return listNodeSettings(value as Node);

    const { name, namespace, ownerReferences, annotations } = metadata;
    const isDependent = ownerReferences?.length || annotations?.['pv.kubernetes.io/provisioned-by'];
    if (managedKinds.includes(kind) || isDependent || namespace?.startsWith('kube-')) return [];
    if (isDeleting(key) || isDeleting(`/registry/namespaces/${namespace}`)) return [];
    if (!namespace) return [[id, { name: `${kind} ${name}`, content }]];
    return [[id, { name: `${kind} ${namespace}/${name}`, parent: `Namespace ${namespace}`, content }]];
  });
}

/** `~/tutorial` belongs to the tutorials. */
const listFiles = ({ name: host, files }: HostState): Entry[] =>
  Object.entries(files)
    .filter(([path]) => userFilePath.test(path) && !path.startsWith(`${candidateHome}/tutorial/`))
    .map(([path, { text }]) => [`${host}:${path}`, { name: `${host}:${path}`, content: text }]);

export const takeSandboxInventory = (state: ClusterState): SandboxInventory =>
  new Map([...listObjects(state), ...[state.base, ...state.hosts].flatMap(listFiles)]);
