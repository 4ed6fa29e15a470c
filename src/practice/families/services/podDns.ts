// The goal that changes how the Pods of a Deployment resolve names.

import type { ProofExemption } from '../../labs/exemptions.ts';
import type { DocsLink } from '../../labs/lab.ts';
import { expectValue, objectCheck, protectOtherSettings, type TaskCheck } from '../checks.ts';
import {
  appArguments,
  awaitNewPods,
  createKeptRolloutCheck,
  deploymentTarget,
  describeApp,
  execInApp,
  otherSettingsConstraint,
  pausedScript,
  podFields,
  rolloutStep,
  type TaskApp,
} from '../deployment.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal } from '../family.ts';
import { deploymentManifest, idleContainer, type Manifest, namespaceManifest, serviceManifest } from '../manifests.ts';
import { clientNames, namespaceNames } from '../names.ts';
import { combineRequirements, type Requirement, requireFields } from '../requirements.ts';
import { adminKubectl, patchCommand, script, stepComment, taskScript } from '../scripts.ts';
import { composeTask } from '../subtasks.ts';
import { code, presentItems } from '../text.ts';
import { dnsDocs, drawServer, type Server, serverPod } from './server.ts';

type Feature = 'host-network' | 'search' | 'ndots' | 'host-alias';

interface PodDnsSpec extends TaskApp {
  server: Server;
  ndots: number;
  features: Feature[];
}

const pod = 'object.spec.template.spec';
const changedFields: Record<Feature, string[]> = {
  'host-network': ['dnsPolicy', 'dnsConfig'],
  search: ['dnsConfig'],
  ndots: ['dnsConfig'],
  'host-alias': ['hostAliases'],
};

/** Waits for the rollout first, because a Pod that is about to be replaced still has the old settings. */
const createLookupCheck = (
  { app, namespace, server }: PodDnsSpec,
  id: string,
  host: string,
  why: string,
): TaskCheck => ({
  id,
  kind: 'host',
  title: `The Pods can connect to ${host}`,
  why,
  weight: 25,
  host: 'controlplane',
  run: { result: `sleep 20; ${adminKubectl} exec -n ${namespace} deployment/${app} -- wget -qO- -T 3 http://${host}` },
  conditions: [
    {
      that: `result.stdout.trim() == "${server.name}"`,
      expect: `a response from Service ${server.name} in namespace ${server.namespace}`,
      found: '(result.stdout + result.stderr).trim().split("\\n")[0]',
    },
  ],
});

const domainOf = ({ namespace }: Server): string => `${namespace}.svc.cluster.local`;

const aliasOf = ({ name }: Server): string => `${name}.corp.example`;

/** Grades the rest of the fields in `changedFields`. They may repeat what the cluster DNS policy provides. */
function protectOtherEntries({ app, namespace, features }: PodDnsSpec): TaskCheck {
  const domains = [`${namespace}.svc.cluster.local`, 'svc.cluster.local', 'cluster.local'];

  const listEntries = (field: string): string => `${pod}.?dnsConfig.?${field}.orValue([])`;
  const conditions = [
    `size(${listEntries('searches')}.filter(s, !(s in ${JSON.stringify(domains.flatMap((domain) => [domain, `${domain}.`]))}))) <= ${Number(features.includes('search'))}`,
    `${listEntries('nameservers')}.all(address, address == "10.96.0.10")`,
    `${listEntries('options')}.all(o, o.name == "ndots"${features.includes('ndots') ? '' : ' && o.value == "5"'})`,
    `size(${pod}.?hostAliases.orValue([]).map(a, a.?hostnames.orValue([])).flatten()) <= 1`,
  ];
  return {
    id: 'other-entries',
    slight: true,
    kind: 'unchanged',
    title: 'The Pod template has no other DNS entries',
    why: 'Every search domain, DNS server, option and host alias changes how the application resolves names.',
    weight: 8,
    ...deploymentTarget(app, namespace),
    allowRecreate: true,
    condition: {
      that: conditions.join(' && '),
      expect: 'no search domain, DNS server, resolver option or host alias that the task does not require',
    },
  };
}

function requireClusterDns(spec: PodDnsSpec): Requirement {
  const { server } = spec;
  const why =
    'A Pod on the host network uses the DNS settings of its node, unless `dnsPolicy` is ClusterFirstWithHostNet.';
  return {
    id: 'host-network',
    step: 'Make the Pods, which use the host network, resolve names through the cluster DNS.',
    explanation: why,
    checks: [createLookupCheck(spec, 'host-network', `${server.name}.${domainOf(server)}`, why)],
    fields: podFields({ dnsPolicy: 'ClusterFirstWithHostNet' }),
    mistake: {
      comment: 'You chose a DNS policy under which a Pod on the host network uses the DNS settings of the node.',
      fields: podFields({ dnsPolicy: 'Default' }),
    },
  };
}

function requireSearchDomain(spec: PodDnsSpec): Requirement {
  const { app, namespace, server } = spec;
  const domain = domainOf(server);
  const why = 'The domains in `dnsConfig.searches` are appended to those that the DNS policy provides.';
  return {
    id: 'search',
    step: `Add a search domain, so that the Pods resolve every Service in namespace ${code(server.namespace)} by its short name, such as ${code(server.name)}.`,
    explanation: why,
    checks: [
      { ...createLookupCheck(spec, 'search', server.name, why), needs: ['host-network'] },
      objectCheck(deploymentTarget(app, namespace), 'search-domain', 'The Pod template has the search domain', why, {
        that: `${pod}.dnsConfig.searches.exists(s, s in ["${domain}", "${domain}."])`,
        expect: `the domain of the Services in ${server.namespace}`,
        found: `${pod}.dnsConfig.searches`,
      }),
    ],
    fields: podFields({ dnsConfig: { searches: [domain] } }),
    mistake: {
      comment: 'The search domain lacks `svc`.',
      fields: podFields({ dnsConfig: { searches: [domain.replace('.svc', '')] } }),
    },
  };
}

function requireNdots({ app, namespace, ndots }: PodDnsSpec): Requirement {
  const actual = `${pod}.dnsConfig.options.filter(o, o.name == "ndots").map(o, o.value)`;
  return requireFields(deploymentTarget(app, namespace), {
    id: 'ndots',
    step: `Set the resolver option \`ndots\` to ${code(ndots)}.`,
    title: 'The resolver option is set',
    why: 'A name with fewer dots than the `ndots` in `dnsConfig.options` is first tried with each search domain.',
    conditions: [expectValue(actual, [String(ndots)], `ndots:${ndots}`)],
    fields: podFields({ dnsConfig: { options: [{ name: 'ndots', value: String(ndots) }] } }),
  });
}

function requireHostAlias({ app, namespace, server, ndots }: PodDnsSpec): Requirement {
  const host = aliasOf(server);
  const ip = `192.0.2.${ndots * 11}`;
  const actual = `${pod}.hostAliases.filter(a, "${host}" in a.hostnames).map(a, a.ip)`;
  return requireFields(deploymentTarget(app, namespace), {
    id: 'host-alias',
    step: `Map the hostname ${code(host)} to ${code(ip)} in the \`/etc/hosts\` file of every Pod.`,
    passage: 'dns#add-entries-to-etc-hosts',
    title: `${host} has a fixed address`,
    why: 'The kubelet writes `hostAliases` to `/etc/hosts`, whereas manual edits are lost when a Pod is replaced.',
    conditions: [expectValue(actual, [ip], ip)],
    fields: podFields({ hostAliases: [{ ip, hostnames: [host] }] }),
  });
}

const requirements: Record<Feature, (spec: PodDnsSpec) => Requirement> = {
  'host-network': requireClusterDns,
  search: requireSearchDomain,
  ndots: requireNdots,
  'host-alias': requireHostAlias,
};

const listObjects = ({ app, namespace, server, features }: PodDnsSpec): Manifest[] => [
  namespaceManifest(namespace),
  namespaceManifest(server.namespace),
  serverPod(server),
  serviceManifest(server.name, server.namespace, { ports: [{ port: 80, targetPort: server.podPort }] }),
  deploymentManifest(app, namespace, {
    terminationGracePeriodSeconds: 1,
    containers: [idleContainer(app)],
    ...(features.includes('host-network') && { hostNetwork: true }),
  }),
];

const exemptions: ProofExemption[] = [
  {
    proof: 'findings',
    scripts: ['host-network.sh'],
    reason: 'Several DNS settings are correct, so the check shows the error of a lookup.',
  },
];

function verifyPodDns(spec: PodDnsSpec): string {
  const { server, features } = spec;
  const host = features.includes('search')
    ? server.name
    : features.includes('host-network') && `${server.name}.${domainOf(server)}`;
  return script(
    stepComment('Verify the settings in the new Pod'),
    awaitNewPods(spec),
    features.some((feature) => feature !== 'host-alias') && execInApp(spec, 'cat /etc/resolv.conf'),
    features.includes('host-alias') && execInApp(spec, `grep ${aliasOf(server)} /etc/hosts`),
    host && execInApp(spec, `wget -qO- ${host}`),
  );
}

const listPodDnsDocs = ({ features }: PodDnsSpec): DocsLink[] =>
  presentItems([
    features.includes('host-network') && dnsDocs("Pod's DNS Policy"),
    (features.includes('search') || features.includes('ndots')) && dnsDocs("Pod's DNS Config"),
    features.includes('host-alias') &&
      kubernetesDocs(
        'Adding entries to Pod /etc/hosts with HostAliases',
        'tasks/network/customize-hosts-file-for-pods',
        'hostaliases',
        'Adding additional entries with hostAliases',
      ),
  ]);

export const podDnsGoal = defineGoal<PodDnsSpec>({
  id: 'pod-dns',
  draw: (draw, level) => ({
    app: draw.name(clientNames),
    namespace: draw.name(namespaceNames),
    replicas: 1,
    server: drawServer(draw),
    ndots: draw.int(2, 4),
    features: draw.sample(['host-network', 'search', 'ndots', 'host-alias'], level),
  }),
  outline: ({ features }) => ({
    title: 'Configure name resolution for Pods',
    skills: ['service-dns'],
    minutes: 2 + 2 * features.length,
    shape: features,
  }),
  build(spec) {
    const { app, namespace, features } = spec;
    const subject = appArguments(spec);
    const task = combineRequirements(
      'dns#customize-dns-for-a-pod',
      features.map((feature) => requirements[feature](spec)),
      (fields) => patchCommand(subject, fields),
    );
    const docs = listPodDnsDocs(spec);
    const run = script(stepComment('Edit the Pod template', task.explanation, ...docs), task.run);
    const explanation =
      'The kubelet writes `/etc/resolv.conf` and `/etc/hosts` from the spec of a Pod when it starts the Pod, so these settings affect only new Pods.';
    const changed = new Set(features.flatMap((feature) => changedFields[feature]));
    const hostNetwork = features.includes('host-network');
    return composeTask(
      [{ ...task, run, explanation, steps: [...task.steps, rolloutStep], passage: 'deployments#update-a-deployment' }],
      {
        profile: 'solo',
        exemptions,
        namespace,
        docs,
        verify: verifyPodDns(spec),
        setup: listObjects(spec),
        lead: `Update the ${describeApp(spec)}:`,
        constraints: [otherSettingsConstraint],
        hints: [
          `The settings are in the Pod template. Check the result with ${code(`kubectl exec -n ${namespace} deploy/${app} -- cat /etc/resolv.conf /etc/hosts`)}.`,
        ],
        checks: [
          { ...createKeptRolloutCheck(spec), needs: [] },
          protectOtherSettings(
            deploymentTarget(app, namespace),
            'Deployment',
            [...changed].map((field) => `spec.template.spec.${field}`),
          ),
          protectOtherEntries(spec),
        ],
        violations: [
          taskScript(
            'other-option',
            'You also added a resolver option.',
            patchCommand(
              subject,
              podFields({ dnsConfig: { options: [{ name: 'ndots', value: String(spec.ndots) }, { name: 'edns0' }] } }),
            ),
          ),
        ],
        breaks: {
          paused: ['rolled-out', 'constraints', hostNetwork ? 'host-network' : 'search'],
          'other-setting': ['constraints', !hostNetwork && 'search'],
        },
        mistakes: [
          pausedScript(spec, task.run),
          taskScript(
            'other-setting',
            'You also switched the network namespace of the Pods.',
            task.run,
            patchCommand(subject, podFields({ hostNetwork: !hostNetwork })),
          ),
        ],
      },
    );
  },
});
