// Every variant of a task passes the proofs that every commit runs on one.

import type { Property } from '../explore/property.ts';
import { getTask, listTaskIds } from './catalog.ts';
import { proveVariant } from './index.ts';

export const variants: Property = {
  name: 'variants',
  seconds: 2,
  listSubjects: () => listTaskIds('lab', 'goal', 'fault', 'drill', 'tutorial'),
  examples: [
    ['st-rebind-released', 1],
    ['dr-run-pod', 1],
  ],
  listSeeds: (id) => getTask(id).listSeeds(),
  hasEndlessSeeds: (id) => ['goal', 'fault'].includes(getTask(id).kind),
  run: (id, seed) => proveVariant(getTask(id), seed),
};
