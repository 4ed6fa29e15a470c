// Canaries: a new Deployment and Service on each worker node, which test the cluster independently of the application.
import type { Finding } from '../../checks/kind.ts';
import type { LabCluster, LabCommandResult } from '../../labCluster.ts';
import { describeCommandError, describeUnreadyPod } from './errors.ts';
import { withApi } from './observe.ts';
import type { HealthTarget } from './target.ts';

const namespace = 'health-check';

/** The first host is the only control plane node. */
const listWorkers = ({ hosts }: LabCluster): string[] => hosts.slice(1).map(({ name }) => name);

function createCanary({ client }: LabCluster, node: string, hasVolume: boolean): void {
  const metadata = { name: node, namespace };
  const labels = { canary: node };
  const container = { name: 'canary', image: 'nginx:1.29', imagePullPolicy: 'Always' };
  const spec = {
    nodeSelector: { 'kubernetes.io/hostname': node },
    containers: [hasVolume ? { ...container, volumeMounts: [{ name: 'data', mountPath: '/data' }] } : container],
    volumes: hasVolume ? [{ name: 'data', persistentVolumeClaim: { claimName: node } }] : [],
  };
  if (hasVolume)
    client.create('persistentvolumeclaims', {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata,
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '10Mi' } } },
    });
  client.create('deployments.apps', {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata,
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
  });
  client.create('services', {
    apiVersion: 'v1',
    kind: 'Service',
    metadata,
    spec: { selector: labels, ports: [{ port: 80 }] },
  });
}

/** The first canary also requests a volume from the default StorageClass. */
export const createCanaries = (world: LabCluster): readonly Finding[] =>
  withApi(() => {
    world.client.create('namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } });
    for (const [i, node] of listWorkers(world).entries()) createCanary(world, node, i === 0);
    return [];
  });

const findReadyCanary = (world: LabCluster, node: string): string | undefined =>
  world.client
    .list('pods', { namespace, labelSelector: `canary=${node}` })
    .find(({ metadata, status }) => status?.containerStatuses?.[0]?.ready && !metadata.deletionTimestamp)?.metadata
    .name;

function describeMissingCanary(world: LabCluster, node: string): string {
  const status = describeUnreadyPod(world, namespace, `canary=${node}`);
  return status ? `it is ${status}` : 'no Pod is created for its Deployment';
}

export const checkCanariesRun = (world: LabCluster): readonly Finding[] =>
  withApi(() =>
    listWorkers(world).flatMap((node, i) =>
      findReadyCanary(world, node)
        ? []
        : [
            {
              expected: `a new Pod${i === 0 ? ' with a new volume' : ''} runs on ${node}`,
              found: describeMissingCanary(world, node),
            },
          ],
    ),
  );

/** Evaluates `check` for the canary of each worker node. */
const checkEachCanary = (world: LabCluster, check: (pod: string, node: string) => Finding[]): readonly Finding[] =>
  withApi(() =>
    listWorkers(world).flatMap((node) => {
      const pod = findReadyCanary(world, node);
      return pod
        ? check(pod, node)
        : [{ expected: `a new Pod runs on ${node}`, found: describeMissingCanary(world, node) }];
    }),
  );

const execInCanary = (world: LabCluster, pod: string, ...command: string[]): LabCommandResult =>
  world.kubectl(['exec', '-n', namespace, pod, '--', ...command], {});

const curlFromCanary = (world: LabCluster, pod: string, address: string): LabCommandResult =>
  execInCanary(world, pod, 'curl', '-sS', '--max-time', '3', `http://${address}/`);

export const checkCanaryTraffic = (world: LabCluster): readonly Finding[] =>
  checkEachCanary(world, (pod, node) =>
    listWorkers(world)
      .filter((other) => other !== node)
      .flatMap((other) => {
        const result = curlFromCanary(world, pod, `${other}.${namespace}.svc.cluster.local`);
        const expected = `a Pod on ${node} reaches a Service on ${other}`;
        return result.status === 0 ? [] : [{ expected, found: describeCommandError(result) }];
      }),
  );

export const checkLogsAndExec = (world: LabCluster): readonly Finding[] =>
  checkEachCanary(world, (pod, node) => {
    const logs = world.kubectl(['logs', '-n', namespace, pod], {});
    const result = logs.status === 0 ? execInCanary(world, pod, 'true') : logs;
    const expected = `kubectl logs and exec work for a Pod on ${node}`;
    return result.status === 0 ? [] : [{ expected, found: describeCommandError(result) }];
  });

/** The exit statuses of curl after it has connected: success, an empty reply, and a reset connection. */
const connectedStatuses = [0, 52, 56];

export function checkIsolation(world: LabCluster, { isolated }: HealthTarget): Finding[] {
  const pod = listWorkers(world)
    .map((node) => findReadyCanary(world, node))
    .find(Boolean);
  return isolated
    .filter((address) => pod && connectedStatuses.includes(curlFromCanary(world, pod, address).status))
    .map((address) => ({ expected: `other namespaces cannot reach ${address}`, found: 'the connection succeeds' }));
}
