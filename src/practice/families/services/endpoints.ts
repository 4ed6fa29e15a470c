// The goal that gives the Pods of a StatefulSet endpoints and DNS names through a headless Service.

import type { CheckCondition } from '../../labs/checks/condition.ts';
import { expectValue, objectCheck, type TaskCheck } from '../checks.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal } from '../family.ts';
import { echoContainer, type Fields, type Manifest, namespaceManifest, serviceManifest } from '../manifests.ts';
import { neutralNames } from '../names.ts';
import {
  applyFields,
  generateAndApply,
  runInTestPod,
  script,
  stepComment,
  tableColumns,
  taskScript,
  withOutput,
} from '../scripts.ts';
import { code, gradedBy, type OptionalItems, paragraph } from '../text.ts';
import { drawServer, protectObject, type Server, serviceTarget } from './server.ts';

interface HeadlessSpec extends Server {
  service: string;
  /** The Service exists with a cluster IP, and must be replaced. */
  exists: boolean;
  /** The Pods never become ready. */
  isUnready: boolean;
  namesService: boolean;
}

function statefulSetManifest({ name, namespace, podPort, service, isUnready }: HeadlessSpec): Manifest {
  const labels = { app: name };
  const container = {
    ...echoContainer(name, podPort),
    ...(isUnready && { readinessProbe: { tcpSocket: { port: 7946 }, periodSeconds: 30 } }),
  };
  const template = { metadata: { labels }, spec: { containers: [container] } };
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name, namespace },
    spec: {
      serviceName: service,
      replicas: 2,
      podManagementPolicy: 'Parallel',
      selector: { matchLabels: labels },
      template,
    },
  };
}

export const expectOnlyPort = (port: number): CheckCondition =>
  expectValue('object.spec.ports.map(p, string(p.port) + "/" + p.protocol)', [`${port}/TCP`], `the port ${port}/TCP`);

function listHeadlessChecks({ name, namespace, podPort, service, isUnready }: HeadlessSpec): OptionalItems<TaskCheck> {
  const domain = `${service}.${namespace}.svc.cluster.local`;
  return [
    objectCheck(
      serviceTarget(service, namespace),
      'service',
      'The Service is headless and has the required port',
      'The name of a headless Service resolves to the addresses of its Pods instead of a virtual IP.',
      expectValue('object.spec.clusterIP', 'None', 'no cluster IP'),
      expectOnlyPort(podPort),
      expectValue('object.spec.ports[0].targetPort', podPort, `the target port ${podPort}`),
      expectValue('object.spec.selector', { app: name }, 'the selector of the StatefulSet'),
    ),
    isUnready && {
      ...objectCheck(
        serviceTarget(service, namespace),
        'unready',
        'Pods that are not ready get DNS records',
        'Peers often have to find each other before they can become ready.',
        {
          that: 'object.spec.?publishNotReadyAddresses.orValue(false)',
          expect: 'records for all Pods',
          found: '"publishNotReadyAddresses: false"',
        },
      ),
      needs: ['service'],
    },
    {
      id: 'records',
      needs: ['service'],
      kind: 'dns',
      title: 'The Service name resolves to the Pods, and each has its own name',
      why: 'A Pod gets a record only under the Service that its StatefulSet names, and by default only while it is ready.',
      weight: 30,
      with: { pods: { resource: 'pods', namespace, selector: `app=${name}` } },
      lookups: [
        {
          from: { namespace },
          name: domain,
          addresses: `pods.filter(p, p.metadata.name.matches("^${name}-[01]$")).map(p, p.status.podIP)`,
        },
        ...[0, 1].map((i) => ({
          from: { namespace },
          name: `${name}-${i}.${domain}`,
          addresses: `pods.filter(p, p.metadata.name == "${name}-${i}").map(p, p.status.podIP)`,
        })),
      ],
    },
    protectObject({ resource: 'statefulsets.apps', namespace, name }, 'StatefulSet'),
  ];
}

const ordinaryService = ({ name, namespace, podPort, service }: HeadlessSpec): Manifest =>
  serviceManifest(service, namespace, { selector: { app: name }, ports: [{ port: podPort }] });

function applyHeadlessService(spec: HeadlessSpec, changes: Fields = {}): string {
  const headless = { clusterIP: 'None', ...(spec.isUnready && { publishNotReadyAddresses: true }) };
  return script(
    spec.exists && `kubectl delete service ${spec.service} -n ${spec.namespace}`,
    applyFields(ordinaryService(spec), { spec: headless }, changes),
  );
}

function solveHeadless({ name, namespace, podPort, service, exists, isUnready }: HeadlessSpec): string {
  const create = `kubectl create service clusterip ${service} -n ${namespace} --clusterip=None --tcp=${podPort}`;
  return script(
    stepComment(
      'Read the Service name and the selector of the StatefulSet',
      'Its Pods get DNS names only under the Service in `serviceName`.',
    ),
    withOutput(
      `kubectl get statefulset ${name} -n ${namespace} -o yaml`,
      '^  (?:selector|serviceName):|^    matchLabels:|^      app:',
    ),
    exists &&
      script(
        stepComment('Note the port of the Service, and delete it', 'The cluster IP of a Service is immutable.'),
        withOutput(`kubectl get service ${service} -n ${namespace}`, tableColumns('CLUSTER-IP', 'PORT')),
        `kubectl delete service ${service} -n ${namespace}`,
      ),
    stepComment(
      'Generate the headless Service, and correct its selector',
      paragraph(
        'kubectl derives the selector from the name of the Service.',
        isUnready &&
          '`publishNotReadyAddresses` also creates records for Pods that are not ready. See `kubectl explain service.spec`.',
      ),
    ),
    generateAndApply(create, 'service.yaml', {
      spec: { selector: { app: name }, ...(isUnready && { publishNotReadyAddresses: true }) },
    }),
    stepComment('Verify that the name of a Pod resolves'),
    'sleep 5',
    runInTestPod(
      namespace,
      `nslookup ${name}-0.${service}.${namespace}.svc.cluster.local`,
      '^Name:|^Address: [\\d.]+$',
    ),
    withOutput(`kubectl get pods -n ${namespace} -o wide`, tableColumns('READY', 'IP')),
  );
}

/** Ready Pods get their DNS names from the Service alone, so that is not a separate item. */
function listHeadlessSteps({ podPort, service, exists, isUnready, namesService }: HeadlessSpec) {
  const subject = namesService
    ? `a headless Service named ${code(service)}`
    : 'the headless Service that the StatefulSet refers to';
  const create = exists
    ? 'Replace the Service with a headless Service that has the same name, selector and port.'
    : `Create ${subject}, with the selector of the StatefulSet and the TCP port ${code(podPort)}.`;
  const ensure = 'Ensure that each Pod has its own DNS name under this Service';

  return isUnready ? [gradedBy(create, 'service'), `${ensure}, even while it is not ready.`] : [`${create} ${ensure}.`];
}

/** The Service page has no manifest of a headless Service. */
const headlessDocs = kubernetesDocs(
  'StatefulSets',
  'concepts/workloads/controllers/statefulset',
  'statefulset',
  'Components',
);

export const headlessGoal = defineGoal<HeadlessSpec>({
  id: 'headless',
  draw: (draw, level) => ({
    ...drawServer(draw),
    service: `${draw.name(neutralNames)}-peers`,
    exists: level > 1 && draw.chance(),
    isUnready: level === 3 || (level === 2 && draw.chance(0.3)),
    namesService: level === 1,
  }),
  outline: ({ exists, isUnready }) => ({
    title: 'Give the Pods of a StatefulSet DNS names',
    skills: ['endpoints', 'service-dns'],
    minutes: 4 + Number(exists) + 2 * Number(isUnready),
    shape: [exists && 'replace', isUnready && 'unready'],
  }),
  build(spec) {
    const { name, namespace, service, exists, isUnready } = spec;
    const render = (changes?: Fields): string => applyHeadlessService(spec, changes);
    const notes = paragraph(
      'A headless Service has `clusterIP: None`, and must have the name in the `serviceName` of the StatefulSet.',
      exists && 'The cluster IP is immutable, so the existing Service must be recreated.',
      isUnready && '`publishNotReadyAddresses` also creates records for Pods that are not ready.',
    );
    return {
      profile: 'solo',
      namespace,
      docs: [headlessDocs],
      setup: [namespaceManifest(namespace), statefulSetManifest(spec), exists && ordinaryService(spec)],
      task: {
        context: [
          `The Pods of the StatefulSet ${code(name)} in namespace ${code(namespace)} must find each other by DNS.`,
          exists && `Their Service ${code(service)} was created with a cluster IP by mistake.`,
          isUnready && 'The Pods are not ready, and are not expected to become ready during this task.',
        ],
        steps: listHeadlessSteps(spec),
        passage: 'services#headless-services',
        constraints: ['Do not modify the StatefulSet.'],
      },
      hints: [
        `${code(`kubectl get statefulset ${name} -n ${namespace} -o yaml`)} shows the name of the Service and the labels of the Pods.`,
        notes,
      ],
      checks: listHeadlessChecks(spec),
      solution: solveHeadless(spec),
      breaks: { 'ready-only': ['unready'] },
      wrong: [
        taskScript('service-name', 'You named the Service after the StatefulSet.', render({ metadata: { name } })),
        taskScript(
          'selector',
          'You selected the name of the Service, which no Pod has as a label.',
          render({ spec: { selector: { app: service } } }),
        ),
        isUnready &&
          taskScript(
            'ready-only',
            'You published only the ready Pods.',
            render({ spec: { publishNotReadyAddresses: false } }),
          ),
      ],
      explanation: [
        'The name of a headless Service resolves to the addresses of its Pods instead of a virtual IP. Each Pod of the StatefulSet also gets the name `POD.SERVICE.NAMESPACE.svc.cluster.local`, which stays the same when the Pod is replaced.',
      ],
    };
  },
});
