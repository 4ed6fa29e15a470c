// The worked solution of the goals that expose a Deployment or change its Service.
import { seeExplain } from '../docs.ts';
import { patchCommand, runInTestPod, script, stepComment, tableColumns, withOutput } from '../scripts.ts';
import { paragraph } from '../text.ts';
import type { Server } from './server.ts';

export type ServiceType = 'ClusterIP' | 'NodePort' | 'LoadBalancer';
export type Feature = 'port-name' | 'metrics' | 'affinity' | 'node-port' | 'source-ip' | 'node-local';

export interface ExposureSpec extends Server {
  type: ServiceType;
  port: number;
  nodePort: number;
  /** The second container, and the port of the Service that has its name. */
  metrics: { name: string; port: number; podPort: number };
  features: Feature[];
  /** Another Pod has the same `app` label, so the selector needs both labels of the Deployment. */
  hasLookalike: boolean;
}

const notes: Partial<Record<Feature, string>> = {
  metrics: 'When a Service has several ports, each needs a name.',
  affinity: 'The session affinity `ClientIP` keeps a client with one Pod.',
  'source-ip':
    'With `externalTrafficPolicy: Local`, a node forwards only to its own Pods, and keeps the source address.',
  'node-local': "With `internalTrafficPolicy: Local`, only Pods on the client's node get its traffic.",
};

export const inspectPorts = ({ name, namespace, metrics }: ExposureSpec): string =>
  script(
    stepComment('Look up the ports of the containers'),
    withOutput(`kubectl describe deployment ${name} -n ${namespace}`, `^ +(?:${name}|${metrics.name}):$`, '^ +Port:'),
  );

/** Edits the Service to add `features`, and its type if `setsType`. */
export function editService(spec: ExposureSpec, features: readonly Feature[], setsType = false): string {
  const { metrics } = spec;
  const has = (feature: Feature): boolean => features.includes(feature);
  const main = {
    port: spec.port,
    ...(has('metrics') && { name: 'http' }),
    ...(has('port-name') && { targetPort: 'web' }),
    ...(has('node-port') && { nodePort: spec.nodePort }),
  };
  const fields = {
    ...(setsType && { type: spec.type }),
    ports: [main, ...(has('metrics') ? [{ name: metrics.name, port: metrics.port, targetPort: metrics.podPort }] : [])],
    ...(has('affinity') && { sessionAffinity: 'ClientIP' }),
    ...(has('source-ip') && { externalTrafficPolicy: 'Local' }),
    ...(has('node-local') && { internalTrafficPolicy: 'Local' }),
  };
  return script(
    stepComment(
      setsType ? 'Edit the Service' : 'Add the settings that have no flag',
      paragraph(...features.map((feature) => notes[feature]), seeExplain('service.spec')),
    ),
    patchCommand(`service ${spec.name} -n ${spec.namespace}`, { spec: fields }),
  );
}

export function exposeDeployment(spec: ExposureSpec): string {
  const { name, namespace, type, podPort, features } = spec;
  const isSticky = features.includes('affinity');
  const edited = features.filter((feature) => feature !== 'affinity' && feature !== 'port-name');
  return script(
    stepComment(
      'Expose the Deployment',
      paragraph(
        'The command copies its selector. `--port` is the port of the Service, and `--target-port` is that of the container.',
        isSticky && notes.affinity,
      ),
    ),
    `kubectl expose deployment ${name} -n ${namespace} --type=${type} --port=${spec.port} --target-port=${features.includes('port-name') ? 'web' : podPort}${isSticky ? ' --session-affinity=ClientIP' : ''}`,
    edited.length > 0 && editService(spec, edited),
  );
}

export function verifyService({ name, namespace, type, port, nodePort, metrics, features }: ExposureSpec): string {
  const service = `service ${name} -n ${namespace}`;
  const requests: Record<ServiceType, string> = {
    ClusterIP: runInTestPod(namespace, `wget -qO- ${name}:${port}`, `^${name}$`),
    NodePort: `curl -sS controlplane:${nodePort}`,
    LoadBalancer: script(
      withOutput(`kubectl get ${service}`, tableColumns('TYPE', 'EXTERNAL-IP')),
      `address=$(kubectl get ${service} -o jsonpath='{.status.loadBalancer.ingress[0].ip}')`,
      `curl -sS $address:${port}`,
    ),
  };
  return script(
    stepComment(
      'Verify the endpoints, and send a request',
      'Compare the type and the ports with the task. There must be one endpoint for each Pod of the Deployment.',
    ),
    'sleep 10',
    withOutput(`kubectl get deployment ${name} -n ${namespace} -o wide`, tableColumns('READY', 'SELECTOR')),
    withOutput(
      `kubectl describe ${service}`,
      '^(?:Selector|Type|Port|TargetPort|Endpoints):',
      type === 'NodePort' && '^NodePort:',
      features.includes('affinity') && '^Session Affinity:',
      features.includes('source-ip') && '^External Traffic Policy:',
      features.includes('node-local') && '^Internal Traffic Policy:',
    ),
    features.includes('affinity') && `kubectl get ${service} -o jsonpath='{.spec.sessionAffinityConfig}'`,
    requests[type],
    features.includes('metrics') && runInTestPod(namespace, `wget -qO- ${name}:${metrics.port}`, `^${metrics.name}$`),
  );
}
