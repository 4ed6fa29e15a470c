// Tests what a user's own lab may leave out, and how the targets of its checks are resolved.
import { expect, it } from 'vitest';
import { findConventionWarnings } from '#app/cli/text/labConventions.ts';
import { inspectLabTargets } from '#app/proofs/targets.ts';
import { formatLabViolation, loadLab, loadOwnLab } from '#practice/labs/index.ts';
import { initialClusterState } from './learner.ts';

const conditions = 'conditions: [{that: "true", expect: it}]';

const createFiles = (checks: readonly string[], more = '') => ({
  'lab.yaml': `task: Fix the oven.\nnamespace: kiln\nchecks:\n${checks.map((check) => `  - {${check}}\n`).join('')}${more}`,
  'files/crd.yaml':
    'kind: CustomResourceDefinition\nspec: {group: mill.example, scope: Cluster, names: {kind: Stone, plural: stones, shortNames: [st]}}',
});

const loadCheck = (check: string): unknown => loadOwnLab('home/wl-own', createFiles([check])).lab.checks[0];

it('needs only a task and a check, and warns about the rest', () => {
  const files = createFiles(
    [`kind: object, resource: ns, name: kiln, ${conditions}`],
    'difficulty: easy\nid: st-other',
  );
  const { lab, warnings } = loadOwnLab('home/own', files);
  expect(lab).toMatchObject({ title: 'st-other', domain: 'storage', difficulty: 1, checks: [{ weight: 100 }] });
  expect(warnings).toEqual([
    'home/own/lab.yaml:1:1: warning: the lab has no title, hints and explanation',
    'home/own/lab.yaml:6:5: warning: must match the directory name "own"',
    'home/own: warning: solution.sh is missing',
    'home/own: warning: wrong/ must contain at least two wrong answers',
  ]);
  expect(findConventionWarnings(lab).filter((text) => text.includes('hidesFault'))).toHaveLength(1);
  expect(findConventionWarnings({ ...lab, hidesFault: false }).join()).not.toContain('hidesFault');
  expect(() => loadLab('home/own', files)).toThrow('home/own/lab.yaml:1:1: title is missing');
});

it.each([
  ['deploy', 'deployments.apps', 'kiln'],
  ['Deployment', 'deployments.apps', 'kiln'],
  ['deployments.v1.apps', 'deployments.apps', 'kiln'],
  ['ing.networking', 'ingresses.networking.k8s.io', 'kiln'],
  ['events', 'events', 'kiln'],
  ['httproute', 'httproutes.gateway.networking.k8s.io', 'kiln'],
  ['pv', 'persistentvolumes', undefined],
  ['st', 'stones.mill.example', undefined],
])('resolves %s', (typed, resource, namespace) => {
  const check = loadCheck(`kind: object, resource: ${typed}, name: oven, ${conditions}`) as Record<string, unknown>;
  expect([check.resource, check.namespace]).toEqual([resource, namespace]);
});

it.each([
  `kind: object, resource: po, ${conditions}`,
  `kind: object, resource: po, name: oven, when: ever, ${conditions}`,
  'kind: absent, resource: po, name: oven, expect: none',
  'kind: unchanged, objects: [{resource: po, name: oven}]',
])('{%s} still covers all namespaces', (check) => {
  expect(JSON.stringify(loadCheck(check))).toMatch(/^(?!.*namespace).*"resource":"pods"/);
});

it('reports the targets that match nothing after the setup', () => {
  const files = createFiles(
    [
      'kind: unchanged, resource: cm, name: budget, objects: [{resource: cm, namespace: kiln}]',
      'kind: unchanged, resource: cm, name: budgte',
      'kind: unchanged, objects: [{resource: quota}, {resource: quota, forbidNew: true}], paths: [notes.txt]',
      `kind: object, resource: deploymnts, ${conditions}`,
    ],
    'prepare: [kubectl create ns kiln, kubectl create cm budget -n kiln]',
  );
  const problems = inspectLabTargets(loadOwnLab('home/own', files).lab, initialClusterState);
  expect(
    problems.map((problem) => [formatLabViolation(problem, 'own', files), problem.isError]),
  ).toMatchInlineSnapshot(`
    [
      [
        "own/lab.yaml:5:43: ConfigMap budgte in namespace kiln does not exist after the setup, so this check does not protect it",
        undefined,
      ],
      [
        "own/lab.yaml:6:97: the file notes.txt does not exist after the setup, so this check does not protect it",
        undefined,
      ],
      [
        "own/lab.yaml:6:33: the selection is empty after the setup, so it protects nothing. Correct it, or add "forbidNew: true".",
        undefined,
      ],
      [
        "own/lab.yaml:7:30: the cluster has no resource type "deploymnts". Did you mean deployments?",
        true,
      ],
    ]
  `);
});
