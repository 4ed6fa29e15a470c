// The model of the user's skills at one instant. Readiness, the plan, the next lab and the exam advice all read it.
import { deepEqual } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { ExamDomain, LabOutline } from '../../labs/index.ts';
import { type ExamRecord, listFinishTimes, tutorialStateOf, type UserProgress } from '../index.ts';
import { computePace, Estimate, isTimed, type SkillEvidence } from './estimate.ts';
import { never, TaskHistory } from './history.ts';
import { type LossHistory, traceLosses } from './openLosses.ts';
import { computeSkillStandings, type SkillResult, type SkillStanding, secondaryShare, sumOf } from './practiceLevel.ts';
import { omitLowerBounds } from './requirements.ts';
import {
  isFailure,
  listDrillResults,
  type PracticeResult,
  scoreTutorial,
  treatFutureAsNow,
  undatedAge,
} from './results.ts';
import { computeSkillProgress, type SkillProgress } from './skillStates.ts';
import { markSolves } from './solves.ts';
import { findEndOfDay, isDrawn, outlineDrawnTask, type StudySources, type TaskOutline } from './sources.ts';
import { computeLabStandings, type LabStanding } from './standings.ts';
import type { TaskResult, TaskTimeline } from './timeline.ts';

/** Solving a task that is easier than the exam counts this much as practice. */
const warmUpShare = 0.5;

/** A beginner is given this multiple of the target time, until this many tasks have shown their own pace. */
const beginner = { pace: 2, tasks: 10 };

/** The plan budgets tasks at the pace of this many recent ones. */
const paceWindow = 40;

export class StudyModel implements TaskTimeline {
  readonly now: Instant;
  readonly today: number;
  /** Results fade from one day to the next, so that a day's plan is the same at every hour. */
  readonly dayStart: Instant;
  readonly progress: UserProgress;
  /** The results of practice, tests and exam tasks that are not withdrawn, oldest first. */
  readonly tasks: readonly TaskResult[];
  readonly estimate: Estimate;
  readonly history: TaskHistory;
  readonly drillResults: readonly SkillResult[];
  readonly tutorialResults: readonly SkillResult[];
  readonly labStandings: ReadonlyMap<string, LabStanding>;
  readonly skills: ReadonlyMap<string, SkillStanding>;
  /** Without the exams that are dated after today, which would otherwise be the latest exam until that date. */
  readonly pastExams: readonly ExamRecord[];
  /** Everything that the estimate and its explanation are built from, including skipped and withdrawn tasks. */
  readonly evidence: readonly SkillEvidence[];
  readonly losses: LossHistory;
  private readonly plannedPace: number;
  private readonly outlines: Map<string, TaskOutline | undefined>;

  /** A tutorial's result is the latest of its runs that `counts` accepts. */
  constructor(
    readonly sources: StudySources,
    counts: (result: PracticeResult) => boolean = () => true,
  ) {
    const now = sources.now();
    const progress = sources.readProgress();
    const dayStart = findEndOfDay(sources, 1) + 1;
    this.now = now;
    this.today = sources.day(now);
    this.dayStart = dayStart;
    this.progress = progress;
    this.pastExams = progress.exams.filter(({ at }) => this.daysSince(at) >= 0);
    this.outlines = new Map(sources.labs().map((lab) => [lab.id, lab]));
    this.history = new TaskHistory(progress, (id) => this.findOutline(id), now, dayStart - undatedAge);
    const tasks = this.history.results
      .filter(({ withdrawn }) => !withdrawn)
      .map((result) => {
        const share = result.lab.difficulty === 1 && !isFailure(result) ? warmUpShare : 1;
        return { ...result, weight: result.weight * share, skills: this.skillsOf(result.lab) };
      });
    this.tasks = markSolves(this, tasks);

    const drillSkills = new Map(sources.drills().map(({ id, skills }) => [id, skills]));
    this.drillResults = listDrillResults(progress.drills, sources.drills(), now).map((result) => ({
      ...result,
      skills: drillSkills.get(result.id) ?? [],
    }));

    this.tutorialResults = sources.tutorials().flatMap((tutorial) => {
      const record = progress.tutorials?.[tutorial.id];
      const dated = record?.finishedAt ?? record?.testedOutAt;
      const undated = tutorialStateOf(progress, tutorial.id) === 'finished' ? [dayStart - undatedAge] : [];
      const result = (dated === undefined ? undated : listFinishTimes(record))
        .map((at) => ({
          ...treatFutureAsNow(scoreTutorial(tutorial, at || dayStart - undatedAge), now),
          ...(at === record?.testedOutAt && at !== record.finishedAt && ({ isTestedOut: true } as const)),
        }))
        .find(counts);
      return result ? [{ ...result, skills: tutorial.skills }] : [];
    });

    const results = [...this.tasks, ...this.drillResults, ...this.tutorialResults].sort((a, b) => a.at - b.at);
    this.skills = new Map(computeSkillStandings(sources.skills(), results, dayStart).map((skill) => [skill.id, skill]));
    this.labStandings = computeLabStandings(this.tasks, dayStart);
    this.losses = traceLosses(this);

    const evidence = this.history.evidence.map((result) => ({ ...result, skills: this.skillsOf(result.lab) }));
    this.evidence = omitLowerBounds(this, evidence);
    this.estimate = this.estimateWith(({ withdrawn }) => !withdrawn);

    const timed = this.tasks.filter((task) => !task.isRepeat && isTimed(task));
    const isBeginner = progress.goal?.experience === 'new' && timed.length < beginner.tasks;
    this.plannedPace = Math.max(isBeginner ? beginner.pace : 1, computePace(timed.slice(-paceWindow)));
  }

  /** The estimate from a part of the evidence. It is much cheaper than another model. */
  estimateWith(counts: (result: SkillEvidence) => boolean, now: Instant = this.dayStart): Estimate {
    return new Estimate([...this.skills.values()], this.evidence.filter(counts), now);
  }

  progressOf(skill: string): SkillProgress {
    const hasOpenLoss = this.losses.open.some(({ skills }) => skills.includes(skill));
    return computeSkillProgress(this.skills.get(skill)?.results ?? [], hasOpenLoss, (at) => this.daysSince(at));
  }

  /** Also accepts the ID of an incident or a generated task. */
  findOutline(id: string): TaskOutline | undefined {
    if (!this.outlines.has(id)) this.outlines.set(id, outlineDrawnTask(this.sources, id));
    return this.outlines.get(id);
  }

  /** Returns undefined if the ID now draws another task than `saved`, which defaults to that of its last result. */
  findSameTask(
    id: string,
    saved: Pick<TaskOutline, 'title' | 'faults'> | undefined = this.history.results.findLast(
      (one) => one.id === id,
    )?.lab,
  ): TaskOutline | undefined {
    const task = this.findOutline(id);
    if (!task || !saved || !isDrawn(task)) return task;
    return task.title === saved.title && deepEqual(task.faults, saved.faults ?? task.faults) ? task : undefined;
  }

  /** Whether the task is new to the user. */
  isUnseen(task: TaskOutline): boolean {
    const { labs, opened } = this.progress;
    return this.history.lastMet(task) === never && (!labs[task.id] || opened?.lab === task.id);
  }

  /** A lab without a `skills` list trains the skills of its competency, or else those of its domain. */
  skillsOf(lab: LabOutline): readonly string[] {
    const { id, skills = this.findOutline(id)?.skills, competency, domain } = lab;
    if (skills) return skills;
    const inDomain = this.sources.skills().filter((skill) => skill.domain === domain);
    const inCompetency = inDomain.filter((skill) => skill.competency === competency);
    return (inCompetency.length > 0 ? inCompetency : inDomain).map((skill) => skill.id);
  }

  /** How much there is to gain from practicing these skills, from 0 to 1. The first one is the main skill. */
  needOf(skills: readonly string[]): number {
    const shareOf = (id: string): number => (id === skills[0] ? 1 : secondaryShare);
    const level = sumOf(skills, (id) => shareOf(id) * (this.skills.get(id)?.level ?? 0));
    return skills.length === 0 ? 1 : 1 - level / sumOf(skills, shareOf);
  }

  tasksIn(domain: ExamDomain): TaskResult[] {
    return this.tasks.filter(({ lab }) => lab.domain === domain);
  }

  /** The number of calendar days since an instant: 0 for today. */
  daysSince(at: Instant): number {
    return this.today - this.sources.day(at);
  }

  /** A result with a later date is not today's work, or it would use up the time of every day until then. */
  wasDoneToday({ at, futureAt = at }: Pick<PracticeResult, 'at' | 'futureAt'>): boolean {
    return this.daysSince(futureAt) === 0;
  }

  /** The minutes that this user is expected to need for a target time. */
  minutesFor(target: number): number {
    return Math.round(target * this.plannedPace);
  }
}
