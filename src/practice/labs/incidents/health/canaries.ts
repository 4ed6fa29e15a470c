// Canaries: a new Deployment and Service on each worker node, which test the cluster independently of the application.
import { quoteWord } from '#lib/formats/stringFormat.ts';
import type { Finding } from '../../checks/kind.ts';
import type { LabCluster, LabCommandResult } from '../../labCluster.ts';
import { describeCommandError, describeUnreadyPod } from './errors.ts';
import { startupSteps, waitUntil, withApi } from './observe.ts';
import type { HealthTarget } from './target.ts';

const namespace = 'health-check';

/** Names a canary that may run on any node. */
const anyNode = 'any-node';

/** The first host is the only control plane node. */
export const listWorkers = ({ hosts }: LabCluster): string[] => hosts.slice(1).map(({ name }) => name);

function createCanary({ client }: LabCluster, node: string, hasVolume: boolean): void {
  const metadata = { name: node, namespace };
  const labels = { canary: node };
  const container = { name: 'canary', image: 'nginx:1.29', imagePullPolicy: 'Always' };
  const spec = {
    ...(node !== anyNode && { nodeSelector: { 'kubernetes.io/hostname': node } }),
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

/** By default, the first canary also requests a volume from the default StorageClass. */
export const createCanaries = (world: LabCluster, nodes = listWorkers(world), hasVolume = true): readonly Finding[] =>
  withApi(() => {
    world.client.create('namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } });
    for (const [i, node] of nodes.entries()) createCanary(world, node, hasVolume && i === 0);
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

export const checkCanariesRun = (world: LabCluster, nodes = listWorkers(world)): readonly Finding[] =>
  withApi(() =>
    nodes.flatMap((node, i) =>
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

function checkNewCanaries(world: LabCluster, nodes: string[], hasVolume: boolean): readonly Finding[] {
  const errors = createCanaries(world, nodes, hasVolume);
  if (errors.length > 0) return errors;
  waitUntil(world, startupSteps, () => checkCanariesRun(world, nodes).length === 0);
  return checkCanariesRun(world, nodes);
}

export const checkNewPods = (world: LabCluster): readonly Finding[] =>
  checkNewCanaries(world, listWorkers(world), false);

export const checkNewVolume = (world: LabCluster): readonly Finding[] => checkNewCanaries(world, [anyNode], true);

/** Lets the first canary start without its volume, so that a storage fault does not fail the tests that use it. */
export const dropUnboundVolume = (world: LabCluster): readonly Finding[] =>
  withApi(() => {
    const [node = ''] = listWorkers(world);
    if (world.client.find('persistentvolumeclaims', node, namespace)?.status?.phase !== 'Pending') return [];
    const volumes = [{ name: 'data', emptyDir: {}, persistentVolumeClaim: null }];
    world.client.patch('deployments.apps', node, namespace, { spec: { template: { spec: { volumes } } } });
    world.advance(world.now + 30_000);
    return [];
  });

/** Evaluates `check` for the canary of each worker node. */
const checkEachCanary = (
  world: LabCluster,
  check: (pod: string, node: string) => Finding[],
  passesWithoutCanary?: (node: string) => boolean,
): readonly Finding[] =>
  withApi(() =>
    listWorkers(world).flatMap((node) => {
      const pod = findReadyCanary(world, node);
      if (pod) return check(pod, node);
      return passesWithoutCanary?.(node)
        ? []
        : [{ expected: `a new Pod runs on ${node}`, found: describeMissingCanary(world, node) }];
    }),
  );

/** If the API server cannot reach the kubelet, this uses the node's container runtime instead. */
function execInCanary(world: LabCluster, pod: string, ...command: string[]): LabCommandResult {
  const exec = (...argv: string[]): LabCommandResult =>
    world.kubectl(['exec', '-n', namespace, pod, '--', ...argv], {});
  const result = exec(...command);
  if (result.status === 0 || exec('true').status === 0) return result;
  const { spec, status } = world.client.get('pods', pod, namespace);
  const id = status?.containerStatuses?.[0]?.containerID?.split('/').at(-1);
  return world.shell(spec.nodeName ?? '', `crictl exec ${id} ${command.map(quoteWord).join(' ')}`);
}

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

/** The test needs new Pods, as the reported symptom does. */
export function checkNewConnections(world: LabCluster): readonly Finding[] {
  const findings = checkNewPods(world);
  if (findings.length > 0) return findings;

  // kube-proxy and DNS need time to notice the new endpoints.
  world.advance(world.now + 60_000);
  return checkCanaryTraffic(world);
}

/** kube-proxy keeps running while new Pods do not start. */
function canReadProxyLogs(world: LabCluster, node: string): boolean {
  const proxies = world.client.list('pods', { namespace: 'kube-system', labelSelector: 'k8s-app=kube-proxy' });
  const proxy = proxies.find(({ spec }) => spec.nodeName === node);
  return proxy !== undefined && world.kubectl(['logs', '-n', 'kube-system', proxy.metadata.name], {}).status === 0;
}

export const checkLogsAndExec = (world: LabCluster): readonly Finding[] =>
  checkEachCanary(
    world,
    (pod, node) => {
      const logs = world.kubectl(['logs', '-n', namespace, pod], {});
      const result = logs.status === 0 ? world.kubectl(['exec', '-n', namespace, pod, '--', 'true'], {}) : logs;
      const expected = `kubectl logs and exec work for a Pod on ${node}`;
      return result.status === 0 ? [] : [{ expected, found: describeCommandError(result) }];
    },
    (node) => canReadProxyLogs(world, node),
  );

/** The exit statuses of curl after it has connected: success, an empty reply, and a reset connection. */
const connectedStatuses = ['0', '52', '56'];

/** The status is printed, because crictl does not pass it on. */
function canConnect(world: LabCluster, pod: string, address: string): boolean {
  const { stdout } = execInCanary(
    world,
    pod,
    'sh',
    '-c',
    `curl -s -o /dev/null --max-time 3 http://${address}/; echo $?`,
  );
  return connectedStatuses.includes(stdout.trim());
}

/** A resolver uses TCP only for a long response, so no other test notices that it fails. */
export const checkDnsOverTcp = (world: LabCluster): readonly Finding[] =>
  checkEachCanary(world, (pod, node) =>
    canConnect(world, pod, 'kube-dns.kube-system.svc.cluster.local:53')
      ? []
      : [{ expected: `a Pod on ${node} reaches the cluster DNS on TCP port 53`, found: 'the connection fails' }],
  );

export function checkIsolation(world: LabCluster, { isolated }: HealthTarget): Finding[] {
  const pod = listWorkers(world)
    .map((node) => findReadyCanary(world, node))
    .find(Boolean);
  return isolated
    .filter((address) => pod && canConnect(world, pod, address))
    .map((address) => ({ expected: `other namespaces cannot reach ${address}`, found: 'the connection succeeds' }));
}
