// Tests the drills whose answers can be typed as independent steps: every order is right the first time.
import { expect, it } from 'vitest';
import { readDrills } from '#app/content/labs.ts';
import { openPrompt } from '#practice/session/drills/accuracy/trial.ts';
import { fillDrill } from '#practice/session/drills/offers.ts';
import { DrillRunner } from '#practice/session/index.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { initialClusterState } from '../../labs/learner.ts';

const listOrders = (steps: readonly string[]): string[][] =>
  steps.length === 0
    ? [[]]
    : steps.flatMap((step, i) => listOrders(steps.toSpliced(i, 1)).map((rest) => [step, ...rest]));

const app = 'deploy __APP__ -n __SPACE__';
const resources = `k set resources ${app} -c app`;
const setStrategy = (field: string): string => `k patch ${app} -p '{"spec":{"strategy":{"rollingUpdate":{${field}}}}}'`;
const addToRoute = (path: string, value: string): string =>
  `k patch httproute __APP__ --type=json -p '[{"op":"add","path":"/spec/rules/0/backendRefs/${path}","value":${value}}]'`;
const setKey = (kind: string, data: string): string => `k patch ${kind} -n __SPACE__ -p '${data}'`;
const onNode = (line: string): string => `ssh __NODE__ '${line}'`;
const limit = 'net.netfilter.nf_conntrack_max=__LIMIT__';

it.each<[drill: string, steps: string[], first?: string]>([
  ['set-env', [`k set env ${app} DEBUG-`, `k set env ${app} WORKERS=__COUNT__`]],
  [
    'set-resources',
    [
      `${resources} --requests=cpu=__CPU__m`,
      `${resources} --requests=memory=64Mi`,
      `${resources} --limits=cpu=200m,memory=128Mi`,
    ],
  ],
  ['set-serviceaccount', ['k create sa __NAME__ -n __SPACE__', `k set sa ${app} __NAME__`]],
  ['rollout-cause', [`k set image ${app} app=nginx:1.29`, `k annotate ${app} kubernetes.io/change-cause="__CAUSE__"`]],
  ['rollout-strategy', [setStrategy('"maxSurge":__SURGE__'), setStrategy('"maxUnavailable":0')]],
  ['set-env-from-cm', ['LEVEL', 'TONE'].map((key) => `k set env ${app} -c app --from=cm/__NAME__ --keys=${key}`)],
  ['label-selector', [1, 2].map((n) => `k delete po __APP__-${n} -n __SPACE__ --now`)],
  ['patch-json', [`k label ${app} legacy-`, `k annotate ${app} owner=__TEAM__`]],
  ['approve-csr', ['k certificate approve __USER__', 'k certificate deny stranger']],
  ['apt-hold', ['sudo apt-mark hold kubelet', 'sudo apt-mark hold kubeadm'].map(onNode)],
  ['sysctl-persist', [`sudo sysctl -w ${limit}`, `echo ${limit} | sudo tee /etc/sysctl.d/limit.conf`].map(onNode)],
  [
    'route-weights',
    [addToRoute('0/weight', '__STABLE__'), addToRoute('-', '{"name":"bread","port":80,"weight":__CANARY__}')],
  ],
  ['vim-strip-metadata', ['creation', 'resourceV', 'uid'].map((field) => `sed -i /${field}/d __APP__.yaml`)],
  ['vim-substitute', ['1,6', '7,$'].map((range) => `sed -i '${range}s/sample/__APP__/g' deploy.yaml`)],
  ['cordon-drain', ['k drain __NODE__ --ignore-daemonsets --delete-emptydir-data'], 'k cordon __NODE__'],
  ['label-node', ['k label no __NODE__ disk=__DISK__'], 'k label no __NODE__ disk-'],
  [
    'run-expose',
    [
      'k run __POD__ -n __SPACE__ --image=nginx --port=80',
      'k create svc clusterip __POD__ --tcp=80 --dry-run=client -oyaml | k set selector --local -f - run=__POD__ -oyaml | k create -n __SPACE__ -f -',
    ],
  ],
  [
    'dryrun-variable',
    [
      'k create ns __SPACE__ --dry-run=client -oyaml > ns.yaml',
      'k create sa __SPACE__ --dry-run=client -oyaml > sa.yaml',
    ],
  ],
  [
    'cm-literal',
    ['"LEVEL":"__LEVEL__"', '"TONE":"warm"'].map((key) => setKey('cm __NAME__', `{"data":{${key}}}`)),
    'k create cm __NAME__ -n __SPACE__',
  ],
  [
    'secret-generic',
    ['"user":"__USER__"', '"pass":"__PASSWORD__"'].map((key) => setKey('secret __SECRET__', `{"stringData":{${key}}}`)),
    'k create secret generic __SECRET__ -n __SPACE__',
  ],
  [
    'quota',
    ['"requests.cpu":"2"', '"requests.memory":"4Gi"'].map((key) =>
      setKey('quota __NAME__', `{"spec":{"hard":{${key}}}}`),
    ),
    'k create quota __NAME__ -n __SPACE__ --hard=pods=__PODS__',
  ],
])('accepts every order of dr-%s', (name, steps, first) => {
  const drill = readDrills().find(({ id }) => id === `dr-${name}`)!;

  for (const order of listOrders(steps)) {
    const store = createMemorySessionStore([], initialClusterState, () => Date.parse('2026-03-02T18:00:00Z'), {
      drills: [drill],
    });
    const drills = new DrillRunner(store);
    drills.start(drill.id);
    for (const line of fillDrill(first ? [first, ...order] : order, drill, 0))
      drills.ran(
        line,
        store.drillSlot.withCluster((cluster) => openPrompt(cluster)(line)),
      );

    expect
      .soft(store.readProgress().drills, order.join('\n'))
      .toEqual([expect.objectContaining({ done: true, firstTry: true })]);
  }
});
