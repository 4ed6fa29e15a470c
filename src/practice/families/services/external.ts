// The goal that gives hosts outside the cluster a Service name.

import { expectThat, expectValue, objectCheck, type TaskCheck } from '../checks.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { coreManifest, type Fields, type Manifest, namespaceManifest } from '../manifests.ts';
import { requireToPass } from '../points.ts';
import { applyCommand, script, spareScript, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import { code, codeList, gradedBy, presentItems } from '../text.ts';
import { expectOnlyPort } from './endpoints.ts';
import { drawServer, protectObject, type Server, serviceDocs, serviceTarget } from './server.ts';

interface ExternalSpec extends Server {
  /** Empty for an alias of a DNS name. */
  addresses: string[];
  hasService: boolean;
}

function buildAliasTask({ name, namespace }: ExternalSpec): TaskContent {
  const host = `${name}.example.com`;
  const create = (target: string, where = namespace): string =>
    `kubectl create service externalname ${name} -n ${where} --external-name=${target}`;
  const why = 'An ExternalName Service is a CNAME record in the cluster DNS. It has no cluster IP and no endpoints.';
  const target = serviceTarget(name, namespace);
  return {
    profile: 'solo',
    namespace,
    docs: [serviceDocs('type: ExternalName')],
    setup: [namespaceManifest(namespace)],
    task: {
      context: [
        `Applications in namespace ${code(namespace)} connect to the hostname ${code(name)}. That server has moved out of the cluster, to ${code(host)}.`,
      ],
      steps: [`Create a Service named ${code(name)} in this namespace that is a DNS alias for ${code(host)}.`],
      passage: 'services#overview',
    },
    hints: ['`kubectl create service --help` lists the types of Service.', why],
    checks: [
      objectCheck(
        target,
        'type',
        'The Service is a DNS alias',
        why,
        expectValue('object.spec.type', 'ExternalName', 'the type for DNS aliases'),
      ),
      objectCheck(target, 'alias', `The alias refers to ${host}`, why, {
        that: `object.spec.externalName in ["${host}", "${host}."]`,
        expect: host,
      }),
    ],
    solution: script(
      stepComment('Create an ExternalName Service', why),
      create(host),
      stepComment('Verify that the Service name is an alias'),
      withOutput(`kubectl get service ${name} -n ${namespace}`, tableColumns('TYPE', 'CLUSTER-IP', 'EXTERNAL-IP')),
    ),
    wrong: [
      taskScript('domain', 'You referred to the domain instead of the host.', create('example.com')),
      taskScript('default-namespace', 'You created the Service in the `default` namespace.', create(host, 'default')),
    ],
    explanation: ['Clients resolve the alias and connect to the server directly, so kube-proxy is not involved.'],
  };
}

const sliceConditions = [
  expectThat('objects.all(s, s.addressType == "IPv4")', 'the address type IPv4', 'another address type'),
  expectThat(
    'objects.all(s, !ownedBy(s, "Endpoints"))',
    'an EndpointSlice that you created',
    'one that mirrors a deprecated Endpoints object',
  ),
];

const describeEndpoints = (addresses: readonly string[]): string =>
  `the ready endpoints ${addresses.join(', ')}, in an EndpointSlice with the label kubernetes.io/service-name`;

function listSliceChecks({ name, namespace, addresses, hasService, podPort }: ExternalSpec): TaskCheck[] {
  const service = serviceTarget(name, namespace);
  const slices = {
    resource: 'endpointslices.discovery.k8s.io',
    namespace,
    selector: `kubernetes.io/service-name=${name}`,
  };
  const waiting = { kind: 'converge', weight: 25, ...slices, within: 5, hold: 0 } as const;
  const ready = 'endpoints(objects).filter(e, e.ready).map(e, e.address).distinct().sort()';
  return [
    hasService
      ? protectObject(service, 'Service')
      : objectCheck(
          service,
          'service',
          'The Service has the required port and no selector',
          'With a selector, a controller adds the matching Pods to the endpoints.',
          {
            that: 'object.spec.type == "ClusterIP" && object.spec.clusterIP != "None"',
            expect: 'a ClusterIP Service with a cluster IP',
          },
          expectOnlyPort(podPort),
          expectValue('object.spec.internalTrafficPolicy', 'Cluster', 'a traffic policy that allows remote endpoints'),
          {
            that: 'size(object.spec.?selector.orValue({})) == 0',
            expect: 'no selector',
            found: 'object.spec.selector',
          },
        ),
    {
      id: 'addresses',
      title: 'Each host is an endpoint of the Service',
      why: 'A slice belongs to the Service in its label, and kube-proxy uses only the first address of each endpoint.',
      ...waiting,
      conditions: [expectValue(ready, addresses, describeEndpoints(addresses)), ...sliceConditions],
    },
    {
      id: 'ports',
      needs: ['service'],
      title: 'The Service port leads to port 443 of the hosts',
      why: 'kube-proxy matches the ports of a Service and of its EndpointSlices by name.',
      ...waiting,
      with: { service },
      conditions: [
        expectValue(
          'objects.map(s, s.?ports.orValue([]).map(p, string(p.port) + "/" + p.protocol).join(", ")).distinct()',
          ['443/TCP'],
          'the endpoint port 443/TCP',
        ),
        {
          that: 'objects.all(s, s.ports.all(p, p.?name.orValue("") == service.spec.ports[0].?name.orValue("")))',
          expect: 'the same port name as in the Service',
          found: 'objects.map(s, s.ports.map(p, p.?name.orValue("")))',
        },
      ],
    },
  ];
}

const selectorlessService = ({ name, namespace, podPort }: ExternalSpec): Manifest =>
  coreManifest('Service', name, namespace, { spec: { ports: [{ name: 'api', port: podPort, targetPort: 443 }] } });

const sliceManifest = ({ name, namespace, addresses }: ExternalSpec): Manifest => ({
  apiVersion: 'discovery.k8s.io/v1',
  kind: 'EndpointSlice',
  metadata: { name: `${name}-1`, namespace, labels: { 'kubernetes.io/service-name': name } },
  addressType: 'IPv4',
  ports: [{ name: 'api', port: 443 }],
  endpoints: addresses.map((address) => ({ addresses: [address] })),
});

function solveSlice(spec: ExternalSpec, note: string): string {
  const docs = serviceDocs('Services without selectors');
  const show = withOutput(
    `kubectl describe service ${spec.name} -n ${spec.namespace}`,
    '^(?:Selector|Port|Endpoints):',
  );
  return script(
    spec.hasService
      ? script(stepComment('Look up the name of the Service port'), show)
      : script(
          stepComment(
            'Write the Service without a selector',
            '`kubectl create service` always adds a selector, so adapt the example.',
            docs,
          ),
          applyCommand(selectorlessService(spec)),
        ),
    stepComment('Write the EndpointSlice', note, docs),
    applyCommand(sliceManifest(spec)),
    stepComment(
      'Verify that the Service has the endpoints',
      'Every address of the task must be listed, with the port of the servers.',
    ),
    show,
  );
}

function buildSliceTask(spec: ExternalSpec): TaskContent {
  const { name, namespace, podPort, addresses, hasService } = spec;
  const service = selectorlessService(spec);
  const render = (changes: Fields = {}): string =>
    applyCommand(...presentItems([!hasService && service]), { ...sliceManifest(spec), ...changes });
  const notes =
    'An EndpointSlice belongs to the Service that its label `kubernetes.io/service-name` names. Its port needs the name of the Service port, and each host needs its own entry in `endpoints`.';
  return {
    profile: 'solo',
    namespace,
    docs: [serviceDocs('Services without selectors')],
    setup: [namespaceManifest(namespace), hasService && service],
    task: {
      context: [
        `An API runs outside the cluster, on TCP port \`443\` of ${codeList(addresses)}.`,
        hasService &&
          `The Service ${code(name)} in namespace ${code(namespace)} is meant to forward to it, but has no endpoints.`,
      ],
      steps: [
        !hasService &&
          gradedBy(
            `Create a ClusterIP Service named ${code(name)} in namespace ${code(namespace)}, with the port ${code(podPort)} and without a selector.`,
            'service',
          ),
        `Create an EndpointSlice, so that the Service forwards connections to ${addresses.length > 1 ? 'both hosts' : 'this host'}.`,
      ],
      passage: 'services#services-without-selectors',
      constraints: [hasService && 'Do not modify the Service.'],
    },
    hints: [
      gradedBy(
        `No \`kubectl create\` command generates an EndpointSlice. ${code(`kubectl describe service ${name} -n ${namespace}`)} shows whether yours is used.`,
        'addresses',
      ),
      gradedBy(notes, 'addresses'),
    ],
    checks: listSliceChecks(spec),
    // With either of them wrong, no connection reaches the server.
    minPoints: [requireToPass('addresses'), requireToPass('ports')],
    solution: solveSlice(spec, notes),
    wrong: [
      taskScript(
        'no-label',
        'The EndpointSlice lacks the label that links it to the Service.',
        render({ metadata: { name, namespace } }),
      ),
      taskScript(
        'port-name',
        'You gave the port a different name than in the Service.',
        render({ ports: [{ name: 'https', port: 443 }] }),
      ),
      taskScript(
        'service-port',
        'You gave the EndpointSlice the port of the Service instead of that of the server.',
        render({ ports: [{ name: 'api', port: podPort }] }),
      ),
      addresses.length > 1 &&
        taskScript(
          'one-endpoint',
          'You listed both addresses in one endpoint, of which only the first is used.',
          render({ endpoints: [{ addresses }] }),
        ),
      spareScript('service', applyCommand(sliceManifest(spec))),
    ],
    breaks: { '*': ['addresses'] },
    explanation: [
      'No controller creates endpoints for a Service without a selector, and none checks their health. You must update the EndpointSlice when a host changes.',
    ],
  };
}

export const externalGoal = defineGoal<ExternalSpec>({
  id: 'external',
  draw(draw, level) {
    const first = draw.int(20, 80);
    const addresses = Array.from(
      { length: level === 2 ? draw.int(1, 2) : level - 1 },
      (_, i) => `203.0.113.${first + i}`,
    );
    return { ...drawServer(draw), addresses, hasService: level > 1 && draw.chance() };
  },
  outline: ({ addresses, hasService }) => ({
    title: 'Give an external server a Service name',
    skills: addresses.length === 0 ? ['service-dns', 'services'] : ['endpoints', 'services'],
    minutes: addresses.length === 0 ? 2 : hasService ? 5 : 7,
    shape: [addresses.length === 0 ? 'alias' : 'slice', addresses.length > 1 && 'several', !hasService && 'service'],
  }),
  build: (spec) => (spec.addresses.length === 0 ? buildAliasTask(spec) : buildSliceTask(spec)),
});
