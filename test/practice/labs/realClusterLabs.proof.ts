// Tests that labs marked as runnable on a real cluster leave existing objects untouched, in both setup and solution.
import { describe, expect, it } from 'vitest';
import { readLabs } from '#app/content/labs.ts';
import { findModifiedObjects } from './foreignChanges.ts';
import { labVariants } from './variants.ts';

const labs = readLabs().filter(({ anywhere }) => anywhere);

describe('leaves existing cluster objects unchanged', () => {
  for (const [name, lab, , tier] of labs.flatMap(labVariants))
    it(name, tier, async () => expect(await findModifiedObjects(lab)).toEqual([]));
});
