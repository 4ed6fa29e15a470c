// Checks the lab authoring guide: its example matches the output of `cka-lab lab new` and passes verification without
// bash.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { checkKinds } from '#practice/labs/checks/index.ts';
import {
  type LabFiles,
  loadLab,
  createLabTemplate,
  type PreparationError,
  formatSetupError,
} from '#practice/labs/index.ts';
import { proveLab } from '#app/proofs/lab.ts';
import type { LabProofResult } from '#app/proofs/scriptProof.ts';
import { bornOnce } from './learner.ts';

const guide = readFileSync(join(import.meta.dirname, '..', '..', '..', 'docs', 'writing-labs.md'), 'utf8');
const folder: LabFiles = Object.fromEntries(
  [...guide.matchAll(/^`([^`\n]+)`\n\n```\w+\n(.*?)^```$/gms)].map(([, path, text]) => [
    path as string,
    text as string,
  ]),
);

it('the example matches a newly generated lab', () => {
  expect(folder).toEqual(createLabTemplate('wl-press-hands', 'workloads-scheduling'));
});

it('the example passes verification', { tags: 'long' }, async () => {
  const lines: string[] = [];
  for await (const { name, points, good } of proveLab(loadLab('workloads-scheduling/wl-press-hands', folder), bornOnce))
    lines.push(`${good ? 'ok' : 'no'} ${name} ${points}`);
  expect(lines).toEqual(
    [1, 2].flatMap((n) => [
      `ok untouched, values ${n} 0`,
      `ok solution.sh, values ${n} 100`,
      `ok also/patch.sh, values ${n} 100`,
      `ok wrong/recreated.sh, values ${n} 90`,
      `ok wrong/pod-address.sh, values ${n} 70`,
    ]),
  );
});

/** Verifies the example with a different solution, stopping after the result for solution.sh. */
async function proveWithSolution(solution: string): Promise<LabProofResult[]> {
  const proofs: LabProofResult[] = [];
  for await (const proof of proveLab(
    loadLab('workloads-scheduling/wl-press-hands', { ...folder, 'solution.sh': solution }),
    bornOnce,
  )) {
    proofs.push(proof);
    if (proof.name.startsWith('solution.sh')) break;
  }
  return proofs;
}

it('an incorrect lab fails verification with a reason', async () => {
  const [untouched, solution] = await proveWithSolution(
    'kubectl scale deployment pres -n orchard --replicas=2 # __COUNT__\n',
  );
  expect(untouched?.good).toBe(true);
  expect(solution).toMatchObject({ good: false, points: 0, wanted: '100 points' });
  expect(solution?.why).toContain('The replicas are available: Expected: 4 available replicas. Found: 1');
  expect(solution?.why).toContain('Error from server (NotFound): deployments.apps "pres" not found');
});

it('a script that waits forever fails verification', async () => {
  const [, solution] = await proveWithSolution('kubectl get pods --watch # __COUNT__\n');
  expect(solution).toMatchObject({ good: false, why: expect.arrayContaining(['would wait indefinitely']) });
});

it('reports a failed setup step with its position', async () => {
  const spoiled = {
    ...folder,
    'lab.yaml': (folder['lab.yaml'] as string).replace('  - kubectl apply -f', '  - rest\n  - kubectl aply -f'),
  };
  const proofs = proveLab(loadLab('workloads-scheduling/wl-press-hands', spoiled), bornOnce);
  const error = await proofs.next().catch((failure: unknown) => failure);
  expect(formatSetupError(error as PreparationError, 'labs/mine', spoiled).split('\n')[0]).toBe(
    'labs/mine/lab.yaml:31:5: "kubectl aply -f orchard.yaml" failed: error: unknown command "aply" for "kubectl"',
  );
});

it('the guide lists every kind of check', () => {
  const table = guide.slice(guide.indexOf('| Kind | Grades |')).split('\n\n')[0] as string;
  const listed = [...table.matchAll(/^\| `(\w+)` \| /gm)].map(([, kind]) => kind);
  expect(listed.sort()).toEqual(checkKinds.map(({ kind }) => kind).sort());
});
