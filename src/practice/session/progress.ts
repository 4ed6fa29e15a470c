// The user's progress statistics, and their export and import.
import {
  chooseIncidentSeed,
  dailyMinutesRange,
  type Drill,
  type LabOutline,
  type IncidentOptions,
  type LabAttempt,
  type ExamDomain,
  domains,
  type ExamRecord,
  type Lab,
  type LabRecord,
  mergeProgress,
  parseIncidentId,
  type StudyGoal,
  type UserProgress,
  domainWeights,
} from '../labs/index.ts';
import {
  buildStudyPlan,
  buildTomorrowsPlan,
  computeEarlierReadiness,
  findNewTask,
  computeDrillStanding,
  computeReadiness,
  type DrillStanding,
  dueLabs,
  formatDay,
  isAbandoned,
  isPending,
  type LabRecommendation,
  parseDay,
  type Readiness,
  StudyModel,
  type StudyPlan,
} from '../study/index.ts';
import { listSkillDrills } from './drills/skillRound.ts';
import { isGeneratedLabId } from './generatedLabs.ts';
import { formatProgressExport, parseProgressExport } from './progressExport.ts';
import { type SessionStore, SessionError } from './sessionStore.ts';
import { examDomains } from '../labs/lab.ts';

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

export interface DomainProgress extends ProgressTotals {
  domain: ExamDomain;
  title: string;
  /** The domain's share of the exam, in percent. */
  weight: number;
  competencies: readonly CompetencyProgress[];
}

/** Consecutive days of practice. */
interface Streak {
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

export interface ProgressView {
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
  next?: LabRecommendation;
}

function computeTotals(labs: readonly Pick<Lab, 'id'>[], { progress, labStandings }: StudyModel): ProgressTotals {
  const { attempts, labs: records } = progress;
  const mastery = labs.reduce((sum, { id }) => sum + (labStandings.get(id)?.mastery ?? 0), 0);
  const ids = new Set(labs.map(({ id }) => id));
  const own = attempts.filter(({ lab }) => ids.has(lab));
  const of = labs.flatMap(({ id }): LabRecord[] => (records[id] ? [records[id]] : []));
  return {
    labs: labs.length,
    tried: of.length,
    solved: of.filter(({ best }) => best === 100).length,
    mastery: Math.round((mastery / Math.max(1, labs.length)) * 100),
    attempts: of.reduce((sum, record) => sum + record.attempts, 0),
    hints: of.reduce((sum, { hints }) => sum + hints, 0),
    time: own.reduce((sum, { time }) => sum + time, 0),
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

function computeStreak(days: readonly number[], today: number): Streak {
  const done = [...new Set(days)].sort((a, b) => a - b);
  let [longest, run, last] = [0, 0, Number.NaN];
  for (const day of done) {
    run = day === last + 1 ? run + 1 : 1;
    longest = Math.max(longest, run);
    last = day;
  }
  return { days: last >= today - 1 ? run : 0, longest, today: last === today };
}

function validateGoal({ examDate = 'none', minutes }: StudyGoal, today: number): void {
  const { minimum, maximum } = dailyMinutesRange;
  if (minutes !== undefined && !(Number.isInteger(minutes) && minutes >= minimum && minutes <= maximum))
    throw new SessionError(`The minutes per day must be a whole number from ${minimum} to ${maximum}.`);
  if (examDate === 'none') return;
  const day = parseDay(examDate);
  if (day === undefined)
    throw new SessionError(
      `${JSON.stringify(examDate)} is not a valid date. Use the format YYYY-MM-DD, such as ${formatDay(today + 30)}, or "none" to remove the exam date.`,
    );
  if (day < today) throw new SessionError(`The exam date ${examDate} is in the past. Today is ${formatDay(today)}.`);
}

/** A skill's strength, from 0 to 100, at the end of an earlier day and now. */
export interface SkillChange {
  skill: string;
  title: string;
  before: number;
  after: number;
  wasTested: boolean;
}

/** What the Progress screen shows. */
export interface ProgressOverview {
  readiness: Readiness;
  plan: StudyPlan;
  streak: Streak;
  /** The expected score at the end of some days since the first result, oldest first. The last one is today. */
  history: readonly { date: string; expected: number | null }[];
  /** Newest first. */
  exams: readonly ExamRecord[];
}

/** Each sample of the history goes through all results. */
const maxHistory = { days: 84, samples: 14 };

/** Skipping a drill or abandoning an exam is not practice. */
function listPracticeDays({ progress, tutorialResults, sources, now }: StudyModel): number[] {
  const drills = progress.drills.filter(({ done }) => done);
  const exams = progress.exams.filter((exam) => !isAbandoned(exam));
  return [...progress.attempts, ...drills, ...exams, ...tutorialResults].map(({ at }) =>
    sources.day(Math.min(at, now)),
  );
}

export class ProgressTracker {
  constructor(private readonly store: SessionStore) {}

  view(): ProgressView {
    const { store } = this;
    const labs = store.labs();
    const model = new StudyModel(store);
    const { progress, now } = model;
    const { next } = buildStudyPlan(model);
    return {
      total: { ...computeTotals(labs, model), ...sumEffort(labs, model) },
      domains: this.domains(labs, model),
      streak: computeStreak(listPracticeDays(model), model.today),
      bests: Object.entries(progress.labs).map(([lab, { best, fastest }]) => ({
        lab,
        best,
        ...(fastest === undefined ? {} : { fastest }),
      })),
      attempts: [...progress.attempts].reverse(),
      exams: [...progress.exams].reverse(),
      drills: store.drills().map(({ id, par }) => ({
        drill: id,
        par,
        ...computeDrillStanding(
          progress.drills.filter(({ drill }) => drill === id),
          par,
          now,
        ),
      })),
      incidents: countIncidents(progress),
      due: dueLabs(labs, progress, now).map(({ id }) => id),
      ...(next ? { next } : {}),
    };
  }

  overview(): ProgressOverview {
    const model = new StudyModel(this.store);
    const { today } = model;
    const days = listPracticeDays(model);
    const span = Math.min(maxHistory.days, today - days.reduce((a, b) => Math.min(a, b), today));
    const samples = Math.min(maxHistory.samples, span);
    const readiness = computeReadiness(model);
    const earlier = Array.from({ length: samples }, (_, i) => {
      const daysAgo = Math.round((span * (samples - i)) / samples);
      return { date: formatDay(today - daysAgo), expected: this.readiness(daysAgo).expected };
    });
    return {
      readiness,
      plan: buildStudyPlan(model),
      streak: computeStreak(days, today),
      history: [...earlier, { date: formatDay(today), expected: readiness.expected }],
      exams: model.progress.exams.toReversed(),
    };
  }

  streak(): Streak {
    const model = new StudyModel(this.store);
    return computeStreak(listPracticeDays(model), model.today);
  }

  /** The drills of the round `skill-ID`. */
  drillsFor(skill: string): Drill[] {
    return listSkillDrills(this.store.drills(), skill);
  }

  private domains(labs: readonly Lab[], model: StudyModel): DomainProgress[] {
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

  /** With `daysAgo`, the estimate as it was at the end of that day. Each call goes through all results. */
  readiness(daysAgo = 0): Readiness {
    return computeEarlierReadiness(this.store, daysAgo);
  }

  /** The skills with a result since the end of an earlier day, by default yesterday. The largest change comes first. */
  skillChanges(daysAgo = 1): SkillChange[] {
    const model = new StudyModel(this.store);
    const earlier = new Map(this.readiness(daysAgo).skills.map((skill) => [skill.id, skill]));
    const isPracticed = (id: string): boolean =>
      model.skills.get(id)?.tasks.some(({ at }) => model.daysSince(at) < daysAgo) ?? false;
    return computeReadiness(model)
      .skills.filter(({ tested }) => tested)
      .map(({ id, title, strength }) => ({
        skill: id,
        title,
        before: earlier.get(id)?.strength ?? 0,
        after: strength,
        wasTested: earlier.get(id)?.tested ?? false,
      }))
      .filter(({ skill, before, after, wasTested }) => (before !== after || !wasTested) && isPracticed(skill))
      .sort((a, b) => Math.abs(b.after - b.before) - Math.abs(a.after - a.before));
  }

  /** An unseen task that tests this skill, to open with `Session.start`. Undefined if none is left. */
  newTaskFor(skill: string): LabOutline | undefined {
    return findNewTask(new StudyModel(this.store), skill);
  }

  /** Tomorrow's plan if the user stops now. */
  tomorrow(): StudyPlan {
    return buildTomorrowsPlan(this.store);
  }

  plan(): StudyPlan {
    return buildStudyPlan(new StudyModel(this.store));
  }

  /** Call when the user opens a documentation page. If it is on today's list, that item is done. */
  recordPageRead(id: string): void {
    const { attempts, exams } = this.store.readProgress();
    // A page is planned only after a failed task, and building the plan is slow.
    if (attempts.length + exams.length === 0) return;
    if (!this.plan().items.some((item) => item.kind === 'page' && item.id === id && isPending(item))) return;
    this.store.changeProgress((draft) => {
      draft.readPages = { ...draft.readPages, [id]: this.store.now() };
    });
  }

  /** Returns the recommended lab with a one-line reason. */
  next(): LabRecommendation {
    const { next } = this.plan();
    if (!next) throw new SessionError('No labs are available.');
    return next;
  }

  /** Returns a seed, from `options.seed` on, that avoids the faults of the user's recent incidents. */
  freshIncidentSeed(options: IncidentOptions): number {
    return chooseIncidentSeed(this.store.incidents(), options, Object.keys(this.store.readProgress().labs));
  }

  /** Whether the user has neither practiced nor set a goal. */
  get isNewUser(): boolean {
    const { labs, attempts, drills, exams, goal, walk, tutorials } = this.store.readProgress();
    const hasPracticed = Object.keys(labs).length + attempts.length + drills.length + exams.length > 0;
    return !hasPracticed && !goal && !walk && !tutorials && !this.store.readExam();
  }

  /** Saves the given parts of the goal and keeps the others. An `examDate` of `none` removes the date. */
  setGoal(goal: StudyGoal): void {
    validateGoal(goal, this.store.day(this.store.now()));
    this.store.changeProgress((draft) => {
      draft.goal = { ...draft.goal, ...goal };
      if (goal.examDate === 'none') delete draft.goal.examDate;
    });
  }

  /** Serializes all progress for export, except for what only applies to this computer, such as the open lab. */
  exported(): string {
    const { tutorialCluster: _cluster, tutorialTerminals: _terminals, ...all } = this.store.readProgress();
    const { opened: _, openedReal: __, terminal: ___, played: ____, ...saved } = all;
    return formatProgressExport(saved);
  }

  /**
   * Merges an exported file into the local progress without losing records from either. `name` is the file name for
   * error messages.
   */
  imported(text: string, name: string): { attempts: number; drills: number; exams: number } {
    const other = parseProgressExport(text, name);
    let added = { attempts: 0, drills: 0, exams: 0 };
    this.store.changeProgress((draft) => {
      const both = mergeProgress(draft, other);
      added = {
        attempts: both.attempts.length - draft.attempts.length,
        drills: both.drills.length - draft.drills.length,
        exams: both.exams.length - draft.exams.length,
      };
      Object.assign(draft, both);
    });
    return added;
  }
}
