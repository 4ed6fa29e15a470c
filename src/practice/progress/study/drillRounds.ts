// The rounds of drills that the plan offers: those of tutorials, the missed drills, and a rotation of four kinds.
import type { Instant } from '#lib/sim/index.ts';
import { type Drill, type DrillGroup, drillGroups, type Tutorial, worksOffline } from '../../labs/index.ts';
import type { DrillRun } from '../index.ts';
import { planFinalCheck } from './finalChecks.ts';
import { maxBy } from './labPicker.ts';
import type { StudyModel } from './model.ts';
import { estimateDrillMinutes, type PlanItem } from './planItems.ts';
import { sumOf } from './practiceLevel.ts';
import { explain } from './reasons.ts';
import { findSprintRecord, isSprintDrill, listSprints, sprintRound } from './sprints.ts';
import { computeDrillStanding, findOpenMiss, groupRunsByDrill, listUnmetGroups } from './standings.ts';
import { listAvailableDrills, listBlockedTutorials } from './vimLessons.ts';

export const missedRound = { id: 'missed', title: 'Missed drills' };

function planRound(
  { id, title }: Pick<PlanItem, 'id' | 'title'>,
  drills: readonly Drill[],
  kind: 'new-drills' | 'due-drills' | 'missed-drills' | 'lookup-drill',
): PlanItem {
  const reason = kind === 'due-drills' || kind === 'missed-drills' ? 'due' : 'speed';
  return { kind: 'drill', id, title, minutes: estimateDrillMinutes(drills), reason, ...explain({ kind }) };
}

export function planTutorialRound({ sources }: StudyModel, { id, title, drills }: Tutorial): PlanItem {
  const own = sources.drills().filter((drill) => drills.includes(drill.id));
  return planRound({ id: `tutorial-${id}`, title }, own, 'new-drills');
}

/** The rounds of those tutorials of which the user has played fewer than half of the drills. */
export function listSkippedRounds(model: StudyModel, tutorials: readonly Tutorial[]): PlanItem[] {
  const played = new Set(model.progress.drills.map(({ drill }) => drill));
  const blocked = listBlockedTutorials(model.sources);
  const isSkipped = ({ drills }: Tutorial): boolean => drills.filter((id) => played.has(id)).length < drills.length / 2;

  return tutorials
    .filter((tutorial) => isSkipped(tutorial) && !blocked.includes(tutorial))
    .map((tutorial) => planTutorialRound(model, tutorial));
}

/** The drills that were missed before today, and when. The oldest miss comes first. */
export function listMissedDrills({ sources, progress, dayStart }: StudyModel): { drill: Drill; at: Instant }[] {
  const runs = groupRunsByDrill(progress.drills.filter(({ at }) => at < dayStart));
  return listAvailableDrills(sources)
    .flatMap((drill) => {
      const miss = findOpenMiss(drill, runs.get(drill.id) ?? []);
      return miss ? { drill, at: miss.at } : [];
    })
    .sort((a, b) => a.at - b.at);
}

/** Missed drills return after this many days, which leaves room for a mock exam and a weekend within the week. */
const missedPause = 3;

/** If all missed drills would take too long, it is the group of the oldest, whose round begins with its own. */
export function planMissedRound(model: StudyModel, maxMinutes: number): PlanItem | undefined {
  const missed = listMissedDrills(model);
  const [oldest] = missed;
  if (!oldest || model.daysSince(oldest.at) < missedPause) return undefined;

  const round = planRound(
    missedRound,
    missed.map(({ drill }) => drill),
    'missed-drills',
  );
  if (round.minutes <= maxMinutes) return round;

  const { drill } = oldest;
  return worksOffline(drill)
    ? planGroupRound(model, drill.group, 'due-drills')
    : planRound(drill, [drill], 'lookup-drill');
}

/** A lookup drill that the user did not finish returns after this many days. */
const lookupPause = 7;

/** One unsolved drill on kubernetes.io, for a skill that the user has met. */
function planLookupDrill(model: StudyModel): PlanItem | undefined {
  const lookups = model.sources.drills().filter((drill) => !worksOffline(drill));
  const runs = model.progress.drills.filter((run) => lookups.some(({ id }) => id === run.drill));
  const open = lookups.filter(
    ({ id, skills }) =>
      !runs.some((run) => run.drill === id && (run.done || model.daysSince(run.at) < lookupPause)) &&
      skills.some((skill) => model.skills.get(skill)?.results.length),
  );
  const first = open.filter(({ id, onlyLesson }) => onlyLesson && !runs.some((run) => run.drill === id));
  const drill = maxBy(
    first.length > 0 ? first : open,
    ({ id, skills }) => model.needOf(skills) - runs.filter((run) => run.drill === id).length,
  );
  return drill && planRound(drill, [drill], 'lookup-drill');
}

/** The share of the drills for sprints whose main skill the user must have practiced. */
const sprintCoverage = 0.8;

export function planSprint(model: StudyModel): PlanItem | undefined {
  const drills = model.sources.drills().filter(isSprintDrill);
  const practiced = drills.filter(({ skills: [main = ''] }) => model.skills.get(main)?.results.length);
  const hasGroups = new Set(practiced.map(({ group }) => group)).size >= sprintRound.length;
  if (!hasGroups || practiced.length < sprintCoverage * drills.length) return undefined;

  const { name: id, title, minutes } = sprintRound;
  const record = findSprintRecord(listSprints(model.progress.drills));
  const explanation = explain(record ? { kind: 'sprint-record', record } : { kind: 'new-drills' });
  return { kind: 'drill', id, title, minutes, reason: 'speed', ...explanation };
}

const listDrillsOfGroup = ({ sources }: StudyModel, group: DrillGroup): Drill[] =>
  listAvailableDrills(sources).filter((drill) => drill.group === group);

const planGroupRound = (model: StudyModel, group: DrillGroup, kind: 'new-drills' | 'due-drills'): PlanItem =>
  planRound({ id: group, title: drillGroups[group] }, listDrillsOfGroup(model, group), kind);

/**
 * The groups that have new or due drills. Most exam tasks are solved by generating a manifest and editing it, so that group comes
 * first. Those that the user has never played follow, and then the ones whose drills are needed most.
 */
export function rankGroupRounds(model: StudyModel): PlanItem[] {
  const runs = groupRunsByDrill(model.progress.drills);
  const unmet = listUnmetGroups(model.sources, model.progress);
  const priorityOf = ({ id, par, skills }: Drill): number => {
    const { due } = computeDrillStanding(runs.get(id) ?? [], par, model.now);
    if (due !== undefined && model.daysSince(due) < 0) return 0;

    const isMet = skills.some((skill) => model.skills.get(skill)?.results.length);
    return (due === undefined ? 2 : 1) * (isMet ? 3 : 1) + model.needOf(skills);
  };

  const groups = new Set(
    listAvailableDrills(model.sources)
      .filter(worksOffline)
      .map(({ group }) => group),
  );
  return [...groups]
    .map((group) => {
      const drills = listDrillsOfGroup(model, group);
      const newShare = drills.filter(({ id }) => !runs.has(id)).length / drills.length;
      const rank = group === 'generate' && newShare > 1 / 2 ? 2 : Number(unmet.has(group));
      return { group, newShare, rank, value: sumOf(drills, priorityOf) / drills.length };
    })
    .filter(({ value }) => value > 0)
    .sort((a, b) => b.rank - a.rank || b.value - a.value)
    .map(({ group, newShare }) => planGroupRound(model, group, newShare > 0 ? 'new-drills' : 'due-drills'));
}

/** Of a group, a lookup, a sprint and a final check, returns the kind that was done longest ago and has a round that fits. */
export function planRotation(
  model: StudyModel,
  groups: readonly PlanItem[],
  fits: (round: PlanItem) => boolean,
): PlanItem | undefined {
  const { drills, finalChecks = [] } = model.progress;
  const lookups = new Set(model.sources.drills().flatMap((drill) => (worksOffline(drill) ? [] : drill.id)));
  const isOfGroup = ({ round }: DrillRun): boolean => Object.hasOwn(drillGroups, round?.name ?? '');
  const findLast = (results: readonly { at: Instant }[]): Instant =>
    results.findLast(({ at }) => at <= model.now)?.at ?? 0;
  const kinds = [
    { at: findLast(drills.filter(isOfGroup)), plan: () => groups.find(fits) },
    {
      at: findLast(drills.filter(({ drill, round }) => lookups.has(drill) && round?.name !== missedRound.id)),
      plan: planLookupDrill,
    },
    { at: findLast(drills.filter(({ round }) => round?.name === sprintRound.name)), plan: planSprint },
    { at: findLast(finalChecks), plan: planFinalCheck },
  ];

  for (const { plan } of kinds.sort((a, b) => a.at - b.at)) {
    const round = plan(model);
    if (round && fits(round)) return round;
  }
  return undefined;
}
