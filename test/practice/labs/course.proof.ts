// Tests the tutorials as a course: guidance fades, every skill is taught, and nothing comes before it is taught.
import { describe, expect, it } from 'vitest';
import { readDrills, readIncidentCatalog, readLabs, readSkills, readTutorials } from '#app/content/labs.ts';
import { loadLanguages } from '#app/content/translations.ts';
import { widthOf } from '#app/ui/text/width.ts';
import { findFollowUp } from '#practice/families/followUp.ts';
import { commandsOf, Syllabus, searchPages } from '#practice/labs/index.ts';
import { tutorialPositionOf } from '#practice/progress/index.ts';
import { StudyModel } from '#practice/progress/study/index.ts';
import { buildTask } from '#practice/progress/study/sources.ts';
import { listSubjects, parseSubject } from '#practice/progress/study/subjects.ts';
import { findUnitTest } from '#practice/progress/study/unitTests.ts';
import { readBuiltInCatalog } from '../progress/study/catalog.ts';
import { Student } from '../progress/study/student.ts';

const catalog = readBuiltInCatalog();
const tutorials = readTutorials();
const languages = loadLanguages();

describe('the syllabus', () => {
  const [first] = tutorials;
  if (!first) throw new Error('there are no tutorials');
  const solution = `kubectl get pods -n a -o wide -l a=b
kubectl logs web | grep error
kubectl create deployment web --image=nginx
kubectl replace --force -f t/applied.yaml
kubectl drain node01
kubectl edit pod web
cat t/shown.yaml`;
  const files = {
    't/applied.yaml': 'kind: Pod\nspec:\n  hostNetwork: true\n',
    't/shown.yaml': 'spec:\n  containers:\n  - ports: [{containerPort: 80}]\n',
  };
  const step = { ...first.steps[0], text: 'A Pod has `--now`.', explanation: '', solution };
  const syllabus = new Syllabus([{ ...first, files, steps: [step] }]);
  const lab = { task: '', solution: '', files: {}, prepare: [] };

  it.each([
    ['k logs web -n b | grep WARN', []],
    ['k logs web | grep -i error | tail -n 3', ['grep -i', 'tail']],
    ["k get po -oname -l 'a!=b'", ['kubectl -o:name', 'selector !=']],
    ["ssh node01 'sudo journalctl -n 5'", ['journalctl', 'journalctl -n']],
    ['k delete po web --now', ['kubectl delete', 'kubectl delete --now']],
    ['k drain node02 --force', ['kubectl drain --force']],
    ['kubectl patch pod web --subresource=resize --patch-file=a.yaml', ['kubectl edit --subresource']],
    ['k get sts; vim a.yaml', ['StatefulSet', 'vim']],
    ['cat <<EOF\nkind: Job\nEOF\nkubectl wait job a', ['Job']],
    ['spec:\n  replicas: 2\n  minReadySeconds: 5\n  hostNetwork: true', ['spec.minReadySeconds', 'spec.hostNetwork']],
    ['metadata:\n  labels:\n    a: b\nspec:\n  containers:\n  - ports:\n    - name: http', ['ports.name']],
    [`kubectl patch pod web -p '{"spec":{"selector":{"a":"b"},"dnsPolicy":"None"}}'`, ['spec.dnsPolicy']],
    [`kubectl patch pod web -p '[{"op":"add","path":"/spec/containers/0/tty","value":true}]'`, ['containers.tty']],
  ])('finds what is untaught in %j', (script, gaps) => {
    expect(syllabus.findLabGaps({ ...lab, solution: script })).toEqual(gaps);
  });

  it('finds untaught terms in the task', () => {
    const task = 'Read the log of the init container. Do not change the Pods or their PodDisruptionBudget.';
    expect(syllabus.findLabGaps({ ...lab, task })).toEqual(['"init container"', '"PodDisruptionBudget"']);
  });

  it('accepts a field that the setup has in the same place', () => {
    const setup = { 'a.yaml': 'spec:\n  paused: true\n  containers:\n  - ports:\n    - name: web\n' };
    const patch = 'spec:\n  paused: false\n  ports:\n  - name: web';
    expect(syllabus.findLabGaps({ ...lab, files: setup, solution: patch })).toEqual(['spec.ports', 'ports.name']);
  });

  it('finds the fields of the file that a drill edits, whichever solution is used', () => {
    const edited = { 'a.yaml': 'spec:\n  containers:\n  - resources: {limits: {cpu: 1}}' };
    const drill = { ...lab, goal: '', solution: ['vim a.yaml'], also: [['cp b.yaml a.yaml']], edited };
    expect(syllabus.findDrillGaps(drill)).toEqual(['containers.resources', 'resources.limits']);
  });
});

describe.each(tutorials.map((tutorial) => [tutorial.id, tutorial] as const))('%s', (id, tutorial) => {
  const { steps, minutes } = tutorial;

  it('fades its guidance, and ends with a challenge that has several answers', () => {
    expect(steps.filter(({ hints, challenge }) => hints ?? challenge).length / steps.length).toBeGreaterThanOrEqual(
      0.4,
    );
    expect(steps.at(-1)).toMatchObject({ challenge: true, also: expect.any(Object), wrong: expect.any(Object) });
  });

  it('ends with a page on a site that the exam allows', () => {
    expect(steps.at(-1)?.explanation).toMatch(/".+" on (kubernetes\.io|helm\.sh|gateway-api\.sigs\.k8s\.io)\.$/);
  });

  it('takes 10 to 15 minutes, and has small diagrams', () => {
    expect(minutes).toSatisfy((count: number) => count >= 10 && count <= 15);
    expect(steps.length).toSatisfy((count: number) => count >= 8 && count <= 16);
    const diagrams = steps.map(({ diagram }) => commandsOf(diagram));
    expect(diagrams.filter((lines) => lines.length > 5 || lines.some((line) => widthOf(line) > 50))).toEqual([]);
  });

  it('asks for a prediction only with choices', () => {
    expect(steps.filter(({ text }) => /predict|do you expect/i.test(text ?? '')).map((step) => step.id)).toEqual([]);
  });

  it('names actions instead of keys', () => {
    const translated = languages.flatMap(([, messages]) =>
      Object.entries(messages).filter(([key]) => key.startsWith(`tutorialText.${id}.`)),
    );
    expect(JSON.stringify([steps, tutorial.expectations, translated]).match(/Ctrl-G.{0,9}|\bF\d\b/g)).toBeNull();
  });

  it('is followed by drills and an easy lab that need only what has been taught so far', () => {
    const syllabus = new Syllabus(tutorials.filter(({ order }) => order <= tutorial.order));
    const gaps = readDrills()
      .filter((drill) => tutorial.drills.includes(drill.id))
      .flatMap((drill) => syllabus.findDrillGaps(drill).map((gap) => `${drill.id}: ${gap}`));
    const lab = findFollowUp({ tutorials: readTutorials, labs: readLabs, incidents: readIncidentCatalog }, tutorial);
    expect([gaps, lab && syllabus.findLabGaps(lab), lab?.difficulty]).toEqual([[], [], 1]);
  });

  it('has a new task on one of its skills for each subject of its test, which needs only what has been taught so far', () => {
    const taught = tutorials.filter(({ order }) => order <= tutorial.order);
    const syllabus = new Syllabus(taught);
    const student = new Student({}, catalog);
    for (const one of taught) {
      student.complete({ kind: 'tutorial', id: one.id });
      student.attempt(student.session.tutorial.followUp(one)!.id);
    }
    student.sleep(3);

    const model = new StudyModel(student.store);
    for (const name of tutorial.test)
      for (const at of [1, 2, 3]) {
        const task = findUnitTest(model, { tutorial: { ...tutorial, test: [name] }, at }, syllabus);
        const test = task && buildTask(student.store, task.id);
        expect(task && listSubjects(task)).toEqual([parseSubject(name)]);
        expect([syllabus.findLabGaps(test!), test!.difficulty]).toEqual([[], test!.incident ? 1 : 2]);
        expect(model.history.isRecent(task!, model.now)).toBe(false);
        expect(test!.skills?.filter((skill) => tutorial.skills.includes(skill))).not.toEqual([]);
      }
  });

  it('has a lab on one of its skills', () => {
    const lab = findFollowUp({ tutorials: readTutorials, labs: readLabs, incidents: readIncidentCatalog }, tutorial);
    expect(lab?.skills?.filter((skill) => tutorial.skills.includes(skill))).not.toEqual([]);
  });

  it('names the file that a goal asks to edit', () => {
    const unnamed = steps.filter(({ hints, challenge, text = '', solution = '' }) => {
      const file = /^vim (\S+)$/m.exec(solution)?.[1];
      return hints && !challenge && file && !text.includes(file);
    });
    expect(unnamed.map((step) => step.id)).toEqual([]);
  });

  it('asks for an editor only after the tutorial on it', () => {
    const editorOrder = tutorials.find((one) => one.id === 'editor')?.order ?? Number.POSITIVE_INFINITY;
    expect(tutorial.order >= editorOrder || steps.every(({ edit }) => !edit)).toBe(true);
  });
});

it.each([
  ['storage', 'PersistentVolume'],
  ['storage-classes', 'StorageClass'],
  ['network-policies', 'NetworkPolicy'],
  ['gateway', 'Gateway'],
])('names a search term in the challenge of %s that finds an example of a %s', (id, kind) => {
  const { text = '' } = tutorials.find((one) => one.id === id)!.steps.at(-1)!;
  const [, term = ''] = /search Docs or kubernetes\.io for `(.+)`\.$/.exec(text) ?? [];
  expect(searchPages(catalog.pages, term)[0]?.page.text).toContain(`\nkind: ${kind}\n`);
});

it('declares no subject in two tests', () => {
  const subjects = tutorials.flatMap(({ test }) => test);
  expect([...new Set(subjects)]).toEqual(subjects);
});

it('gives each tutorial a position of its own', () => {
  expect(new Set(tutorials.map(({ order }) => order)).size).toBe(tutorials.length);
});

it.each([
  ['deployments', 'probe'],
  ['scheduling', 'challenge'],
  ['gateway', 'challenge'],
])('resumes %s at the saved step %s, although a step was inserted before it', (walk, step) => {
  const resumed = tutorials
    .filter(({ id }) => id === walk)
    .map((tutorial) => tutorial.steps[tutorialPositionOf({ walk: { walk, step } }, tutorial).page - 1]?.id);
  expect(resumed).toEqual([step]);
});

it('teaches every skill', () => {
  const taught = tutorials.flatMap(({ skills }) => skills);
  expect(readSkills().flatMap(({ id }) => (taught.includes(id) ? [] : [id]))).toEqual([]);
});
