// A starting state from the cache equals the one that a setup produces at the time when it is opened.
import { expect } from 'vitest';
import { readDrills, readLab } from '#app/content/labs.ts';
import { drawValues, type Lab, withValues } from '#practice/labs/index.ts';
import { labForTask, nameClusterHosts } from '#practice/session/exams/hosts.ts';
import type { StartInput } from '#practice/session/starts/cache.ts';
import { createDrillInput, createTaskInput } from '#practice/session/starts/index.ts';
import { loadOrPrepareStart } from '#practice/session/starts/setup.ts';
import type { Property } from '../../../explore/property.ts';
import { getTask, listTaskIds } from '../../../tasks/catalog.ts';
import { CachingHome, describeStart, passTime, setUpCachingHome, withoutDrawnValues } from './cachingHome.ts';

export const inputOf = (lab: Lab): StartInput => ({ lab: withValues(lab, drawValues(lab, 0)) });

export function taskInputOf(template: Lab): StartInput {
  const values = drawValues(template, 0);
  const task = { n: 1, host: 'cka1234', hostnames: nameClusterHosts(withValues(template, values), 'cka1234') };
  return createTaskInput(labForTask(template, { ...task, values }), task, [task, { n: 2, host: 'cka5678' }]);
}

/** Prepares a state, and opens it at once and after `span`. Returns whether the cache served the later one. */
export function expectEqualAfter(span: number, input: StartInput): boolean {
  const home = new CachingHome();
  const prepared = loadOrPrepareStart(home.store, input);
  const first = describeStart(prepared);
  expect(describeStart(loadOrPrepareStart(home.store, input))).toEqual(first);
  expect(home.setups).toBe(1);
  passTime(span);
  const later = describeStart(loadOrPrepareStart(home.store, input));
  if (home.setups > 1) return false;

  // A setup that waits ends in the future. Until then, its state is served unchanged.
  const isAhead = prepared.state.sim.now > Date.now();
  const expected = isAhead ? first : describeStart(loadOrPrepareStart({ ...home.store, starts: undefined }, input));
  expect(withoutDrawnValues(later)).toEqual(withoutDrawnValues(expected));
  return true;
}

export const cachedStarts: Property = {
  name: 'cached-starts',
  seconds: 2,
  listSubjects: () => listTaskIds('lab', 'goal', 'drill'),
  examples: [['dr-run-pod', 263_767]],
  run(id, seed) {
    setUpCachingHome();
    const drill = readDrills().find((each) => each.id === id);
    const lab = readLab(id);
    const input = drill
      ? createDrillInput(drill, seed)
      : lab && seed % 4 === 0
        ? taskInputOf(lab)
        : { lab: getTask(id).load(seed) };
    expectEqualAfter(seed * 1000, input);
  },
};
