// Tests which mistakes the first hint corrects at once, and how far that repair goes.
import { expect, it } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { formatDiagnosis } from '#practice/diagnosis/phrases.ts';
import type { Lab } from '#practice/labs/index.ts';
import { namesField } from '#practice/labs/stated.ts';
import { AttemptFixture } from '../../../app/store/attempts/fixture.ts';
import { reviewLabs } from '../../../app/store/attempts/reviewLab.ts';
import { formatWholeHint } from './format.ts';

const words = loadTranslations('en');

const check = (item: number, resource: string, name: string, that: string) => ({
  id: `item-${item}`,
  kind: 'object',
  title: `Item ${item} is done`,
  why: `Item ${item} matters.`,
  weight: 50,
  items: [item],
  resource,
  namespace: 'shop',
  name,
  conditions: [{ that, expect: 'the required value' }],
});

const defineLab = (items: readonly string[], solution: string, checks: Lab['checks']): Lab => ({
  ...(reviewLabs[0] as Lab),
  task: `**Task**\n\n${items.map((text, i) => `${i + 1}. ${text}`).join('\n')}\n`,
  namespace: 'shop',
  solution,
  checks,
  hints: items.map((_, i) => `The hint of item ${i + 1}.`),
  hintChecks: checks.map(({ id }) => [id]),
});

const setPrice = (name: string, value: number): string =>
  `kubectl patch configmap prices -n shop -p '{"data":{"${name}":"${value}"}}'`;

/** Both items are edits of one object. */
const prices = defineLab(
  ['In the ConfigMap `prices`, set `apple` to `5`.', 'Set `melon` to `7`.'],
  `${setPrice('apple', 5)}\n${setPrice('melon', 7)}`,
  [
    check(1, 'configmaps', 'prices', 'object.data.apple == "5"'),
    check(2, 'configmaps', 'prices', 'object.data.?melon.orValue("") == "7"'),
  ],
);

const install = (name: string): string => `helm install ${name} lab/keeper --version 0.6.2 -n shop`;

/** Both items need commands of the solution. */
const charts = defineLab(
  ['Install version `0.6.2` of `keeper` from `http://charts.lab:8080` as `keeper`.', 'Create the ConfigMap `notes`.'],
  `helm repo add lab http://charts.lab:8080\n${install('keeper')}\nkubectl create configmap notes -n shop`,
  [check(1, 'secrets', 'sh.helm.release.v1.keeper.v1', 'true'), check(2, 'configmaps', 'notes', 'true')],
);

const login = defineLab(
  ['Create the Secret `login` with the key `user` and the value `willow`.', 'Ensure that nothing can change it.'],
  `kubectl create secret generic login -n shop --from-literal=user=willow\nkubectl patch secret login -n shop -p '{"immutable":true}'`,
  [check(1, 'secrets', 'login', 'object.data == {"user": "d2lsbG93"}'), check(2, 'secrets', 'login', 'true')],
);

const account = (task: string): Lab =>
  defineLab(
    [task],
    `echo '{apiVersion: v1, kind: Service, metadata: {name: api}, spec: {externalIPs: [10.0.0.9], ports: [{name: web, port: 80}]}}' | kubectl apply -n shop -f -`,
    [{ ...check(1, 'services', 'api', 'object.spec.ports[0].?name.orValue("") == "web"'), weight: 100 }],
  );
const createService = `echo '{apiVersion: v1, kind: Service, metadata: {name: api}, spec: {externalIPs: [10.0.0.9], ports: [{port: 80}]}}' | kubectl apply -n shop -f -`;

const manifest = (line: string): string =>
  `printf '%s\\n' 'apiVersion: v1' 'kind: ConfigMap' 'metadata:' '  name: prices' '${line}' '  melon: "7"' > prices.yaml`;

async function readHints(lab: Lab, lines: readonly string[], checksFirst = false): Promise<string> {
  const fixture = new AttemptFixture([lab]);
  const { session } = fixture;
  session.start(lab.id);
  await fixture.type(...lines);
  if (checksFirst) session.reviews.addDiagnosis(session.check());

  const read = (): string => {
    const hint = session.hint(words);
    return `${hint.number} of ${hint.of}: ${formatWholeHint(hint).replaceAll('\n\n', '\n')}`;
  };
  return [...new Set([read(), read(), read()])].join('\n').replace(/\d:\d\d/g, '0:00');
}

it.each([
  ['a misspelled name', prices, [setPrice('melon', 7).replace('prices', 'pricse')]],
  ['a missing namespace', prices, [setPrice('melon', 7).replace(' -n shop', '')]],
  [
    'a misspelled name on another route',
    prices,
    [`kubectl patch cm pricse -n shop --type=json -p '[{"op":"add","path":"/data/melon","value":"7"}]'`],
  ],
  ['a missing bracket', prices, [setPrice('apple', 5).replace('}}', '}')]],
  ['a syntax error in a manifest', prices, [manifest('dta:'), 'kubectl apply -n shop -f prices.yaml']],
  [
    'a misspelled flag of helm',
    charts,
    ['helm repo add lab http://charts.lab:8080', install('keeper').replace('version', 'versoin')],
  ],
  ['a misspelled command that completes no item', charts, ['helm rpeo add lab http://charts.lab:8080']],
])('corrects %s at once, and only its item', async (_, lab, lines) => {
  const hints = await readHints(lab, lines);

  expect(hints).toMatch(/^1 of 1: /);
  expect(hints).toMatchSnapshot();
});

it('starts with a syntax error, and not with the way, even if no single edit repairs it', async () => {
  const lab = defineLab(['In the ConfigMap `prices`, set `melon` to `7`.'], setPrice('melon', 7), [
    { ...check(1, 'configmaps', 'prices', 'object.data.?melon.orValue("") == "7"'), weight: 100 },
  ]);
  const lines = [manifest('data: [{"a'), 'kubectl apply -n shop -f prices.yaml'];

  expect(await readHints(lab, lines)).toMatch(/^1 of 2: .*The YAML has a mistake/);
});

it('corrects a misspelled command at once, even if it completes several items', async () => {
  const addRepository = 'helm repo add lab http://charts.lab:8080';
  const lab = defineLab(
    ['Install `keeper` from `http://charts.lab:8080` as `keeper`.', 'Use version `0.6.2`.'],
    `${addRepository}\n${install('keeper')}`,
    [1, 2].map((item) => check(item, 'secrets', 'sh.helm.release.v1.keeper.v1', 'true')),
  );

  expect(await readHints(lab, [addRepository, install('keeper').replace('version', 'versoin')])).toMatch(/^1 of 1: /);
});

it.each([
  ['a command that lacks an earlier step', charts, [install('keeper').replace('lab/', '')], false],
  ['the same command, after a check', charts, [install('keeper').replace('lab/', '')], true],
  ['a patch of the wrong form', prices, [`kubectl patch configmap prices -n shop -p '{"data":["melon","7"]}'`], false],
])('shows the way first after %s', async (_, lab, lines, checksFirst) => {
  const hints = await readHints(lab, lines, checksFirst);

  expect(hints).toMatch(/^1 of [23]: The hint of item/);
  expect(hints).toMatchSnapshot();
});

it.each([
  ['teaches a field that the task only describes', 'Create the Service `api`. Clients must find its port 80 as `web`.'],
  ['adds a field that the task names', 'Create the Service `api`. Set the `name` of its port 80 to `web`.'],
])('%s', async (_, task) => {
  expect(await readHints(account(task), [createService], true)).toMatchSnapshot();
});

it('repairs a Secret with a command, and not with base64', async () => {
  expect(
    await readHints(login, ['kubectl create secret generic login -n shop --from-literal=login.env=user=willow']),
  ).toMatchSnapshot();
});

it("repairs a given Secret with the solution's command, and does not delete it", async () => {
  const create = 'kubectl create secret generic login -n shop';
  const solution = `${create} --from-literal=user=willow --dry-run=client -o yaml | kubectl replace -f -`;
  const lab = { ...login, solution, prepare: [...login.prepare, `${create} --from-literal=old=oak`] };

  expect(await readHints(lab, [solution.replace('user=', 'usr=')])).toMatchSnapshot();
});

it.each([
  ['Set the restart policy to `Never`.', 'restartPolicy', true],
  ['Add the label `a=b`.', 'labels', true],
  ['Use a file of the same name.', 'name', false],
  ['It must never restart.', 'restartPolicy', false],
])('decides whether "%s" names the field %s', (task, key, isNamed) => {
  expect(namesField({ task }, key)).toBe(isNamed);
});

it('still counts an item that was left out as a slip, although the task does not name its field', async () => {
  const { solution, checks } = account('');
  const exists = check(1, 'services', 'api', 'true');
  const lab = defineLab(['Create the Service `api`.', 'Clients must find its port as `web`.'], solution, [
    exists,
    ...checks.map((each) => ({ ...each, id: 'item-2', items: [2], weight: 50 })),
  ]);
  const fixture = new AttemptFixture([lab]);
  fixture.session.startTest(lab.id);
  await fixture.type(createService);
  const { diagnosis } = fixture.session.reviews.addDiagnosis(fixture.session.submit());

  expect(diagnosis?.gap?.mayBeOmission).toBe(true);
  expect(
    fixture.store
      .readProgress()
      .attempts.at(-1)
      ?.slips?.map(({ kind }) => kind),
  ).toMatchInlineSnapshot(`
    [
      "omitted",
    ]
  `);
});

it('still counts such a field as unverified if its item has other work', async () => {
  const lab = account('Create the Service `api`. Clients must find its port 80 as `web`.');
  const fixture = new AttemptFixture([lab]);
  fixture.session.startTest(lab.id);
  await fixture.type(createService);
  fixture.session.reviews.addDiagnosis(fixture.session.submit());

  expect(
    fixture.store
      .readProgress()
      .attempts.at(-1)
      ?.slips?.map(({ kind }) => kind),
  ).toEqual(['unverified']);
});

it('explains a released volume by the cause of its check', async () => {
  const volume = `{apiVersion: v1, kind: PersistentVolume, metadata: {name: old}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], storageClassName: manual, hostPath: {path: /srv}}}`;
  const pvc = `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], storageClassName: manual, resources: {requests: {storage: 1Gi}}}}`;
  const claim = `echo '${pvc}' | kubectl apply -n shop -f -`;
  const release = `kubectl patch pv old --type=json -p '[{"op":"remove","path":"/spec/claimRef"}]'`;
  const exists = check(1, 'persistentvolumeclaims', 'data', 'object.status.phase == "Bound"');
  const bound = { ...exists, kind: 'converge', within: 30, weight: 100 };
  const lab = defineLab(['Create the PVC `data` again.'], `${release}\n${claim}`, [bound]);
  const prepare = [
    ...lab.prepare,
    'kubectl apply -n shop -f given.yaml',
    'sleep 20',
    'kubectl delete pvc data -n shop',
  ];

  const fixture = new AttemptFixture([{ ...lab, prepare, files: { 'given.yaml': `${volume}\n---\n${pvc}\n` } }]);
  const { session } = fixture;
  session.start(lab.id);
  await fixture.type(claim);
  const { diagnosis } = session.reviews.addDiagnosis(session.check());

  expect(diagnosis && formatDiagnosis(diagnosis, words)).toMatchInlineSnapshot(`
    [
      "Continue with item 1. PersistentVolume old still refers to the deleted PVC shop/data, so no new PVC can bind to it.",
    ]
  `);
});
