// Picks labs one after another, so that each domain gets its share of the time and repetition stays limited.
import { domainWeights, type ExamDomain, type Lab, type LabOutline } from '../labs/index.ts';
import { examDomains } from '../labs/lab.ts';
import { listCoreLabs } from './corePath.ts';
import { grades } from './memory.ts';
import { listHeldLabs, placementTest } from './mockExams.ts';
import type { StudyModel } from './model.ts';
import { drawNewTask, type DueSkill, listDueSkills } from './newTasks.ts';
import { type SkillStanding, sumOf } from './practiceLevel.ts';
import { explain, type PlanExplanation } from './reasons.ts';
import { passMark } from './requirements.ts';
import { isFailure } from './results.ts';
import { findStuckSkills, type LostTask, rankLostTasks, type StuckSkill } from './setbacks.ts';
import { generatedTasksOf, isDrawn, type TaskOutline } from './sources.ts';

const labReasons = ['new', 'due', 'retry', 'test', 'exam', 'smaller', 'early'] as const;

export const isLabReason = (reason: string): reason is LabRecommendation['reason'] =>
  labReasons.some((known) => known === reason);

export interface LabRecommendation extends PlanExplanation {
  lab: LabOutline;
  /** `test` is an unseen task for a skill that is due. */
  reason: (typeof labReasons)[number];
}

/** The share of a day that tests of due skills can take while the core path has unseen labs. */
const maxTestShare = 1 / 3;
/** The share of a day that repetition can take while there are unseen labs. */
const maxRepeatShare = 1 / 3;
/** The number of recent labs over which the domains are balanced. */
const balanceWindow = 40;
/** A domain in which every task fails gets this much more time, relative to its weight. */
const weaknessBoost = 2;
/** The tasks that lost points in an exam have priority for this many days. */
const examFollowUpDays = 7;

export const maxBy = <Item>(items: readonly Item[], measure: (item: Item) => number): Item | undefined =>
  items.map((item) => ({ item, value: measure(item) })).sort((a, b) => b.value - a.value)[0]?.item;

/** The labs that can be assigned, which excludes those of a planned mock exam. */
function listAssignableLabs(model: StudyModel): Lab[] {
  const held = listHeldLabs(model);
  return model.sources.labs().filter(({ id }) => !held.has(id));
}

/** The lab that trains a skill best: one that has it as the main skill, is least mastered, and is easiest. */
export const findLabForSkill = (model: StudyModel, skill: string): Lab | undefined =>
  maxBy(
    listAssignableLabs(model).filter((lab) => model.skillsOf(lab).includes(skill)),
    (lab) =>
      Number(model.skillsOf(lab)[0] === skill) / 2 -
      (model.labStandings.get(lab.id)?.mastery ?? 0) -
      lab.difficulty / 10,
  );

const findUnseenLab = (model: StudyModel, skill: string, labs: readonly Lab[]): Lab | undefined =>
  maxBy(
    labs.filter((lab) => model.skillsOf(lab)[0] === skill && model.isUnseen(lab)),
    ({ difficulty }) => -Math.abs(difficulty - 2),
  );

/** An unseen task for a skill: a generated task, an incident, or else a lab. */
export const findNewTask = (model: StudyModel, skill: string): LabOutline | undefined =>
  drawNewTask(model, skill) ?? findUnseenLab(model, skill, listAssignableLabs(model));

/** From 0 to 1: how far the last ten tasks in the domain were from a success. */
function weaknessOf(model: StudyModel, domain: ExamDomain): number {
  const recent = model.tasksIn(domain).slice(-10);
  return (
    sumOf(recent, ({ grade, score }) => (grade === grades.easy ? 0 : Math.max(0.25, 1 - score))) / (recent.length + 1)
  );
}

export class LabPicker {
  readonly stuck: readonly StuckSkill[];
  /** The IDs of the labs that a beginner's tutorials have prepared for. They come before other new labs. */
  readonly taught = new Set<string>();
  private readonly labs: readonly Lab[];
  private readonly core: ReadonlySet<string>;
  /** The labs that are due, and the failed incidents and generated tasks. */
  private readonly repeats: readonly TaskOutline[];
  private readonly dueSkills: readonly DueSkill[];
  private readonly history: LabOutline[];
  private readonly picked: TaskOutline[] = [];
  /** The planned minutes of today's tasks, both done and picked. */
  private readonly minutes = { total: 0, repeated: 0, tested: 0 };
  private readonly lostTasks: readonly LostTask[];
  /** The user has not done a lab since the last exam. */
  private readonly isAfterExam: boolean;
  /** The results of `drawNewTask`, until another task is drawn. */
  private readonly drawn = new Map<string, TaskOutline | undefined>();

  constructor(
    private readonly model: StudyModel,
    private readonly dailyMinutes: number,
  ) {
    const exam = model.pastExams.at(-1);
    const labResults = model.tasks.filter(({ kind }) => kind === 'lab');
    const sinceExam = labResults.filter(({ at }) => at > (exam?.at ?? 0));
    this.labs = listAssignableLabs(model);
    this.core = listCoreLabs(model);
    this.history = labResults.map(({ lab }) => lab);
    for (const { kind, isRepeat, target, lab } of model.tasks.filter((task) => model.wasDoneToday(task)))
      this.countMinutes(model.minutesFor(target), kind === 'lab' && isRepeat === true, kind === 'lab' && isDrawn(lab));
    this.stuck = findStuckSkills(model);
    this.dueSkills = listDueSkills(model).filter((due) => !this.stuck.some(({ skill }) => skill === due.skill));
    this.repeats = this.listRepeats();
    this.isAfterExam = sinceExam.length === 0;
    this.lostTasks = (exam && model.daysSince(exam.at) <= examFollowUpDays ? rankLostTasks(model, exam) : []).filter(
      ({ lab }) => !sinceExam.some(({ id }) => id === lab.id) && this.isAssignable(lab),
    );
  }

  /** Prefers labs that take at most `minutesLeft`. Undefined if every lab has been taken. */
  pick(minutesLeft: number): LabRecommendation | undefined {
    const [first] = this.lostTasks;
    if (first && this.isAfterExam && this.picked.length === 0 && this.canLead(first.lab))
      return this.describeLostTask(first);
    return this.pickWithin(minutesLeft) ?? this.pickWithin(Number.POSITIVE_INFINITY) ?? this.pickAhead();
  }

  /**
   * The next task that the last exam's report recommends, or else a new task on the weakest skill whose last unseen task
   * was below the pass mark. Without either, it is the usual choice.
   */
  pickForWeakSkill(minutesLeft: number): LabRecommendation | undefined {
    const { model } = this;
    const [lost] = this.lostTasks;
    if (lost) return this.describeLostTask(lost);
    const isWeak = ({ id }: SkillStanding): boolean =>
      (model.unseen.findLast(({ skills }) => skills[0] === id)?.examScore ?? 1) * 100 < passMark;
    for (const skill of this.skillsByStrength.filter(isWeak)) {
      const lab = this.drawTask(skill) ?? findUnseenLab(model, skill.id, this.labs);
      if (lab) return { lab, reason: 'test', ...this.explainSkill(skill) };
    }
    return this.pick(minutesLeft);
  }

  take(lab: LabOutline): void {
    this.picked.push(lab);
    if (isDrawn(lab)) this.drawn.clear();
    this.countMinutes(this.model.minutesFor(lab.minutes), this.isTried(lab), isDrawn(lab));
  }

  /** Counts repetition against today's limit. */
  addRepetition(minutes: number): void {
    this.countMinutes(minutes, true, false);
  }

  private countMinutes(minutes: number, isRepeat: boolean, isTest: boolean): void {
    this.minutes.total += minutes;
    if (isRepeat) this.minutes.repeated += minutes;
    else if (isTest) this.minutes.tested += minutes;
  }

  private isAssignable(task: TaskOutline): boolean {
    return isDrawn(task) || this.labs.some(({ id }) => id === task.id);
  }

  /** A solved lab is repeated only if no new task can test its skill. */
  private listRepeats(): TaskOutline[] {
    const { model } = this;
    const { sources } = model;
    const drawable = new Set([
      ...generatedTasksOf(sources).skills,
      ...sources.incidents().faults.flatMap(({ skills }) => skills),
    ]);
    return [...model.labStandings].flatMap(([id, { last, due }]) => {
      const task = model.findOutline(id);
      if (!task || model.daysSince(last.at) <= 0 || !this.isAssignable(task)) return [];
      if (isFailure(last)) return [task];
      return model.daysSince(due) >= 0 && !isDrawn(task) && !drawable.has(model.skillsOf(task)[0] ?? '') ? [task] : [];
    });
  }

  /**
   * Whether the exam task that lost the most points can be today's first lab. It must fit in the time allowed for
   * repetition, unless it was last attempted today.
   */
  private canLead(lab: LabOutline): boolean {
    const { model } = this;
    const last = model.labStandings.get(lab.id)?.last;
    return (
      !last ||
      model.wasDoneToday(last) ||
      this.minutes.repeated + model.minutesFor(lab.minutes) <= this.dailyMinutes * maxRepeatShare
    );
  }

  private isTried({ id }: LabOutline): boolean {
    return this.model.labStandings.has(id);
  }

  private isPicked({ id }: LabOutline): boolean {
    return this.picked.some((other) => other.id === id);
  }

  private pickWithin(minutesLeft: number): LabRecommendation | undefined {
    const { model, minutes } = this;
    const untried = this.labs.filter((lab) => !this.isTried(lab) && !this.isPicked(lab));
    const canRepeat = (added: number): boolean =>
      untried.length === 0 || minutes.repeated + added <= (minutes.total + added) * maxRepeatShare;
    const isAllowed = (lab: LabOutline): boolean =>
      model.minutesFor(lab.minutes) <= minutesLeft &&
      !this.isPicked(lab) &&
      (!this.isTried(lab) || canRepeat(model.minutesFor(lab.minutes)));
    const allowed = untried.filter(isAllowed);
    const easier = this.pickEasierLab(allowed);
    if (easier) return easier;
    const isAfterPlacement = model.pastExams.at(-1)?.exam === placementTest.id;
    const lost = this.lostTasks.find(({ task, lab }) => (task.opened || isAfterPlacement) && isAllowed(lab));
    if (lost) return this.describeLostTask(lost);
    const isOnPath = untried.some(({ id }) => this.core.has(id));
    const taught = allowed.filter(({ id }) => this.taught.has(id));
    const fresh = taught.length > 0 ? taught : allowed.filter(({ id }) => !isOnPath || this.core.has(id));
    const repeats = this.repeats.filter(isAllowed);
    const canTest = !isOnPath || minutes.tested < this.dailyMinutes * maxTestShare;
    const dueSkills = canTest && this.taught.size === 0 ? this.dueSkills : [];
    for (const domain of this.rankDomains()) {
      const pickBest = (labs: readonly LabOutline[]): LabRecommendation | undefined => {
        const lab = maxBy(
          labs.filter((one) => one.domain === domain),
          (one) => this.priorityOf(one),
        );
        return lab && this.describeLab(lab);
      };
      const due = dueSkills.filter(({ skill }) => skill.domain === domain);
      const choice = pickBest(repeats) ?? this.pickTest(due, allowed, isAllowed) ?? pickBest(fresh);
      if (choice) return choice;
    }
    return undefined;
  }

  private drawTask({ id }: SkillStanding): TaskOutline | undefined {
    if (!this.drawn.has(id)) this.drawn.set(id, drawNewTask(this.model, id, this.picked));
    return this.drawn.get(id);
  }

  private isPlanned({ id }: SkillStanding): boolean {
    return this.picked.some((lab) => this.model.skillsOf(lab).includes(id));
  }

  /** Failed and weak skills come first. After a failure, an unseen lab serves if no task can be drawn. */
  private pickTest(
    dueSkills: readonly DueSkill[],
    labs: readonly Lab[],
    isAllowed: (lab: LabOutline) => boolean,
  ): LabRecommendation | undefined {
    const { model } = this;
    const urgencyOf = ({ skill, isFailed }: DueSkill): number => Number(isFailed) - model.strengthOf(skill.id);
    for (const { skill, isFailed, daysAgo } of dueSkills.toSorted((a, b) => urgencyOf(b) - urgencyOf(a))) {
      if (this.isPlanned(skill)) continue;
      const lab = this.drawTask(skill) ?? (isFailed ? findUnseenLab(model, skill.id, labs) : undefined);
      if (!lab || !isAllowed(lab)) continue;
      const kind = isFailed ? 'failed-skill' : 'due-skill';
      return { lab, reason: 'test', ...explain({ kind, daysAgo, ...nameSkill(skill) }) };
    }
    return undefined;
  }

  private pickEasierLab(untried: readonly Lab[]): LabRecommendation | undefined {
    const stuck = this.stuck.find(({ needsSmallerStep }) => needsSmallerStep);
    if (!stuck || this.isPlanned(stuck.skill)) return undefined;
    const easier = untried.filter(
      (lab) => this.model.skillsOf(lab).includes(stuck.skill.id) && lab.difficulty < stuck.lab.difficulty,
    );
    const lab = maxBy(easier, ({ minutes }) => -minutes);
    return lab && { lab, reason: 'smaller', ...explain({ kind: 'easier-lab', ...nameSkill(stuck.skill) }) };
  }

  /** The domain that is furthest below its share of the time comes first, as in the Sainte-Laguë method. */
  private rankDomains(): ExamDomain[] {
    const recent = [...this.history, ...this.picked].slice(-balanceWindow);
    const halfLabMinutes = 3;
    const claims = examDomains.map((domain) => {
      const spent = sumOf(recent, (lab) => (lab.domain === domain ? lab.minutes : 0));
      const weight = domainWeights[domain] * (1 + weaknessBoost * weaknessOf(this.model, domain));
      return { domain, claim: weight / (spent + halfLabMinutes) };
    });
    return claims.sort((a, b) => b.claim - a.claim).map(({ domain }) => domain);
  }

  /** Among new labs, untested and weak skills come first, and then easy and short labs. */
  private priorityOf(lab: LabOutline): number {
    const { model } = this;
    const skills = model.skillsOf(lab);
    const standing = model.labStandings.get(lab.id);
    if (standing) return model.needOf(skills) - standing.mastery;
    const [main = ''] = skills;
    const isPlanned = this.picked.some((other) => model.skillsOf(other)[0] === main);
    const need = isPlanned ? 0 : model.needOf(skills) + (model.skills.get(main)?.tasks.length ? 0 : 0.3);
    const isPrepared = model.progress.goal?.experience === 'exam-soon' || this.hasPassedPlacement;
    return need - 0.5 * Math.abs(lab.difficulty - (isPrepared ? 2 : 1)) - lab.minutes / 100;
  }

  private get hasPassedPlacement(): boolean {
    return this.model.pastExams.some(({ exam, score, pass }) => exam === placementTest.id && score >= pass);
  }

  /** The weakest skill comes first. */
  private get skillsByStrength(): SkillStanding[] {
    const { model } = this;
    return [...model.skills.values()].sort((a, b) => model.strengthOf(a.id) - model.strengthOf(b.id));
  }

  /** When nothing is new or due: a new task for the weakest skill, or else the lab that is due next. */
  private pickAhead(): LabRecommendation | undefined {
    const { model } = this;
    for (const skill of this.skillsByStrength) {
      const lab = this.isPlanned(skill) ? undefined : this.drawTask(skill);
      if (lab) return { lab, reason: 'test', ...this.explainSkill(skill) };
    }
    const lab = maxBy(
      this.labs.filter((one) => !this.isPicked(one)),
      ({ id }) => -(model.labStandings.get(id)?.due ?? 0),
    );
    return lab && { lab, reason: 'early', ...explain({ kind: 'early-review' }) };
  }

  private describeLostTask({ task: { weight }, lab, lost }: LostTask): LabRecommendation {
    return { lab, reason: 'exam', ...explain({ kind: 'lost-points', lost: Math.round(lost * 10) / 10, weight }) };
  }

  private explainSkill(skill: SkillStanding): PlanExplanation {
    const about = { domain: skill.domain, weight: domainWeights[skill.domain], ...nameSkill(skill) };
    if (!this.model.isTested(skill.id)) return explain({ kind: 'untested-skill', ...about });
    return explain({ kind: 'weak-skill', ...about, strength: Math.round(this.model.strengthOf(skill.id) * 100) });
  }

  private describeLab(lab: LabOutline): LabRecommendation {
    const { model } = this;
    const last = model.labStandings.get(lab.id)?.last;
    if (last) {
      const daysAgo = model.daysSince(last.at);
      return isFailure(last)
        ? { lab, reason: 'retry', ...explain({ kind: 'failed-lab', daysAgo }) }
        : { lab, reason: 'due', ...explain({ kind: 'due-lab', daysAgo }) };
    }
    const skill = model.skills.get(model.skillsOf(lab)[0] ?? '');
    const { domain } = lab;
    const explanation = skill
      ? this.explainSkill(skill)
      : explain({ kind: 'new-lab', domain, weight: domainWeights[domain] });
    return { lab, reason: 'new', ...explanation };
  }
}

export const nameSkill = ({ id, title }: SkillStanding): { skill: string; title: string } => ({ skill: id, title });
