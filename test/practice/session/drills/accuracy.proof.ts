// Tests which answers are right the first time, and sprints, with commands that are typed in the simulated shell.
import { beforeEach, describe, expect, it } from 'vitest';
import { plainTheme } from '#app/cli/text/outputStyle.ts';
import { readDrills } from '#app/content/labs.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { formatStillMissing, renderNearMiss } from '#app/ui/text/drillFeedback.ts';
import { renderSprint } from '#app/ui/text/sprint.ts';
import { drawValues, fillPlaceholders, markDifferences } from '#practice/labs/index.ts';
import { computeDrillStatistics } from '#practice/progress/study/index.ts';
import { openPrompt } from '#practice/session/drills/accuracy/trial.ts';
import { planRound, planSprintRound } from '#practice/session/drills/rounds.ts';
import { DrillRunner } from '#practice/session/index.ts';
import { createMemorySessionStore, type MemorySessionStore } from '#practice/session/memoryStore.ts';
import { formatProgressExport, parseProgressExport } from '#practice/session/progressExport.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { initialClusterState } from '../../labs/learner.ts';

let now = 0;
let store: MemorySessionStore;
let drills: DrillRunner;

beforeEach(() => {
  now = Date.parse('2026-03-02T18:00:00Z');
  store = createMemorySessionStore([], initialClusterState, () => now, { drills: readDrills() });
  drills = new DrillRunner(store);
});

const findDrill = (id: string) => readDrills().find((drill) => drill.id === id)!;

/** `SOLUTION` stands for the solution of the current drill. */
function type(template: string, seconds = 2, variant = 0) {
  const drill = findDrill(drills.view().id);
  const line = fillPlaceholders(
    template.replace('SOLUTION', () => drill.solution.join('\n')),
    drawValues(drill, variant),
  );
  now += seconds * 1000;
  const effects = store.drillSlot.withCluster((cluster) => openPrompt(cluster)(line));
  return drills.ran(line, effects);
}

const run = 'k run __POD__ -n __SPACE__ --image=nginx:1.29';
const installKubeadm =
  'ssh __NODE__ "sudo apt-get install -y --allow-change-held-packages kubeadm && sudo apt-mark hold kubeadm"';
const expose = 'k expose deploy __APP__ -n __SPACE__ --name=__APP__-svc --port=__PORT__';

it.each<[name: string, isRight: boolean, drill: string, ...lines: string[]]>([
  [
    'looking, a dry run and a refusal',
    true,
    'run-pod',
    'k get po',
    `${run} --dry-run=server`,
    `${run} -l =`,
    'SOLUTION',
  ],
  ['an unrelated object', true, 'run-pod', 'k create cm notes', 'k delete cm notes', 'SOLUTION'],
  ['a wrong namespace', false, 'run-pod', 'k run __POD__ --image=nginx:1.29 -l tier=__TIER__', 'SOLUTION'],
  [
    'a wrong name that was deleted',
    false,
    'run-pod',
    'k run typo -n __SPACE__ --image=nginx',
    'k delete po typo -n __SPACE__ --force',
    'SOLUTION',
  ],
  [
    'an overwritten label',
    false,
    'run-pod',
    `${run} -l tier=x`,
    'k label po __POD__ -n __SPACE__ tier=__TIER__ --overwrite',
  ],
  [
    'a replaced default',
    true,
    'create-deploy',
    'k create deploy __APP__ --image=nginx:1.29',
    'k scale deploy __APP__ --replicas=__COUNT__',
  ],
  [
    'a wrong number that is also the default',
    false,
    'scale',
    'k scale deploy __APP__ -n __SPACE__ --replicas=1',
    'SOLUTION',
  ],
  [
    'a wrong target port',
    false,
    'expose-clusterip',
    expose,
    `k patch svc __APP__-svc -n __SPACE__ -p '{"spec":{"ports":[{"port":__PORT__,"targetPort":80}]}}'`,
  ],
  [
    'output that was replaced with a longer one',
    false,
    'can-i-list',
    'k auth can-i --list --as system:serviceaccount:__SPACE__:__ACCOUNT__ > /opt/drill/out.txt',
    'SOLUTION',
  ],
  [
    'values in another order',
    true,
    'explain-values',
    'echo NonIndexed > /opt/drill/out.txt',
    'echo Indexed >> /opt/drill/out.txt',
  ],
  [
    'releasing all holds',
    true,
    'apt-install',
    'ssh __NODE__ sudo apt-mark unhold kubeadm kubelet kubectl',
    installKubeadm,
  ],
  ['releasing another hold', false, 'apt-install', 'ssh __NODE__ sudo apt-mark unhold kubelet', installKubeadm],
  [
    'a drain before an upgrade',
    true,
    'upgrade-node',
    'k drain __NODE__ --ignore-daemonsets --delete-emptydir-data',
    'SOLUTION',
  ],
  ['a cordon before a repair', true, 'unit-start', 'k cordon __NODE__', 'ssh __NODE__ sudo systemctl start __UNIT__'],
  ['a cordon of another node', false, 'upgrade-node', 'k cordon controlplane', 'SOLUTION'],
  ['a cordon before the drain', true, 'cordon-drain', 'k cordon __NODE__', 'SOLUTION'],
  [
    'one of two flags',
    true,
    'set-resources',
    'k set resources deploy __APP__ -n __SPACE__ -c app --limits=cpu=200m,memory=128Mi',
    'SOLUTION',
  ],
  ['a look into a container', true, 'exec-env', 'k exec deploy/__APP__ -n __SPACE__ -- env | grep PORT', 'SOLUTION'],
  ['an answer file that was only touched', true, 'pods-wide', 'touch /opt/drill/out.txt', 'SOLUTION'],
  ['a change to an unrelated object', false, 'run-pod', 'k label no node01 tier=__TIER__', 'SOLUTION'],
  ['a misspelled key', false, 'label-node', 'k label no __NODE__ dsk=__DISK__', 'SOLUTION'],
  [
    'a forgotten dry run',
    false,
    'dryrun-yaml',
    'k run __POD__ --image=__IMAGE__',
    'k delete po __POD__ --force',
    'SOLUTION',
  ],
  ['the wrong scope', false, 'role', 'k create clusterrole __ROLE__ --verb=get --resource=po', 'SOLUTION'],
  ['an overwritten file', false, 'jsonpath-pod-ip', 'k get po -n __SPACE__ > /opt/drill/out.txt', 'SOLUTION'],
  [
    'a file that a refused command emptied',
    true,
    'jsonpath-pod-ip',
    'k get po __POD__ > /opt/drill/out.txt',
    'SOLUTION',
  ],
])('after %s, the drill is right the first time: %s', (_, isRight, id, ...lines) => {
  drills.start(id);
  const views = lines.map((line) => type(line));
  const result = views.at(-1)?.result;
  expect(
    views.some(({ missing }) => missing.length > 0),
    'Not yet',
  ).toBe(!isRight);
  expect(result).toMatchObject({ done: true, missed: !isRight });
  expect(store.readProgress().drills).toMatchObject([{ firstTry: isRight }]);
  const { due = 0 } = drills.offers().find((offer) => offer.id === `dr-${id}`)!;
  expect(due - now > 3_600_000).toBe(isRight);
});

it.each([
  ['replaced', false, 'SOLUTION'],
  [
    'completed',
    true,
    'k get po -A --field-selector spec.nodeName=__NODE__ -o name | tail -n +2 >> /opt/drill/on-node.txt',
  ],
])('after the beginning of an answer is %s, the drill is right the first time: %s', (_, isRight, rest) => {
  drills.start('field-selector');
  const query = 'k get po -A --field-selector spec.nodeName=__NODE__ -o name | head -1 > /opt/drill/on-node.txt';
  expect(type(query).missing).toEqual([]);
  const { result } = type(rest);
  expect([result?.done, result?.slips?.map(({ line }) => line)]).toEqual([
    true,
    isRight ? undefined : [fillPlaceholders(query, drawValues(findDrill('dr-field-selector'), 0))],
  ]);
});

it('names the place to which a wrong line wrote', { tags: ['nightly'] }, () => {
  const style = { theme: plainTheme, translations: loadTranslations('en'), width: 100 };
  const messages = [
    ['cordon-drain', 'k cordon controlplane'],
    ['jsonpath-pod-ip', "k get po __POD__ -n __SPACE__ -o jsonpath='{.status.podIP}' > /opt/drill/ip.txt"],
    ['run-pod', 'k run __POD__ --image=nginx:1.29 -l tier=__TIER__'],
  ].map(([id = '', line = '']) => {
    drills.start(id);
    return renderNearMiss(type(line), style).join('\n');
  });
  expect(messages).toMatchInlineSnapshot(`
    [
      "× Not yet. You used controlplane instead of node02.",
      "× Not yet. You used /opt/drill/ip.txt instead of /opt/drill/out.txt.",
      "× Not yet. Pod sextant was in namespace default, but it belongs in summit.",
    ]
  `);
});

it('responds to every write, with the tip if it fits the mistake', { tags: ['nightly'] }, () => {
  const style = { theme: plainTheme, translations: loadTranslations('en'), width: 200 };
  const messages = [
    ['jsonpath-dotted-key', 'k get no node01 -o jsonpath={.a.b} > /opt/drill/out.txt'],
    ['rolebinding-clusterrole', 'k create rolebinding mine -n __SPACE__ --role=edit --user=__USER__'],
    ['scale', 'k scale deploy __APP__ -n __SPACE__ --replicas=19'],
    ['scale', 'k delete deploy __APP__ -n __SPACE__'],
    ['set-selector', 'k label svc __SERVICE__ -n __SPACE__ app=__APP__ --overwrite'],
    ['uncordon', 'k uncordon controlplane'],
    ['run-pod', `${run} --dry-run=client -o yaml > pod.yaml`],
  ].flatMap(([id = '', line = '']) => {
    store.changeProgress((draft) => void draft.drills.splice(0));
    drills.start(id);
    const view = type(line);
    return view.stillMissing ? formatStillMissing(view, style) : renderNearMiss(view, style);
  });
  expect(messages.join('\n')).toMatchInlineSnapshot(`
    "× Not yet. Expected: file /opt/drill/out.txt. Found: the file is empty.
      A backslash escapes a dot that is part of a key.
    × Not yet. Expected: user lucia can create deployments.apps in namespace canyon. Found: the request is forbidden; the subject has RoleBinding canyon/mine to Role edit.
      A RoleBinding can refer to a ClusterRole. The permissions then apply only in the RoleBinding's namespace.
    × Not yet. Deployment parcel in namespace ridge: Expected: 5 replicas. Found: 19.
    × Not yet. Change Deployment parcel in place instead of deleting it.
    Still missing: a selector that matches the Pods of arcade
    Still missing: a schedulable node
    Still missing: Pod sextant in namespace summit"
  `);
});

it('gives short feedback that names the wrong step', { tags: ['nightly'] }, () => {
  const style = { theme: plainTheme, translations: loadTranslations('en'), width: 200 };
  const manifest = 'k run __POD__ --image=nginx:1.29 --dry-run=client -o yaml';
  const messages = [
    ['upgrade-node', 'k cordon controlplane'],
    ['static-pod-create', `${manifest} | ssh controlplane sudo tee /etc/kubernetes/manifests/own.yaml`],
    [
      'run-pod-command',
      `k run __POD__ -n __SPACE__ --image=busybox -- 'sh -c "while true; do date; sleep __PAUSE__; done"'`,
    ],
    ['curl-host', 'curl 172.30.1.200 > /opt/drill/out.txt'],
    ['nslookup', 'k exec __POD__ -- nslookup __APP__ > /opt/drill/out.txt'],
    ['lookup-route', 'echo draft > route.yaml'],
  ].flatMap(([id = '', line = '']) => {
    drills.start(id);
    const view = type(line);
    return view.stillMissing
      ? formatStillMissing(view, style)
      : renderNearMiss({ ...view, tip: view.tip && 'TIP' }, style);
  });
  expect(messages.join('\n')).toMatchInlineSnapshot(`
    "× Not yet. Node controlplane was changed, although the task did not ask for it.
    × Not yet. You used controlplane instead of node01.
    × Not yet. Pod signal in namespace meadow: Expected: the arguments ["sh", "-c", "while true; do date; sleep 5; done"]. Found: ["sh -c \\"while true; do date; sleep 5; done\\""].
      TIP
    × Not yet. /opt/drill/out.txt: Expected: the page of dairy.example. Found: <html>
    <head><title>404 Not Found</title></head>
    <body> (…).
      TIP
    × Not yet. /opt/drill/out.txt: Expected: the DNS name of the Service with its address. Found: Server: 10.96.0.10
    Address: 10.96.0.10:53
    ** server can't find catalog.default.svc.cluster.local: NXDOMAIN (…).
      TIP
    Still missing: HTTPRoute lens in namespace default"
  `);
});

it.each([
  [
    'generate-resources',
    'memory',
    'namespace: __SPACE__',
    'resources: {requests: {cpu: __CPU__m}, limits: {memory: 1G}}}]',
  ],
  [
    'generate-resources',
    'cpu',
    'namespace: __SPACE__',
    'resources: {requests: {cpu: 3m}, limits: {memory: __MEMORY__Mi}}}]',
  ],
  [
    'lookup-spread',
    'app',
    'labels: {app: __APP__}',
    '}], topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: other}}}]',
  ],
])(
  'in %s, blames the field %s whatever the name of the container',
  { tags: ['nightly'] },
  (id, field, metadata, rest) => {
    const fields = ['__POD__', 'app', 'own'].map((name) => {
      store.changeProgress((draft) => void draft.drills.splice(0));
      drills.start(id);
      const spec = `containers: [{name: ${name}, image: "nginx:1.29", ${rest}`;
      type(
        `echo '{apiVersion: v1, kind: Pod, metadata: {name: __POD__, ${metadata}}, spec: {${spec}}}' | k apply -f -`,
      );
      return drills.giveUp().result?.slips?.[0]?.mistake.field;
    });
    expect(fields).toEqual([field, field, field]);
  },
);

it('marks no word of a wrong line that only the solution spells differently', () => {
  drills.start('scale');
  type('k delete deployment/__APP__ --namespace __SPACE__');
  expect(drills.giveUp().result?.correction?.wrong.map(({ marks }) => marks)).toEqual([[]]);
});

it('records what was wrong, and corrects it in the spelling of the user', { tags: ['nightly'] }, () => {
  const describeSlip = ([id = '', ...lines]: string[]): string => {
    drills.start(id);
    for (const line of lines) type(line);
    const { slips = [], correction } = drills.view().result ?? drills.giveUp().result ?? {};
    const facts = slips.map(({ line, mistake }) => `${line}\n  ${Object.values(mistake).filter(Boolean).join(' | ')}`);
    return [...facts, ...(correction?.right ?? []).map(({ text }) => `  ${text}`)].join('\n');
  };
  const answers = [
    ['headless', 'k create svc clusterip __APP__ --tcp __PORT__ --clusterip None'],
    ['priorityclass', 'k create priorityclass __NAME__ --value 7'],
    ['cordon-drain', 'k drain controlplane --ignore-daemonsets --delete-emptydir-data'],
    ['taint-node', 'k taint no node01 node02 __KEY__=night:NoSchedule'],
    ['cm-literal', 'k -n __SPACE__ create cm typo --from-literal LEVEL=__LEVEL__ --from-literal TONE=warm'],
    ['clusterrole', 'k create role __ROLE__ --verb get,list --resource __SHORT__'],
    [
      'pods-wide',
      'k get po -owide --show-labels >/opt/drill/out.txt',
      'k -n __SPACE__ get po -owide --show-labels >/opt/drill/out.txt',
    ],
    ['explain-field', 'k explain pod.spec.topologySpreadConstraints.__FIELD__ > /opt/drill/out.txt'],
    ['run-pod-env-port', 'k run __POD__ -n __SPACE__ --image=httpd --env=MODE=__MODE__ --env=ZONE=a'],
    ['secret-update', `k patch secret __SECRET__ -n __SPACE__ -p '{"stringData":{"user":"hidden"}}'`],
  ];
  expect(answers.map(describeSlip).join('\n')).toMatchInlineSnapshot(`
    "k create svc clusterip gallery --tcp 7000 --clusterip None
      namespace | Service gallery | default | meadow
      k create svc clusterip gallery --tcp 7000 --clusterip None -n meadow
    k create priorityclass routine --value 7
      value | PriorityClass routine | value | 7 | 55000
      k create priorityclass routine --value 55000
    k drain controlplane --ignore-daemonsets --delete-emptydir-data
      node | Node controlplane | controlplane | node02
      k drain node02 --ignore-daemonsets --delete-emptydir-data
    k taint no node01 node02 batch=night:NoSchedule
      node | Node node02 | node02 | node01
      k taint no node01 batch=night:NoSchedule
    k -n canyon create cm typo --from-literal LEVEL=11 --from-literal TONE=warm
      name | ConfigMap typo | typo | flags
      k -n canyon create cm flags --from-literal LEVEL=11 --from-literal TONE=warm
    k create role viewer --verb get,list --resource ns
      type | Role viewer | Role | ClusterRole
      k create clusterrole viewer --verb get,list --resource ns
    k get po -owide --show-labels >/opt/drill/out.txt
      empty | /opt/drill/out.txt
      k -n lagoon get po -owide --show-labels >/opt/drill/out.txt
    k explain pod.spec.topologySpreadConstraints.topologyKey > /opt/drill/out.txt
      file | /opt/drill/out.txt | /opt/drill/out.txt | /opt/drill/field.txt
      k explain pod.spec.topologySpreadConstraints.topologyKey > /opt/drill/field.txt
    k run signal -n coast --image=httpd --env=MODE=debug --env=ZONE=a
      missing | Pod signal | ports | [{"containerPort":9090,"protocol":"TCP"}]
      k run signal -n coast --image=httpd --port=9090 --env=MODE=debug --env=ZONE=a
    k patch secret cipher -n canyon -p '{"stringData":{"user":"hidden"}}'
      value | Secret cipher | user
      k patch secret cipher -n canyon -p '{"stringData":{"user":"ada"}}'"
  `);
});

it('never suggests a longer command', () => {
  drills.start('pods-wide');
  type('k get po -n __SPACE__');
  const { result } = type('k get po -n__SPACE__ -owide --show-labels >/opt/drill/out.txt');
  expect([result?.done, result?.solution, result?.fewestKeys]).toEqual([true, undefined, result?.keys]);
});

it('calls the solution shorter only if it is shorter than the last line', () => {
  drills.start('run-pod');
  type(run);
  const { result } = type('k label po __POD__ -n __SPACE__ tier=__TIER__');
  expect([result?.solution?.length, result?.isShorter]).toEqual([1, undefined]);
  drills.start('pods-wide');
  type('k get po -o wide --show-labels > /opt/drill/out.txt');
  expect(type('k -n __SPACE__ get po -o wide --show-labels > /opt/drill/out.txt').result).not.toHaveProperty(
    'solution',
  );
});

it('shows the JSONPath to a user who copied the value', () => {
  drills.start('jsonpath-pod-ip');
  const { stdout } = store.drillSlot.withCluster((cluster) =>
    runScript(cluster, 'k get po -A -l run -o jsonpath={..podIP}'),
  );
  expect(type(`echo ${stdout} > /opt/drill/out.txt`).result?.solution).toMatchInlineSnapshot(`
    [
      {
        "marks": [],
        "text": "-o jsonpath={.status.podIP}",
      },
    ]
  `);
});

it('varies the order of a group after its first round', () => {
  const orderOf = (runs: number, seed: number) =>
    planRound(
      'pods',
      drills.offers().map((offer) => ({ ...offer, runs })),
      seed,
    ).ids;
  expect(orderOf(0, 1)).toEqual(orderOf(0, 2));
  expect(orderOf(1, 1)).not.toEqual(orderOf(1, 2));
});

describe('a sprint', () => {
  it('has ten groups, and depends only on its seed', () => {
    const sprints = Array.from({ length: 30 }, (_, seed) => planSprintRound(readDrills(), seed).ids);
    expect(sprints.map((ids) => new Set(ids.map((id) => findDrill(id).group)).size)).toEqual(Array(30).fill(10));
    expect(new Set(sprints.flat()).size).toBeGreaterThan(60);
    const { goal } = drills.start('sprint', 7);
    expect(drills.giveUp().phase).toBe('finished');
    expect(drills.start('sprint', 7).goal).toBe(goal);
  });

  it('has at most three answer files and one explain', () => {
    const count = (ids: readonly string[], pattern: RegExp): number =>
      ids.filter((id) => pattern.test(findDrill(id).solution.join())).length;
    const sprints = Array.from({ length: 50 }, (_, seed) => drills.plan('sprint', seed).ids);
    expect(Math.max(...sprints.map((ids) => count(ids, /\/opt\/drill|> /)))).toBe(3);
    expect(Math.max(...sprints.map((ids) => count(ids, / explain /)))).toBe(1);
    expect(new Set(sprints.map(String)).size).toBe(50);
  });

  it('does not count the time in which a command runs', () => {
    drills.start('sprint', 7);
    drills.startTimer();
    for (const isHeld of [true, false]) {
      now += 3000;
      drills.holdTimer(isHeld);
    }
    expect(type('k get ns', 1).elapsed).toBe(4000);
  });

  it('sets a record only if all ten are solved without a chosen seed', { tags: ['nightly'] }, () => {
    const play = (speed: number, { isSeedChosen = false, skips = 0, hints = 0, length = 10 } = {}): string => {
      const { variant } = drills.plan('sprint', 7);
      drills.start('sprint', 7, isSeedChosen);
      do {
        const { n, par } = drills.view();
        if (n <= hints) drills.takeHint();
        if (n <= skips) drills.giveUp();
        else type('SOLUTION', (par * 100) / speed, variant);
      } while (drills.view().n < length && drills.next());
      const round = drills.stop();
      const style = { width: 78, theme: plainTheme, translations: loadTranslations('en') };
      const { score, drills: rows } = renderSprint(round, round.sprint!, style);
      return [...score, ...rows.slice(0, skips > 0 ? undefined : 1)].join('\n');
    };
    expect(
      [
        play(100),
        play(200, { isSeedChosen: true }),
        play(200, { skips: 1, hints: 2 }),
        play(300, { length: 1 }),
        play(125),
      ].join('\n\n'),
    ).toMatchInlineSnapshot(`
      "▄█  ▄▀▀▄ ▄▀▀▄   ✓ Your first record
       █  █  █ █  █   Speed, where 100 is the target pace
      ▄█▄ ▀▄▄▀ ▀▄▄▀   10 of 10 right the first time
      ✓ set env --from                                                  24 s of 24 s

      ▄▀▀▄ ▄▀▀▄ ▄▀▀▄   Seed 7: a chosen seed sets no record
        ▄▀ █  █ █  █   Speed, where 100 is the target pace
      ▄█▄▄ ▀▄▄▀ ▀▄▄▀   10 of 10 right the first time                   ▅█  2 sprints
      ✓ set env --from                                                  12 s of 24 s

      ▄▀▀▄ ▄▀▀▄   A record needs all 10 without a skip or a hint
      ▄▀▀▄ █  █   Speed, where 100 is the target pace
      ▀▄▄▀ ▀▄▄▀   8 of 10 right the first time                        ▅█▄  3 sprints
      × set env --from                                                skipped, +48 s
        Solution: k set env deploy lens -n tundra -c app --from=cm/courier
      × explain a probe                                                  hint, +60 s
      ✓ delete --now                                                     8 s of 16 s
      ✓ apply -k                                                          5 s of 9 s
      ✓ create ingress (TLS)                                            14 s of 28 s
      ✓ create job --from                                               10 s of 19 s
      ✓ describe svc                                                    11 s of 22 s
      ✓ create cm --from-file                                           12 s of 24 s
      ✓ get --field-selector                                            14 s of 27 s
      ✓ rollout undo                                                    10 s of 20 s
      The alias k saves 6 keystrokes in each kubectl command.

      × Ended after 1 of 10 drills
      Play all 10 to get a speed
      1 of 10 right the first time
      ✓ set env --from                                                   8 s of 24 s

      ▄█  ▄▀▀▄ █▀▀▀   ✓ A new record, 25 more than before
       █    ▄▀ ▀▀▀▄   Speed, where 100 is the target pace
      ▄█▄ ▄█▄▄ ▀▄▄▀   10 of 10 right the first time                  ▅█▄▅  4 sprints
      ✓ set env --from                                                  19 s of 24 s"
    `);
    const imported = parseProgressExport(formatProgressExport(store.readProgress()), 'progress.json');
    const old = { drill: 'dr-uncordon', at: now, done: true, time: 1000, keys: 9 };
    expect(computeDrillStatistics([...imported.drills, old])).toEqual({
      sprints: { count: 4, record: 125 },
      accuracy: { right: 39, of: 41 },
    });
  });
});

it('says what an incomplete answer lacks, and counts its recreation without calling the deletion wrong', {
  tags: ['nightly'],
}, () => {
  drills.start('run-pod');
  const views = [run, 'k delete po __POD__ -n __SPACE__ --force', 'SOLUTION'].map((line) => type(line));
  expect(views.map(({ missing, stillMissing }) => [missing, stillMissing !== undefined])).toEqual([
    [[], true],
    [[], true],
    [[], false],
  ]);
  expect(store.readProgress().drills).toMatchObject([{ done: true, firstTry: false }]);
});

it('marks only the field in which two JSONPath expressions differ', () => {
  const [line] = markDifferences(
    ["-o jsonpath='{.status.nodeInfo.osImage}'"],
    ["-o jsonpath='{.status.nodeinfo.osImage}'"],
  );
  expect(line?.marks.map((range) => line.text.slice(...range))).toEqual(['nodeInfo']);
});

it.each([
  [7, { minRight: 8 }, null],
  [8, { minRight: 8 }, 200],
  [4, {}, 200],
])('with %d right in the sprint %j, the record is %s', (right, rule, record) => {
  const solved = {
    drill: 'dr-role',
    done: true,
    time: 5000,
    keys: 1,
    par: 10,
    round: { name: 'sprint', at: 0, ...rule },
  };
  store.changeProgress((draft) => {
    draft.drills = Array.from({ length: 10 }, (_, at) => ({ ...solved, at, firstTry: at < right }));
  });
  expect(drills.readSprintRecord()).toBe(record);
});

it('names the permission that an incomplete Role lacks', () => {
  drills.start('role');
  const { stillMissing } = type('k create role __ROLE__ -n __SPACE__ --verb=get,list,watch --resource=pods');
  expect(stillMissing?.map(({ missing }) => missing)).toEqual(['the permission to get services']);
});

it('says what is still missing only after an answer has begun, and keeps it after a read', () => {
  drills.start('run-pod');
  const views = ['k get nodes', run, 'k get nodes'].map((line) => type(line));
  expect(views.map(({ stillMissing }) => stillMissing !== undefined)).toEqual([false, true, true]);
});
