// The predicates of lab conditions, evaluated as CEL on small objects.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { checkCelType, describeCelResult, describeFoundValue, toCelVariables } from '#practice/labs/cel.ts';
import { predicates } from '#practice/labs/predicates/index.ts';

const workload = (kind: string, spec: object, status: object) => ({
  kind,
  metadata: { name: 'web', namespace: 'shop', generation: 2 },
  spec,
  status: { observedGeneration: 2, ...status },
});
const counts = (replicas: number, updatedReplicas: number, availableReplicas: number) => ({
  replicas,
  updatedReplicas,
  availableReplicas,
});
const ownedPod = (name: string, kind?: string, owner?: string, more = {}) => ({
  metadata: {
    name,
    namespace: 'shop',
    labels: { app: 'web', 'pod-template-hash': 'abc' },
    ...(kind && { ownerReferences: [{ kind, name: owner }] }),
    ...more,
  },
});

const podSpec = {
  nodeName: 'node01',
  securityContext: { runAsUser: 1000, runAsGroup: 2000 },
  initContainers: [
    { name: 'setup', resources: { requests: { cpu: '1' } } },
    { name: 'log', restartPolicy: 'Always', volumeMounts: [{ name: 'data', mountPath: '/log', subPath: './a//b/' }] },
  ],
  containers: [
    {
      name: 'app',
      command: ['sh', '-c'],
      args: ['date'],
      ports: [{ containerPort: 80 }],
      securityContext: { runAsUser: 0 },
      resources: { requests: { cpu: '0.1' }, limits: { cpu: '200m', memory: '64Mi' } },
      env: [
        { name: 'A', value: '1' },
        { name: 'B', valueFrom: { secretKeyRef: { name: 'login', key: 'user' } } },
        { name: 'C', valueFrom: { configMapKeyRef: { name: 'settings', key: 'mode' } } },
        { name: 'D', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } },
      ],
      envFrom: [{ secretRef: { name: 'login' }, prefix: 'X_' }],
      volumeMounts: [
        { name: 'data', mountPath: '/data/' },
        { name: 'all', mountPath: '/etc/all' },
        { name: 'kube-api-access-x', mountPath: '/var/run/secrets' },
      ],
    },
    { name: 'bare' },
  ],
  volumes: [
    { name: 'data', persistentVolumeClaim: { claimName: 'notes', readOnly: true } },
    { name: 'all', projected: { sources: [{ configMap: { name: 'settings' } }, { secret: { name: 'login' } }] } },
    { name: 'kube-api-access-x', projected: { sources: [{ serviceAccountToken: { path: 'token' } }] } },
  ],
  tolerations: [{ operator: 'Exists' }],
  topologySpreadConstraints: [{ topologyKey: 'zone' }],
  affinity: {
    nodeAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: {
        nodeSelectorTerms: [{ matchExpressions: [{ key: 'disk', operator: 'In', values: ['ssd'] }] }],
      },
    },
    podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: 'rack' }] },
    podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 5 }] },
  },
};

const onePod = { type: 'Pods', value: 1, periodSeconds: 30 };
const allPods = { type: 'Percent', value: 100, periodSeconds: 15 };
const autoscaler = (scaleDown: object) => ({ spec: { minReplicas: 2, maxReplicas: 8, behavior: { scaleDown } } });

const variables = toCelVariables({
  vpa: {
    spec: {
      resourcePolicy: {
        containerPolicies: [
          {
            containerName: '*',
            controlledResources: ['memory'],
            controlledValues: 'RequestsOnly',
            maxAllowed: { memory: '1Gi' },
          },
          { containerName: 'app', controlledResources: ['memory', 'cpu'] },
          { containerName: 'log', mode: 'Off' },
        ],
      },
    },
  },
  csiNodes: [
    { metadata: { name: 'node01' }, spec: { drivers: [{ name: 'b.example' }, { name: 'a.example' }] } },
    { metadata: { name: 'node02' }, spec: { drivers: [{ name: 'b.example' }] } },
    { metadata: { name: 'node03' }, spec: {} },
  ],
  classes: [
    { 'storageclass.beta.kubernetes.io/is-default-class': 'true' },
    { 'storageclass.kubernetes.io/is-default-class': 'false' },
    {},
  ].map((annotations) => ({ metadata: { annotations } })),
  nginx: { text: 'server {\n  listen   80; # listen 81;\n  location /a#b { return 200 "x; #y"; }\n}\n' },
  onePod,
  autoscalers: [
    { policies: [onePod] },
    { policies: [onePod, allPods], selectPolicy: 'Min' },
    { policies: [onePod, { ...onePod, periodSeconds: 60 }] },
    { policies: [onePod, allPods] },
    { policies: [{ ...onePod, value: 2, periodSeconds: 60 }] },
    { policies: [onePod], selectPolicy: 'Disabled' },
  ].map(autoscaler),
  narrow: { spec: { minReplicas: 2, maxReplicas: 3 } },
  done: workload('Deployment', { replicas: 2, template: { spec: podSpec } }, counts(2, 2, 2)),
  stuck: workload('Deployment', { replicas: 1 }, counts(2, 1, 1)),
  paused: workload('Deployment', { replicas: 2, paused: true }, counts(2, 0, 2)),
  unseen: workload('Deployment', { replicas: 2 }, { ...counts(2, 2, 2), observedGeneration: 1 }),
  short: workload('Deployment', { replicas: 3 }, counts(2, 2, 2)),
  zero: workload('StatefulSet', { replicas: 0 }, {}),
  replicaSet: workload('ReplicaSet', { replicas: 2 }, { replicas: 2, availableReplicas: 2 }),
  daemons: workload(
    'DaemonSet',
    {},
    { desiredNumberScheduled: 3, currentNumberScheduled: 3, updatedNumberScheduled: 3, numberAvailable: 3 },
  ),
  cron: { spec: { jobTemplate: { spec: { template: { spec: podSpec } } } } },
  pod: {
    spec: podSpec,
    status: {
      conditions: [{ type: 'Ready', status: 'False', reason: 'ContainersNotReady' }],
      containerStatuses: [{ name: 'app' }],
    },
  },
  plain: { metadata: {}, spec: { containers: [{ name: 'a' }] } },
  pods: [
    ownedPod('own', 'ReplicaSet', 'web-abc'),
    ownedPod('test'),
    ownedPod('other', 'ReplicaSet', 'web-canary-abc'),
    ownedPod('leaving', 'ReplicaSet', 'web-abc', { deletionTimestamp: 'now' }),
    ownedPod('elsewhere', 'ReplicaSet', 'web-abc', { namespace: 'dev' }),
    ownedPod('daemon', 'DaemonSet', 'web'),
  ],
  node: {
    spec: {
      unschedulable: true,
      taints: [
        { key: 'a', effect: 'NoSchedule' },
        { key: 'b', value: 'c', effect: 'NoExecute' },
      ],
    },
  },
  volume: {
    kind: 'PersistentVolume',
    spec: { nodeAffinity: { required: { nodeSelectorTerms: [{ matchFields: [{ key: 'k', operator: 'Exists' }] }] } } },
  },
  selector: {
    matchLabels: { app: 'web' },
    matchExpressions: [{ key: 'tier', operator: 'In', values: ['a', 'b'] }],
  },
  slices: [
    { endpoints: [{ addresses: ['10.0.0.1', '10.0.0.9'], targetRef: { name: 'web-1' } }] },
    { endpoints: [{ addresses: ['10.0.0.2'], conditions: { ready: false } }] },
    { endpoints: null },
  ],
  ingress: {
    spec: {
      defaultBackend: { resource: {} },
      tls: [{ secretName: 'cert' }],
      rules: [
        {
          host: 'a.example',
          http: {
            paths: [{ path: '/x', pathType: 'Exact', backend: { service: { name: 'x', port: { number: 80 } } } }],
          },
        },
        { http: { paths: [{ pathType: 'Prefix', backend: { service: { name: 'y', port: { name: 'web' } } } }] } },
        { host: 'b.example' },
      ],
    },
  },
  route: {
    metadata: { namespace: 'shop' },
    spec: {
      parentRefs: [{ name: 'main' }, { name: 'edge', namespace: 'infra', sectionName: 'https' }],
      rules: [
        {
          matches: [
            { path: { type: 'PathPrefix', value: '/a' }, headers: [{ name: 'X-Track', type: 'Exact', value: 'beta' }] },
          ],
          filters: [{ type: 'URLRewrite', urlRewrite: { path: { replacePrefixMatch: '/v2/' } } }],
          backendRefs: [
            { name: 'b', namespace: 'dev', port: 80, weight: 1 },
            { name: 'a', port: 80, weight: 1 },
            { name: 'off', port: 80, weight: 0 },
          ],
        },
        { matches: [{ path: { type: 'Exact', value: '/' } }] },
      ],
    },
    status: { parents: [{ conditions: [{ type: 'Accepted', status: 'True' }] }] },
  },
});

const app = 'container(pod, "app")';
const bare = 'container(pod, "bare")';

const cases: [expression: string, result: string][] = [
  ['conditions(plain)', 'none'],
  ['autoscalers.map(h, scalesLike(h, "scaleDown", [onePod]))', 'true, true, true, false, false, false'],
  ['[scalesLike(narrow, "scaleDown", [onePod]), scalesLike(narrow, "scaleDown", [onePod], 2, 8)]', 'true, false'],
  ['[scalesLike(autoscalers[0], "scaleUp"), scalesLike(autoscalers[3], "scaleDown")]', 'true, true'],
  [
    'describeScaling(autoscalers[1], "scaleDown")',
    'scaleDown policies: 1 Pod per 30 seconds and 100% per 15 seconds, with selectPolicy: Min',
  ],
  ['hasCondition(pod, "Ready")', 'false'],
  ['parentStatuses(route).map(p, hasCondition(p, "Accepted"))', 'true'],
  ['describeCondition(plain, "Ready")', 'no Ready condition'],
  ['pods.filter(p, ownedBy(p, "DaemonSet")).map(p, p.metadata.name)', 'daemon'],
  ['pods.filter(p, ownedBy(p, "ReplicaSet", "web-canary-abc")).map(p, p.metadata.name)', 'other'],

  ['replicas(stuck)', 'desired=1, total=2, updated=1, ready=0, available=1'],
  ['[done, daemons, replicaSet].map(w, rolloutComplete(w))', 'true, true, true'],
  ['[stuck, paused, unseen, short, zero].exists(w, rolloutComplete(w))', 'false'],
  ['[rolloutComplete(done, 2), rolloutComplete(done, 3), rolloutComplete(short, 2)]', 'true, false, false'],
  ['rolloutComplete(zero, 0)', 'true'],
  ['describeRollout(short)', '3 desired, 2 updated, 2 available, 2 total'],
  [
    'describeRollout(unseen)',
    '2 updated, 2 available, 2 total, and the controller has not processed the latest change',
  ],
  ['ownedPods(done, pods).map(p, p.metadata.name)', 'own'],
  ['ownedPods(daemons, pods).map(p, p.metadata.name)', 'daemon'],

  ['[pod, done, cron, pod.spec].map(o, container(o, "app").ports[0].containerPort + 1)', '81, 81, 81, 81'],
  ['container(pod, "log").name', 'no container named log, only app, bare'],
  ['initContainers(plain)', 'none'],
  ['sidecars(done).map(c, c.name)', 'log'],
  ['allContainers(cron).map(c, c.name)', 'setup, log, app, bare'],
  ['[size(containerStatuses(pod)), size(containerStatuses(plain))]', '1, 0'],
  ['[shortImage("docker.io/library/nginx:latest"), shortImage("quay.io/a/b:1")]', 'nginx, quay.io/a/b:1'],
  [`commandLine(${app}) + commandLine(${bare})`, 'sh, -c, date'],
  [
    `env(${app}).map(e, [e.value, e.configMap, e.secret, e.key, e.field].join("|"))`,
    '1||||, ||login|user|, |settings||mode|, ||||spec.nodeName',
  ],
  [`envFrom(${app})`, 'configMap=, secret=login, prefix=X_'],
  ['[80, "web", "dns"].map(port, portNumber({"ports": [{"name": "web", "containerPort": 81}]}, port))', '80, 81, 0'],
  [`containerPorts(${app}) + containerPorts(${bare})`, 'containerPort=80'],
  [`[runAsUser(pod, ${app}), runAsUser(done, ${bare}), runAsGroup(pod, ${app})]`, '0, 1000, 2000'],

  [`request(${app}, "cpu") == quantity("100m")`, 'true'],
  [
    `[request(${app}, "memory"), limit(${app}, "cpu"), request(${bare}, "cpu"), limit(${app}, "toString")]`,
    '64Mi, 200m, 0, 0',
  ],
  ['podRequest(pod, "cpu")', '1'],
  [`describeResources(${app})`, 'requests cpu=0.1 and limits cpu=200m,memory=64Mi'],
  [`describeResources(${bare})`, 'no requests and no limits'],
  ['[sameQuantity(1, "1000m"), sameQuantity("1Gi", "1024Mi"), sameQuantity("1G", "1Gi")]', 'true, true, false'],

  ['volumes(pod).map(v, [v.claimName] + v.configMaps + v.secrets)', 'notes; empty, settings, login; empty'],
  [`volumeMounts(${app}).map(m, m.mountPath + " " + string(m.readOnly))[0]`, '/data false'],
  ['mounts(pod).filter(m, m.readOnly).map(m, m.container + ":" + m.subPath)', 'log:a/b, app:'],
  ['describeMount(mounts(pod)[0])', 'a/b of PVC notes at /log (read-only)'],
  [
    'describeMounts(pod).slice(1, size(describeMounts(pod)))',
    'the whole of PVC notes at /data (read-only), ConfigMap settings and Secret login at /etc/all',
  ],
  [
    '["log", "redis", "other"].map(n, mainContainer({"spec": {"containers": [{"name": "a"}, {"name": "b", "image": "lib/redis:7"}, {"name": "log"}]}}, n).name)',
    'log, b, a',
  ],

  ['[{"app": "web", "tier": "b"}, {"app": "web"}].map(l, selects(selector, l))', 'true, false'],
  ['selects({}, {})', 'true'],
  ['requirements(selector).map(r, r.key)', 'app, tier'],
  ['[requiresLabel(selector, "app", "web"), requiresLabel(selector, "tier", "a")]', 'true, false'],
  ['describeRequirements(selector)', 'app In web, tier In a,b'],
  ['[nodeName(pod), nodeName(plain)]', 'node01, empty'],
  [
    '[done, volume, plain].map(o, nodeSelectorTerms(o).map(t, describeRequirements(t)).flatten())',
    'disk In ssd; k Exists; none',
  ],
  ['requiredTerms(pod, "podAffinity") + requiredTerms(pod, "podAntiAffinity")', 'topologyKey=rack'],
  ['preferredTerms(pod, "podAntiAffinity") + preferredTerms(plain, "nodeAffinity")', 'weight=5'],
  ['spreadConstraints(done) + spreadConstraints(plain)', 'topologyKey=zone'],
  ['tolerations(pod)', 'key=, operator=Exists'],
  ['taints(node).map(t, t.value)', 'empty, c'],
  ['describeTaints(node)', 'a:NoSchedule, b=c:NoExecute'],
  ['[isCordoned(node), isCordoned({})]', 'true, false'],

  ['endpoints(slices).map(e, [e.address, e.ready, e.pod])', '10.0.0.1, true, web-1; 10.0.0.2, false, empty'],
  ['size(endpoints(slices[0]))', '1'],
  ['ingressPaths(ingress).map(p, p.host + p.path + " " + p.backend)', 'a.example/x x:80,  y:web'],
  ['ingressTls(ingress).map(t, [t.secretName, size(t.hosts)])', 'cert, 0'],
  ['describeIngressBackend(ingress.spec.defaultBackend)', 'a resource'],
  ['describeIngressRules(ingress)', 'Exact a.example/x to x:80, Prefix * to y:web, b.example without paths'],
  ['parentRefs(route).map(p, p.namespace + "/" + p.name + "/" + p.sectionName)', 'shop/main/, infra/edge/https'],
  ['routeRules(route).map(r, size(r.backendRefs))', '3, 0'],
  ['routeRules(route).map(r, matchesOnlyPath(r.matches[0]))', 'false, true'],
  [
    'describeRouteRules(route)',
    'PathPrefix /a header x-track=beta to a:80 and b.dev:80 with the filter URLRewrite to the prefix /v2, Exact / to no backend',
  ],
  ['["10.8.1.255", "10.8.2.0", "None", ""].map(ip, inCidr(ip, "10.8.0.0/23"))', 'true, false, false, false'],

  ['["app", "log", "other"].map(c, containerPolicy(vpa, c).controlledResources)', 'cpu, memory; none; memory'],
  ['["app", "other"].map(c, containerPolicy(vpa, c).controlledValues)', 'RequestsAndLimits, RequestsOnly'],
  ['["app", "other"].map(c, containerPolicy(vpa, c).maxAllowed)', 'none, memory=1Gi'],
  ['containerPolicy({"spec": {}}, "app").controlledResources', 'cpu, memory'],
  ['driverNodes(csiNodes, "a.example")', 'node01'],
  ['classes.map(c, isDefaultClass(c))', 'true, false, false'],
  [
    `nginxDirectives('set $a \${host}x; return 200 "a # b"; listen 80')`,
    `set $a \${host}x, return 200 a # b, listen 80`,
  ],
  ['cleanPath("/mnt//fast/./")', '/mnt/fast'],
  ['describeKeys({"data": {"a": "", "b": ""}})', 'only the keys a, b'],
  ['fields({"a": {"b": [1, {"c": true}], "d": {}}, "e": null})', 'a.b[0]=1, a.b[1].c=true, e=null'],
  ['nginxDirectives(nginx.text)', 'server, listen 80, location /a#b, return 200 x; #y'],
];

describe('predicates', () => {
  it.each(cases)('%s is %s', (expression, result) => expect(describeCelResult(expression, variables)).toBe(result));

  it.each([
    [
      'rolloutComplete(stuck, 1)',
      '1 desired, 1 updated, 1 available, 2 total, of which 1 still has an old Pod template',
    ],
    [
      'true && rolloutComplete(paused)',
      '0 updated, 2 available, 2 total, of which 2 still have an old Pod template, and the rollout is paused',
    ],
    ['hasCondition(pod, "Ready")', 'Ready=False (ContainersNotReady)'],
    ['requiresLabel(selector, "tier", "a")', 'app In web, tier In a,b'],
    [`sameQuantity(${app}.resources.limits.memory, "64M")`, '64Mi'],
    ['container(pod, "web").image == "nginx"', 'no container named web, only app, bare'],
    ['container(pod, "web").?livenessProbe.hasValue()', 'no container named web, only app, bare'],
    ['rolloutComplete(null)', 'not set'],
    ['size(allContainers("text")) == 1', 'not set'],
  ])('finds for %s: %s', (expression, found) => expect(describeFoundValue(expression, variables)).toBe(found));

  it('rejects a call with the wrong arguments when a lab is validated', () => {
    expect(checkCelType('rolloutComplete(object, 2)', ['object'])).toEqual({ type: 'bool' });
    expect(checkCelType('rolloutComplete(object, "2")', ['object'])).toEqual({
      fault: "found no matching overload for 'rolloutComplete(dyn, string)'",
    });
  });

  it('has a test and a description for each predicate', () => {
    const calls = Object.keys(predicates).map((signature) => signature.replace(/\(.*/, '('));
    const page = readFileSync('docs/predicates.md', 'utf8');
    expect(calls.filter((call) => !page.includes(`\`${call}`))).toEqual([]);
    expect(calls.filter((call) => !cases.some(([expression]) => expression.includes(call)))).toEqual([]);
  });
});
