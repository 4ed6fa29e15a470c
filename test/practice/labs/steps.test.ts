// Labs with steps, files on hosts and script checks, as their authors write, validate and test them.
import { describe, expect, it } from 'vitest';
import { proveLab } from '#app/proofs/lab.ts';
import { LabError, loadLab } from '#practice/labs/index.ts';
import { Session } from '#practice/session/index.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { initialClusterState } from './learner.ts';
import { play, writeDirectory } from './scenarios/fixture.ts';

const document = `title: Plant an orchard
profile: playground1
login: controlplane
hostFiles:
  - {file: plan.txt, host: controlplane, path: /opt/orchard/plan.txt, mode: "0600"}
intro: {text: Welcome., background: setup.sh}
steps:
  - text: Copy the plan to the home directory.
    hints: [Use cp.]
    checks:
      - {kind: script, file: copied.sh}
    solution: cp /opt/orchard/plan.txt .
    wrong: {empty: touch plan.txt}
  - text: Delete the ConfigMap weeds, and keep the namespace.
    prepare: [kubectl create configmap weeds -n orchard]
    checks:
      - {kind: absent, goal: true, resource: configmaps, namespace: orchard, name: weeds, expect: no weeds}
      - {kind: unchanged, resource: namespaces, name: orchard}
    solution: kubectl delete configmap weeds -n orchard
`;

const files = {
  'lab.yaml': document,
  'files/plan.txt': 'apples\n',
  'files/setup.sh': 'kubectl create namespace orchard\n',
  'files/copied.sh': 'cmp /opt/orchard/plan.txt plan.txt\n',
};

const load = (changed = {}) => loadLab('storage/st-orchard', { ...files, ...changed });

function prove(changed = {}): string[] {
  const lines: string[] = [];
  for (const { name, points, passed, details } of proveLab(load(changed), initialClusterState))
    lines.push([passed ? 'PASS' : 'FAIL', name, points, ...details].join(' '));
  return lines;
}

describe('a lab with steps', () => {
  it('is validated with positions', () => {
    const text = document.replace('setup.sh', 'gone.sh').replace('login: controlplane', 'login: node01');
    expect(() => load({ 'lab.yaml': text })).toThrow(
      new LabError([
        'storage/st-orchard/lab.yaml:3:8: must be one of base, controlplane',
        'storage/st-orchard/lab.yaml:6:37: files/gone.sh does not exist',
      ]),
    );
    expect(() => load({ 'lab.yaml': `${document}task: Begin.\n` })).toThrow(/:20:1: .*unknown field task/);
  });

  it('is tested step by step', () => {
    expect(prove()).toEqual([
      'PASS step 1, untouched 0',
      'PASS step 1, solution 100',
      'PASS step 1, wrong/empty 0',
      'PASS step 1, findings ',
      'PASS step 1, after two hours, with test Pods, with test objects 100',
      'PASS step 1, coverage ',
      'PASS step 2, untouched 0',
      'PASS step 2, solution 100',
      'PASS step 2, after two hours, with test Pods, with test objects 100',
      'PASS step 2, coverage ',
    ]);
  });

  it('fails its test if a setup script fails or a solution is missing', () => {
    const changed = { 'files/setup.sh': '\nexit 2', 'lab.yaml': document.replace(/ +solution: cp.*\n/, '') };
    expect(prove(changed)).toEqual([
      'FAIL intro, setup.sh, line 2  the script failed with status 2',
      'FAIL step 1  A step that has checks needs a solution to be tested.',
    ]);
  });

  it('can be played from its directory', async () => {
    const { type, check, session } = play(writeDirectory(files));
    expect(session.hint().text).toMatch(/^\*\*Hint\*\*\s+Use cp\.$/);
    await type(session.solution().script);
    expect(check()).toMatch(/^Step 1 of 2 passed\.\n/);
    expect(check()).toContain('Expected: no weeds');
  });

  it('counts toward progress if it is bundled, with equal points for each step', () => {
    const store = createMemorySessionStore([load({ 'files/copied.sh': 'true' })], initialClusterState, () => 0);
    const session = new Session(store);
    session.start('st-orchard');
    session.leaveIntro();
    session.hint();
    session.check();
    session.check();
    expect(store.readProgress().attempts).toMatchObject([{ lab: 'st-orchard', points: 50, hints: 1 }]);
    expect(session.opened().solved).toBe(false);
  });
});
