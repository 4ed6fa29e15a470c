// Describes a drill as the user will get it next.
import { type Drill, declaredReleaseOf, drawValues, fillPlaceholders, withReleaseValues } from '../../labs/index.ts';
import type { DrillRun } from '../../progress/index.ts';
import { computeDrillStanding, findOpenMiss } from '../../progress/study/index.ts';
import type { DrillSummary } from './types.ts';

/** Replaces the placeholders with the values of the drill's run with this 0-based number. */
export const fillDrill = <Content>(content: Content, drill: Drill, run: number): Content =>
  withReleaseValues(fillPlaceholders(content, drawValues(drill, run)), declaredReleaseOf(drill));

export function summarizeDrill(drill: Drill, runs: readonly DrillRun[], now: number): DrillSummary {
  const { id, group, title, par, goal, solution } = drill;
  const own = runs.filter((run) => run.drill === id);
  const standing = computeDrillStanding(own, par, now);
  return {
    id,
    group,
    title,
    goal: fillDrill(goal, drill, own.length),
    solution,
    par,
    ...standing,
    missed: findOpenMiss(drill, own) !== undefined,
    isDue: standing.due !== undefined && standing.due <= now,
  };
}
