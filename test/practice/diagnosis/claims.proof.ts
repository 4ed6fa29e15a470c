// Tests that a diagnosis claims only what it has tested, in tasks in which more than one thing differs.
import { expect, it } from 'vitest';
import { describeScripts } from '#practice/diagnosis/knownMistakes.ts';
import { forkCluster, recordLines } from '#practice/diagnosis/scripts.ts';
import { listFailures } from '#practice/diagnosis/trial.ts';
import { parseGeneratedId } from '#practice/families/id.ts';
import { generateTask } from '#practice/families/index.ts';
import type { Lab } from '#practice/labs/index.ts';
import { reviewLabs } from '../../app/store/attempts/reviewLab.ts';
import { fillFirstValues, getTask, listScriptedTaskIds } from '../../tasks/catalog.ts';
import { ScriptedTask } from './scripts.ts';

const openTask = (id: string): ScriptedTask => new ScriptedTask(fillFirstValues(generateTask(parseGeneratedId(id)!)));

const withoutTimes = (text: string): string => text.replace(/\d:\d\d/g, '0:00');

it('pairs no copy with a missing manifest, but teaches where the kubelet looks', () => {
  const { diagnosis, text } = openTask('gen-cluster-2-755408').diagnoseScript(
    [
      'kubectl run frontend --image=nginx:1.29 --env MODE=edge --dry-run=client -o yaml > f.yaml',
      'scp f.yaml node02:',
      'ssh node02 sudo cp f.yaml /etc/kubernetes/manifests/',
    ].join('\n'),
  );

  expect(withoutTimes(text)).toMatchInlineSnapshot(
    `"The next requirement is "The static Pod runs on node02". \`/srv/kubelet/static/frontend.yaml\` on node02 does not exist. The kubelet reads static Pods only from the \`staticPodPath\` in its configuration, \`/var/lib/kubelet/config.yaml\`."`,
  );
  expect([diagnosis?.kind, diagnosis?.slip]).toEqual(['unfinished', undefined]);
});

it('names the field of a wrong selector in Docs, and not the key of a label', { tags: ['nightly'] }, () => {
  const script = `kubectl -n arcade patch deploy hatter -p 'spec: {template: {spec: {containers: [{name: hatter, ports: [{name: web, containerPort: 8800}]}]}}}'
    kubectl -n arcade create svc nodeport hatter-svc --tcp=80:web --node-port=30180`;
  const { diagnosis } = new ScriptedTask(fillFirstValues(getTask('sn-nodeport-named-port').load(0))).diagnoseScript(
    script,
  );

  expect(diagnosis?.gap?.passage).toMatchObject({ page: { id: 'services' }, term: 'selector' });
});

it.each([
  [
    "the item's passage lacks the field",
    'ca-csi-driver-install',
    'class-corrected-late.sh',
    'access-modes',
    'overview',
  ],
  ['a constraint is broken', 'sn-ingress-repair', 'default-backend.sh', 'ingress', 'troubleshooting'],
])('names a passage if %s', { tags: ['nightly'] }, (_, id, script, page, section) => {
  const lab = fillFirstValues(getTask(id).load(0));
  const { diagnosis } = new ScriptedTask(lab).diagnoseScript(lab.wrong[script] ?? '');

  expect(diagnosis?.gap?.passage).toMatchObject({ page: { id: page }, section: { id: section } });
});

it('does not blame a command that was repeated with more flags', { tags: ['nightly'] }, () => {
  const script = 'kubectl drain node01\nkubectl drain node01 --ignore-daemonsets --delete-emptydir-data';
  expect(openTask('gen-cluster-2-755453').diagnoseScript(script).text).toMatchInlineSnapshot(
    `"Continue with item 2. node02 is still cordoned."`,
  );
});

it('names no item for one of several values of a release', { tags: ['nightly'] }, () => {
  const { text } = openTask('gen-packaging-3-849452').diagnoseScript(
    'helm -n tundra upgrade ratings kiosk --repo http://charts.lab:8080 --version 0.8.0 --reuse-values --set serviceType=NodePort --set limits.memory=null',
  );
  expect(withoutTimes(text)).toMatchInlineSnapshot(
    `"Helm release ratings has \`limits: {memory: null}\` under \`values\`. You set it at 0:00, with \`helm … --set limits.memory=null\`."`,
  );
});

it.each(['s/TLSv1.3;/TLSv1.3 TLSv1.2/', 's/TLSv1.3;/"TLSv1.3;/'])(
  'does not call a line removed that a syntax error hides: %s',
  (edit) => {
    const { task } = openTask('gen-workloads-3-692089');
    const { state } = recordLines(task, [
      `kubectl -n quartz get cm catalog-config -o yaml | sed '${edit}' > cm.yaml`,
      'kubectl replace --force -f cm.yaml',
    ]);
    const checks = task.lab.checks.filter(({ id }) => id === 'other-directives');

    expect(checks).toHaveLength(1);
    expect(listFailures(task, forkCluster(state), checks)).toEqual([]);
  },
);

function createFileTask(fields: Partial<Lab>, that: string, expected: string): ScriptedTask {
  const target = { host: 'node01', path: '/etc/web.conf', as: 'text', conditions: [{ that, expect: expected }] };
  const checks = [{ id: 'web', kind: 'file', title: 'It is configured', weight: 100, ...target }];
  return new ScriptedTask({ ...(reviewLabs[0] as Lab), profile: 'standard', checks, ...fields });
}

const writeSettings = (lines: string): string => `ssh node01 'printf "${lines}\\n" | sudo tee /etc/web.conf'`;

it('finds the setting that a check names in a file that was replaced', () => {
  const scripted = createFileTask(
    { solution: '', prepare: [writeSettings('[web]')] },
    'value.contains("Shared = true")',
    'Shared is enabled',
  );
  const { diagnosis, text } = scripted.diagnoseScript(writeSettings('[a]\\nx = 1\\ny = 2\\n  Shared = false\\nz = 3'));

  expect(withoutTimes(text)).toMatchInlineSnapshot(
    `"\`/etc/web.conf\` on node01 has the line \`Shared = false\`, which fails the check "It is configured". You set it at 0:00, with \`tee\`."`,
  );
  expect(diagnosis?.repair[0]?.edit?.filter((line) => /^[-+]/.test(line))).toEqual([
    '-  Shared = false',
    '+  Shared = true',
  ]);
});

it('offers to go back only if a mistake cannot be undone', { tags: ['nightly'] }, () => {
  const listRetries = (id: string, script: string): boolean[] => {
    const lab = getTask(id).load(0);
    const { diagnosis } = new ScriptedTask(lab).diagnoseScript(lab.wrong[script] ?? expect.unreachable());
    return diagnosis?.repair.filter(({ retry }) => retry !== undefined).map(Boolean) ?? expect.unreachable();
  };
  expect(listRetries('ca-containerd-cgroup-packages', 'older-packages.sh')).toEqual([]);
  expect(listRetries('ts-etcd-cert-path', 'cluster-ca-overwritten.sh')).toEqual([true]);
});

it('describes no mistake as an omission or a thought, because a typed value leaves the same state', {
  tags: ['nightly'],
}, () => {
  const sentences = listScriptedTaskIds()
    .flatMap((id) => describeScripts(getTask(id).load(0).wrong))
    .map(({ description }) => description);
  const claim =
    /^You (omitted|left out|forgot|kept the default|did not set|guessed|assumed|mistook|overlooked|confused)\b/;

  expect(sentences.filter((sentence) => claim.test(sentence))).toEqual([]);
});
