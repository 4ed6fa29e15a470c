// The goal `service-cidr`: add a range of Service IP addresses, and give Services addresses from it.

import { expectValue, protectObjects, type TaskCheck } from '../checks.ts';
import { showApp } from '../deployment.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { deploymentManifest, echoContainer, type Manifest, namespaceManifest, serviceManifest } from '../manifests.ts';
import {
  applyCommand,
  onHost,
  runInTestPod,
  script,
  stepComment,
  tableColumns,
  taskScript,
  withOutput,
} from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, gradedBy, paragraph } from '../text.ts';
import { drawServer, serviceTarget } from './server.ts';
import {
  cidrOf,
  createRange,
  extendDocs,
  rangeManifest,
  resource,
  retireRange,
  type ServiceCidrSpec,
} from './serviceRanges.ts';

const oldNetwork = '10.200.0';
const components = ['kube-apiserver', 'kube-controller-manager'];

const isRecreated = ({ use }: ServiceCidrSpec): boolean => use === 'move' || use === 'retire';

const ownService = ({ name, namespace, port, podPort }: ServiceCidrSpec, clusterIP?: string): Manifest =>
  serviceManifest(name, namespace, { ...(clusterIP && { clusterIP }), ports: [{ port, targetPort: podPort }] });

function listServiceChecks(spec: ServiceCidrSpec): TaskCheck[] {
  const { name, namespace, port, use, network, lastOctet, range } = spec;
  const within = spec.setsFlags ? 90 : 15;
  const address = `${network}.${lastOctet}`;
  return [
    {
      id: 'address',
      kind: 'converge',
      needs: ['range'],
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
      needs: ['range'],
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

const protectPorts = ({ name, namespace }: ServiceCidrSpec): TaskCheck => ({
  ...protectObjects('The Service keeps its ports and its selector', 'Its clients still connect to the same ports.', 5, {
    ...serviceTarget(name, namespace),
    allowRecreate: true,
    fields: ['spec.ports', 'spec.selector'],
  }),
  id: 'same-ports',
  needs: ['range'],
});

function inspectService(spec: ServiceCidrSpec): string {
  const { name, namespace, use, oldRange } = spec;
  if (!isRecreated(spec))
    return script(
      stepComment('Look up the port of the container'),
      showApp({ app: name, namespace, replicas: 1 }, '^ +Port:'),
    );
  return script(
    use === 'retire' &&
      script(
        stepComment(`Find the Service with an address from ${oldRange}`),
        `kubectl get servicecidr ${oldRange}`,
        withOutput('kubectl get services -A', tableColumns('NAME', 'CLUSTER-IP')),
      ),
    stepComment(
      'Note the ports and the selector of the Service',
      'It has the selector of the Deployment, which `kubectl expose` copies.',
    ),
    withOutput(`kubectl describe service ${name} -n ${namespace}`, '^(?:Selector|Port|TargetPort):'),
  );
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
    // The deletion of a range that is still in use never returns, so the script does not reach the flags.
    breaks: { patched: ['address', use === 'retire' && 'flags'] },
    steps: [gradedBy(steps[use], 'address', 'traffic', 'same-ports')],
    passage: 'services#add-a-range-of-cluster-ips',
    checks: [...listServiceChecks(spec), isRecreated(spec) && protectPorts(spec)],
    inspect: inspectService(spec),
    run: script(
      stepComment(
        `${remove ? 'Recreate' : 'Create'} the Service with an address from the new range`,
        paragraph(
          remove && 'The cluster IP is immutable.',
          use !== 'fixed' && 'A Service cannot select a range by name, so pick any free address in it.',
        ) || undefined,
      ),
      expose(address),
    ),
    verify: script(
      withOutput(`kubectl get service ${name} -n ${namespace}`, tableColumns('CLUSTER-IP', 'PORT')),
      runInTestPod(namespace, `wget -qO- ${name}:${port}`, `^${name}$`),
    ),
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
    explanation: 'Unless a Service requests a cluster IP, it can get one from any ServiceCIDR.',
  };
}

function setFlags(spec: ServiceCidrSpec): Subtask {
  const cidr = cidrOf(spec);
  const edit = (names: readonly string[]): string =>
    script(
      onHost(
        'controlplane',
        ...names.map(
          (name) =>
            `sudo sed -i "s,service-cluster-ip-range=.*,service-cluster-ip-range=${cidr}," /etc/kubernetes/manifests/${name}.yaml`,
        ),
      ),
      'sleep 60',
    );
  return {
    id: 'flags',
    steps: [
      'Configure kube-apiserver and kube-controller-manager to use only the new range as their Service IP range.',
    ],
    passage: 'control-plane-settings#find-the-flag',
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
    run: script(
      stepComment(
        'Change the flag in both static Pods',
        'First save copies outside the directory. The kubelet restarts both, and the API is unavailable for a moment.',
      ),
      onHost('controlplane', 'sudo cp -r /etc/kubernetes/manifests /root/'),
      edit(components),
    ),
    verify: withOutput(
      onHost('controlplane', 'ps -ef | grep service-cluster-ip-range'),
      '(kube-apiserver|kube-controller-manager) .*(--service-cluster-ip-range=\\S+)',
    ),
    wrong: [
      taskScript('apiserver-only', 'You did not change the flag of kube-controller-manager.', edit(['kube-apiserver'])),
    ],
    hint: 'Both manifests in `/etc/kubernetes/manifests` have the flag `--service-cluster-ip-range`.',
    explanation:
      'The API server uses its flag only to create the ServiceCIDR `kubernetes` if that is missing. Changing the flag alone therefore adds no addresses, and moves no Service. A real cluster needs the full migration, which also changes that ServiceCIDR, the certificate of the API server, `kubeadm-config` and `clusterDNS`.',
  };
}

function listDocs({ use, setsFlags }: ServiceCidrSpec): TaskContent['docs'] {
  const isRetired = use === 'retire';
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
  const isRetired = use === 'retire';
  const neighbor = `${name}-admin`;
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
      verify: stepComment(
        'Verify the ranges, and that the Service responds',
        'The cluster IP must be in the new range.',
      ),
      hints: [
        gradedBy(
          '`kubectl get servicecidr kubernetes -o yaml` shows the existing range, and can serve as a template.',
          'range',
        ),
      ],
      checks: [
        protectObjects(
          'The default ServiceCIDR and the existing Services are preserved',
          'Clients depend on the addresses and ports of existing Services, and new Services on the default range.',
          10,
          { resource, name: 'kubernetes' },
          { resource: 'services', except: [name], allowRecreate: true },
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
