// Searches the drills, chooses those of a round, and computes the totals of rounds.

import { didYouMean } from '#lib/formats/editDistance.ts';
import { fnv32 } from '#lib/sim/index.ts';
import {
  type Drill,
  type DrillGroup,
  drillGroups,
  type Tutorial,
  translateKoreanTerms,
  worksOffline,
} from '../../labs/index.ts';
import type { DrillRun } from '../../progress/index.ts';
import { computeSpeed, isSprintDrill, sprintRound } from '../../progress/study/index.ts';
import { SessionError } from '../sessionStore.ts';
import type { DrillRoundTotals, DrillSummary } from './types.ts';

export interface DrillRoundPlan {
  name: string;
  title: string;
  ids: readonly string[];
  /** The time limit in milliseconds, if the round has one. */
  duration?: number;
  /** Selects the values of all drills. Without it, they follow from how often the user has run each drill. */
  variant?: number;
}

export const planRetryRound = (ids: readonly string[]): DrillRoundPlan => ({
  name: 'missed',
  title: 'Missed drills',
  ids,
});

/** Plans the round `tutorial-ID`, which has the drills of a tutorial. Returns undefined for any other name. */
export function planTutorialRound(name: string, tutorials: readonly Tutorial[]): DrillRoundPlan | undefined {
  const tutorial = tutorials.find(({ id }) => name === `tutorial-${id}`);
  return tutorial && { name, title: tutorial.title, ids: tutorial.drills };
}

/** The drills of the tutorials come first, in the order of the course. The others keep their order. */
export function sortByCourse(offers: readonly DrillSummary[], tutorials: readonly Tutorial[]): DrillSummary[] {
  const taught = tutorials
    .flatMap(({ drills }) => drills)
    .flatMap((id) => offers.find((offer) => offer.id === id) ?? []);
  return [...new Set([...taught, ...offers])];
}

/** The hash is applied twice, because one round orders the IDs of one group alike for neighboring seeds. */
export function shuffle<Item>(items: readonly Item[], seed: number, keyOf: (item: Item) => string): Item[] {
  const ranked = items.map((item) => ({ item, rank: fnv32(String(fnv32(`${keyOf(item)}/${seed}`))) }));
  return ranked.sort((a, b) => a.rank - b.rank).map(({ item }) => item);
}

/** One drill from each of ten groups. */
export function drawSprint(drills: readonly { id: string; group: string }[], seed: number): DrillRoundPlan {
  const shuffled = shuffle(drills, seed, ({ id }) => id);
  const firsts = shuffled.filter((drill) => shuffled.find(({ group }) => group === drill.group) === drill);
  const { name, title, length } = sprintRound;
  return { name, title, ids: firsts.slice(0, length).map(({ id }) => id), variant: fnv32(String(seed)) };
}

const maxAnswerFiles = 3;
const maxExplains = 1;

/** The limit is for a catalog that has no varied sprint. */
const maxSeeds = 500;

/** Derives seeds from this one until a sprint is not mostly about saving output. */
export function planSprintRound(drills: readonly Drill[], seed: number): DrillRoundPlan {
  const eligible = drills.filter(isSprintDrill);
  for (let offset = 0; offset < maxSeeds; offset++) {
    const plan = drawSprint(eligible, fnv32(`${seed}/${offset}`));
    const drawn = eligible.filter(({ id }) => plan.ids.includes(id));
    const files = drawn.filter(({ checks }) => checks.some(({ kind }) => kind === 'file'));
    const explains = drawn.filter(({ solution }) => solution[0]?.startsWith('kubectl explain '));
    if (files.length <= maxAnswerFiles && explains.length <= maxExplains) return plan;
  }
  return drawSprint(eligible, seed);
}

/** Alternates due and new drills, so that each kind gets half of a round. The rest follow. Only new drills keep their order. */
function shuffleByNeed(offers: readonly DrillSummary[], seed: number): DrillSummary[] {
  const shuffled = [...offers].sort((a, b) => fnv32(`${seed}/${a.id}`) - fnv32(`${seed}/${b.id}`));
  const due = shuffled.filter(({ isDue, missed }) => isDue && !missed);
  const fresh = offers.filter(({ runs }) => runs === 0);
  const turns = Array.from({ length: Math.max(due.length, fresh.length) }, (_, i) => [due[i], fresh[i]]);
  return [...new Set([...turns.flat().flatMap((offer) => offer ?? []), ...shuffled])];
}

/** Returns the IDs with the missed drills first, starting with the latest miss. */
function listMissedFirst(offers: readonly DrillSummary[]): string[] {
  const missed = offers.filter((offer) => offer.missed).sort((a, b) => (b.last ?? 0) - (a.last ?? 0));
  return [...missed, ...offers.filter((offer) => !offer.missed)].map(({ id }) => id);
}

/** `name` is a drill, a group, `mixed`, or `missed`. New drills come in the order of `offers`. */
export function planRound(name: string, offers: readonly DrillSummary[], seed: number): DrillRoundPlan {
  if (name === 'mixed') {
    const ids = listMissedFirst(shuffleByNeed(offers.filter(worksOffline), seed));
    return { name, title: 'Mixed round', ids, duration: 5 * 60_000 };
  }

  if (name === 'missed') {
    const ids = listMissedFirst(offers.filter(({ missed }) => missed));
    if (ids.length === 0) throw new SessionError('You have no missed drills. Run `cka-lab drill` for a mixed round.');
    return planRetryRound(ids);
  }

  const group = offers.filter((offer) => offer.group === name);
  const fresh = group.filter(({ runs }) => runs === 0);
  const isKnown = fresh.length < group.length / 2;
  const ordered = isKnown ? [...new Set([...fresh, ...shuffle(group, seed, ({ id }) => id)])] : group;
  if (group.length > 0) return { name, title: drillGroups[name as DrillGroup], ids: listMissedFirst(ordered) };

  const drill = offers.find(({ id }) => id === name || id === `dr-${name}`);
  if (drill) return { name: drill.id, title: drill.title, ids: [drill.id] };

  const names = [
    ...Object.keys(drillGroups),
    'mixed',
    'missed',
    'sprint',
    ...offers.map(({ id }) => id.replace('dr-', '')),
  ];
  throw new SessionError(
    `Unknown drill or group "${name}".${didYouMean(name.replace('dr-', ''), names)} Run \`cka-lab drill --list\` to list the drills.`,
  );
}

/** Returns the drills that match every word of the query in their ID, group, title, goal, or solution. */
export function searchDrills(offers: readonly DrillSummary[], query: string): DrillSummary[] {
  // The title may be in Korean, so the query is also tried as it was typed.
  const queries = [query, translateKoreanTerms(query)].map((one) => one.toLowerCase().split(/\s+/));
  return offers.filter(({ id, group, title, goal, solution }) => {
    const text = [id, group, drillGroups[group], title, goal, ...solution].join(' ').toLowerCase();
    return queries.some((words) => words.every((word) => text.includes(word)));
  });
}

interface TimedRun {
  done: boolean;
  time: number;
  par: number;
}

export function computeRoundTotals(runs: readonly TimedRun[]): DrillRoundTotals {
  const done = runs.filter((run) => run.done);
  const time = done.reduce((total, run) => total + run.time, 0);
  return {
    attempted: runs.length,
    done: done.length,
    inPar: done.filter(({ time, par }) => time <= par * 1000).length,
    ...(done.length > 0 ? { speed: computeSpeed(runs), time } : {}),
  };
}

/** The totals of the saved rounds with this name, oldest first. Runs of drills that no longer exist are ignored. */
export function listRoundTotals(name: string, runs: readonly DrillRun[], drills: readonly Drill[]): DrillRoundTotals[] {
  const pars = new Map(drills.map(({ id, par }) => [id, par]));
  const rounds = new Map<number, TimedRun[]>();
  for (const { round, drill, done, time } of runs) {
    const par = pars.get(drill);
    if (round?.name === name && par !== undefined) rounds.getOrInsert(round.at, []).push({ done, time, par });
  }
  return [...rounds.values()].map(computeRoundTotals);
}
