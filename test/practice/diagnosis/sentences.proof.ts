// Produces the sentences of the diagnosis from mistakes in tiny tasks, and requires a case for every sentence.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readLab } from '#app/content/labs.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { formatPhrases } from '#practice/diagnosis/phrases.ts';
import { recordLines, splitScript } from '#practice/diagnosis/scripts.ts';
import { parseMessageCatalog } from '#practice/i18n/index.ts';
import { type Lab, withValues } from '#practice/labs/index.ts';
import { reviewLabs } from '../../app/store/attempts/reviewLab.ts';
import { expectMasked } from '../../masks.ts';
import { formatDiagnosis, ScriptedTask } from './scripts.ts';
import { applyMistake, createTask, tinyTasks } from './tinyTasks.ts';

const readFile = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');

for (const [name, task] of Object.entries(tinyTasks))
  it(`diagnoses the mistakes in the task "${name}"`, () => {
    const scripted = createTask(task);
    const results = Object.entries(task.mistakes).map(([mistake, change]) => {
      const { diagnosis } = scripted.diagnoseScript(applyMistake(task, change));
      return `# ${mistake}\n${formatDiagnosis(diagnosis)}\n  ${formatPhrases(diagnosis?.what ?? [], loadTranslations('ko'))}`;
    });
    expectMasked(results.join('\n')).toMatchSnapshot();
  });

it('names a save in an editor, also in a record without effects', () => {
  const solution = 'ssh node01 \'printf "size 3\\nshape round\\n" | sudo tee /etc/web.conf\'';
  const scripted = createTask({ solution, read: 'ssh node01 cat /etc/web.conf' });
  const results = [solution.replace('3', '4'), solution.replace('size 3\\n', '')].map((script) => {
    const { steps, state } = recordLines(scripted.task, splitScript(script));
    const saves = steps.map((step) => ({ ...step, kind: 'save' as const, line: '/etc/web.conf', effects: undefined }));
    return formatDiagnosis(scripted.diagnoseWork({ steps: saves, state }).diagnosis);
  });
  expect(results.join('\n')).toMatchSnapshot();
});

it('names a failed command in a record without effects', () => {
  const solution = 'kubectl create configmap web --from-literal=size=3';
  const scripted = createTask({ solution, read: 'kubectl get configmap web -o name' });
  const { steps, state } = recordLines(scripted.task, [solution.replace('literal', 'litreal')]);
  const old = steps.map((step) => ({ ...step, effects: undefined }));
  expect(formatDiagnosis(scripted.diagnoseWork({ steps: old, state }).diagnosis)).toMatchSnapshot();
});

it('traces a failure to a value for which no repair is known', () => {
  const conditions = [{ that: 'object.status.phase == "Running"', expect: 'a running Pod' }];
  const target = { resource: 'pods', namespace: 'default', name: 'web', conditions };
  const scripted = new ScriptedTask({
    ...(reviewLabs[0] as Lab),
    profile: 'standard',
    solution: '',
    prepare: ['kubectl run web --image=nginx:1.999'],
    checks: [{ id: 'runs', kind: 'object', title: 'It runs', weight: 100, ...target }],
  });
  const { diagnosis } = scripted.diagnoseScript('kubectl set image pod web web=nginx:nope\nsleep 30');
  expect(formatDiagnosis(diagnosis)).toMatchSnapshot();
});

it('undoes a change in a task without a solution', () => {
  const conditions = [{ that: 'object.spec.replicas == 0', expect: 'no replicas' }];
  const target = { resource: 'deployments.apps', namespace: 'default', name: 'web', conditions };
  const scripted = new ScriptedTask({
    ...(reviewLabs[0] as Lab),
    solution: '',
    prepare: ['kubectl create deployment web --image=nginx:1.29 --replicas=0'],
    checks: [{ id: 'stopped', kind: 'object', title: 'It is stopped', weight: 100, ...target }],
  });
  const { diagnosis } = scripted.diagnoseScript('kubectl scale deployment web --replicas=1');
  expect(formatDiagnosis(diagnosis)).toMatchSnapshot();
});

it('quotes the title of a broken check that has no item', () => {
  const conditions = [{ that: 'object.metadata.generation == 1', expect: 'the first generation' }];
  const target = { resource: 'deployments.apps', namespace: 'default', name: 'web', conditions };
  const scripted = new ScriptedTask({
    ...(reviewLabs[0] as Lab),
    hidesFault: true,
    solution: 'kubectl create configmap web',
    prepare: ['kubectl create deployment web --image=nginx:1.29 --replicas=0'],
    checks: [{ id: 'same', kind: 'object', title: 'It is unchanged', weight: 100, ...target }],
  });
  const { diagnosis } = scripted.diagnoseScript('kubectl scale deployment web --replicas=1');
  expect(formatDiagnosis(diagnosis)).toMatchSnapshot();
});

function diagnoseOverlay({ tag = '"1.29"', target = 'press', container = 'press', limit = '96Mi' }): string {
  const values = { space: 'prod-line', prefix: 'p-', replicas: 3, tag: '1.29', limit: '96Mi' };
  const template = readLab('ca-kustomize-overlay') as Lab;
  const script = `mkdir overlays/prod
cat > overlays/prod/kustomization.yaml <<'EOF'
namespace: prod-line
namePrefix: p-
resources: [../../base]
labels: [{pairs: {tier: prod}, includeTemplates: true}]
replicas: [{name: press, count: 3}]
images:
- name: nginx
  newTag: ${tag}
patches:
- path: memory.yaml
EOF
cat > overlays/prod/memory.yaml <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${target}}
spec:
  template:
    spec:
      containers:
      - name: ${container}
        resources: {limits: {memory: ${limit}}}
EOF
kubectl apply -k overlays/prod`;
  return formatDiagnosis(new ScriptedTask(withValues(template, values)).diagnoseScript(script).diagnosis);
}

it('blames the patch file of an overlay for the name of its container', { tags: ['nightly'] }, () => {
  expectMasked(diagnoseOverlay({ container: 'nginx' })).toMatchSnapshot();
});

it.each([{ tag: '1.29' }, { limit: '69Mi' }, { target: 'p-press' }])(
  'blames no correct line of an overlay with %o',
  { tags: ['nightly'] },
  (mistake) => {
    expectMasked(diagnoseOverlay(mistake)).toMatchSnapshot();
  },
);

it('has a case for every sentence', () => {
  const snapshots = ['sentences.proof', 'routes.proof', 'ownChanges.proof'].map((name) =>
    readFile(`__snapshots__/${name}.ts.snap`),
  );
  const produced = new Set(
    snapshots
      .join('\n')
      .match(/(?<=^ {2}Keys: ).*/gm)
      ?.flatMap((line) => line.split(/[ "]/)),
  );
  const keys = Object.keys(parseMessageCatalog(readFile('../../../locales/en/diagnosis.yaml')));
  // The tests of the screens cover labels, the frames of hints, and the notes of a check.
  const sentences = keys
    .filter((key) => !/^(label|hint|check)\./.test(key))
    .map((key) => key.replace(/\.(one|other)$/, ''));
  expect(sentences.filter((key) => !produced.has(key))).toEqual([]);
});
