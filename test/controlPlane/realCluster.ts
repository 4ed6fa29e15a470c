// Makes the real control plane resemble a lab cluster: it gets the same nodes, stand-ins for the kubelets and the
// volume provisioner, and is reset after each task.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Json } from '#lib/json.ts';
import { type ClusterApi, type RealApi, readSetting, StatusError } from './api.ts';
import { runProvisioner } from './provisioner.ts';

/** Copies the nodes, the StorageClasses, and the resource requests of the system Pods. */
export async function copyCluster(from: ClusterApi, to: RealApi): Promise<void> {
  for (const { metadata, spec, status } of await from.list('nodes')) {
    const { capacity, allocatable } = status;
    const node = await to.create('nodes', {
      metadata: { name: metadata.name, labels: metadata.labels },
      status: { capacity, allocatable, conditions: [{ type: 'Ready', status: 'True' }] },
    });
    // Admission adds the not-ready taint to a new node.
    await to.patch('nodes', node, { spec: { taints: spec.taints ?? null } });
  }
  for (const { metadata, ...fields } of await from.list('storageclasses.storage.k8s.io'))
    await to.create('storageclasses.storage.k8s.io', {
      ...fields,
      metadata: { name: metadata.name, annotations: metadata.annotations },
    });
  for (const { metadata, spec } of await from.list('pods')) {
    const containers = spec.containers.map(({ name, image, resources }: Json) => ({ name, image, resources }));
    await to.create('pods', {
      metadata: { name: metadata.name, namespace: 'kube-system' },
      spec: { nodeName: spec.nodeName, containers, tolerations: [{ operator: 'Exists' }] },
    });
  }
}

async function runKubelets(api: RealApi): Promise<void> {
  for (const pod of await api.list('pods')) {
    if (pod.metadata.deletionTimestamp) await api.delete('pods', pod);
    else if (pod.spec.nodeName && pod.status.phase === 'Pending')
      await api.patch(
        'pods',
        pod,
        {
          status: { phase: 'Running', conditions: ['PodScheduled', 'Ready'].map((type) => ({ type, status: 'True' })) },
        },
        'status',
      );
  }
}

async function callEtcd(method: 'range' | 'txn', body: object): Promise<Json> {
  const response = await fetch(`${readSetting('ETCD')}/v3/kv/${method}`, {
    method: 'POST',
    body: JSON.stringify(body),
  });
  if (!response.ok) throw new Error(`etcd: ${await response.text()}`);
  return response.json();
}

const readRevision = async (): Promise<string> => (await callEtcd('range', { key: btoa('/') })).header.revision;

/** Runs the stand-ins whenever something has changed, until the signal is aborted. */
export async function runStandIns(api: RealApi, signal: AbortSignal): Promise<void> {
  for (let handled = ''; !signal.aborted; await sleep(60)) {
    const revision = await readRevision();
    if (revision === handled) continue;
    try {
      await runKubelets(api);
      await runProvisioner(api);
      handled = revision;
    } catch (error) {
      // An object can be deleted between the list and the write.
      if (!(error instanceof StatusError && [404, 409].includes(error.code))) throw error;
    }
  }
}

/** Waits until nothing has been written for a moment. */
export async function awaitQuiet(milliseconds = 200): Promise<void> {
  for (let before = '', after = await readRevision(); before !== after; [before, after] = [after, await readRevision()])
    await sleep(milliseconds);
}

/** The stored values, by key. Both are base64-encoded. */
export async function readStore(): Promise<Map<string, string>> {
  const { kvs } = await callEtcd('range', { key: btoa('/registry/'), range_end: btoa('/registry0') });
  const entries: [string, string][] = kvs.map(({ key, value }: Json) => [key, value]);
  return new Map(entries.filter(([key]) => !/^\/registry\/(master)?leases\//.test(atob(key))));
}

/** Much faster than deleting namespaces. Controllers can write once more before they notice, so it repeats. */
export async function restoreStore(saved: ReadonlyMap<string, string>): Promise<void> {
  for (let round = 0; round < 20; round++) {
    const current = await readStore();
    const success = [
      ...[...current.keys()].filter((key) => !saved.has(key)).map((key) => ({ request_delete_range: { key } })),
      ...[...saved]
        .filter(([key, value]) => current.get(key) !== value)
        .map(([key, value]) => ({ request_put: { key, value } })),
    ];
    if (success.length === 0) return;
    await callEtcd('txn', { success });
    await awaitQuiet(100);
  }
  throw new Error('The control plane keeps changing after a reset.');
}
