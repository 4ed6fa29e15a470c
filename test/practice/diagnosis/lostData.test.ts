// Tests when a hint without a typed repair offers an earlier state. attempts.proof.ts follows such hints.
import { expect, it } from 'vitest';
import { copyClusterState } from '#cluster/copy.ts';
import { listStateDifferences } from '#practice/diagnosis/compare/index.ts';
import { needsLostData } from '#practice/diagnosis/damage.ts';
import type { DiagnosedTask } from '#practice/diagnosis/types.ts';
import { reviewLabs } from '../../app/store/attempts/reviewLab.ts';
import { initialClusterState } from '../labs/learner.ts';

const path = '/etc/kubernetes/pki/apiserver.crt';

it.each([
  ['deleted', false, true],
  ['deleted', true, false],
  ['replaced', false, true],
  // The old certificate would not match the new key, so no hint moves the backup into place.
  ['replaced', true, true],
])('a %s certificate (backup: %s) is lost: %s', (change, hasBackup, isLost) => {
  const start = initialClusterState('solo');
  const task = { lab: reviewLabs[0], start } as DiagnosedTask;
  const state = copyClusterState(start);
  const { files } = state.hosts[0]!;

  if (hasBackup) files['/root/apiserver.crt'] = files[path]!;
  if (change === 'deleted') delete files[path];
  else files[path] = files['/etc/kubernetes/pki/ca.crt']!;

  const edits = listStateDifferences(task, state, start).filter(({ subject }) => subject === path);
  expect(edits.map((edit) => needsLostData(task, state, edit))).toEqual([isLost]);
});
