// Tests a user's lab session: findings, hints, timing and saved scores.
import { beforeEach, describe, expect, it } from 'vitest';
import { splitCommandLine } from '#lib/formats/shellWords.ts';
import type { Lab } from '#practice/labs/index.ts';
import { createLabWorld } from '#practice/runner/world.ts';
import { Session, SessionError } from '#practice/session/index.ts';
import { createMemorySessionStore, type MemorySessionStore } from '#practice/session/memoryStore.ts';
import { initialClusterState } from '../../labs/learner.ts';

const lab: Lab = {
  id: 'demo',
  title: 'A lab',
  domain: 'workloads-scheduling',
  competency: 'x',
  difficulty: 1,
  minutes: 3,
  profile: 'standard',
  task: 'Create `web-front` in `shop`.',
  hints: ['First.', 'Second.'],
  prepare: ['kubectl create namespace shop', 'kubectl create configmap prices -n shop --from-literal=apple=3'],
  given: ['list.txt'],
  explanation: 'So.',
  files: { 'list.txt': 'apple\n' },
  solution: 'kubectl create deployment web-front -n shop --image=nginx:1.29 --replicas=2\n',
  wrong: {},
  also: {},
  checks: [
    {
      id: 'web',
      kind: 'object',
      title: 'web-front wants two replicas',
      weight: 40,
      resource: 'deployments.apps',
      namespace: 'shop',
      name: 'web-front',
      conditions: [{ that: 'object.spec.replicas == 2', expect: '2 replicas' }],
    },
    {
      id: 'runs',
      kind: 'converge',
      title: 'web-front runs',
      weight: 20,
      resource: 'deployments.apps',
      namespace: 'shop',
      name: 'web-front',
      conditions: [
        { that: 'object.status.availableReplicas == object.spec.replicas', expect: 'all replicas available' },
      ],
    },
    {
      id: 'prices',
      kind: 'unchanged',
      title: 'The prices are kept',
      weight: 20,
      resource: 'configmaps',
      namespace: 'shop',
      name: 'prices',
    },
    {
      id: 'alone',
      kind: 'absent',
      title: 'No pods beside',
      weight: 10,
      resource: 'pods',
      namespace: 'default',
      expect: 'no pods in default',
    },
    { id: 'list', kind: 'unchanged', title: 'The list is kept', weight: 10, path: 'list.txt' },
  ] as readonly object[] as Lab['checks'],
};

let now = 0;
let store: MemorySessionStore;
let session: Session;

beforeEach(() => {
  now = 1_000_000;
  store = createMemorySessionStore([lab], initialClusterState, () => now);
  session = new Session(store);
  session.start('demo');
});

function type(line: string): void {
  const { status, stderr } = store.withCluster((cluster) =>
    createLabWorld(cluster).kubectl(splitCommandLine(line).slice(1), {}),
  );
  expect({ line, status, stderr }).toMatchObject({ status: 0, stderr: '' });
}

/** Returns one line per check, with its points and findings. */
const lines = (): string[] =>
  session
    .check()
    .results.map(({ points, findings }) =>
      [points, ...findings.map(({ expected, found }) => `${expected} | ${found}`)].join(' '),
    );

/** Returns the mistakes recorded for the last attempt. */
const faults = (): readonly string[] | undefined => store.readProgress().attempts.at(-1)?.faults;

describe('findings', () => {
  it('protective checks earn no points when no work was done', () => {
    expect(lines()).toEqual([
      '0 Deployment web-front in namespace shop | it does not exist',
      '0 Deployment web-front in namespace shop | it does not exist',
      '0',
      '0',
      '0',
    ]);
  });

  it('detects a typo in a name', () => {
    type('kubectl create deployment web-frotn -n shop --image=nginx:1.29');
    expect(lines()[0]).toBe(
      '0 Deployment web-front in namespace shop | it does not exist, but there is one named web-frotn',
    );
    expect(faults()).toEqual(['name']);
  });

  it('detects the wrong namespace', () => {
    type('kubectl create deployment web-front --image=nginx:1.29');
    expect(lines()[0]).toBe('0 Deployment web-front in namespace shop | Deployment web-front is in namespace default');
    expect(faults()).toEqual(['namespace', 'check/absent']);
  });

  it('grades a partial solution, advancing time only on a copy', () => {
    type('kubectl create deployment web-front -n shop --image=nginx:1.29 --replicas=3');
    type('kubectl run extra --image=nginx:1.29');
    type('kubectl delete configmap prices -n shop');
    type('kubectl create configmap prices -n shop --from-literal=apple=3');
    store.files['list.txt'] = 'pear\n';
    const before = store.withCluster((cluster) => cluster.now);
    expect(lines()).toEqual([
      '0 2 replicas | 3',
      '20',
      '0 ConfigMap prices in namespace shop is unchanged | it was deleted and recreated',
      '0 no pods in default | Pod extra',
      '0 list.txt is unchanged | line 1 was "apple", now "pear"',
    ]);
    expect(faults()).toEqual(['check/object', 'anew', 'check/absent', 'changed']);
    expect(store.withCluster((cluster) => cluster.now)).toBe(before);
  });

  it('reports an unreachable control plane', () => {
    store.withCluster((cluster) => {
      for (const host of cluster.state.hosts) delete host.files['/etc/kubernetes/manifests/kube-apiserver.yaml'];
      cluster.relist();
      cluster.advance(cluster.now + 60_000);
    });
    expect(lines()[0]).toBe('0 a working API server | the API server is not reachable');
  });
});

it('times the attempt from task display to solution, saves points, and restarts on reset', () => {
  now += 5000;
  session.taskShown();
  now += 60_000;
  expect(session.opened().timeUsed).toBe(60_000);
  expect(session.hint()).toMatchObject({ text: 'First.', checks: [], number: 1, of: 2 });
  expect(session.hint()).toMatchObject({ text: 'Second.', checks: [], number: 2, of: 2 });
  expect(session.hint()).toMatchObject({ text: 'Second.', checks: [], number: 2, of: 2 });
  type('kubectl create deployment web-front -n shop --image=nginx:1.29 --replicas=2');
  expect(session.check().points).toBe(100);
  now += 60_000;
  expect(session.opened()).toMatchObject({ timeUsed: 60_000, solved: true, hintsLeft: 0 });
  session.reset();
  expect(session.opened()).toMatchObject({ timeUsed: 0, solved: false, hintsShown: [], hintsLeft: 2 });
  expect(session.check().points).toBe(0);
  expect(session.stop().id).toBe('demo');
  expect(session.labs()).toEqual([
    {
      lab,
      state: 'solved',
      // A solve with hints is not a best time.
      record: {
        best: 100,
        attempts: 2,
        checks: 2,
        hints: 2,
        solutionSeen: false,
        openedAt: 1_000_000,
        lastOpenedAt: 1_125_000,
      },
    },
  ]);
  expect(() => session.check()).toThrow(SessionError);
  expect(() => session.start('nope')).toThrow('Unknown lab "nope". Run `cka-lab labs` to list the labs.');
  expect(() => session.start('a\x1b[31mb')).toThrow(/^Unknown lab "a[ -~\u2400-\ufffd]*b"/);
});
