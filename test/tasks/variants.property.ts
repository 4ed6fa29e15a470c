// Every variant of a task passes its proofs. Every commit runs those of labs and drills, but only one of a goal or a fault.

import type { Property } from '../explore/property.ts';
import { getTask, listTaskIds } from './catalog.ts';
import { proveVariant } from './index.ts';

export const variants: Property = {
  name: 'variants',
  seconds: 2,
  listSubjects: () => listTaskIds('lab', 'goal', 'fault', 'drill', 'tutorial'),
  examples: [['gen-rbac/audit', 1]],
  listSeeds: (id) => getTask(id).listSeeds(),
  hasEndlessSeeds: (id) => ['goal', 'fault'].includes(getTask(id).kind),
  run: (id, seed) => proveVariant(getTask(id), seed),
};
