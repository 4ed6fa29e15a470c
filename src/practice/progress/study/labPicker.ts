// Picks practice labs one after another, so that each domain gets its share of the time and repetition stays limited.

import { findFollowUp } from '../../families/followUp.ts';
import {
  domainWeights,
  type ExamDomain,
  type Lab,
  type LabOutline,
  Syllabus,
  type Tutorial,
} from '../../labs/index.ts';
import { examDomains } from '../../labs/lab.ts';
import { listHeldLabs } from './mockExams.ts';
import type { StudyModel } from './model.ts';
import { findExamWork, hasDueRetest } from './openLosses.ts';
import { isOutgrown } from './outgrownLabs.ts';
import { type SkillStanding, sumOf } from './practiceLevel.ts';
import { concealFault, explain, nameSkill, type PlanExplanation } from './reasons.ts';
import { isRepaired } from './repairs.ts';
import { placementTest } from './requirements.ts';
import { isFailure } from './results.ts';
import { type LostTask, rankLostTasks } from './setbacks.ts';
import { isDrawn, type TaskOutline } from './sources.ts';

const labReasons = ['new', 'due', 'retry', 'exam', 'early'] as const;

export const isLabReason = (reason: string): reason is LabRecommendation['reason'] =>
  labReasons.some((known) => known === reason);

export interface LabRecommendation extends PlanExplanation {
  lab: LabOutline;
  reason: (typeof labReasons)[number];
}

/** The share of a day that repetition can take while there are unseen labs. */
const maxRepeatShare = 1 / 3;
/** The number of recent labs over which the domains are balanced. */
const balanceWindow = 40;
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
export const findLabForSkill = (model: StudyModel, skill: string, accepts?: (lab: Lab) => boolean): Lab | undefined =>
  maxBy(
    listAssignableLabs(model).filter((lab) => model.skillsOf(lab).includes(skill) && (accepts?.(lab) ?? true)),
    (lab) =>
      Number(model.skillsOf(lab)[0] === skill) / 2 -
      (model.labStandings.get(lab.id)?.mastery ?? 0) -
      lab.difficulty / 10,
  );

function explainSkill({ estimate }: StudyModel, skill: SkillStanding): PlanExplanation {
  const about = { domain: skill.domain, weight: domainWeights[skill.domain], ...nameSkill(skill) };
  if (!estimate.attempts.some(({ skills }) => skills.includes(skill.id)))
    return explain({ kind: 'untested-skill', ...about });
  return explain({ kind: 'weak-skill', ...about, strength: Math.round(estimate.strengthOf(skill.id) * 100) });
}

export class LabPicker {
  private labs: readonly Lab[];
  private readonly failed: readonly TaskOutline[];
  private readonly history: LabOutline[];
  private readonly picked: TaskOutline[] = [];
  /** The planned minutes of today's tasks, both done and picked. */
  private readonly minutes = { total: 0, repeated: 0 };
  private readonly lostTasks: readonly LostTask[];
  /** The user has not done a lab since the last exam. */
  private readonly isAfterExam: boolean;

  constructor(
    private readonly model: StudyModel,
    private readonly dailyMinutes: number,
  ) {
    const exam = model.pastExams.at(-1);
    const labResults = model.tasks.filter(({ kind }) => kind !== 'exam');
    const sinceExam = labResults.filter(({ kind, at }) => kind === 'lab' && at > (exam?.at ?? 0));
    this.labs = listAssignableLabs(model).filter((lab) => !hasDueRetest(model, lab) && !isOutgrown(model, lab));
    this.history = labResults.map(({ lab }) => lab);
    for (const { kind, isRepeat, target } of model.tasks.filter((task) => model.wasDoneToday(task)))
      this.countMinutes(model.minutesFor(target), kind === 'lab' && isRepeat === true);
    this.failed = [...model.labStandings].flatMap(([id, { last }]) => {
      const task = isFailure(last) && last.at < model.dayStart ? model.findSameTask(id) : undefined;
      return task && this.isAssignable(task) && !isRepaired(model, last) ? [task] : [];
    });
    this.isAfterExam = sinceExam.length === 0;

    const isRecent = exam !== undefined && model.daysSince(exam.at) <= examFollowUpDays;
    this.lostTasks = (isRecent ? rankLostTasks(model, exam) : []).filter(
      ({ lab }) => !sinceExam.some(({ id }) => id === lab.id) && this.isAssignable(lab),
    );
  }

  /** Limits the choice to the labs of a beginner's tutorials, and the easy labs that need only what they teach. */
  keepTo(course: readonly Tutorial[]): void {
    const skills = course.flatMap((tutorial) => tutorial.skills);
    const syllabus = new Syllabus(course);
    const isTaught = (lab: Lab): boolean =>
      lab.difficulty === 1 &&
      this.model.skillsOf(lab).every((id) => skills.includes(id)) &&
      syllabus.findLabGaps(lab).length === 0;
    const sources = { ...this.model.sources, labs: () => this.labs };
    const followUps = course
      .flatMap((tutorial) => findFollowUp(sources, tutorial) ?? [])
      .filter((lab) => !isOutgrown(this.model, lab));
    const taught = [...new Set([...this.labs.filter((lab) => followUps.includes(lab) || isTaught(lab)), ...followUps])];
    if (taught.length > 0) this.labs = taught;
  }

  /** Prefers labs that take at most `minutesLeft`. Undefined if every lab has been taken. */
  pick(minutesLeft: number): LabRecommendation | undefined {
    const [first] = this.lostTasks;
    if (first && this.isAfterExam && this.picked.length === 0 && this.canLead(first.lab))
      return this.describeLostTask(first);
    return this.pickWithin(minutesLeft) ?? this.pickWithin(Number.POSITIVE_INFINITY) ?? this.pickAhead();
  }

  /** A lab on a skill that has lost points and has none yet: the exam's task itself, or else the best lab for the skill. */
  pickForFailedSkill(): LabRecommendation | undefined {
    const { model } = this;
    const needsLab = (id = ''): boolean =>
      model.progressOf(id).awaitsPractice && !this.picked.some((lab) => model.skillsOf(lab)[0] === id);
    const lost = this.lostTasks.find(
      ({ task, lab }) => task.opened && !this.isPicked(lab) && needsLab(model.skillsOf(lab)[0]),
    );
    if (lost) return this.describeLostTask(lost);
    const failed = [...model.skills.values()]
      .filter(({ id }) => needsLab(id) && model.progressOf(id).lastTest?.skills[0] === id)
      .sort((a, b) => b.points - a.points);
    const lab = failed
      .map(({ id }) => findLabForSkill(model, id, (one) => !isOutgrown(model, one)))
      .find((one) => one && !this.isPicked(one));
    return lab && this.describeLab(lab);
  }

  /**
   * The task that has lost the most points in a test or an exam, and that the user has not continued. After the first one, they
   * must fit in the time for repetition.
   */
  pickUndoneTask(): LabRecommendation | undefined {
    const { model } = this;
    const isUndone = ({ id }: TaskOutline): boolean =>
      model.labStandings.get(id)?.last.loss !== undefined ||
      model.losses.open.some(({ result }) => result === model.labStandings.get(id)?.last);
    const lab = maxBy(
      this.failed.filter((one) => isUndone(one) && !this.isPicked(one)),
      ({ id }) => model.tasks.findLast((one) => one.id === id)?.cost ?? 0,
    );
    if (!lab || (this.minutes.repeated > 0 && !this.canLead(lab))) return undefined;

    const lost = this.lostTasks.find((one) => one.lab.id === lab.id);
    return lost ? this.describeLostTask(lost) : this.describeLab(lab);
  }

  /** Call for every task on the list, including tests. */
  take(lab: LabOutline, isTest: boolean): void {
    this.picked.push(lab);
    this.countMinutes(this.model.minutesFor(lab.minutes), !isTest && this.isTried(lab));
  }

  countMinutes(minutes: number, isRepeat: boolean): void {
    this.minutes.total += minutes;
    if (isRepeat) this.minutes.repeated += minutes;
  }

  /** Whether these minutes fit in the rest of the day's time for repetition. */
  fitsRepetition(minutes: number): boolean {
    return this.minutes.repeated + minutes <= this.dailyMinutes * maxRepeatShare;
  }

  /** A subject whose retest is due is not practiced on the same day. */
  private isAssignable(task: TaskOutline): boolean {
    if (hasDueRetest(this.model, task) || isOutgrown(this.model, task)) return false;
    return isDrawn(task) || this.labs.some(({ id }) => id === task.id);
  }

  /**
   * Whether the exam task that lost the most points can be today's first lab. It must fit in the time allowed for
   * repetition, unless it was last attempted today.
   */
  private canLead(lab: LabOutline): boolean {
    const { model } = this;
    const last = model.labStandings.get(lab.id)?.last;
    return !last || model.wasDoneToday(last) || this.fitsRepetition(model.minutesFor(lab.minutes));
  }

  private isTried({ id }: LabOutline): boolean {
    return this.model.labStandings.has(id);
  }

  private isSkipped({ id }: LabOutline): boolean {
    return this.model.tasks.findLast((one) => one.id === id)?.isUntouched === true;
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
      (!this.isTried(lab) || this.isSkipped(lab) || canRepeat(model.minutesFor(lab.minutes)));

    const isAfterPlacement = model.pastExams.at(-1)?.exam === placementTest.id;
    const lost = this.lostTasks.find(({ task, lab }) => (task.opened || isAfterPlacement) && isAllowed(lab));
    if (lost) return this.describeLostTask(lost);

    const fresh = untried.filter(isAllowed);
    const failed = this.failed.filter(isAllowed);
    for (const domain of this.rankDomains()) {
      const own = [failed, fresh].map((labs) => labs.filter((one) => one.domain === domain));
      const lab = maxBy(own.find(({ length }) => length > 0) ?? [], (one) => this.priorityOf(one));
      if (lab) return this.describeLab(lab);
    }

    return undefined;
  }

  /** The domain that is furthest below its share of the time comes first, as in the Sainte-Laguë method. */
  private rankDomains(): ExamDomain[] {
    const recent = [...this.history, ...this.picked].slice(-balanceWindow);
    const halfLabMinutes = 3;
    const claims = examDomains.map((domain) => {
      const spent = sumOf(recent, (lab) => (lab.domain === domain ? lab.minutes : 0));
      return { domain, claim: domainWeights[domain] / (spent + halfLabMinutes) };
    });
    return claims.sort((a, b) => b.claim - a.claim).map(({ domain }) => domain);
  }

  /** Among new labs, unpracticed and weak skills come first, and then easy and short labs. */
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

  /** When no lab is new or failed: the lab whose review is due first. */
  private pickAhead(): LabRecommendation | undefined {
    const { model } = this;
    const dueOf = ({ id }: Lab): number => model.labStandings.get(id)?.due ?? 0;

    const lab = maxBy(
      this.labs.filter((one) => !this.isPicked(one)),
      (one) => -dueOf(one),
    );
    if (!lab) return undefined;
    return model.daysSince(dueOf(lab)) >= 0
      ? this.describeLab(lab)
      : { lab, reason: 'early', ...explain({ kind: 'early-review' }) };
  }

  private describeLostTask({ task, lab, lost }: LostTask): LabRecommendation {
    const work = findExamWork(this.model, lab.id);
    return { lab, reason: 'exam', ...explain({ kind: 'lost-points', lost, weight: task.weight, ...work }) };
  }

  describeLab(lab: LabOutline): LabRecommendation {
    const { model } = this;
    const last = model.labStandings.get(lab.id)?.last;
    if (last) {
      const daysAgo = model.daysSince(last.at);
      const kind = this.isSkipped(lab) ? 'skipped-task' : 'failed-lab';
      return isFailure(last)
        ? { lab, reason: 'retry', ...explain({ kind, daysAgo, ...findExamWork(model, lab.id) }) }
        : { lab, reason: 'due', ...explain({ kind: 'due-lab', daysAgo }) };
    }
    const skill = model.skills.get(model.skillsOf(lab)[0] ?? '');
    const { domain } = lab;
    const explanation = skill
      ? explainSkill(model, skill)
      : explain({ kind: 'new-lab', domain, weight: domainWeights[domain] });
    return { lab, reason: 'new', ...concealFault(model.sources, lab.id, explanation) };
  }
}
