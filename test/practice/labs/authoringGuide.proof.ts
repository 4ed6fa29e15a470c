// Checks the lab authoring guide: its example matches the output of `cka-lab lab new` and passes verification without
// bash.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { findConventionWarnings } from '#app/cli/text/labConventions.ts';
import { proveLab } from '#app/proofs/lab.ts';
import type { LabProofResult } from '#app/proofs/scriptProof.ts';
import { inspectLabTargets } from '#app/proofs/targets.ts';
import { checkKinds } from '#practice/labs/checks/index.ts';
import {
  createLabTemplate,
  formatSetupError,
  type LabFiles,
  loadLab,
  loadOwnLab,
  PreparationError,
} from '#practice/labs/index.ts';
import { toSingleFileLab } from '#practice/labs/labFiles.ts';
import { initialClusterState } from './learner.ts';

const guide = readFileSync(join(import.meta.dirname, '..', '..', '..', 'docs', 'writing-labs.md'), 'utf8');
const folder = createLabTemplate('wl-press-hands', 'workloads-scheduling');
const excerpts: LabFiles = Object.fromEntries(
  [...guide.matchAll(/^`([^`\n]+)`\n\n```\w+\n(.*?)^```$/gms)].map(([, path, text]) => [
    path as string,
    text as string,
  ]),
);

it('the example matches a newly generated lab', () => {
  const parts = Object.entries(excerpts).filter(([path]) => path !== 'wl-oven.yaml');
  expect(parts.map(([path]) => path)).toEqual(['wrong/pod-address.yaml']);
  for (const [path, text] of parts) expect(folder[path]).toContain(text);
});

it('the first lab of the guide is whole, and passes without a warning', () => {
  const { lab, warnings } = loadOwnLab('wl-oven.yaml', toSingleFileLab(excerpts['wl-oven.yaml'] ?? ''));
  expect([...warnings, ...findConventionWarnings(lab), ...inspectLabTargets(lab, initialClusterState)]).toEqual([]);
  expect(
    [...proveLab(lab, initialClusterState)].filter(({ passed, warnings = [] }) => !passed || warnings.length > 0),
  ).toEqual([]);
});

it('the example passes verification', { tags: ['nightly'] }, () => {
  const lines: string[] = [];
  for (const { name, points, passed } of proveLab(
    loadLab('workloads-scheduling/wl-press-hands', folder),
    initialClusterState,
  ))
    lines.push(`${passed ? 'ok' : 'no'} ${name} ${points}`);
  expect(lines).toEqual(
    [1, 2].flatMap((n) => [
      `ok untouched, values ${n} 0`,
      `ok solution.sh, values ${n} 100`,
      `ok also/patch.sh, values ${n} 100`,
      `ok wrong/recreated.sh, values ${n} 60`,
      `ok wrong/pod-address.sh, values ${n} 70`,
      ...(n === 1
        ? [
            'ok findings, values 1 undefined',
            'ok verification, values 1 undefined',
            'ok after two hours, with test Pods, with test objects, values 1 100',
            'ok coverage, values 1 undefined',
          ]
        : []),
      `ok the walkthrough, typed at once, values ${n} 100`,
      `ok the walkthrough, typed slowly, values ${n} 100`,
    ]),
  );
});

/** Verifies the example with a different solution, stopping after the result for solution.sh. */
function proveWithSolution(solution: string): LabProofResult[] {
  const proofs: LabProofResult[] = [];
  // A difference file applies only to the original solution.
  const { 'wrong/pod-address.yaml': _, ...others } = folder;
  const files = { ...others, 'wrong/nothing.sh': '# You changed nothing.\ntrue\n' };
  for (const proof of proveLab(
    loadLab('workloads-scheduling/wl-press-hands', { ...files, 'solution.sh': solution }),
    initialClusterState,
  )) {
    proofs.push(proof);
    if (proof.name.startsWith('solution.sh')) break;
  }
  return proofs;
}

it('an incorrect lab fails verification with a reason', () => {
  const [untouched, solution] = proveWithSolution(
    'kubectl scale deployment pres -n orchard --replicas=2 # __COUNT__\n',
  );
  expect(untouched?.passed).toBe(true);
  expect(solution).toMatchObject({ passed: false, points: 0, expected: '100 points' });
  expect(solution?.details).toContain(
    'The replicas are available: Expected: 4 available replicas. Found: 1 updated, 1 available, 1 total',
  );
  expect(solution?.details).toContain('Error from server (NotFound): deployments.apps "pres" not found');
});

it('a script that waits forever fails verification', () => {
  const [, solution] = proveWithSolution('kubectl get pods --watch # __COUNT__\n');
  expect(solution).toMatchObject({ passed: false, details: expect.arrayContaining(['would wait indefinitely']) });
});

it('timeout ends a busy loop in a solution', () => {
  const loop = "timeout 5 bash -c 'while true; do :; done' || echo $? >&2";
  const [, solution] = proveWithSolution(`${loop}\n${folder['solution.sh']}`);
  expect(solution).toMatchObject({ passed: true, points: 100, warnings: ['printed on standard error: 124'] });
});

it('reports a failed setup step with its position', () => {
  const spoiled = {
    ...folder,
    'lab.yaml': (folder['lab.yaml'] as string).replace('  - kubectl apply -f', '  - settle\n  - kubectl aply -f'),
  };
  const proofs = proveLab(loadLab('workloads-scheduling/wl-press-hands', spoiled), initialClusterState);
  let message = '';
  try {
    proofs.next();
  } catch (error) {
    if (error instanceof PreparationError) message = formatSetupError(error, 'labs/mine', spoiled);
  }
  expect(message.split('\n')[0]).toBe(
    'labs/mine/lab.yaml:36:5: "kubectl aply -f orchard.yaml" failed: error: unknown command "aply" for "kubectl"',
  );
});

it('the guide lists every kind of check', () => {
  const table = guide.slice(guide.indexOf('| Kind | Grades |')).split('\n\n')[0] as string;
  const listed = [...table.matchAll(/^\| `(\w+)` \| /gm)].map(([, kind]) => kind);
  expect(listed.sort()).toEqual(checkKinds.map(({ kind }) => kind).sort());
});
