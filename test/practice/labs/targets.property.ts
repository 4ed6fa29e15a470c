// Every protective check of a built-in lab has a target.
import { expect } from 'vitest';
import { readLabs } from '#app/content/labs.ts';
import { inspectLabTargets } from '#app/proofs/targets.ts';
import type { Property } from '../../explore/property.ts';
import { getTask } from '../../tasks/catalog.ts';
import { initialClusterState } from './learner.ts';

export const protectedTargets: Property = {
  name: 'protected-targets',
  seconds: 5,
  listSubjects: () =>
    readLabs().flatMap(({ id, checks }) => (checks.some(({ kind }) => kind === 'unchanged') ? id : [])),
  examples: [['ca-rbac-revoke-secrets', 0]],
  run: (id, seed) => expect(inspectLabTargets(getTask(id).load(seed), initialClusterState)).toEqual([]),
};
