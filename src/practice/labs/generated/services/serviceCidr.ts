// The goal `service-cidr`: add a range of Service IP addresses, and give Services addresses from it.
import { expectValue, protectObjects, type TaskCheck } from '../checks.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { deploymentManifest, echoContainer, type Manifest, namespaceManifest, serviceManifest } from '../manifests.ts';
import { applyCommand, onHost, script, taskScript } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code } from '../text.ts';
import { drawServer, type Server, serviceTarget } from './server.ts';

interface ServiceCidrSpec extends Server {
  range: string;
  /** The first three octets of the new range. */
  network: string;
  length: number;
  /** The task gives a number of Services instead of the prefix length. */
  capacity?: number;
  /** `fixed` and `any` create a Service. `move` and `retire` recreate one, and `retire` also deletes its old range. */
  use: 'fixed' | 'any' | 'move' | 'retire';
  port: number;
  lastOctet: number;
  /** The ServiceCIDR that `retire` deletes. */
  oldRange: string;
  setsFlags: boolean;
}

const resource = 'servicecidrs.networking.k8s.io';
const oldNetwork = '10.200.0';
const components = ['kube-apiserver', 'kube-controller-manager'];

const cidrOf = ({ network, length }: ServiceCidrSpec): string => `${network}.0/${length}`;
const isRecreated = ({ use }: ServiceCidrSpec): boolean => use === 'move' || use === 'retire';

const rangeManifest = (name: string, cidr: string): Manifest => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'ServiceCIDR',
  metadata: { name },
  spec: { cidrs: [cidr] },
});

const ownService = ({ name, namespace, port, podPort }: ServiceCidrSpec, clusterIP?: string): Manifest =>
  serviceManifest(name, namespace, { ...(clusterIP && { clusterIP }), ports: [{ port, targetPort: podPort }] });

function createRange(spec: ServiceCidrSpec): Subtask {
  const { range, network, length, capacity } = spec;
  const cidr = cidrOf(spec);
  const extent =
    capacity === undefined
      ? `the range ${code(cidr)}`
      : `the smallest range that starts at ${code(`${network}.0`)} and has addresses for ${capacity} Services`;
  return {
    id: 'range',
    steps: [`Create a ServiceCIDR named ${code(range)} for ${extent}.`],
    checks: [
      {
        id: 'range',
        kind: 'converge',
        title: `The ServiceCIDR ${range} has the required range`,
        why: 'The API server allocates cluster IPs only from ServiceCIDRs, and their ranges cannot be changed later.',
        weight: 30,
        resource,
        name: range,
        within: spec.setsFlags ? 90 : 5,
        hold: 0,
        conditions: [
          expectValue(
            'object.spec.cidrs',
            [cidr],
            capacity ? `the smallest range for ${capacity} Services` : `the range ${cidr}`,
          ),
          {
            that: '!has(object.metadata.deletionTimestamp)',
            expect: 'a ServiceCIDR that is not being deleted',
            found: '"it is terminating"',
            why: 'A deleted ServiceCIDR remains while its addresses are in use, but provides no new ones.',
          },
        ],
      },
    ],
    run: applyCommand(rangeManifest(range, cidr)),
    wrong: [
      taskScript(
        'size',
        'You chose a range that is half the required size.',
        applyCommand(rangeManifest(range, `${network}.0/${length + 1}`)),
      ),
    ],
    hint: `A ServiceCIDR (\`networking.k8s.io/v1\`) has only the field \`spec.cidrs\`.${capacity ? ' A /24 has 254 usable addresses, and each shorter prefix doubles the range.' : ''}`,
    explanation: `A ServiceCIDR adds addresses without a restart of the API server. The first and the last address of a range are not used, so ${code(cidr)} has room for ${2 ** (32 - length) - 2} Services.`,
  };
}

function listServiceChecks(spec: ServiceCidrSpec): TaskCheck[] {
  const { name, namespace, port, use, network, lastOctet, range } = spec;
  const [within, address] = [spec.setsFlags ? 90 : 15, `${network}.${lastOctet}`];
  return [
    {
      id: 'address',
      kind: 'converge',
      title: `The Service ${name} has the required type and ${use === 'fixed' ? 'cluster IP' : 'an IP address from the new range'}`,
      why: 'Unless a Service requests a cluster IP, it can get one from any ServiceCIDR.',
      weight: 30,
      ...serviceTarget(name, namespace),
      within,
      hold: 0,
      conditions: [
        use === 'fixed'
          ? expectValue('object.spec.clusterIP', address, `the cluster IP ${address}`)
          : {
              that: `inCidr(object.spec.clusterIP, "${cidrOf(spec)}")`,
              expect: `a cluster IP in the range of ${range}`,
            },
        {
          ...expectValue('object.spec.type', 'ClusterIP', 'the type ClusterIP'),
          why: 'Other types also expose the application outside the cluster.',
        },
      ],
    },
    {
      id: 'traffic',
      kind: 'probe',
      title: `The Service ${name} forwards port ${port} to the Deployment`,
      why: 'A Service with the wrong selector or target port has an address but serves no requests.',
      weight: 15,
      within,
      ...(isRecreated(spec) && { kept: true }),
      tries: [{ from: { namespace, labels: { app: 'client' } }, to: { host: name, port, body: name } }],
    },
  ];
}

function assignAddress(spec: ServiceCidrSpec): Subtask {
  const { name, namespace, port, podPort, use, network, lastOctet } = spec;
  const address = `${network}.${lastOctet}`;
  const remove = isRecreated(spec) && `kubectl delete service ${name} -n ${namespace}`;
  const expose = (clusterIP: string, targetPort = podPort): string =>
    script(
      remove,
      `kubectl expose deployment ${name} -n ${namespace} --port=${port} --target-port=${targetPort} --cluster-ip=${clusterIP}`,
    );
  const location = `${code(name)} in namespace ${code(namespace)}`;
  const creation = `Expose the Deployment ${location} on port ${code(port)} with a ClusterIP Service of the same name.`;
  const steps = {
    fixed: `${creation} Its cluster IP must be ${code(address)}.`,
    any: `${creation} Its cluster IP must be in the new range.`,
    move: `Move the Service ${location} to the new range. Keep its name, ports and selector.`,
    retire: `One Service has an address from the ServiceCIDR ${code(spec.oldRange)}. Move it to the new range, and keep its name, ports and selector.`,
  };
  const patch = `kubectl patch service ${name} -n ${namespace} -p '{"spec":{"clusterIP":"${address}"}}'`;
  return {
    id: 'address',
    steps: [steps[use]],
    checks: listServiceChecks(spec),
    run: script(use === 'retire' && 'kubectl get ipaddresses', expose(address)),
    also: [
      taskScript(
        'manifest',
        'Sets `spec.clusterIP` in a manifest.',
        remove,
        applyCommand(ownService(spec, use === 'fixed' ? address : `${network}.9`)),
      ),
    ],
    wrong: [
      isRecreated(spec)
        ? taskScript('patched', 'You tried to edit the cluster IP, which is immutable.', patch)
        : taskScript('default-range', 'Your Service got its address from the default range.', expose('10.96.77.7')),
      taskScript(
        'target-port',
        'You forwarded to the port of the Service instead of the port of the container.',
        expose(address, port),
      ),
    ],
    hint: `${use === 'retire' ? '`kubectl get ipaddresses` shows the Service of each address. ' : ''}Request an address with \`spec.clusterIP\` or \`kubectl expose --cluster-ip\`${isRecreated(spec) ? ', after you delete the old Service' : ''}.`,
    explanation: `A Service cannot select a ServiceCIDR by name, so only an explicit cluster IP guarantees the range.${isRecreated(spec) ? ' That field is immutable, so an existing Service must be recreated.' : ''}`,
  };
}

const retireRange = ({ oldRange }: ServiceCidrSpec): Subtask => ({
  id: 'retire',
  steps: [`Delete the ServiceCIDR ${code(oldRange)}.`],
  checks: [
    {
      id: 'retired',
      kind: 'converge',
      title: `The ServiceCIDR ${oldRange} is deleted`,
      why: 'A ServiceCIDR provides addresses until it is deleted, and remains until none of them is in use.',
      weight: 20,
      resource,
      within: 90,
      hold: 0,
      conditions: [
        {
          that: `!objects.exists(o, o.metadata.name == "${oldRange}")`,
          expect: `no ServiceCIDR ${oldRange}`,
          found: `objects.filter(o, o.metadata.name == "${oldRange}").map(o, "${oldRange} " + (has(o.metadata.deletionTimestamp) ? "is terminating" : "still exists"))`,
        },
      ],
    },
  ],
  run: `kubectl delete servicecidr ${oldRange} --timeout=30s`,
  wrong: [
    taskScript(
      'kept',
      'You left the old ServiceCIDR, so new Services can still get addresses from it.',
      'kubectl get servicecidrs',
    ),
  ],
  hint: 'If `kubectl delete` does not return, a Service still has an address from that range.',
  explanation: 'A finalizer keeps a deleted ServiceCIDR until its last address is released.',
});

function setFlags(spec: ServiceCidrSpec): Subtask {
  const cidr = cidrOf(spec);
  const edit = (names: readonly string[]): string =>
    script(
      onHost(
        'controlplane',
        `cd /etc/kubernetes/manifests && sudo sed -i "s,service-cluster-ip-range=.*,service-cluster-ip-range=${cidr}," ${names.map((name) => `${name}.yaml`).join(' ')}`,
      ),
      'sleep 60',
    );
  return {
    id: 'flags',
    steps: [
      'Configure kube-apiserver and kube-controller-manager to use only the new range as their Service IP range.',
    ],
    checks: [
      {
        id: 'flags',
        kind: 'host',
        title: 'The control plane runs with the new range',
        why: 'The API server recreates the default ServiceCIDR from its flag, and the controller manager assigns no Pod CIDR in that range.',
        weight: 35,
        host: 'controlplane',
        within: 90,
        conditions: components.map((name) => ({
          that: `host.processes["${name}"].flags["service-cluster-ip-range"] == "${cidr}"`,
          expect: `${name} running with the new range`,
          found: `"${name}" in host.processes ? "--service-cluster-ip-range=" + host.processes["${name}"].flags[?"service-cluster-ip-range"].orValue("") : "${name} is not running"`,
          main: true,
        })),
      },
    ],
    run: edit(components),
    wrong: [
      taskScript('apiserver-only', 'You did not change the flag of kube-controller-manager.', edit(['kube-apiserver'])),
    ],
    hint: 'Both manifests in `/etc/kubernetes/manifests` have the flag `--service-cluster-ip-range`.',
    explanation:
      'The API server uses its flag only to create the ServiceCIDR `kubernetes` if that is missing. Changing the flag alone therefore adds no addresses, and moves no Service.',
  };
}

function listDocs({ use, setsFlags }: ServiceCidrSpec): TaskContent['docs'] {
  const isRetired = use === 'retire';
  const extendDocs = (section: string) =>
    kubernetesDocs(
      'Extend Service IP Ranges',
      'tasks/network/extend-service-ip-ranges',
      'extend service ip ranges',
      section,
    );
  return [
    extendDocs('Adding a new ServiceCIDR'),
    isRetired && extendDocs('Deleting a ServiceCIDR'),
    setsFlags &&
      kubernetesDocs(
        'Kubernetes Default ServiceCIDR Reconfiguration',
        'tasks/network/reconfigure-default-service-ip-ranges',
        'default servicecidr reconfiguration',
      ),
  ];
}

function buildServiceCidrTask(spec: ServiceCidrSpec): TaskContent {
  const { name, namespace, podPort, use, setsFlags } = spec;
  const [isRetired, neighbor] = [use === 'retire', `${name}-admin`];
  return composeTask(
    [createRange(spec), assignAddress(spec), isRetired && retireRange(spec), setsFlags && setFlags(spec)],
    {
      profile: 'solo',
      ...(setsFlags && { host: 'controlplane' }),
      namespace,
      setup: [
        namespaceManifest(namespace),
        deploymentManifest(name, namespace, { containers: [echoContainer(name, podPort)] }),
        serviceManifest(neighbor, namespace, { selector: { app: name }, ports: [{ port: podPort }] }),
        use === 'move' && ownService(spec),
        isRetired && rangeManifest(spec.oldRange, `${oldNetwork}.0/24`),
        isRetired && ownService(spec, `${oldNetwork}.${spec.lastOctet}`),
      ],
      context: [
        setsFlags
          ? 'The cluster is moving to a new Service IP range. Most Services will be migrated later.'
          : 'The cluster needs an additional range of Service IP addresses.',
      ],
      constraints: ['Do not delete the ServiceCIDR `kubernetes`, or modify other Services.'],
      docs: listDocs(spec),
      hints: ['`kubectl get servicecidr kubernetes -o yaml` shows the existing range, and can serve as a template.'],
      checks: [
        protectObjects(
          'The default ServiceCIDR and the existing Services are preserved',
          'Clients depend on the addresses and ports of existing Services, and new Services on the default range.',
          10,
          { resource, name: 'kubernetes' },
          { resource: 'services', except: [name] },
          isRecreated(spec) && {
            ...serviceTarget(name, namespace),
            allowRecreate: true,
            fields: ['spec.ports', 'spec.selector'],
          },
        ),
      ],
      violations: [
        taskScript(
          'default-deleted',
          'You deleted the default ServiceCIDR, which the other Services still use.',
          'kubectl delete servicecidr kubernetes --wait=false',
        ),
      ],
    },
  );
}

export const serviceCidrGoal = defineGoal<ServiceCidrSpec>({
  id: 'service-cidr',
  draw(draw, level) {
    const server = drawServer(draw);
    const length = draw.int(20, 23);
    const use = draw.pick(
      level === 1 ? ['fixed', 'any'] : level === 2 ? ['fixed', 'any', 'move', 'retire'] : ['any', 'move', 'retire'],
    );
    const isSized = level === 2 && (use === 'any' || (use !== 'fixed' && draw.chance()));
    return {
      ...server,
      range: draw.pick(['services-extra', 'services-east', 'expansion', 'second-range']),
      network: `${draw.pick(['10.128', '10.144', '172.21', '172.24'])}.${16 * draw.int(0, 15)}`,
      length,
      ...(isSized && { capacity: 50 * Math.floor((2 ** (32 - length) * draw.pick([0.7, 0.8, 0.9])) / 50) }),
      use,
      port: draw.pick([80, 81, 8081]),
      lastOctet: draw.int(10, 250),
      oldRange: draw.pick(['legacy', 'temporary', 'pilot']),
      setsFlags: level === 3 || (level === 2 && use === 'fixed'),
    };
  },
  outline: ({ use, capacity, setsFlags }) => ({
    title: setsFlags ? 'Change the Service IP range' : 'Add a Service IP range',
    skills: ['services', setsFlags && 'static-pods'],
    minutes: { fixed: 4, any: 4, move: 5, retire: 7 }[use] + (capacity ? 1 : 0) + (setsFlags ? 4 : 0),
    shape: [use, capacity !== undefined && 'sized', setsFlags && 'flags'],
  }),
  build: buildServiceCidrTask,
});
