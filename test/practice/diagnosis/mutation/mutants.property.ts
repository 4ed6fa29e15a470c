// The hints lead from any injected mistake to a solved task, and a missing `-n` is a slip. How often they blame the right
// command is a measurement.
import { expect } from 'vitest';
import type { Property } from '../../../explore/property.ts';
import { breaksRule, runMutants } from './mutants.ts';

export const mutants: Property = {
  name: 'mutants',
  seconds: 5,
  listSubjects: () => ['diagnosis'],
  examples: [['diagnosis', 1]],
  run: (_, seed) => expect(runMutants(seed).filter(breaksRule)).toEqual([]),
};
