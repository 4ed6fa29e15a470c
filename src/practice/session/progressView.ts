// The statistics of `progress --json`: totals by domain, best results, and the streak.
import { domains, domainWeights, type ExamDomain, type Lab, parseIncidentId } from '../labs/index.ts';
import { examDomains } from '../labs/lab.ts';
import {
  type ExamRecord,
  isPlausibleTime,
  type LabAttempt,
  type LabRecord,
  type UserProgress,
} from '../progress/index.ts';
import {
  buildStudyPlan,
  computeDrillStanding,
  computeDrillStatistics,
  type DrillStanding,
  type DrillStatistics,
  groupRunsByDrill,
  isLabDue,
  type LabRecommendation,
  listPracticeDays,
  listRecurringSlips,
  type RecurringSlip,
  type StudyModel,
} from '../progress/study/index.ts';
import { isGeneratedLabId } from './generatedLabs.ts';
import { type LossView, listOpenLosses } from './lossView.ts';

interface ProgressTotals {
  labs: number;
  tried: number;
  solved: number;
  /** From 0 to 100: the last scores, which fade with time. Labs that were never attempted are included in the average. */
  mastery: number;
  attempts: number;
  hints: number;
  /** Milliseconds. */
  time: number;
}

interface CompetencyProgress extends ProgressTotals {
  competency: string;
}

interface DomainProgress extends ProgressTotals {
  domain: ExamDomain;
  title: string;
  /** The domain's share of the exam, in percent. */
  weight: number;
  competencies: readonly CompetencyProgress[];
}

/** Consecutive days of practice. */
export interface Streak {
  /** The length of the current streak, which must end today or yesterday. */
  days: number;
  longest: number;
  today: boolean;
}

/** A lab's best score and fastest time without help. */
interface LabBest {
  lab: string;
  best: number;
  fastest?: number;
}

interface DrillBest extends DrillStanding {
  drill: string;
  par: number;
}

export interface ProgressView extends DrillStatistics {
  total: ProgressTotals;
  domains: readonly DomainProgress[];
  streak: Streak;
  bests: readonly LabBest[];
  /** Newest first. */
  attempts: readonly LabAttempt[];
  exams: readonly ExamRecord[];
  drills: readonly DrillBest[];
  /** The number of generated incidents that were started and solved. */
  incidents: { tried: number; solved: number };
  /** The IDs of the labs that are due for review. */
  due: readonly string[];
  slips: readonly RecurringSlip[];
  losses: readonly LossView[];
  next?: LabRecommendation;
}

function computeTotals(
  labs: readonly Pick<Lab, 'id'>[],
  { progress, labStandings, history }: StudyModel,
): ProgressTotals {
  const { labs: records } = progress;
  const mastery = labs.reduce((sum, { id }) => sum + (labStandings.get(id)?.mastery ?? 0), 0);
  const ids = new Set(labs.map(({ id }) => id));
  const own = history.results.filter(({ id, kind }) => kind !== 'exam' && ids.has(id));
  const of = labs.flatMap(({ id }): LabRecord[] => (records[id] ? [records[id]] : []));
  return {
    labs: labs.length,
    tried: of.length,
    solved: of.filter(({ best }) => best === 100).length,
    mastery: Math.round((mastery / Math.max(1, labs.length)) * 100),
    attempts: of.reduce((sum, record) => sum + record.attempts, 0),
    hints: of.reduce((sum, { hints }) => sum + hints, 0),
    time: Math.round(own.reduce((sum, { minutes }) => sum + minutes * 60_000, 0)),
  };
}

/** The attempts, hints and time in all tasks, including incidents and generated tasks. */
function sumEffort(labs: readonly Lab[], model: StudyModel): Pick<ProgressTotals, 'attempts' | 'hints' | 'time'> {
  const drawn = Object.keys(model.progress.labs).filter(isGeneratedLabId);
  const { attempts, hints, time } = computeTotals([...labs, ...drawn.map((id) => ({ id }))], model);
  return { attempts, hints, time };
}

function countIncidents({ labs }: UserProgress): ProgressView['incidents'] {
  const records = Object.entries(labs).filter(([id]) => parseIncidentId(id));
  return { tried: records.length, solved: records.filter(([, { best }]) => best === 100).length };
}

export function computeStreak(days: readonly number[], today: number): Streak {
  const done = [...new Set(days)].sort((a, b) => a - b);
  let longest = 0;
  let run = 0;
  let last = Number.NaN;
  for (const day of done) {
    run = day === last + 1 ? run + 1 : 1;
    longest = Math.max(longest, run);
    last = day;
  }
  return { days: last >= today - 1 ? run : 0, longest, today: last === today };
}

function computeDomainProgress(labs: readonly Lab[], model: StudyModel): DomainProgress[] {
  return examDomains.map((domain) => {
    const own = labs.filter((lab) => lab.domain === domain);
    const names = [...new Set(own.map(({ competency }) => competency))].sort();
    const competencies = names.map((competency) => ({
      competency,
      ...computeTotals(
        own.filter((lab) => lab.competency === competency),
        model,
      ),
    }));
    return {
      domain,
      title: domains[domain],
      weight: domainWeights[domain],
      ...computeTotals(own, model),
      competencies,
    };
  });
}

export function buildProgressView(model: StudyModel): ProgressView {
  const labs = model.sources.labs();
  const { progress, now } = model;
  const { next } = buildStudyPlan(model);
  const runs = groupRunsByDrill(progress.drills);
  return {
    total: { ...computeTotals(labs, model), ...sumEffort(labs, model) },
    domains: computeDomainProgress(labs, model),
    streak: computeStreak(listPracticeDays(model), model.today),
    bests: Object.entries(progress.labs).map(([lab, { best, fastest, outline = model.findOutline(lab) }]) => {
      const isKnown = fastest !== undefined && (!outline || isPlausibleTime(fastest, outline.minutes));
      return { lab, best, ...(isKnown && { fastest }) };
    }),
    attempts: [...progress.attempts].reverse(),
    exams: [...progress.exams].reverse(),
    drills: model.sources.drills().map(({ id, par }) => ({
      drill: id,
      par,
      ...computeDrillStanding(runs.get(id) ?? [], par, now),
    })),
    ...computeDrillStatistics(progress.drills),
    incidents: countIncidents(progress),
    due: labs.filter(({ id }) => isLabDue(model.labStandings.get(id), now)).map(({ id }) => id),
    slips: listRecurringSlips(progress, model.sources.day),
    losses: listOpenLosses(model),
    ...(next ? { next } : {}),
  };
}
