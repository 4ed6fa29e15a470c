// Tests that a test gets the tags of its tier and of its suite's. selection.test.ts also runs this file to test filtering.
import { describe, expect, it } from 'vitest';
import { ciTier, fullTier, quickTier } from '../sampling.ts';

it('quick', quickTier, ({ task }) => expect(task.tags).toEqual([]));

it('full', fullTier(2), ({ task }) => expect(task.tags).toEqual(['share-3']));

describe('in the CI tier', ciTier, () => {
  it('quick', quickTier, ({ task }) => expect(task.tags).toEqual(['long']));
  it('full', fullTier(2), ({ task }) => expect(task.tags).toEqual(['long', 'share-3']));
  it('full, in another share', fullTier(0), ({ task }) => expect(task.tags).toEqual(['long', 'share-1']));
});
