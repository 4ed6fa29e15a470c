// The goal that adds a zone, a record or an alias to the configuration of CoreDNS.

import type { DnsSpec } from '../../labs/checks/dns.ts';
import { expectThat, objectCheck, type TaskCheck } from '../checks.ts';
import { showRollout } from '../deployment.ts';
import { kubernetesDocs, memorize } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { coreManifest, type Manifest, namespaceManifest, podManifest, serviceManifest } from '../manifests.ts';
import { neutralNames } from '../names.ts';
import { runInTestPod, script, spareScript, stepComment, taskScript } from '../scripts.ts';
import { code, gradedBy, paragraph, presentItems } from '../text.ts';
import { drawServer, type Server, serverPod, serviceTarget } from './server.ts';

type Feature = 'forward' | 'record' | 'alias' | 'domain';

interface CorednsSpec extends Server {
  zone: string;
  octet: number;
  features: Feature[];
  needsBackup: boolean;
}

interface CorefileChange {
  step: string;
  why: string;
  /** The section of "Customizing DNS Service" that has an example, if there is one. */
  section?: string;
  /** An expression for sed. */
  edit: string;
  lookups: [name: string, addresses: string][];
  /** The domain names and addresses that a correct Corefile may mention for it. */
  names: string[];
}

const from = { namespace: 'default' };
/** The upstream server also has this name, which shows whether more than the required zone is forwarded. */
const foreignHost = 'db.partner.internal';
const upstreamOf = ({ octet }: CorednsSpec): string => `10.96.8.${octet}`;
/** The pattern has no `$`, because an earlier expression may have appended lines. */
const addToMainBlock = (...lines: string[]): string =>
  `s/^        ready/&${lines.map((line) => `\\n        ${line}`).join('')}/`;

function describeChange(spec: CorednsSpec, feature: Feature): CorefileChange {
  const { name, namespace, zone, octet } = spec;
  const service = `${name}.${namespace}.svc`;
  const host = `registry.${namespace}.example`;
  const alias = `${name}.corp.example`;
  const changes: Record<Feature, CorefileChange> = {
    forward: {
      step: `Forward queries for the zone ${code(`${zone}.internal`)}, such as ${code(`db.${zone}.internal`)}, to the DNS server at ${code(upstreamOf(spec))}.`,
      why: 'A server block for a zone, with its own `forward` plugin, handles only the names in that zone.',
      section: 'Configuration of Stub-domain and upstream nameserver using CoreDNS',
      edit: `s/^    \\.:53 {/    ${zone}.internal:53 {\\n        forward . ${upstreamOf(spec)}\\n    }\\n&/`,
      lookups: [
        [`db.${zone}.internal`, '["172.30.40.11"]'],
        [`mail.${zone}.internal`, '["172.30.40.12"]'],
      ],
      names: [`${zone}.internal`, upstreamOf(spec)],
    },
    record: {
      step: `Resolve the name ${code(host)} to ${code(`192.0.2.${octet}`)}.`,
      why: 'The `hosts` plugin serves fixed records, and needs `fallthrough` to pass all other names on.',
      edit: addToMainBlock('hosts {', `    192.0.2.${octet} ${host}`, '    fallthrough', '}'),
      lookups: [[host, `["192.0.2.${octet}"]`]],
      names: [host, `${namespace}.example`, `192.0.2.${octet}`],
    },
    alias: {
      step: `Rewrite queries for ${code(alias)} to the Service ${code(name)} in namespace ${code(namespace)}.`,
      why: '`rewrite name` replaces the name in a query before the `kubernetes` plugin looks it up.',
      edit: addToMainBlock(`rewrite name ${alias} ${service}.cluster.local`),
      lookups: [[alias, '[service.spec.clusterIP]']],
      names: [alias, 'corp.example', `${service}.cluster.local`],
    },
    domain: {
      step: `Make every Service also resolve as ${code(`SERVICE.NAMESPACE.svc.${zone}.lan`)}.`,
      why: 'The `kubernetes` plugin serves the Services under every zone that is listed after its name.',
      section: 'CoreDNS ConfigMap options',
      edit: `s/^        kubernetes cluster.local/& ${zone}.lan/`,
      lookups: [
        [`${service}.${zone}.lan`, '[service.spec.clusterIP]'],
        [`kubernetes.default.svc.${zone}.lan`, '[api.spec.clusterIP]'],
      ],
      names: [`${zone}.lan`, `svc.${zone}.lan`, 'svc.cluster.local'],
    },
  };
  return changes[feature];
}

function listUpstreamObjects(spec: CorednsSpec): Manifest[] {
  const { namespace, zone } = spec;
  const Corefile = `internal:1053 {\n    hosts {\n        172.30.40.11 db.${zone}.internal\n        172.30.40.12 mail.${zone}.internal\n        172.30.41.11 ${foreignHost}\n    }\n}\n`;
  const name = 'corporate-dns';
  const container = {
    name,
    image: 'registry.k8s.io/coredns/coredns:__K8S_COREDNS__',
    args: ['-conf', '/etc/coredns/Corefile'],
    volumeMounts: [{ name, mountPath: '/etc/coredns' }],
  };
  const ports = (['UDP', 'TCP'] as const).map((protocol) => ({
    name: protocol.toLowerCase(),
    protocol,
    port: 53,
    targetPort: 1053,
  }));
  return [
    coreManifest('ConfigMap', name, namespace, { data: { Corefile } }),
    podManifest(name, namespace, { containers: [container], volumes: [{ name, configMap: { name } }] }),
    serviceManifest(name, namespace, { clusterIP: upstreamOf(spec), ports }),
  ];
}

const corefile = { resource: 'configmaps', namespace: 'kube-system', name: 'coredns' };

const backupCheck: TaskCheck = {
  id: 'backup',
  kind: 'file',
  title: 'The original ConfigMap is saved',
  why: 'CoreDNS cannot start with an invalid Corefile, and a backup is the fastest way to restore it.',
  weight: 15,
  path: 'coredns-backup.yaml',
  as: 'yaml',
  with: { original: { ...corefile, when: 'start' } },
  conditions: [
    expectThat(
      'value.kind == "ConfigMap" && value.data.Corefile.trim() == original.data.Corefile.trim()',
      'the ConfigMap with the original Corefile',
      'different content',
    ),
  ],
};

function listChecks(spec: CorednsSpec): TaskCheck[] {
  const { name, namespace, features } = spec;
  // CoreDNS reloads its configuration within two minutes, so a restart is not required.
  const common = {
    kind: 'dns',
    within: 150,
    with: { service: serviceTarget(name, namespace), api: serviceTarget('kubernetes', 'default') },
  } as const;
  const toLookups = (lookups: CorefileChange['lookups']): DnsSpec['lookups'] =>
    lookups.map(([host, addresses]) => ({ from, name: host, addresses }));
  const forward = `forward\\s+\\S+\\s+(dns://)?${upstreamOf(spec)}(:53)?\\s*([{}#]|$)`;
  const directives = { forward, alias: 'rewrite\\s' };
  return features.flatMap((feature): TaskCheck[] => {
    const { why, lookups } = describeChange(spec, feature);
    const resolves: TaskCheck = {
      id: feature,
      ...common,
      title: `Pods resolve ${lookups[0]?.[0]}`,
      why,
      weight: 35,
      lookups: toLookups(lookups),
    };
    if (feature !== 'forward' && feature !== 'alias') return [resolves];
    const that = `object.data.Corefile.split("\\n").exists(line, line.matches(${JSON.stringify(`^[^#]*${directives[feature]}`)}))`;
    const title = `The queries are ${feature === 'alias' ? 'rewritten' : 'forwarded'}`;
    return [
      resolves,
      {
        ...objectCheck(
          corefile,
          `${feature}-directive`,
          title,
          'Fixed records become outdated when the real addresses change.',
          expectThat(that, 'a directive for this in the Corefile', 'none'),
        ),
        weight: 10,
      },
    ];
  });
}

const createOtherNamesCheck = ({ name, namespace, features }: CorednsSpec): TaskCheck => ({
  id: 'other-names',
  kind: 'dns',
  title: 'Other names resolve as before',
  why: 'Every Pod depends on CoreDNS, so a rule that covers more names than required affects other applications.',
  weight: 15,
  kept: true,
  // The running Pods may not have loaded the last change yet.
  first: ['kubectl delete pods -n kube-system -l k8s-app=kube-dns'],
  within: 30,
  with: { service: serviceTarget(name, namespace) },
  lookups: [
    { from, name: `${name}.${namespace}.svc.cluster.local`, addresses: '[service.spec.clusterIP]' },
    { from, name: 'example.com' },
    ...(features.includes('forward') ? [{ from, name: foreignHost, resolves: false }] : []),
    // A name next to the required one, and a name below it.
    ...presentItems([
      features.includes('alias') && 'other.corp.example',
      features.includes('alias') && `www.${name}.corp.example`,
      features.includes('record') && `other.${namespace}.example`,
      features.includes('record') && `www.registry.${namespace}.example`,
    ]).map((host) => ({ from, name: host, status: 'NXDOMAIN' })),
  ],
});

/** Lookups are only samples, so this compares all domain names and addresses in the Corefile with the task's. */
function protectOtherRules(spec: CorednsSpec): TaskCheck {
  const wordsOf = (configMap: string): string =>
    String.raw`${configMap}.data.Corefile.split("\n").map(line, line.split("#")[0].findAll("\\S+")).flatten()`;
  const namesIn = (configMap: string): string =>
    String.raw`${wordsOf(configMap)}.filter(w, !w.startsWith("/")).join(" ").replace("\\.", ".").replace("[.]", ".").findAll("[a-z0-9-]+([.][a-z0-9-]+)+")`;
  const own = ['127.0.0.1', '10.96.0.10', ...spec.features.flatMap((feature) => describeChange(spec, feature).names)];
  const keepsSettings = `["forward . /etc/resolv.conf", "pods insecure"].all(s, ${wordsOf('object')}.join(" ").replace("dns://", "").replace(".:53", ".").contains(s))`;
  return {
    id: 'other-rules',
    kind: 'unchanged',
    title: 'The Corefile has no other new rules',
    why: 'Every additional record, zone or upstream server changes name resolution for all Pods.',
    weight: 8,
    ...corefile,
    allowRecreate: true,
    condition: {
      that: `${keepsSettings} && sets.contains(${namesIn('old')} + ${JSON.stringify(own)}, ${namesIn('object')})`,
      expect: 'the original upstream servers and Pod records, and no name or address that the task does not require',
    },
  };
}

function editCorefile({ needsBackup }: CorednsSpec, expressions: readonly string[], restarts = true): string {
  const show = 'kubectl get configmap coredns -n kube-system -o yaml';
  return script(
    needsBackup && `${show} > coredns-backup.yaml`,
    `${show} > coredns.yaml`,
    ...expressions.map((expression) => `sed -i '${expression}' coredns.yaml`),
    'kubectl replace -f coredns.yaml',
    restarts && 'kubectl rollout restart deployment coredns -n kube-system',
    restarts && 'kubectl rollout status deployment coredns -n kube-system',
  );
}

const listMistakes = (spec: CorednsSpec, edits: readonly string[]): TaskContent['wrong'] => [
  taskScript(
    'cluster-domain',
    'You also replaced the cluster domain, so the usual names of Services no longer resolve.',
    editCorefile(spec, [...edits, 's/^        kubernetes cluster.local/        kubernetes cluster.lan/']),
  ),
  spec.features.includes('forward') &&
    taskScript(
      'parent-zone',
      'You forwarded all of `internal` instead of one zone in it.',
      editCorefile(spec, [...edits, `s/^    ${spec.zone}.internal:53/    internal:53/`], false),
    ),
  spec.features.includes('record') &&
    taskScript(
      'whole-zone',
      'You also served the whole parent zone from a server block that answers no other name in it.',
      editCorefile(spec, [
        ...edits,
        `s/^    \\.:53 {/    ${spec.namespace}.example:53 {\\n        hosts {\\n            192.0.2.${spec.octet} registry.${spec.namespace}.example\\n        }\\n    }\\n&/`,
      ]),
    ),
  taskScript(
    'other-name',
    'You also rewrote a name that the task does not mention.',
    editCorefile(spec, [...edits, addToMainBlock('rewrite name example.org example.com')]),
  ),
  taskScript(
    'not-applied',
    'You edited a copy of the ConfigMap, but did not apply it.',
    editCorefile(spec, edits, false).replace('kubectl replace -f coredns.yaml\n', ''),
  ),
];

const corednsDocs = ({ section }: CorefileChange) =>
  kubernetesDocs(
    'Customizing DNS Service',
    'tasks/administer-cluster/dns-custom-nameservers',
    'customizing dns',
    section,
  );

function solveCoredns({ name, namespace, needsBackup }: CorednsSpec, changes: readonly CorefileChange[]): string {
  const show = 'kubectl get configmap coredns -n kube-system -o yaml';
  const hosts = [...changes.map(({ lookups }) => lookups[0]?.[0]), `${name}.${namespace}.svc.cluster.local`];
  return script(
    needsBackup && script(stepComment('Save the ConfigMap'), `${show} > coredns-backup.yaml`),
    stepComment(
      'Edit the Corefile',
      paragraph(...changes.map(({ why, section }) => paragraph(why, !section && memorize('its syntax')))),
      ...changes.filter(({ section }) => section).map(corednsDocs),
    ),
    `${show} | sed ${changes.map(({ edit }) => `-e '${edit}'`).join(' ')} | kubectl replace -f -`,
    stepComment('Restart CoreDNS', 'This applies the change at once.'),
    'kubectl rollout restart deployment coredns -n kube-system',
    showRollout({ app: 'coredns', namespace: 'kube-system', replicas: 2 }),
    stepComment('Verify the lookups from a Pod', 'The last one shows that the usual names of Services still resolve.'),
    'sleep 10',
    needsBackup && 'ls coredns-backup.yaml',
    ...hosts.map((host) => runInTestPod('default', `nslookup ${host}`, '^Name:|^Address: [\\d.]+$')),
  );
}

export const corednsGoal = defineGoal<CorednsSpec>({
  id: 'coredns',
  levels: [2, 3],
  draw: (draw, level) => ({
    ...drawServer(draw),
    zone: draw.name(neutralNames),
    octet: draw.int(20, 90),
    features: draw.sample(['forward', 'record', 'alias', 'domain'], level - 1),
    needsBackup: draw.chance(),
  }),
  outline: ({ features, needsBackup }) => ({
    title: 'Configure CoreDNS',
    skills: ['coredns', 'service-dns'],
    minutes: 3 + 3 * features.length + Number(needsBackup),
    shape: [...features, needsBackup && 'backup'],
  }),
  build(spec) {
    const { name, namespace, podPort, features, needsBackup } = spec;
    const changes = features.map((feature) => describeChange(spec, feature));
    const edits = changes.map(({ edit }) => edit);
    const notes = paragraph(...changes.map(({ why }) => why));
    return {
      namespace: 'kube-system',
      docs: changes.map(corednsDocs),
      setup: [
        namespaceManifest(namespace),
        serverPod(spec),
        serviceManifest(name, namespace, { ports: [{ port: 80, targetPort: podPort }] }),
        // A rule for all of corp.example would also resolve this Service.
        features.includes('alias') && serviceManifest('other', namespace, { ports: [{ port: 80 }] }),
        ...(features.includes('forward') ? listUpstreamObjects(spec) : []),
      ],
      task: {
        lead: 'Configure CoreDNS for all Pods in the cluster:',
        steps: [
          needsBackup &&
            gradedBy('Before you make any changes, save its ConfigMap as YAML to `~/coredns-backup.yaml`.', 'backup'),
          ...changes.map(({ step }, i) => gradedBy(step, `${features[i]}*`)),
        ],
        passage: 'coredns#overview',
        constraints: ['Do not change how any other name is resolved, inside or outside the cluster.'],
      },
      hints: [
        'The Corefile is in the ConfigMap `coredns` in `kube-system`. Restart the Deployment `coredns` to apply a change at once.',
        notes,
      ],
      checks: [needsBackup && backupCheck, ...listChecks(spec), createOtherNamesCheck(spec), protectOtherRules(spec)],
      solution: solveCoredns(spec, changes),
      also: [
        taskScript(
          'reload',
          'Lets CoreDNS reload the Corefile instead of restarting it.',
          editCorefile(spec, edits, false),
        ),
      ],
      wrong: [
        ...listMistakes(spec, edits),
        spareScript('backup', editCorefile({ ...spec, needsBackup: false }, edits)),
      ],
      breaks: { '*': ['constraints'], 'cluster-domain': ['alias', 'constraints'], 'not-applied': features },
      explanation: [
        'CoreDNS selects the server block with the longest matching zone, and runs its plugins in a fixed order. It also reloads a changed Corefile by itself, within about two minutes.',
      ],
    };
  },
});
