// Tests which Kubernetes release a lab, an exam or a saved attempt runs on.
import { afterEach, describe, expect, it, vi } from 'vitest';
import {
  loadDrillGroups,
  loadIncidentCatalog,
  loadLabs,
  loadPages,
  loadTutorials,
  readDrills,
  readExams,
  readIncidentCatalog,
  readLab,
  readPages,
} from '#app/content/labs.ts';
import { selectedReleaseOf } from '#cluster/state.ts';
import { type ExamPlan, type Lab, LabError, loadLab } from '#practice/labs/index.ts';
import { Session } from '#practice/session/index.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { currentRelease, releases } from '#releases/index.ts';
import { initialClusterState } from './learner.ts';

afterEach(() => vi.unstubAllEnvs());

const load = (more: string, task = 'Upgrade from __K8S_PREVIOUS_VERSION__ to __PATCH__.'): Lab =>
  loadLab('labs/storage/demo', {
    'lab.yaml': `id: demo
title: A lab
domain: storage
competency: Any
difficulty: 1
minutes: 3
profile: plain
task: ${task}
hints: [Think.]
explanation: Done.
checks:
  - {id: answer, kind: file, title: The answer, weight: 100, path: answer.txt, as: word, conditions: [{that: value == "x", expect: x}]}
${more}`,
    'solution.sh': 'true\n',
    'wrong/a.sh': '',
    'wrong/b.sh': '',
  });

const patches = 'values: {patch: [__K8S_LATEST__, __K8S_LATEST__]}';

function createSession(lab: Lab, exams: ExamPlan[] = []) {
  const store = createMemorySessionStore([lab], initialClusterState, () => 0, { exams });
  const version = (): string => store.withCluster(({ state }) => selectedReleaseOf(state).name);
  return { store, session: new Session(store), version };
}

describe('built-in content', () => {
  const { applications, faults } = loadIncidentCatalog();
  const content = [...loadLabs(), ...loadDrillGroups(), ...readExams(), ...loadTutorials(), ...applications];

  it('declares kubernetes: current', () => {
    expect(content.filter(({ kubernetes }) => kubernetes !== 'current').map(({ id }) => id)).toEqual([]);
  });

  it('takes Kubernetes and etcd versions from the release', () => {
    const versions = releases.flatMap(({ name, images }) => [`v${name}`, `=${name}.`, `'${name}.`, images.etcd]);
    const hasVersion = (item: object): boolean => versions.some((version) => JSON.stringify(item).includes(version));
    expect([...content, ...faults, ...loadPages()].filter(hasVersion).map(({ id }) => id)).toEqual([]);
  });

  it('follows CKA_LAB_KUBERNETES', () => {
    const read = () => [
      readLab('ca-upgrade-worker')?.kubernetes,
      readDrills()[0]?.kubernetes,
      readIncidentCatalog().applications[0]?.kubernetes,
      /upgrade apply v(\d+\.\d+)/.exec(readPages().find(({ id }) => id === 'kubeadm-upgrade')?.text ?? '')?.[1],
    ];
    vi.stubEnv('CKA_LAB_KUBERNETES', '');
    expect(read()).toEqual(Array(4).fill(currentRelease.name));
    vi.stubEnv('CKA_LAB_KUBERNETES', 'v1.36');
    expect(read()).toEqual(Array(4).fill('1.36'));
  });
});

describe('the kubernetes key', () => {
  it.each([
    ['kubernetes: 1.36', '1.36', 'Upgrade from 1.35.6 to 1.36.3.'],
    ['kubernetes: "1.37"', '1.37', 'Upgrade from 1.36.2 to 1.37.3.'],
  ])('%s selects the cluster and the placeholders', (key, name, task) => {
    const { session, version } = createSession(load(`${key}\n${patches}`));
    expect([session.start('demo').lab.task, version()]).toEqual([task, name]);
  });

  it('defaults to 1.36', () => {
    const { session, version } = createSession(load('', 'Look around.'));
    session.start('demo');
    expect(version()).toBe('1.36');
  });

  it('of an exam applies to its labs', () => {
    const tasks = [{ n: 1, lab: 'demo', weight: 100, minutes: 3, domain: 'storage' as const }];
    const exam: ExamPlan = { id: 'pinned', title: 'Pinned', minutes: 3, pass: 66, kubernetes: 1.36, tasks };
    const { session, version } = createSession(load(`kubernetes: current\n${patches}`), [exam]);
    session.exam.start('pinned', {});
    session.exam.open(1);
    expect(version()).toBe('1.36');
  });

  it.each([
    [`kubernetes: 1.35\n${patches}`, '13:13: must be one of 1.36, 1.37, 1.38'],
    [`kubernetes: latest\n${patches}`, '13:13: must be one of current, 1.36, 1.37, 1.38'],
    ['values: {patch: [a, b]}', '8:20: __K8S_PREVIOUS_VERSION__ requires the kubernetes key'],
  ])('reports an error for %j', (more, error) => {
    expect(() => load(more)).toThrow(new LabError([`labs/storage/demo/lab.yaml:${error}`]));
  });
});

it('an attempt that was saved without a release stays on 1.36, also after a reset', () => {
  const { store, session, version } = createSession(load('kubernetes: current', 'Install __K8S_VERSION__.'));
  session.start('demo');
  expect(version()).toBe(currentRelease.name);
  store.changeProgress(({ opened }) => delete opened?.values);
  expect(session.current()?.lab.task).toBe('Install 1.36.2.');
  expect([session.reset().lab.task, version()]).toEqual(['Install 1.36.2.', '1.36']);
});

it.each(releases.slice(1))(
  'v$name has a patch release above that of a new cluster, for tasks that upgrade',
  ({ name, build, patches }) => {
    expect(patches[0]).toBeGreaterThan(Number(build.gitVersion.slice(`v${name}.`.length)));
  },
);
