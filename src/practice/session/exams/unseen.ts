// Chooses the tasks for exams that should be new to the user: the placement test, and random exams without a seed.
import { fnv32 } from '#lib/sim/index.ts';
import { toPercentages } from '../../labs/exams/random.ts';
import {
  domainWeights,
  type ExamPlan,
  examMinutes,
  incidentMinutes,
  type Lab,
  type LabOutline,
  nominalMinutesOf,
  shuffleLabs,
} from '../../labs/index.ts';
import { examDomains } from '../../labs/lab.ts';
import {
  findTestInDomain,
  findWeeklySeed,
  isCoreTask,
  listHeldLabs,
  placementTest,
  type StudyModel,
  shuffleSkills,
} from '../../progress/study/index.ts';

const sumMinutes = (labs: readonly LabOutline[]): number => labs.reduce((sum, lab) => sum + nominalMinutesOf(lab), 0);

/** The unseen labs, and then as many others as are needed: those of a planned mock exam, and lastly the seen ones. */
function keepUnseen(model: StudyModel, labs: readonly Lab[], seed: number, isEnough: (kept: Lab[]) => boolean): Lab[] {
  const held = listHeldLabs(model);
  const rankOf = (lab: Lab): number => (!model.isUnseen(lab) ? 2 : held.has(lab.id) ? 1 : 0);
  const kept: Lab[] = [];
  for (const lab of shuffleLabs(labs, seed, fnv32).sort((a, b) => rankOf(a) - rankOf(b)))
    if (rankOf(lab) === 0 || !isEnough(kept)) kept.push(lab);
  return kept;
}

/** A full exam needs each domain's share of the time, even if that takes seen labs. */
export const keepUnseenByDomain = (model: StudyModel, labs: readonly Lab[], seed: number): Lab[] =>
  examDomains.flatMap((domain) =>
    keepUnseen(
      model,
      labs.filter((lab) => lab.domain === domain),
      seed,
      (kept) => sumMinutes(kept) >= (examMinutes * domainWeights[domain]) / 100,
    ),
  );

export const keepUnseenForSize = (
  model: StudyModel,
  labs: readonly Lab[],
  seed: number,
  { tasks, minutes = examMinutes }: { tasks?: number | undefined; minutes?: number | undefined },
): Lab[] =>
  keepUnseen(model, labs, seed, (kept) => (tasks === undefined ? sumMinutes(kept) >= minutes : kept.length >= tasks));

/**
 * One test for each domain, short enough to fit in the time limit together. The domains have their weights in the exam.
 * With `prefersCore`, the tasks have core goals, and that of troubleshooting is an incident with a core fault.
 * Without it, they depend only on the seed.
 */
export function drawPlacementTest(model: StudyModel, seed: number, prefersCore = false): ExamPlan {
  // Every first attempt has the same seed.
  const skills = shuffleSkills(model, prefersCore ? seed + findWeeklySeed(model) : seed);
  const chosen: LabOutline[] = [];
  for (const [i, domain] of examDomains.toSorted((a, b) => domainWeights[b] - domainWeights[a]).entries()) {
    const share = Math.floor((placementTest.minutes - sumMinutes(chosen)) / (examDomains.length - i));
    const limit = domain === 'troubleshooting' ? Math.max(share, incidentMinutes[1]) : share;
    const fits = (one: LabOutline): boolean => nominalMinutesOf(one) <= limit;
    const find = (accepts: (one: LabOutline) => boolean): LabOutline | undefined =>
      findTestInDomain(model, domain, { isPlacement: true, accepts, seed: prefersCore ? undefined : seed }, skills);

    const core = prefersCore ? find((one) => fits(one) && isCoreTask(model.sources, one)) : undefined;
    const task = core ?? find(fits) ?? find(() => true);
    if (task) chosen.push(task);
  }
  const weights = toPercentages(chosen.map(({ domain }) => domainWeights[domain]));
  const tasks = chosen.map(({ id, minutes, domain }, i) => ({
    n: i + 1,
    lab: id,
    weight: weights[i] ?? 0,
    minutes,
    domain,
  }));
  return { ...placementTest, pass: 66, tasks };
}
