// The saved diagnosis of every `wrong` script. The proofs compare them, and write them for `npm run update`.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { maskIncidental } from '../masks.ts';
import { describeWrongScripts } from '../practice/diagnosis/scripts.ts';
import { proveHintsOfScript } from '../practice/session/hints/teaching.ts';
import type { Task } from './catalog.ts';

/** Two for each domain, with repairs of objects, files on hosts, Helm releases and answer files, and then the cases of fixes. */
export const tasksDiagnosedInCi: readonly string[] = [
  'ca-helm-upgrade-rollback',
  'gen-rbac/bind',
  'sn-ingress-tls',
  'gen-network-policy/restrict-ingress',
  'st-reclaim-before-delete',
  'gen-storage/repair',
  'ts-kubelet-wrong-endpoint',
  'ts-error-lines-to-file',
  'wl-rollout-strategy',
  'gen-workloads/create-deployment',
  // A valid word of a rule is not respelled.
  'ca-rbac-sa-deployer',
  // Saved output is produced again, and a typed list comes with the command that prints its names.
  'ts-pod-restart-events',
  'gen-packaging/discovery',
  // Only a command that needs `-n` is blamed for lacking it.
  'ca-helm-template-no-crds',
  // A release is corrected with `helm upgrade`, and finished commands are left out.
  'gen-packaging/install',
  // A deleted database cannot be typed again.
  'gen-cluster/etcd-restore',
];

export const diagnosisPathOf = (id: string): string => join(import.meta.dirname, 'diagnoses', `${id}.txt`);

export async function expectSavedDiagnosis({ id, kind, load }: Task): Promise<void> {
  const advice = `run \`npm run update -- ${id}\`, and review the diff`;
  // Vitest writes a missing snapshot and passes.
  expect(existsSync(diagnosisPathOf(id)), advice).toBe(true);

  // A goal is diagnosed at its lowest level, because the other proofs have level 2.
  const diagnoses = describeWrongScripts(load(kind === 'goal' ? 1 : 0), proveHintsOfScript);
  await expect(`${maskIncidental(diagnoses)}\n`).toMatchFileSnapshot(diagnosisPathOf(id), advice);
}
