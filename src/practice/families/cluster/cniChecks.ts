// The specification of the goal `install-cni`, and the checks of the Pod network that it requires.
import type { TaskCheck } from '../checks.ts';
import { describeFlannelNetwork, dnsIsAvailable, dnsTarget, flannelConfigTarget, nodesAreReady } from './newCluster.ts';

export type Plugin = 'Flannel' | 'Calico';

export interface CniSpec {
  podCidr: string;
  namespace: string;
  app: string;
  plugin: Plugin;
  /** What only `plugin` meets. Without it, the task names the plugin. */
  requirement?: keyof typeof requirements;
  usesOperator: boolean;
  /** The second node lacks the kernel module that Flannel needs. */
  lacksModule: boolean;
}

export const requirements = {
  policies: {
    text: 'enforce NetworkPolicies',
    mistake: 'You installed Flannel, which does not enforce NetworkPolicies.',
    note: 'The API server accepts NetworkPolicies whether or not anything enforces them. Flannel only routes packets, whereas Calico turns policies into packet filter rules.',
  },
  'no-crds': {
    text: 'work without CustomResourceDefinitions',
    mistake: 'You installed Calico, which stores its state in custom resources.',
    note: 'Flannel keeps its state in the Node objects, whereas Calico defines custom resources for its pools and policies.',
  },
  'node-ranges': {
    text: "give each Pod an IP address from its node's `spec.podCIDR`",
    mistake: "You installed Calico with its own IP address management, which ignores a node's `podCIDR`.",
    note: 'Flannel uses the range that the controller manager assigned to each node. By default, Calico ignores it, and assigns blocks from its own pool.',
  },
};

export const port = 8080;

const agents = 'agents.filter(d, volumes(d).exists(v, v.?hostPath.?path.orValue("").startsWith("/etc/cni/net.d")))';

export function createNetworkCheck({ podCidr, namespace, app, plugin, requirement }: CniSpec): TaskCheck {
  const agent = plugin === 'Flannel' ? 'kube-flannel-ds' : 'calico-node';
  return {
    id: 'network',
    needs: ['persistent'],
    kind: 'converge',
    title: 'A CNI plugin provides the Pod network',
    why: 'Without a CNI plugin, nodes are not Ready, and only Pods that use the host network can start.',
    weight: 40,
    resource: 'nodes',
    with: {
      config: flannelConfigTarget,
      agents: { resource: 'daemonsets.apps' },
      pods: { resource: 'pods', namespace, selector: `app=${app}` },
    },
    within: 150,
    hold: 0,
    conditions: [
      {
        that: `${agents}.exists(d, rolloutComplete(d)${requirement ? '' : ` && d.metadata.name == "${agent}"`})`,
        expect: `the DaemonSet of ${requirement ? 'the plugin' : plugin}, ready on both nodes`,
        found: `(size(${agents}) == 0 ? "no such DaemonSet" : ${agents}.map(d, d.metadata.name + " has " + describeRollout(d)).join("; ")) + ${describeFlannelNetwork}`,
        why: 'Pods cannot get a network on a node where the agent of the plugin is not running.',
      },
      {
        that: `size(pods) > 0 && pods.all(p, inCidr(p.status.podIP, "${podCidr}"))`,
        expect: "Pod IP addresses in the cluster's Pod CIDR",
        found: 'pods.map(p, p.metadata.name + " has " + p.status.?podIP.orValue("no podIP"))',
        why: 'kube-proxy treats addresses outside the Pod CIDR as external.',
      },
    ],
  };
}

const ofNodes = { kind: 'converge', resource: 'nodes', within: 150, hold: 0 } as const;

/** Needed if a problem on a node can keep an installed plugin from running. */
export const installedCheck: TaskCheck = {
  ...ofNodes,
  id: 'plugin',
  title: 'A CNI plugin is installed',
  why: 'A node is not Ready until a CNI plugin has configured it.',
  weight: 10,
  with: { agents: { resource: 'daemonsets.apps' } },
  conditions: [
    { that: `size(${agents}) > 0`, expect: 'the DaemonSet of a plugin', found: 'agents.map(d, d.metadata.name)' },
  ],
};

export const nodesCheck: TaskCheck = {
  ...ofNodes,
  id: 'nodes',
  title: 'The nodes are Ready, and CoreDNS is available',
  why: 'CoreDNS is the first workload that needs the Pod network.',
  weight: 10,
  needs: ['*'],
  with: { dns: dnsTarget },
  conditions: [nodesAreReady, dnsIsAvailable],
};

export const singlePluginCheck: TaskCheck = {
  id: 'one-plugin',
  kind: 'object',
  title: 'Only one CNI plugin is installed',
  why: 'The container runtime uses the first CNI configuration by name, so a second plugin can take over the network.',
  weight: 15,
  kept: true,
  resource: 'nodes',
  with: { agents: { resource: 'daemonsets.apps' } },
  conditions: [
    { that: `size(${agents}) <= 1`, expect: 'the DaemonSet of one plugin', found: `${agents}.map(d, d.metadata.name)` },
  ],
};

export function createRequirementCheck({ namespace, app }: CniSpec, requirement: keyof typeof requirements): TaskCheck {
  const common = { id: 'requirement', title: 'The plugin meets the requirement', weight: 35, needs: ['persistent'] };
  if (requirement === 'policies')
    return {
      ...common,
      kind: 'probe',
      why: 'The API server accepts NetworkPolicies even if the CNI plugin does not enforce them.',
      within: 90,
      tries: [
        {
          from: { namespace, selector: `app=${app}` },
          to: { namespace, selector: 'app=vault', port },
          reachable: false,
        },
      ],
    };
  const range = 'objects.filter(n, n.metadata.name == nodeName(p))[0].spec.podCIDR';
  return {
    ...common,
    kind: 'converge',
    resource: 'nodes',
    within: 150,
    hold: 0,
    ...(requirement === 'no-crds'
      ? {
          why: 'A plugin that defines custom resources extends the API of the whole cluster.',
          with: { crds: { resource: 'customresourcedefinitions.apiextensions.k8s.io' } },
          conditions: [
            nodesAreReady,
            {
              that: 'size(crds) == 0',
              expect: 'no CustomResourceDefinitions',
              found: 'string(size(crds)) + ", such as " + crds[0].metadata.name',
              main: true,
            },
          ],
        }
      : {
          why: 'Routes to the podCIDR of a node reach its Pods only if they have addresses from that range.',
          with: { pods: { resource: 'pods', namespace, selector: `app=${app}` } },
          conditions: [
            {
              that: `size(pods) > 0 && pods.all(p, inCidr(p.status.podIP, ${range}))`,
              expect: 'Pod IP addresses from the podCIDR of their nodes',
              found: `pods.map(p, p.status.?podIP.orValue("no podIP") + " on a node with " + ${range})`,
            },
          ],
        }),
  };
}
