// The model of the user's skills at one instant. Readiness, the plan, the next lab and the exam advice all read it.
import type { Instant } from '#lib/sim/index.ts';
import {
  type DocsPage,
  type Drill,
  type ExamDomain,
  type ExamPlan,
  type ExamRecord,
  generateIncident,
  type IncidentCatalog,
  type Lab,
  type LabOutline,
  outlineIncident,
  parseIncidentId,
  type Skill,
  type Tutorial,
  tutorialStateOf,
  type UserProgress,
} from '../labs/index.ts';
import { dayLength } from './memory.ts';
import {
  isFailure,
  listDrillResults,
  listTaskResults,
  type PracticeResult,
  scoreTutorial,
  treatFutureAsNow,
  undatedAge,
} from './results.ts';
import { computeLabStandings, type LabStanding } from './standings.ts';
import { computeSkillStandings, secondaryShare, type SkillResult, type SkillStanding, sumOf } from './strength.ts';

/** The content, the progress and the clock. A `SessionStore` provides all of them. */
export interface StudySources {
  skills(): readonly Skill[];
  labs(): readonly Lab[];
  drills(): readonly Drill[];
  pages(): readonly DocsPage[];
  tutorials(): readonly Tutorial[];
  exams(): readonly ExamPlan[];
  incidents(): IncidentCatalog;
  readProgress(): UserProgress;
  now(): Instant;
  day(at: Instant): number;
}

export interface TaskResult extends SkillResult {
  lab: LabOutline;
}

/** Solving a task that is easier than the exam counts this much. */
const warmUpShare = 0.5;

/** Limits the effect of one task, such as a lab that was left open overnight. */
const paceRange = { least: 0.5, most: 3 };
const paceHalfLife = 14 * dayLength;

/** Drawing an incident is slow compared with the rest of the model, which is rebuilt for every screen. */
const incidentCache = new WeakMap<IncidentCatalog, Map<string, LabOutline | undefined>>();

/** The time used divided by the target time, with recent tasks weighted most. It is 1 if there are no tasks. */
function computePace(tasks: readonly PracticeResult[]): number {
  const latest = tasks.at(-1)?.at ?? 0;
  // Giving up early is not speed, and a time of 0 was not measured.
  const timed = tasks.filter((task) => task.minutes > (isFailure(task) ? task.target : 0));
  const weightOf = ({ weight, at }: PracticeResult): number => weight * 0.5 ** ((latest - at) / paceHalfLife);
  const paceOf = ({ minutes, target }: PracticeResult): number =>
    Math.min(paceRange.most, Math.max(paceRange.least, minutes / target));
  return (1 + sumOf(timed, (task) => weightOf(task) * paceOf(task))) / (1 + sumOf(timed, weightOf));
}

export class StudyModel {
  readonly now: Instant;
  readonly today: number;
  readonly progress: UserProgress;
  /** The results of labs, incidents and exam tasks, oldest first. */
  readonly tasks: readonly TaskResult[];
  readonly drillResults: readonly SkillResult[];
  readonly tutorialResults: readonly SkillResult[];
  readonly labStandings: ReadonlyMap<string, LabStanding>;
  readonly skills: ReadonlyMap<string, SkillStanding>;
  readonly pace: number;
  /** Without the exams that are dated after today, which would otherwise be the latest exam until that date. */
  readonly pastExams: readonly ExamRecord[];
  private readonly labsById: ReadonlyMap<string, Lab>;

  /** Only the results that `counts` accepts are used. */
  constructor(
    readonly sources: StudySources,
    counts: (result: PracticeResult) => boolean = () => true,
  ) {
    const now = sources.now();
    const progress = sources.readProgress();
    this.now = now;
    this.today = sources.day(now);
    this.progress = progress;
    this.pastExams = progress.exams.filter(({ at }) => this.daysSince(at) >= 0);
    this.labsById = new Map(sources.labs().map((lab) => [lab.id, lab]));
    this.tasks = listTaskResults(progress, sources.labs(), now).flatMap((result) => {
      const lab = this.findOutline(result.id);
      if (!lab || !counts(result)) return [];
      const share = lab.difficulty === 1 && !isFailure(result) ? warmUpShare : 1;
      return [{ ...result, weight: result.weight * share, lab, skills: this.skillsOf(lab) }];
    });
    const drillSkills = new Map(sources.drills().map(({ id, skills }) => [id, skills]));
    this.drillResults = listDrillResults(progress.drills, sources.drills(), now)
      .filter(counts)
      .map((result) => ({
        ...result,
        skills: drillSkills.get(result.id) ?? [],
      }));
    this.tutorialResults = sources.tutorials().flatMap((tutorial) => {
      const undated = tutorialStateOf(progress, tutorial.id) === 'finished' ? now - undatedAge : undefined;
      const at = progress.tutorials?.[tutorial.id]?.finishedAt ?? undated;
      const result = at === undefined ? undefined : treatFutureAsNow(scoreTutorial(tutorial, at), now);
      return result && counts(result) ? [{ ...result, skills: tutorial.skills }] : [];
    });
    const results = [...this.tasks, ...this.drillResults, ...this.tutorialResults].sort((a, b) => a.at - b.at);
    this.skills = new Map(computeSkillStandings(sources.skills(), results, now).map((skill) => [skill.id, skill]));
    this.labStandings = computeLabStandings(this.tasks, now);
    this.pace = computePace(this.tasks);
  }

  /** Also accepts the ID of an incident. */
  findLab(id: string): Lab | undefined {
    const options = parseIncidentId(id);
    return options ? generateIncident(this.sources.incidents(), options) : this.labsById.get(id);
  }

  /** Like `findLab`, but fast enough for every incident in the user's history. */
  findOutline(id: string): LabOutline | undefined {
    const options = parseIncidentId(id);
    if (!options) return this.labsById.get(id);
    const catalog = this.sources.incidents();
    const outlines = incidentCache.get(catalog) ?? new Map<string, LabOutline | undefined>();
    incidentCache.set(catalog, outlines);
    if (!outlines.has(id)) outlines.set(id, outlineIncident(catalog, options));
    return outlines.get(id);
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
    const strength = sumOf(skills, (id) => shareOf(id) * (this.skills.get(id)?.strength ?? 0));
    return skills.length === 0 ? 1 : 1 - strength / sumOf(skills, shareOf);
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
    return Math.round(target * Math.max(1, this.pace));
  }
}
