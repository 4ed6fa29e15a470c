import { expect } from 'vitest';
import { errorMessage } from '#lib/errors.ts';
import type { Property } from '../../../explore/property.ts';
import { actions, prepare, withHome } from './actions.ts';
import { fillDiskAt } from './faultyDisk.ts';
import { LabHome } from './labHome.ts';

export const fullDisk: Property = {
  name: 'full-disk',
  seconds: 8,
  listSubjects: () => actions.map(([name]) => name),
  examples: [['resetting a lab', 1]],
  run(name, seed) {
    const [, arrange, act] = actions.find(([each]) => each === name)!;
    const staysFull = seed % 2 === 0;
    const { image, inspect, expectRepeatable } = prepare(arrange, act);
    const outcomes: string[] = [];
    const failAt = (home: LabHome, index: number): boolean => {
      const result = fillDiskAt(index, staysFull, () => act(home));
      if (!result) return false;
      const message = result.error === undefined ? undefined : errorMessage(result.error);
      if (message !== undefined) expect(message).toContain('the disk is full');
      expect(result.stderr).toBe('');
      // The app keeps running after an error, and a command does not.
      const outcome = inspect(index % 2 === 0 ? home : new LabHome(home.path));
      expect(outcome, message).toBe(message === undefined || message.includes('The change is saved') ? 'new' : 'old');
      if (outcome === 'old' && index % 16 === 0) expectRepeatable(home);
      outcomes.push(outcome);
      return true;
    };
    while (withHome(image, (home) => failAt(home, outcomes.length)));
    expect(new Set(outcomes)).toEqual(new Set(['old', 'new']));
  },
};
