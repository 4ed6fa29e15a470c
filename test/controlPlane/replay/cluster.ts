// The disposable cluster of the replay: prepares it, runs the stand-in provisioner, and resets it between tasks.
import { setTimeout as sleep } from 'node:timers/promises';
import { standard } from '#cluster/profiles/standard.ts';
import { localPath } from '#kubernetes/addons/localPath.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { errorMessage } from '#lib/errors.ts';
import type { PlaceholderValues } from '#practice/labs/index.ts';
import { RealApi } from '../api.ts';
import { runProvisioner } from '../provisioner.ts';
import { prepareHosts, restoreHosts } from './hosts.ts';
import { controlPlaneNode, Nodes } from './nodes.ts';
import type { ReplayOptions } from './options.ts';
import { deleteNamespaces, findLostNode, listObjects, restoreObjects } from './reset.ts';

/** A task has left the cluster in a state from which it cannot be reset. */
export class ClusterLostError extends Error {}

const differentClusters = 'The node command and the kubeconfig reach different clusters.';
const storageClasses = 'storageclasses.storage.k8s.io';

async function readVersions(api: RealApi, nodes: Nodes): Promise<PlaceholderValues> {
  const images: string[] = (await api.list('pods', 'kube-system')).map(({ spec }) => spec.containers[0].image);
  images.push(
    await nodes.require(controlPlaneNode, `containerd config dump | grep -m 1 -o '/pause:[0-9.]*' | tr -d '\\n'`),
  );
  const tagOf = (name: string): string =>
    images
      .find((image) => image.includes(`/${name}:`))
      ?.split(':')
      .at(-1) ?? '';
  return {
    k8s_version: tagOf('kube-apiserver').slice(1),
    k8s_etcd: tagOf('etcd'),
    k8s_coredns: tagOf('coredns'),
    k8s_pause: tagOf('pause'),
  };
}

/** Throws unless the node command reaches the cluster of the kubeconfig. */
async function assertSameCluster(api: RealApi, nodes: Nodes, names: readonly string[]): Promise<void> {
  if (![controlPlaneNode, `${controlPlaneNode} node01 node02`].includes(names.join(' ')))
    throw new Error(`The nodes must be controlplane and, optionally, node01 and node02. Found: ${names.join(', ')}.`);
  const namespaces = await api.list('namespaces');
  const uid = await nodes.require(
    controlPlaneNode,
    'kubectl --kubeconfig /etc/kubernetes/admin.conf get namespace kube-system -o jsonpath={.metadata.uid}',
  );
  if (!namespaces.some(({ metadata }) => metadata.uid === uid)) throw new Error(differentClusters);
}

/** Adds what the standard profile has: a default StorageClass, and further names in kubeadm's configuration. */
async function addProfileObjects(api: RealApi): Promise<void> {
  const storageClass = localPath(undefined, true).find(({ kind }) => kind === 'StorageClass');
  if ((await api.list(storageClasses)).length === 0) await api.create(storageClasses, storageClass);
  const path = '/api/v1/namespaces/kube-system/configmaps/kubeadm-config';
  const { ClusterConfiguration } = (await api.send('GET', path)).data;
  const apiServer = ['apiServer:', '  certSANs:', ...(standard.certSANs ?? []).map((name) => `  - ${name}`)].join('\n');
  await api.send('PATCH', path, {
    data: { ClusterConfiguration: ClusterConfiguration.replace('apiServer: {}', apiServer) },
  });
}

/** What the cluster was like before the first task. It is stored on the control plane node, for a run that resumes. */
interface InitialState {
  identity: string;
  nodeNames: string[];
  versions: PlaceholderValues;
  objects: [path: string, object: KubeObject][];
}

const initialStateFile = '/var/lib/replay/initial-state.json';

async function prepareCluster(api: RealApi, nodes: Nodes, tools: string | undefined): Promise<InitialState> {
  const nodeNames = (await api.list('nodes')).map(({ metadata }) => metadata.name);
  await assertSameCluster(api, nodes, nodeNames);
  await prepareHosts(nodes, nodeNames, tools);
  await addProfileObjects(api);
  const state = {
    identity: api.identity,
    nodeNames,
    versions: await readVersions(api, nodes),
    objects: [...(await listObjects(api))],
  };
  await nodes.require(controlPlaneNode, `cat > ${initialStateFile}`, JSON.stringify(state));
  return state;
}

export class DisposableCluster {
  private constructor(
    private readonly api: RealApi,
    private readonly nodes: Nodes,
    readonly initial: InitialState,
  ) {}

  /** An interrupted run can have left the cluster broken, even without an API server. */
  static async open({ kubeconfig, nodeCommand, tools }: ReplayOptions): Promise<DisposableCluster> {
    const api = new RealApi(kubeconfig);
    const nodes = new Nodes(nodeCommand);
    const stored = await nodes.require(controlPlaneNode, `[ ! -f ${initialStateFile} ] || cat ${initialStateFile}`);
    if (stored === '') return new DisposableCluster(api, nodes, await prepareCluster(api, nodes, tools));
    const cluster = new DisposableCluster(api, nodes, JSON.parse(stored));
    if (cluster.initial.identity !== api.identity) throw new Error(differentClusters);
    await cluster.reset();
    return cluster;
  }

  /** Runs until the process exits. Errors are expected, because tasks stop the API server. */
  async provisionVolumes(): Promise<never> {
    for (;;) {
      await runProvisioner(this.api).catch(() => {});
      await sleep(4000);
    }
  }

  /** Returns whether the namespaces are gone. */
  deleteNamespaces(names: readonly string[]): Promise<boolean> {
    return deleteNamespaces(
      this.api,
      names.filter((name) => name !== 'default'),
    ).catch(() => false);
  }

  /** `kept` are the namespaces of applications that the next tasks need too. */
  async reset(kept: readonly string[] = []): Promise<void> {
    const changes = await restoreHosts(this.nodes, this.initial.nodeNames);
    // The running components would keep the data of the task in their caches.
    if (changes.includes('etcd.yaml differ')) throw new ClusterLostError('The last task changed etcd.');
    // The old API server can still respond after its manifest was restored.
    if (changes.includes('kube-apiserver.yaml')) await sleep(20_000);
    const saved = new Map(this.initial.objects);
    const lostNode = await findLostNode(this.api, saved);
    if (lostNode) throw new ClusterLostError(`The last task deleted the Node ${lostNode}.`);
    await restoreObjects(this.api, saved, kept).catch((error) => {
      throw new ClusterLostError(errorMessage(error));
    });
  }
}
