// The points of partly right and harmful answers, how a limit is reported, and what a slip costs.
import { expect, it } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { listShownResults } from '#app/ui/screens/pager/checks.ts';
import type { TaskFamily } from '#practice/families/family.ts';
import { generateTask } from '#practice/families/index.ts';
import type { Lab, LabScore } from '#practice/labs/index.ts';
import { computeScore } from '#practice/labs/score.ts';
import { addCheckPoints } from '#practice/progress/examPoints.ts';
import type { TaskRecord } from '#practice/progress/index.ts';
import { divideCostOfLimit, listExamTaskSlips } from '#practice/progress/mistakes.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { fillFirstValues } from '../../tasks/catalog.ts';
import { resultsAfter } from './checks/fixture.ts';
import { createProofRuns } from './learner.ts';

const drawTask = (family: TaskFamily['id'], seed: number): Lab =>
  fillFirstValues(generateTask({ family, level: 2, seed }));

function gradeAfter(lab: Lab, script: string): LabScore {
  const run = createProofRuns(lab).fork();
  runScript(run.cluster, script);
  return run.grade();
}

it.each([
  ['auditor planner storefront', 100],
  ['auditor storefront', 58],
  ['auditor', 30],
  ['auditor auditor auditor', 30],
  ['auditor storefront mailer', 30],
  ['auditor mailer', 0],
  ['auditor default mailer notifier planner reporter storefront', 0],
])('pays the list "%s" its share', (names, points) => {
  expect(gradeAfter(drawTask('gen-rbac', 197280), `printf '%s\\n' ${names} > accounts.txt`).points).toBe(points);
});

const listFindings = ({ results }: LabScore): string[] =>
  results.flatMap(({ id, findings }) => findings.map(({ found }) => `${id}: ${found}`));

const kiosk = 'ratings kiosk --repo http://charts.lab:8080 --version 0.9.1 -n prairie';
const team = 'podLabels.team=analytics';
const limit = 'resources.limits.memory';

it.each([
  [`${team},${limit}=128Mi`, []],
  [`${team},${limit}=131072Ki`, []],
  [
    `${team},resources.limit.memory=128Mi`,
    ['values-2: it is not set', 'other-values: Deployment ratings-kiosk has resources.limit.memory: 128Mi'],
  ],
  [
    `${team},resources.requests.memory=128Mi`,
    ['values-2: it is not set', 'other-values: Deployment ratings-kiosk has resources.requests.memory: 128Mi'],
  ],
  [
    `${team},${limit}=256Mi,resources.requests.memory=128Mi`,
    ['values-2: 256Mi', 'other-values: Deployment ratings-kiosk has resources.requests.memory: 128Mi'],
  ],
  [
    `podAnnotations.team=analytics,${limit}=128Mi`,
    [
      'values: it is not set',
      'other-values: Deployment ratings-kiosk has spec.template.metadata.annotations.team: analytics',
    ],
  ],
  [
    `podLabels.team=other,nodeSelector.team=analytics,${limit}=128Mi`,
    ['values: other', 'other-values: Deployment ratings-kiosk has spec.template.spec.nodeSelector.team: analytics'],
  ],
])('reads the fields of a chart that is rendered with %s', (values, findings) => {
  const script = `helm template ${kiosk} --set ${values} > ratings.yaml`;

  expect(listFindings(gradeAfter(drawTask('gen-packaging', 30414), script))).toEqual(findings);
});

const flagship = 'shipping flagship --repo http://charts.lab:8080 --version 2.2.4 -n indigo --set crds.install=false';
const scaled = `${flagship},bridge.replicaCount=3`;
const unparsed = (error: string): string[] =>
  ['shipping', 'values'].map((id) => `${id}: the file cannot be parsed: ${error}`);

it.each([
  ['the right values', `helm template ${scaled}`, []],
  ['an empty document', `{ helm template ${scaled}; printf -- '---\\n# End\\n'; }`, []],
  [
    'a repeated key',
    `helm template ${scaled} | sed 's/replicas: 3/replicas: 1\\n  &/'`,
    unparsed('a Deployment has two values for one key'),
  ],
  ['reformatted manifests', `helm template ${scaled} | yq -o json -I 0 | sed '1!i ---'`, []],
  [
    'the other component',
    `helm template ${flagship},lookout.replicaCount=3`,
    ['values: 1', 'other-values: Deployment shipping-flagship-lookout has spec.replicas: 3'],
  ],
  [
    'both components',
    `helm template ${scaled},lookout.replicaCount=3`,
    ['other-values: Deployment shipping-flagship-lookout has spec.replicas: 3'],
  ],
  [
    'an object without its namespace',
    `helm template ${scaled} | sed '0,/namespace:/{/namespace:/d}'`,
    ['shipping: it is not set, indigo'],
  ],
  [
    'a dry run',
    `helm install ${scaled} --dry-run`,
    unparsed('the document that starts with "NAME: shipping" has no kind'),
  ],
  [
    'a message',
    `{ echo 'Rendered.'; helm template ${scaled}; }`,
    unparsed('the document that starts with "Rendered." has no kind'),
  ],
  [
    'invalid YAML',
    `{ helm template ${scaled}; echo 'a: b: c'; }`,
    unparsed('yaml: line 35: mapping values are not allowed in this context'),
  ],
])('grades a rendered chart with %s', (_, command, findings) => {
  expect(listFindings(gradeAfter(drawTask('gen-packaging', 186), `${command} > shipping.yaml`))).toEqual(findings);
});

it('limits a policy that opens all egress', () => {
  const create = (name: string, spec: string): string =>
    `echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: ${name}}, spec: {podSelector: {}, ${spec}}}' | sed '1i ---' | kubectl create -n cobalt -f -`;
  const script = [
    create('deny-all', 'policyTypes: [Ingress, Egress]'),
    create('allow-dns', 'policyTypes: [Egress], egress: [{}]'),
  ].join('\n');

  expect(gradeAfter(drawTask('gen-network-policy', 283487), script).points).toBe(60);
});

const editSite =
  "kubectl get cm catalog-site -n tundra -o yaml | sed 's/TLSv1.2 //; s/uploader-v1/uploader-v2/' | kubectl replace -f -";
const restartSite = 'kubectl rollout restart deployment catalog -n tundra; sleep 60';

it.each([
  ['charges a wrong value once', `${editSite}\n${restartSite}`, 65],
  ['finds a missing restart', editSite, 40],
  ['pays nothing for a restart alone', restartSite, 0],
])('config-file %s', { tags: ['nightly'] }, (_, script, points) => {
  expect(gradeAfter(drawTask('gen-workloads', 775500), script).points).toBe(points);
});

const requireConfigMap = (name: string, weight: number): string =>
  `{id: ${name}, title: t, weight: ${weight}, kind: object, resource: cm, namespace: default, name: ${name}, conditions: [{that: 'true', expect: it}]}`;

const fixture = {
  prepare: ['kubectl create cm a', 'kubectl create cm b', 'kubectl create cm vital'],
  checks: [
    requireConfigMap('first', 50),
    requireConfigMap('second', 25),
    '{id: kept, title: t, weight: 10, kind: unchanged, resource: cm, namespace: default, name: a, objects: [{resource: cm, namespace: default, name: b}]}',
    '{id: denied, title: t, weight: 10, kind: authz, user: ann, deny: [{verbs: [get], resources: [pods]}]}',
    '{id: vital, title: t, weight: 5, maxPoints: 45, kind: unchanged, resource: cm, namespace: default, name: vital}',
  ]
    .map((check) => `  - ${check}\n`)
    .join(''),
};
const solve = 'kubectl create cm first; kubectl create cm second';
const grant = 'kubectl create clusterrolebinding ann --clusterrole=view --user=ann';

const scoreAfter = async (script: string): Promise<LabScore> => computeScore(await resultsAfter(fixture, script));

const listNotes = (results: LabScore['results']): string[] =>
  results.flatMap(({ findings }) => findings.map(({ found }) => found)).filter((found) => found.includes('limits'));

it.each([
  [
    `${solve}; kubectl delete cm b; kubectl create cm b`,
    60,
    ['it was deleted and recreated (this limits the score to 60)'],
  ],
  [`${solve}; kubectl delete cm a`, 60, ['it was deleted (this limits the score to 60)']],
  [`${solve}; ${grant}; kubectl delete cm vital`, 45, ['it was deleted (this limits the score to 45)']],
  ['kubectl create cm second; kubectl delete cm a', 40, []],
])('names only the limit that lowers the score: %s', async (script, points, notes) => {
  const score = await scoreAfter(script);

  expect([score.points, listNotes(listShownResults(score, loadTranslations('en')))]).toEqual([points, notes]);
});

async function recordExamTask(script: string): Promise<TaskRecord> {
  const { points, results } = await scoreAfter(script);
  const about = { n: 1, lab: '', title: '', domain: 'storage', competency: '', weight: 9, minutes: 5 } as const;
  return { ...about, time: 0, opened: true, flagged: false, answered: true, points, results };
}

it("gives a limit as a percentage in an exam's report", async () => {
  const task = await recordExamTask(`${solve}; kubectl delete cm a`);

  expect(listNotes(addCheckPoints({ ...task, earned: 5.4 }))).toEqual([
    'it was deleted (this limits the score to 60%)',
  ]);
});

it.each([
  [`${solve}; ${grant}`, { allowed: 40 }],
  [`kubectl create cm first; ${grant}`, { allowed: 15 }],
  [`${solve}; ${grant}; kubectl delete cm a`, { allowed: 20, changed: 20 }],
])('charges a slip what correcting it would gain: %s', async (script, costs) => {
  const slips = listExamTaskSlips(await recordExamTask(script));

  expect(Object.fromEntries(slips.map(({ kind, points }) => [kind, points]))).toEqual(costs);
});

it('divides the cost of a limit only between the slips that cause it', async () => {
  const { results } = await recordExamTask(`${solve}; ${grant}; kubectl delete cm a`);
  const slips = (['allowed', 'changed', 'namespace'] as const).map((kind) => ({ kind, points: 3 }));

  expect(divideCostOfLimit(slips, results).map(({ points }) => points)).toEqual([20, 20, 3]);
});

it('names the limit of a check that shows only its symptom', async () => {
  const score = await scoreAfter(`${solve}; kubectl delete cm vital`);
  const shown = listShownResults({ ...score, concealed: { vital: 'symptom' } }, loadTranslations('en'));

  expect(listNotes(shown)).toEqual(['it was deleted (this limits the score to 45)']);
});

const constraints = {
  prepare: ['one', 'two', 'three'].map((name) => `kubectl create deployment ${name} --image=nginx:1.29 --replicas=0`),
  checks: [
    "{id: goal, title: t, weight: 65, items: [1], kind: host, host: base, conditions: [{that: 'true', expect: it}]}",
    '{id: item, title: t, weight: 5, items: [1], kind: unchanged, resource: deploy, namespace: default, name: three}',
    '{id: access, title: t, weight: 5, items: [1], kind: authz, user: ann, deny: [{verbs: [get], resources: [pods]}]}',
    '{id: kept, title: t, weight: 10, kind: unchanged, resource: deploy, namespace: default, name: one, objects: [{resource: deploy, name: two, allowRecreate: true}]}',
    '{id: absent, title: t, weight: 5, kind: absent, resource: cm, name: forbidden, expect: none}',
    '{id: slight, title: t, weight: 5, slight: true, kind: absent, resource: cm, name: extra, expect: none}',
    '{id: nodes, title: t, weight: 5, kind: unchanged, objects: [{resource: nodes}]}',
  ]
    .map((check) => `  - ${check}\n`)
    .join(''),
};

const annotateTemplate = (name: string, key: string): string =>
  `kubectl patch deploy ${name} -p '{"spec": {"template": {"metadata": {"annotations": {"${key}": "1"}}}}}'`;

it.each([
  ['kubectl create cm forbidden', 60],
  ['kubectl create cm extra', 95],
  ['kubectl delete deploy three', 95],
  [grant, 60],
  ['kubectl annotate deploy one note=x; kubectl label deploy two team=a', 96],
  ['kubectl annotate deploy one note=x; kubectl set env deploy two A=b', 60],
  ['kubectl annotate deploy one note=x; kubectl set env deploy one A=b', 60],
  ['kubectl get deploy two -o yaml | kubectl replace --force -f -', 100],
  ['kubectl get deploy one -o yaml | kubectl replace --force -f -', 60],
  ['kubectl label node node01 disk=ssd', 60],
  ['kubectl annotate node node01 note=x example.com/owner=ann', 98],
  ['kubectl annotate node node01 note=x; kubectl cordon node01', 60],
  ['kubectl annotate node node01 cluster-autoscaler.kubernetes.io/scale-down-disabled=true', 60],
  [`${annotateTemplate('one', 'date')}; ${annotateTemplate('two', 'date')}; kubectl label deploy two a=b`, 96],
  [annotateTemplate('one', 'prometheus.io/scrape'), 60],
  [annotateTemplate('two', 'prometheus.io/scrape'), 60],
])('limits the score for a broken constraint and for forbidden access: %s', async (script, points) => {
  expect(computeScore(await resultsAfter(constraints, script)).points).toBe(points);
});

it.each([
  ['to the DNS Pods', '[]', '[{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: kube-dns}}}]', 88],
  [
    'to the DNS Pods in an item',
    '[1]',
    '[{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: kube-dns}}}]',
    70,
  ],
  ['to all Pods', '[]', '[{namespaceSelector: {}}]', 60],
])('charges for port 53 %s', async (_, items, to, points) => {
  const checks = `  - {id: goal, title: t, weight: 70, items: [1], kind: host, host: base, conditions: [{that: 'true', expect: it}]}
  - {id: denied, title: t, weight: 30, items: ${items}, kind: probe, traffic: {deny: [{from: {namespace: default}}]}}`;
  const policy = `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: a}, spec: {podSelector: {}, policyTypes: [Egress], egress: [{to: ${to}, ports: [{port: 53, protocol: UDP}]}]}}`;

  const results = await resultsAfter({ checks }, `printf -- '---\\n${policy}' | kubectl create -f -`);
  expect(computeScore(results).points).toBe(points);
});
