// Tests that the result and the hints are about the user's real mistake, with commands that are typed in a terminal.
import { describe, expect, it } from 'vitest';
import { readLab } from '#app/content/labs.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { formatPhrases } from '#practice/diagnosis/phrases.ts';
import { addNamespace } from '#practice/diagnosis/search/namespaces.ts';
import type { Lab } from '#practice/labs/index.ts';
import { listResultHints } from '#practice/session/hints/result.ts';
import { formatWholeHint } from '../../../practice/session/hints/format.ts';
import { AttemptFixture } from './fixture.ts';
import { reviewLabs } from './reviewLab.ts';

const words = loadTranslations('en');
const offers = reviewLabs[0] as Lab;
const maskTimes = (text: string): string => text.replace(/\d:\d\d/g, '0:00');

const hasObject = (resource: string, name: string, that = 'true') => ({
  ...{ kind: 'object', resource, namespace: 'shop', name },
  conditions: [{ that, expect: 'the required value' }],
});
const hasOutput = (host: string, run: string, output: string) => ({
  ...{ kind: 'host', host, run: { read: run } },
  conditions: [{ that: `read.stdout.contains("${output}")`, expect: output }],
});
const hasAnswer = (answer: string) => ({
  ...{ kind: 'file', path: 'answer.txt', as: 'text' },
  conditions: [{ that: `value == "${answer}"`, expect: 'the answer' }],
});

type Item = [text: string, solution: string, check: object];

/** The items have equal weights. */
const defineLab = (items: readonly Item[], more: Partial<Lab> = {}): Lab => ({
  ...offers,
  task: `**Task**\n\n${items.map(([text], i) => `${i + 1}. ${text}`).join('\n')}\n`,
  namespace: 'shop',
  skills: ['configmaps'],
  solution: `${items.map(([, solution]) => solution).join('\n')}\n`,
  checks: items.map(([, , check], i) => ({
    ...{ id: `item-${i + 1}`, kind: 'object', title: `Item ${i + 1} is done`, weight: 100 / items.length },
    ...{ items: [i + 1], ...check },
  })),
  ...more,
});

/** Submits the lines as a test. */
async function submit(lab: Lab, ...lines: string[]) {
  const user = new AttemptFixture([lab]);
  const { session, store } = user;
  session.startTest(lab.id);
  await user.type(...lines);
  const { diagnosis } = session.reviews.addDiagnosis(session.submit());

  const readHint = (): string => {
    const hint = session.hint(words);
    return maskTimes(`${hint.number} of ${hint.of}: ${formatWholeHint(hint).replaceAll('\n\n', '\n')}`);
  };
  return {
    ...{ user, session, store, diagnosis, readHint },
    text: maskTimes(formatPhrases(diagnosis?.what ?? [], words)),
    slips: (store.readProgress().attempts[0]?.slips ?? []).map(({ kind, points }) => `${kind} ${points}`),
    readHints: (): string => [...new Set([readHint(), readHint(), readHint()])].join('\n'),
    listLosses: () => session.progress.overview().losses.map(({ next }) => next),
  };
}

const readPrice = "kubectl get configmap prices -n shop -o jsonpath='{.data.apple}'";
const price: Item = [
  'Write the price of `apple` in namespace `shop` to `answer.txt`.',
  `${readPrice} > answer.txt`,
  hasAnswer('3'),
];
const createOffers = 'kubectl create configmap offers -n shop --from-literal=size=large';
const isLarge = hasObject('configmaps', 'offers', 'object.data.size == "large"');
const stated: Item = ['Create the ConfigMap `offers` in `shop`, with `size` set to `large`.', createOffers, isLarge];
const unstated: Item = ['Create the ConfigMap `offers` in `shop`, with the greatest `size`.', createOffers, isLarge];
const createAccount = 'kubectl create serviceaccount till -n shop';
const account: Item = [
  'Create the ServiceAccount `till` in `shop`.',
  createAccount,
  hasObject('serviceaccounts', 'till'),
];
const setSwappiness = 'ssh node01 sudo sysctl -w vm.swappiness=7';
const kernel: Item = [
  'On `node01`, set `vm.swappiness` to `7`.',
  setSwappiness,
  hasOutput('node01', 'sysctl vm.swappiness', '= 7'),
];

const persistent: Item = [
  'On `node01`, set `vm.swappiness` to `7` for the next boot.',
  "echo vm.swappiness=7 | ssh node01 'sudo tee /etc/sysctl.d/90-swap.conf'",
  hasOutput('node01', 'cat /etc/sysctl.d/*', 'vm.swappiness=7'),
];

const addRepository = 'helm repo add lab http://charts.lab:8080';
const install = 'helm install keeper lab/keeper --version 0.6.2 -n shop --set replicaCount=2';
const chart: Item = [
  'In `shop`, install version `0.6.2` of `keeper` from `http://charts.lab:8080` as `keeper`, with `replicaCount` set to `2`.',
  `${addRepository}\n${install}`,
  hasObject('secrets', 'sh.helm.release.v1.keeper.v1'),
];

describe('a missing -n', () => {
  const count: Item = [
    'Write the number of ConfigMaps in `shop` to `answer.txt`.',
    'kubectl get configmaps -n shop -o name | wc -l > answer.txt',
    hasAnswer('2'),
  ];
  const pipeline: Item = [price[0], `${readPrice} | tee answer.txt`, price[2]];
  const upgrade: Item = [
    'Upgrade the release `keeper` in `shop`.',
    `${addRepository} && helm upgrade keeper lab/keeper --version 0.6.2 -n shop --reuse-values`,
    hasObject('secrets', 'sh.helm.release.v1.keeper.v2'),
  ];

  it.each([
    ['a saved output', price, []],
    ['a pipeline that succeeds', pipeline, []],
    ['a list, which does not fail', count, []],
    ['an upgrade of a release', upgrade, [`ssh base '${addRepository} && ${install}'`]],
  ])('is a slip in %s, and the first hint corrects it', { tags: ['nightly'] }, async (_, item, prepare) => {
    const lab = defineLab([item], { prepare: [...offers.prepare, ...prepare] });
    const { slips, listLosses, readHint } = await submit(lab, item[1].replace(' -n shop', ''));

    expect([slips, listLosses()]).toEqual([['namespace 100'], []]);
    expect(readHint()).toMatchSnapshot();
  });

  const createWeb = 'kubectl create deployment web -n shop --image=nginx:1.29 --replicas=1';
  const scale = (replicas: number | string): string => `kubectl scale deployment web -n shop --replicas=${replicas}`;
  const unscoped = (line: string): string => line.replace(' -n shop', '');
  const replicas: Item = [
    'In `shop`, run as many replicas of `web` as an `apple` costs.',
    scale(3),
    hasObject('deployments.apps', 'web', 'object.spec.replicas == 3'),
  ];
  const exportPrices = 'kubectl get configmap prices -n shop -o yaml';
  const doubled: Item = [
    'In `shop`, double the price of `apple`.',
    `${exportPrices} | sed 's/"3"/"6"/' | kubectl replace -f -`,
    hasObject('configmaps', 'prices', 'object.data.apple == "6"'),
  ];
  const writeScript = "echo 'kubectl get configmaps -n shop -o name' > list.sh";
  const script: Item = [
    'Write a command to `list.sh` that lists the ConfigMaps in `shop`.',
    writeScript,
    { kind: 'output', path: 'list.sh', conditions: [{ that: '"configmap/prices" in value', expect: 'the names' }] },
  ];
  const events: Item = [
    'Write the kind of object that has been scaled in `shop` to `answer.txt`.',
    'kubectl get events -n shop --field-selector reason=ScalingReplicaSet -o jsonpath={..involvedObject.kind} > answer.txt',
    hasAnswer('Deployment'),
  ];
  const createRole = (name: string): string => `kubectl create role ${name} -n shop --verb=get --resource=pods`;
  const bindRole = (name: string): string => `kubectl create rolebinding ana -n shop --user=ana --role=${name}`;
  const reader: Item = [
    'Let the user `ana` get Pods in `shop`.',
    `${createRole('reader')}\n${bindRole('reader')}`,
    { kind: 'authz', user: 'ana', allow: [{ verbs: ['get'], resources: ['pods'], namespace: 'shop' }] },
  ];
  const exportToFile = [`${exportPrices} > cm.yaml`, `sed -i 's/"3"/"6"/' cm.yaml`, 'kubectl replace -f cm.yaml'];
  const submitIn = (item: Item, ...lines: string[]) =>
    submit(defineLab([item], { prepare: [...offers.prepare, createWeb] }), ...lines);

  it.each([
    ['a command that would have undone an earlier one', replicas, [scale(0), unscoped(scale(3))]],
    ['a command with a variable', replicas, [`count=$(${readPrice})`, scale(2), unscoped(scale('$count'))]],
    ['the command that sets a variable', replicas, [`count=$(${unscoped(readPrice)})`, scale('0$count')]],
    ['a command after an unrelated variable', replicas, ['do=--dry-run=client', scale(0), unscoped(scale(3))]],
    ['a command on another host, without quotes', replicas, [scale(0), `ssh controlplane ${unscoped(scale(3))}`]],
    ['a command on another host', replicas, [scale(0), `ssh controlplane '${unscoped(scale(3))}'`]],
    [
      'an alias',
      count,
      ['shopt -s expand_aliases', "alias kg='kubectl get'", unscoped(count[1]).replace('kubectl get', 'kg')],
    ],
    [
      'a function',
      replicas,
      ['ks() { kubectl scale "$@"; }', scale(0), unscoped(scale(3)).replace('kubectl scale', 'ks')],
    ],
    [
      'a command in another directory',
      count,
      ['cd /tmp', unscoped(count[1]).replace('answer.txt', '../home/candidate/answer.txt')],
    ],
    ['the export of a manifest', doubled, exportToFile.map(unscoped)],
    ['a query of Events', events, [unscoped(events[1])]],
    ['a Role with a name of the user', reader, [unscoped(createRole('mine')), bindRole('mine')]],
    ['a script', script, [unscoped(writeScript)]],
    [
      'a command before a test Pod',
      replicas,
      [scale(0), unscoped(scale(3)), ...['a', 'b', 'c'].map((name) => `k run ${name} --image=nginx:1.29`)],
    ],
  ])('is a slip in %s, which the result names', async (_, item, lines) => {
    const { slips, listLosses, text, readHint } = await submitIn(item, ...lines);

    expect([slips, listLosses()]).toEqual([['namespace 100'], []]);
    expect(`${text}\n${readHint()}`).toMatchSnapshot();
  });

  it('is a slip if the misplaced object is in the way of the right one', async () => {
    const rule = (path: string): string => `--rule=shop.example${path}=web:80`;
    const create = (...paths: string[]): string =>
      `kubectl create ingress web -n shop --class=nginx ${paths.map(rule).join(' ')} --dry-run=client -o yaml | kubectl apply -f -`;
    const item: Item = [
      'In `shop`, add a path for the basket to the Ingress `web`.',
      create('/', '/basket'),
      hasObject('ingresses.networking.k8s.io', 'web', 'size(object.spec.rules[0].http.paths) == 2'),
    ];
    const lab = defineLab([item], { prepare: [...offers.prepare, `ssh base '${create('/')}'`] });
    const { slips, text, readHint } = await submit(lab, unscoped(item[1]));

    expect(slips).toEqual(['namespace 100']);
    expect(`${text}\n${readHint()}`).toMatchSnapshot();
  });

  it('costs all its points as a slip if the failed command has a variable', async () => {
    const { slips, listLosses } = await submitIn(replicas, `count=$(${readPrice})`, unscoped(scale('$count')));

    expect([slips, listLosses()]).toEqual([['namespace 100'], []]);
  });

  it('costs all its points as a slip if the failed command is an alias', async () => {
    const alias = ['shopt -s expand_aliases', "alias ks='kubectl scale'"];
    const { slips, listLosses } = await submitIn(replicas, ...alias, unscoped(scale(3)).replace('kubectl scale', 'ks'));

    expect([slips, listLosses()]).toEqual([['namespace 100'], []]);
  });

  it('is a slip if later commands have built on the failed one', { tags: ['nightly'] }, async () => {
    const item: Item = [
      'In `shop`, stop `web`, and write its number of replicas to `answer.txt`. Then run `2` replicas.',
      `${scale(0)}; echo 0 > answer.txt; ${scale(2)}`,
      hasAnswer('0'),
    ];
    const read = "kubectl get deployment web -n shop -o jsonpath='{.spec.replicas}' > answer.txt";
    const { slips, text, readHint } = await submitIn(item, unscoped(scale(0)), read, scale(2));

    expect([slips, text]).toEqual([
      ['namespace 100'],
      'Your `kubectl scale deployment web --replicas=0` at 0:00 has no `-n shop`, so it ran in another namespace.',
    ]);
    expect(readHint()).toMatchSnapshot();
  });

  it.each([
    ['repeated it with another value', replicas, [unscoped(scale(3)), scale(2)]],
    ['written the file again', count, [unscoped(count[1]), 'echo 4 > answer.txt']],
    [
      'chosen the namespace for the context',
      replicas,
      ['k config set-context --current --namespace=shop', unscoped(scale(2))],
    ],
    ['a wrong value too', replicas, [scale(0), unscoped(scale(2))]],
    ['a wrong script too', script, [unscoped(writeScript).replace('configmaps', 'pods')]],
  ])('is not the mistake if the user has %s', async (_, item, lines) => {
    const { slips, text } = await submitIn(item, ...lines);

    expect(slips).toEqual([]);
    expect(text).toMatchSnapshot();
  });

  it('is a slip if it cannot be corrected any more, and the user has written files in an editor since', async () => {
    const freeze = `kubectl patch configmap prices -n shop -p '{"immutable":true}'`;
    const setPrice = `kubectl patch configmap prices -n shop -p '{"data":{"apple":"6"}}'`;
    const frozen: Item = [
      'In `shop`, double the price of `apple`, and then make the prices immutable.',
      `${setPrice}\n${freeze}`,
      hasObject('configmaps', 'prices', 'object.data.apple == "6" && object.?immutable.orValue(false)'),
    ];
    const lab = defineLab([frozen]);
    const user = new AttemptFixture([lab]);
    user.terminal.install('vi', 'echo "immutable: true" > "$1"');
    user.session.startTest(lab.id);
    await user.type(unscoped(setPrice), 'vi freeze.yaml', 'kubectl patch cm prices -n shop --patch-file freeze.yaml');
    user.session.reviews.addDiagnosis(user.session.submit());

    expect(user.store.readProgress().attempts[0]?.slips).toMatchObject([{ kind: 'namespace', points: 100 }]);
  });

  it('is corrected without an editor that the user has opened since', { tags: ['nightly'] }, async () => {
    const user = new AttemptFixture([defineLab([replicas], { prepare: [...offers.prepare, createWeb] })]);
    user.terminal.install('vi', 'echo 3 > "$1"');
    user.session.startTest(offers.id);
    await user.type(scale(0), unscoped(scale(3)), 'vi notes.txt');
    user.session.reviews.addDiagnosis(user.session.submit());

    expect(formatWholeHint(user.session.hint(words))).toBe(
      '```\nkubectl -n shop scale deployment web --replicas=3\n```',
    );
  });

  it('is a slip in a deletion, although the user has changed the object since', { tags: ['nightly'] }, async () => {
    const remove = 'kubectl delete configmap prices -n shop';
    const item: Item = [
      'Delete `prices` in `shop`.',
      remove,
      hasOutput('base', 'kubectl get cm -n shop -o name | grep -c prices', '0'),
    ];
    const { text, slips } = await submitIn(
      item,
      unscoped(remove),
      `kubectl patch cm prices -n shop -p '{"data":{"pear":"1"}}'`,
    );

    expect({ text, slips }).toMatchSnapshot();
  });

  it('is not the mistake if the command would pass by running again', async () => {
    const list = 'kubectl get serviceaccounts -n shop -o name';
    const item: Item = [
      'Write the accounts of `shop` to `answer.txt`.',
      `${list} > answer.txt`,
      hasAnswer('serviceaccount/default'),
    ];
    const { text, slips } = await submitIn(
      item,
      `${unscoped(list)} | grep -f pattern > answer.txt`,
      'echo default > pattern',
    );

    expect({ text, slips }).toMatchSnapshot();
  });

  it('is not the mistake if the user has set another value in an editor since', async () => {
    const lab = defineLab([replicas], { prepare: [...offers.prepare, createWeb] });
    const editor = 'sed "s/^  replicas: 1/  replicas: 2/" "$1" > "$OUT/new"; cat "$OUT/new" > "$1"';
    const user = new AttemptFixture([lab]);
    user.terminal.install('vi', editor);
    user.session.startTest(lab.id);
    await user.type(unscoped(scale(3)), 'kubectl edit deployment web -n shop');
    const { diagnosis } = user.session.reviews.addDiagnosis(user.session.submit());

    expect([diagnosis?.command, diagnosis?.slip]).toEqual([2, undefined]);
  });

  it.each([
    [
      'names another one',
      "echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: offers, namespace: default}}' | kubectl apply -f -",
    ],
    ['would only fail in it', 'kubectl delete configmap notes'],
  ])('is not the mistake of a harmful command that %s', async (_, line) => {
    const keep: Item = [
      'Leave `default` as it is.',
      '',
      hasOutput('base', 'kubectl get configmaps -o name | xargs', 'configmap/kube-root-ca.crt configmap/notes'),
    ];
    const absent: Item = [
      'Add nothing to it.',
      '',
      { kind: 'absent', resource: 'configmaps', namespace: 'default', name: 'offers' },
    ];
    const lab = defineLab([stated, keep, absent], { prepare: [...offers.prepare, 'kubectl create configmap notes'] });
    const { text } = await submit(lab, createOffers, line);

    expect(text).toMatchSnapshot();
  });

  it('is named before a wrong value in the same manifest', async () => {
    const keep: Item = [
      'Add nothing to `default`.',
      '',
      { kind: 'absent', resource: 'configmaps', namespace: 'default', name: 'offers' },
    ];
    const exists: Item = ['Create the ConfigMap `offers` in `shop`.', createOffers, hasObject('configmaps', 'offers')];
    const { text, slips } = await submit(
      defineLab([keep, exists, ['Choose the greatest `size`.', '', isLarge], account]),
      createAccount,
      "echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: offers}, data: {size: small}}' > cm.yaml",
      'kubectl apply -f cm.yaml',
    );

    expect({ text, slips }).toMatchSnapshot();
  });

  it('is not counted again below the result once it is repaired', { tags: ['nightly'] }, async () => {
    const { user, session } = await submit(defineLab([account, unstated]), unscoped(createAccount));
    const listKinds = (): string[] => session.progress.slipsOfOpenLab().made.map(({ kind }) => kind);
    expect(listKinds()).toEqual(['namespace']);

    await user.type(createAccount, createOffers.replace('large', 'small'));
    session.reviews.addDiagnosis(session.check());
    expect(listKinds()).toEqual([]);
  });

  it('belongs to the wrong command, and not to an earlier one for another namespace of the task', {
    tags: ['nightly'],
  }, async () => {
    const inPublic = createAccount.replace('shop', 'kube-public');
    const other: Item = ['Create it in `kube-public` too.', inPublic, { ...account[2], namespace: 'kube-public' }];
    const { store } = await submit(
      defineLab([unstated, account, other, ['Keep it.', '', account[2]]]),
      createOffers.replace('large', 'small'),
      inPublic,
      unscoped(createAccount),
    );

    expect(store.readProgress().attempts[0]?.slips).toMatchObject([{ command: unscoped(createAccount) }]);
  });

  it('is found beside a -n of the command that kubectl runs in a Pod', async () => {
    const read = 'kubectl exec deployment/web -n shop -- echo -n 3 > answer.txt';
    const item: Item = ['Let `web` in `shop` print the price to `answer.txt`.', read, hasAnswer('3')];

    expect(addNamespace(unscoped(read), 'shop')).toBe('kubectl -n shop exec deployment/web -- echo -n 3 > answer.txt');
    expect((await submitIn(item, unscoped(read))).slips).toEqual(['namespace 100']);
  });

  it('is found beside a -n of sudo, and an object named config', async () => {
    const create = 'kubectl create serviceaccount config -n shop';
    const item: Item = [
      'Create the ServiceAccount `config` in `shop`.',
      create,
      hasObject('serviceaccounts', 'config'),
    ];
    const lines = ['sudo -n kubectl get pods', unscoped(create), 'kubectl config view'];

    expect(lines.map((line) => addNamespace(line, 'shop'))).toEqual([
      'sudo -n kubectl -n shop get pods',
      'kubectl -n shop create serviceaccount config',
      'kubectl config view',
    ]);
    expect((await submitIn(item, unscoped(create))).slips).toEqual(['namespace 100']);
  });

  it('is a slip in a task that hides its fault', async () => {
    const patch = `kubectl patch configmap prices -n shop -p '{"data":{"apple":"4"}}'`;
    const item: Item = [
      'Repair the prices in `shop`.',
      patch,
      hasObject('configmaps', 'prices', 'object.data.apple == "4"'),
    ];

    expect((await submit(defineLab([item], { hidesFault: true }), patch.replace(' -n shop', ''))).slips).toEqual([
      'namespace 100',
    ]);
  });

  it('is still saved after an earlier mistake, which is all that the diagnosis names', async () => {
    const lab = defineLab([unstated, account]);
    const { diagnosis, slips } = await submit(
      lab,
      createOffers.replace('large', 'small'),
      createAccount.replace(' -n shop', ''),
    );

    expect([diagnosis?.command, diagnosis?.gap?.check, slips]).toEqual([1, 'item-1', ['namespace 50']]);
  });
});

describe('a failed command', () => {
  it.each([
    ['a file that does not exist', 'kubectl apply -f notes.yaml'],
    ['a broken manifest of another kind', `printf 'kind: Secret\\n data: [' > notes.yaml; kubectl apply -f notes.yaml`],
    ['a command without a name', 'kubectl create configmap --from-literal=a=b'],
  ])('is not named for an object that it would not have written: %s', async (_, line) => {
    const { text } = await submit(defineLab([stated, account]), createOffers, line);

    expect(text).toBe('Continue with item 2. ServiceAccount till does not exist.');
  });

  it('is not named for a field if it would have created an object of the same kind', async () => {
    const replace =
      "kubectl get configmap prices -n shop -o yaml | sed 's/apple: .*/apple: free/' | kubectl replace -f -";
    const item: Item = [
      'Make `apple` free.',
      replace,
      hasObject('configmaps', 'prices', 'object.data.apple == "free"'),
    ];
    const { text } = await submit(
      defineLab([account, item]),
      createAccount,
      'kubectl create configmap --from-literal=a=b',
    );

    expect(text).toMatchSnapshot();
  });

  it.each([
    ['a manifest of another kind', '{apiVersion: v1, kind: Secret, metadata: {name: token}, dtaa: {}}', false],
    ['a text without a kind', 'remember the milk', false],
    ['a broken manifest of that kind', 'kind: ServiceAccount\n metadata: [', true],
    ['a manifest without its kind', '{apiVersion: v1, metadata: {name: till}}', true],
  ])('is compared with the manifest of the solution: %s', async (_, text, isNamed) => {
    const write = `echo '{apiVersion: v1, kind: ServiceAccount, metadata: {name: till}}' > till.yaml`;
    const applied: Item = [account[0], `${write}\nkubectl apply -n shop -f till.yaml`, account[2]];
    const lines = [createOffers, `echo '${text}' > draft.yaml`, 'kubectl apply -n shop -f draft.yaml'];
    const result = await submit(defineLab([stated, applied]), ...lines);

    expect(result.text.includes('draft.yaml'), result.text).toBe(isNamed);
  });

  it.each([
    ['/etc/sysctl.d/90-swap.conf', true],
    ['/etc/sysctl.d/mine.conf', true],
    ['/etc/motd', false],
  ])('is named for a drop-in only if it was refused such a file: %s', async (path, isNamed) => {
    const lines = [createOffers, 'ssh node01', `echo vm.swappiness=7 > ${path}`, 'exit'];
    const { text } = await submit(defineLab([stated, persistent]), ...lines);

    expect(text.includes(`> ${path}`), text).toBe(isNamed);
  });

  it('is named if it was refused a drop-in, however unlike the solution it is', async () => {
    const lines = [createOffers, 'ssh node01', 'tee /etc/sysctl.d/mine.conf < /etc/hostname', 'exit'];

    expect((await submit(defineLab([stated, persistent]), ...lines)).text).toMatchSnapshot();
  });

  it.each<[string, Item, string]>([
    [
      'has a manifest that cannot be parsed',
      [account[0], createAccount, hasObject('serviceaccounts', 'till', 'false')],
      "printf 'kind: ServiceAccount\\n metadata: [' > till.yaml; kubectl apply -n shop -f till.yaml",
    ],
    ['has emptied the answer', [price[0], price[1], hasAnswer('none')], 'cat prices.txt > answer.txt'],
  ])('is named without a repair if it %s', async (_, item, line) => {
    expect((await submit(defineLab([item]), line)).text).toMatchSnapshot();
  });

  it.each([
    ['like the solution', `kubectl patch configmap prices -n shop -p '{"data":{"apple":4}}'`],
    ['at the same object', `kubectl get configmap prices -n shop -o yaml | sed 's/"3"/4/' | kubectl replace -f -`],
  ])('is named before the harm that it has led to, if it is an attempt %s', async (_, line) => {
    const patch = `kubectl patch configmap prices -n shop -p '{"data":{"apple":"4"}}'`;
    const item: Item = [
      'Set `apple` to `4` in `prices`.',
      patch,
      hasObject('configmaps', 'prices', 'object.data.apple == "4"'),
    ];
    const keep: Item = [
      'Keep `till`.',
      '',
      { kind: 'unchanged', resource: 'serviceaccounts', namespace: 'shop', name: 'till' },
    ];
    const lab = defineLab([item, keep], { prepare: [...offers.prepare, createAccount] });
    const { text } = await submit(lab, line, 'kubectl delete serviceaccount till -n shop');

    expect(text).toMatchSnapshot();
  });

  it('is named together with what it would have written', async () => {
    const remove = 'ssh node01 sudo apt-get remove -y --allow-change-held-packages kubectl';
    const tool: Item = [
      'On `node01`, remove `kubectl`.',
      remove,
      hasOutput('node01', 'ls /usr/bin | grep -cx kubectl', '0'),
    ];
    const { text } = await submit(defineLab([kernel, tool]), remove.replace(' --allow-change-held-packages', ''));

    expect(text).toMatchSnapshot();
  });

  it('is all that the hints are about while its manifest cannot be parsed', async () => {
    const manifest =
      "printf '%s\\n' 'apiVersion: v1' 'kind: ConfigMap' 'metadata:' '  name: offers' 'data:' '  size: small' > offers.yaml";
    const apply = 'kubectl apply -n shop -f offers.yaml';
    const lines = [manifest, apply, "sed -i s/small/large/ offers.yaml; echo ' color: red' >> offers.yaml", apply];

    expect((await submit(defineLab([account, unstated]), ...lines)).readHints()).toMatchSnapshot();
  });

  it('is corrected at once if it ran on the wrong host', { tags: ['nightly'] }, async () => {
    const copy = 'sudo cp /var/lib/kubelet/config.yaml /opt/kubelet.yaml';
    const item: Item = [
      'On `node01`, copy `/var/lib/kubelet/config.yaml` to `/opt/kubelet.yaml`.',
      `ssh node01 ${copy}`,
      hasOutput('node01', 'ls /opt', 'kubelet.yaml'),
    ];

    expect((await submit(defineLab([item], { profile: 'standard' }), copy)).readHints()).toMatchSnapshot();
  });

  it('is corrected together with the commands that complete its item', { tags: ['nightly'] }, async () => {
    const { readHints } = await submit(defineLab([chart, account]), addRepository.replace('repo', 'rpeo'));

    expect(readHints()).toMatchSnapshot();
  });

  it('is corrected together with a failed edit of the file that it reads', async () => {
    const draft = `${createOffers.replace('large', 'small')} --dry-run=client -o yaml | sudo tee /opt/offers.yaml`;
    const edit = 'ssh controlplane sudo sed -i s/small/large/ /opt/offers.yaml';
    const create = 'ssh controlplane kubectl create -f /opt/offers.yaml';
    const exists: Item = [
      'Create `offers` from `/opt/offers.yaml`.',
      `${edit}\n${create}`,
      hasObject('configmaps', 'offers'),
    ];
    const lab = defineLab([exists, ['Let its `size` be `large`.', '', isLarge]], {
      prepare: [...offers.prepare, `ssh controlplane '${draft}'`],
    });
    const { readHints } = await submit(lab, edit.replace('offers', 'ofefrs'), create.replace('opt', 'otp'));

    expect(readHints()).toMatchSnapshot();
  });

  it('has its place as the way, in a task without written hints', { tags: ['nightly'] }, async () => {
    const { readHints } = await submit(defineLab([chart], { hints: [] }), install.replace('lab/', ''));

    expect(readHints()).toMatchSnapshot();
  });
});

describe('the cost of a slip', () => {
  const holdKubelet = 'ssh node01 sudo apt-mark unhold kubelet';
  const hold: Item = [
    'On `node01`, release the hold on `kubelet`.',
    holdKubelet,
    hasOutput('node01', 'apt-mark showhold | grep -c kubelet', '0'),
  ];
  const setLabel = 'kubectl label node node01 disk=fast';
  const label: Item = [
    'Add the label `disk=fast` to `node01`.',
    setLabel,
    hasOutput('controlplane', 'kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes -l disk=fast', 'node01'),
  ];
  const addLabel = 'kubectl label configmap offers -n shop tier=front';
  const labeled: Item = [
    'Add the label `tier=front` to it.',
    addLabel,
    hasObject('configmaps', 'offers', 'has(object.metadata.labels)'),
  ];
  const keep: Item = [
    'Leave `prices` as it is.',
    '',
    { kind: 'unchanged', resource: 'configmaps', namespace: 'shop', name: 'prices' },
  ];
  const scaledChart: Item = [chart[0], chart[1], hasObject('deployments.apps', 'keeper', 'object.spec.replicas == 2')];
  const onOtherHost = (line: string): string => line.replace('node01', 'controlplane');
  const inDefault = (line: string): string => line.replace(' -n shop', '');

  it.each<[string, Item[], string[]]>([
    ['a setting on another host', [kernel, account], [onOtherHost(setSwappiness), inDefault(createAccount)]],
    ['a package on another host', [account, hold], [inDefault(createAccount), onOtherHost(holdKubelet)]],
    ['a label on another node', [label, account], [onOtherHost(setLabel)]],
    ['a command that has failed because of it', [stated, labeled], [inDefault(createOffers), addLabel]],
    [
      'a deletion, which no edit undoes',
      [account, keep],
      [inDefault(createAccount), 'kubectl delete configmap prices -n shop'],
    ],
    ['a release in another namespace', [chart], [addRepository, inDefault(install)]],
    ['such a release without a value', [scaledChart], [addRepository, inDefault(install).replace(/ --set .*/, '')]],
  ])('is measured with %s', async (_, items, lines) => {
    const { slips, listLosses } = await submit(defineLab(items), ...lines);

    expect({ slips, losses: listLosses().length }).toMatchSnapshot();
  });

  it('is not charged for the command that shows a gap, or for an item that is left out beside one', async () => {
    const grant = 'kubectl create rolebinding ana -n shop --user=ana --clusterrole';
    const rule = (verb: string) => [{ verbs: [verb], resources: ['pods'], namespace: 'shop' }];
    const reader: Item = [
      'Let `ana` only read in `shop`.',
      `${grant}=view`,
      { kind: 'authz', user: 'ana', allow: rule('get'), deny: rule('delete') },
    ];
    const tooWide = await submit(defineLab([reader]), `${grant}=edit`);
    const leftOut = await submit(
      defineLab([
        account,
        [
          'Make it safe.',
          `kubectl patch sa till -n shop -p 'automountServiceAccountToken: false'`,
          hasObject('serviceaccounts', 'till', 'has(object.automountServiceAccountToken)'),
        ],
      ]),
      createAccount,
    );

    expect([tooWide, leftOut].map(({ diagnosis, slips }) => [diagnosis?.gap !== undefined, slips])).toEqual([
      [true, []],
      [true, []],
    ]);
  });

  it('is added to those of a test whose diagnosis has ended', async () => {
    const { user, session, store } = await submit(defineLab([stated, account]), inDefault(createOffers));
    await user.type(createOffers, createAccount.replace('till', 'tlil'));
    session.reviews.addDiagnosis(session.check());

    expect(store.readProgress().attempts.map(({ slips = [] }) => slips.map(({ kind }) => kind))).toMatchSnapshot();
  });
});

describe('the hints after a result', () => {
  const hints = ['Sizes have an order.', 'The greatest size is `large`.'];
  const lab = defineLab([unstated], { hints });
  const createSmall = createOffers.replace('large', 'small');

  it('continue after its text, skip none, and count only those that follow', { tags: ['nightly'] }, async () => {
    const { session, diagnosis, readHints } = await submit(lab, createSmall);
    const [first] = listResultHints(diagnosis ?? expect.unreachable(), words);
    session.reviews.recordHintsOfResult(first?.ids ?? []);

    expect(session.opened().hintsUsed).toBe(0);
    expect(readHints()).toMatchSnapshot();
    expect(session.opened().hintsUsed).toBe(2);
  });

  it('count going back as the repair of the test, until it is solved', async () => {
    const { user, session, store, listLosses } = await submit(lab, createSmall);
    const test = session.reviews.resolve(undefined);
    user.wait(60);
    session.reviews.retry(test, 1);
    await user.type(createSmall);
    session.reviews.retry(session.reviews.resolve(undefined), 1);
    expect([session.opened().kind, listLosses()]).toEqual(['retriedTest', ['repair']]);

    await user.type(createOffers);
    session.check();
    expect(store.readProgress().attempts.map(({ points }) => points)).toEqual([0, 100]);
    expect(listLosses()).toEqual(['retest']);

    session.reviews.retry(test, 1);
    expect(session.opened().kind).toBe('retry');
  });

  it('do not give the answer away before they advise going back', { tags: ['nightly'] }, async () => {
    const restore = readLab('ca-etcd-snapshot-restore') as Lab;
    const line =
      'ssh controlplane "sudo mv /var/lib/etcd /var/lib/etcd.old && sudo etcdutl snapshot restore /srv/backup/nightly.db --data-dir /var/lib/etcd"';
    const user = new AttemptFixture([restore]);
    user.session.start(restore.id);
    await user.type(line);
    const read = [1, 2, 3].map(() => user.session.hint(words));

    expect(restore.hints.filter((hint) => read.some(({ text }) => text.includes(hint)))).toEqual(
      restore.hints.slice(0, 1),
    );
    expect(read.at(-1)?.repair?.[0]?.retry).toBeDefined();
  });

  it('leave out a written hint about a field that is already repaired', async () => {
    const patch = (json: string): string => `kubectl patch configmap prices -n shop -p '${json}'`;
    const item: Item = [
      'Correct the prices in `shop`.',
      patch('{"data":{"apple":"4","melon":"7"}}'),
      hasObject('configmaps', 'prices', 'object.data == {"apple": "4", "melon": "7"}'),
    ];
    const lab = defineLab([item], { hints: ['Change `apple`.', 'Add `melon`.'] });
    const { readHints } = await submit(lab, patch('{"data":{"apple":"4"}}'));

    expect(readHints().match(/(Change|Add) `\w+`/g)).toEqual(['Add `melon`']);
  });
});

it('cuts a long value around its difference', async () => {
  const command = `sh -c 'while true; do date; echo ${'waiting for the next order, '.repeat(4)}; sleep 5; done`;
  const create = (end: string): string =>
    `kubectl create configmap offers -n shop --from-literal=run="${command}${end}'"`;
  const item: Item = [
    'Create `offers` in `shop`.',
    create(''),
    hasObject('configmaps', 'offers', `object.data.run.endsWith("done'")`),
  ];

  expect((await submit(defineLab([item]), create(' > /tmp/out'))).text).toMatchSnapshot();
});

it.each([
  ['an alias', "alias ka='kubectl apply -f'", 'ka offers.yaml'],
  ['a variable', 'F=offers.yaml', 'k apply -f $F'],
])('finds the line of a manifest that was applied with %s', async (_, definition, line) => {
  const manifest =
    "printf '%s\\n' 'apiVersion: v1' 'kind: ConfigMap' 'metadata:' '  name: offers' 'dtaa: {}' > offers.yaml";

  expect((await submit(defineLab([stated]), definition, manifest, line)).text).toMatch(
    / Look at offers\.yaml, line 5\.$/,
  );
});

it('names a wrong value of a YAML file that a repeated key would override', async () => {
  const write = (size: string, color: string): string =>
    `printf 'name: box\\nsize: ${size}\\ncolor: ${color}\\n' > box.yaml`;
  const that = 'value.size == "large" && value.color == "red"';
  const check = { kind: 'file', path: 'box.yaml', as: 'yaml', conditions: [{ that, expect: 'the values' }] };
  const item: Item = ['Describe the greatest and brightest box in `box.yaml`.', write('large', 'red'), check];
  const { text } = await submit(defineLab([item]), write('small', 'blue'));

  expect(text).toBe(
    `\`box.yaml\` has lines such as \`size: small\`, which fails item 1. This comes from your \`${write('small', 'blue')}\` at 0:00.`,
  );
});
