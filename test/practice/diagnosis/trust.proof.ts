// A diagnosis tells a slip from a gap, keeps a choice open, and shows only a repair that the task allows.
import { expect, it } from 'vitest';
import { forkCluster, recordLines, recordScript } from '#practice/diagnosis/scripts.ts';
import { listFailures } from '#practice/diagnosis/trial.ts';
import { createCheckContext, explainCheck } from '#practice/diagnosis/why/checks.ts';
import { parseGeneratedId } from '#practice/families/id.ts';
import { generateTask } from '#practice/families/index.ts';
import type { Lab } from '#practice/labs/index.ts';
import { reviewLabs } from '../../app/store/attempts/reviewLab.ts';
import { expectMasked } from '../../masks.ts';
import { fillFirstValues, getTask } from '../../tasks/catalog.ts';
import { createIncident, createIncidentWith, prepareIncident } from '../labs/incidents/proof.ts';
import { formatDiagnosis, ScriptedTask } from './scripts.ts';

const createCheck = (id: string, resource: string, namespace: string, that: string) => ({
  ...{ id, title: id, kind: 'object', weight: 25, resource, namespace, name: 'web' },
  conditions: [{ that, expect: id }],
});

function describeDiagnosis(scripted: ScriptedTask, script: string): string {
  const { diagnosis } = scripted.diagnoseWork(recordScript(scripted.task, script));
  const { slip, gap, others } = diagnosis ?? {};
  const text = formatDiagnosis(diagnosis).replace(/\n {2}Keys: .*/, '');
  return `${text}\nSlip: ${slip?.kind ?? 'none'}. Gap: ${gap !== undefined}. Other mistakes: ${others}.`;
}

const generate = (id: string): Lab => fillFirstValues(generateTask(parseGeneratedId(id)!));

const solution = `echo '{apiVersion: batch/v1, kind: CronJob, metadata: {name: web, labels: {tier: front}}, spec: {schedule: "0 0 1 1 *", \
jobTemplate: {spec: {activeDeadlineSeconds: 90, template: {spec: {serviceAccountName: pine, restartPolicy: Never, \
containers: [{name: web, image: nginx}]}}}}}}' > web.yaml
kubectl apply -f web.yaml
`;

const cronJob = new ScriptedTask({
  ...(reviewLabs[0] as Lab),
  task: 'Create the CronJob `web` with the label `tier=front`. Stop a Job after 90 seconds. Use one of the accounts `elm`, `oak` or\n`pine`.',
  prepare: [],
  solution,
  wrong: {},
  checks: Object.entries({
    label: 'object.metadata.?labels.?tier.orValue("") == "front"',
    deadline: 'object.spec.jobTemplate.spec.?activeDeadlineSeconds.orValue(0) == 90',
    account: 'object.spec.jobTemplate.spec.template.spec.serviceAccountName == "pine"',
    exists: 'object.spec.schedule != ""',
  }).map(([id, that]) => createCheck(id, 'cronjobs.batch', 'default', that)),
});

const withoutDeadline = solution.replace('activeDeadlineSeconds: 90, ', '');

it.each([
  ['a wrong value that the task states', solution.replace('90', '60')],
  ['a field that is left out', withoutDeadline],
  ['a value in another field', withoutDeadline.replace('schedule:', 'startingDeadlineSeconds: 90, schedule:')],
  ['a field at another depth', withoutDeadline.replace('restartPolicy:', 'activeDeadlineSeconds: 90, restartPolicy:')],
  ['another key', solution.replace('tier:', 'layer:')],
  ['a wrong choice among candidates', solution.replace('pine', 'elm')],
])('classifies %s', (_, script) => {
  expectMasked(describeDiagnosis(cronJob, script)).toMatchSnapshot();
});

it('counts a wrong key of a selector as one gap', () => {
  const lab = generate('gen-network-policy-3-352981');
  const policy = /^apiVersion:.*?(?=^[A-Z]+$)/ms
    .exec(lab.solution)?.[0]
    .replace('kubernetes.io/metadata.name: onyx', 'name: onyx');
  const script = `cat > policy.yaml <<EOF\n${policy}EOF\nkubectl apply -f policy.yaml`;
  expectMasked(describeDiagnosis(new ScriptedTask(lab), script)).toMatchSnapshot();
});

it.each([
  ['does not name the draft that is still to be chosen', 'sn-netpol-replace-open', 'only-deleted.sh'],
  ['does not blame -n for a draft that names its namespaces', 'sn-netpol-choose-file', 'service-port.sh'],
  ['replaces a wrong draft instead of editing it', 'sn-netpol-choose-file', 'either.sh'],
  ['embeds a certificate with a command', 'gen-rbac/kubeconfig', 'broken-portable.sh'],
  ['keeps the kind of a role that the repair creates', 'ca-rbac-revoke-secrets', 'view.sh'],
  ['creates the data of a Secret with a command', 'wl-image-pull-secret', 'generic.sh'],
])('%s', { tags: ['nightly'] }, (_, id, name) => {
  const task = getTask(id);
  const lab = task.load(task.kind === 'goal' ? 1 : 0);
  expectMasked(describeDiagnosis(new ScriptedTask({ ...lab, wrong: {} }), lab.wrong[name]!)).toMatchSnapshot();
});

it('names a wrong namespace in a troubleshooting task that has no repair left', { tags: ['nightly'] }, () => {
  const script = `kubectl delete pvc bookings-data -n garnet
echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: bookings-data}, spec: {accessModes: [ReadWriteOnce], \
storageClassName: durable, resources: {requests: {storage: 1Gi}}}}' | kubectl apply -f -
sleep 30`;
  expectMasked(describeDiagnosis(new ScriptedTask(generate('gen-storage-3-80976')), script)).toMatchSnapshot();
});

/** Like an incident, a task without a solution is diagnosed from the user's own changes. */
const unscripted = new ScriptedTask({
  ...(reviewLabs[0] as Lab),
  task: 'Repair the application in `shop`.',
  namespace: 'shop',
  prepare: [
    'kubectl create namespace shop',
    'kubectl create configmap web -n shop --from-literal=a=1 --from-literal=b=1',
  ],
  solution: '',
  wrong: {},
  checks: [
    createCheck('equal', 'configmaps', 'shop', 'object.data.a == object.data.b'),
    createCheck('one', 'configmaps', 'shop', 'object.data.b == "1"'),
    createCheck('secret', 'secrets', 'shop', 'has(object.data.key)'),
  ],
});

it.each([
  [
    'names a missing object that was created in another namespace',
    'kubectl create secret generic web --from-literal=key=a',
  ],
  [
    'names an object that was recreated in another namespace',
    'kubectl delete configmap web -n shop\nkubectl create configmap web --from-literal=a=2 --from-literal=b=2',
  ],
  ['promises to repair only a check that fails', `kubectl patch configmap web -n shop -p '{"data":{"a":"2","b":"2"}}'`],
])('%s', (_, script) => {
  expectMasked(describeDiagnosis(unscripted, script)).toMatchSnapshot();
});

it('names a wrong namespace in an incident', { tags: ['nightly'] }, () => {
  const lab = createIncidentWith('service-target-port');
  const script = `kubectl get services -n ${lab.namespace} -o yaml > services.yaml
kubectl delete -f services.yaml
sed -i '/namespace:/d' services.yaml
kubectl create -f services.yaml
sleep 60`;
  expectMasked(describeDiagnosis(new ScriptedTask(lab, prepareIncident(lab)), script)).toMatchSnapshot();
});

it('does not tell the story of a script that goes on to edit the same objects', { tags: ['nightly'] }, () => {
  const lab = getTask('sn-netpol-choose-file').load(0);
  const edited = lab.wrong['either-edited.sh']!;
  const task = new ScriptedTask({ ...lab, wrong: { 'either-edited.sh': edited } });

  expect(task.diagnoseScript(edited).diagnosis?.concept).toMatch(/then edited/);
  expect(task.diagnoseScript(lab.wrong['either.sh']!).diagnosis).toMatchObject({ kind: 'mistake', concept: undefined });
});

it.each([
  ['in another namespace', ''],
  ['in the right namespace', '-n handbook'],
])('repairs a claim of an incident that was recreated too large, %s', { tags: ['nightly'] }, (_, flag) => {
  const lab = createIncident({ level: 1, seed: 755460 });
  const script = `kubectl delete pvc attachments-data -n handbook
echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: attachments-data}, spec: {accessModes: [ReadWriteOnce], \
storageClassName: manual, resources: {requests: {storage: 3Gi}}}}' | kubectl apply ${flag} -f -
sleep 30`;
  expectMasked(describeDiagnosis(new ScriptedTask(lab, prepareIncident(lab)), script)).toMatchSnapshot();
});

it('blames the target port if only the other port of a Service has a stray Pod', () => {
  const lab = generate('gen-services-2-755412');
  const script = `echo '{apiVersion: v1, kind: Service, metadata: {name: shipping}, spec: {selector: {app: shipping}, \
ports: [{name: http, port: 9080, targetPort: 9000}, {name: admin, port: 9110}]}}' | kubectl apply -n glacier -f -`;
  const { task } = new ScriptedTask(lab);
  const { state } = recordLines(task, [script, 'sleep 5']);
  const result = listFailures(task, forkCluster(state)).find(({ title }) => title.endsWith('on port 9110'))!;
  const spec = lab.checks.find(({ id }) => id === result.id)!;

  expect(explainCheck(spec, result, lab, createCheckContext(state))?.cause?.text.key).toMatch(/network\.targetPort$/);
});

it('lists only the changes of the container that a condition protects', () => {
  const { task } = new ScriptedTask(getTask('wl-resize-in-place').load(0));
  const resize = (name: string): string =>
    `kubectl -n weather patch pod forecast --subresource resize -p '{"spec":{"containers":[{"name":"${name}",\
"resources":{"requests":{"cpu":"300m"},"limits":{"cpu":"300m"}}}]}}'`;
  const { state } = recordLines(task, [resize('uploader'), resize('model')]);
  const results = listFailures(task, forkCluster(state)).filter(({ kind }) => kind === 'unchanged');

  expect(results.flatMap(({ findings }) => findings.map(({ found }) => found))).toMatchSnapshot();
});

it('quotes the end of a long error, which has its cause', () => {
  const lab = getTask('st-expand-claim').load(0);
  const script = `class=$(kubectl get pvc -A -o jsonpath='{..storageClassName}')
kubectl get storageclass $class -o yaml | sed "s/^  name: .*/&\\n  allowVolumeExpansion: true/" | kubectl apply -f -`;
  const { task } = new ScriptedTask(lab);

  expect(recordScript(task, script).steps[1]?.effects?.error?.text).toMatch(
    /….*unknown field "metadata.allowVolumeExpansion"$/,
  );
});

it('names a missing -n for a namespace that does not exist', () => {
  const lab = generate('gen-packaging-3-289151');
  const script = lab.solution.replace(' -n glacier', '');
  expectMasked(describeDiagnosis(new ScriptedTask({ ...lab, wrong: {} }), script)).toMatchSnapshot();
});
