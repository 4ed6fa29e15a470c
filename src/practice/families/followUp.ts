// Finds the lab that follows a tutorial. Where no written lab fits, the tutorial names a goal or a fault to generate one.

import { generateIncident, outlineIncident } from '../labs/incidents/generate.ts';
import type { IncidentCatalog } from '../labs/incidents/types.ts';
import type { Lab } from '../labs/lab.ts';
import { Syllabus } from '../labs/steps/syllabus.ts';
import type { Tutorial } from '../labs/steps/tutorial.ts';
import { findGoal } from './goalSeeds.ts';
import { parseGeneratedId } from './id.ts';
import { generateTask } from './index.ts';

interface FollowUpSources {
  tutorials(): readonly Tutorial[];
  labs(): readonly Lab[];
  incidents(): IncidentCatalog;
}

const maxSeeds = 300;

/** Returns the task of level 1 that the seed draws, if it matches `FAMILY/GOAL` or `incident/FAULT`. */
function drawNamedTask(sources: FollowUpSources, name: string, seed: number): Lab | undefined {
  const [family, subject = ''] = name.split('/');
  if (family !== 'incident') {
    const options = parseGeneratedId(`${family}-1-${seed}`);
    return options && findGoal(options).id === subject ? generateTask(options) : undefined;
  }
  const catalog = sources.incidents();
  const fault = catalog.faults.find(({ id }) => id === subject);
  const options = fault && ({ level: 1, layer: fault.layer, seed } as const);
  return options && outlineIncident(catalog, options)?.faults.includes(subject)
    ? generateIncident(catalog, options)
    : undefined;
}

/** Returns the first task that needs nothing beyond the tutorial and the earlier ones. */
function findTaughtTask(sources: FollowUpSources, tutorial: Tutorial): Lab | undefined {
  const syllabus = new Syllabus(sources.tutorials().filter(({ order }) => order <= tutorial.order));
  for (let seed = 0; seed < maxSeeds; seed++) {
    const task = drawNamedTask(sources, tutorial.lab, seed);
    if (task && syllabus.findLabGaps(task).length === 0) return task;
  }
  return undefined;
}

/** The study model is rebuilt for every screen. */
const generatedTasks = new WeakMap<Tutorial, Lab | undefined>();

export function findFollowUp(sources: FollowUpSources, tutorial: Tutorial): Lab | undefined {
  if (!tutorial.lab.includes('/')) return sources.labs().find(({ id }) => id === tutorial.lab);
  return generatedTasks.getOrInsertComputed(tutorial, () => findTaughtTask(sources, tutorial));
}
