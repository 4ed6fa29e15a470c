// Picks labs one after another, so that each domain gets its share of the time and repetition stays limited.
import { domains, domainWeights, type ExamDomain, type Lab, type LabOutline } from '../labs/index.ts';
import { grades } from './memory.ts';
import type { StudyModel } from './model.ts';
import { isFailure } from './results.ts';
import { findStuckSkills, type LostTask, rankLostTasks, type StuckSkill } from './setbacks.ts';
import { sumOf } from './strength.ts';

export interface LabRecommendation {
  lab: Lab;
  reason: 'new' | 'due' | 'retry' | 'exam' | 'smaller' | 'early';
  /** The reason in one line of English. */
  why: string;
}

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

const formatDaysAgo = (days: number): string => (days < 1 ? 'today' : days === 1 ? 'yesterday' : `${days} days ago`);

/** The lab that trains a skill best: one that has it as the main skill, is least mastered, and is easiest. */
export const findLabForSkill = (model: StudyModel, skill: string): Lab | undefined =>
  maxBy(
    model.sources.labs().filter((lab) => model.skillsOf(lab).includes(skill)),
    (lab) =>
      Number(model.skillsOf(lab)[0] === skill) / 2 -
      (model.labStandings.get(lab.id)?.mastery ?? 0) -
      lab.difficulty / 10,
  );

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
  private readonly history: LabOutline[];
  private readonly picked: Lab[] = [];
  /** The planned minutes of today's tasks, both done and picked. */
  private readonly minutes = { total: 0, repeated: 0 };
  private readonly lostTasks: readonly LostTask[];
  /** The user has not done a lab since the last exam. */
  private readonly isAfterExam: boolean;

  constructor(
    private readonly model: StudyModel,
    private readonly dailyMinutes: number,
  ) {
    const today = model.tasks.filter((task) => model.wasDoneToday(task));
    const exam = model.pastExams.at(-1);
    const labResults = model.tasks.filter(({ kind }) => kind === 'lab');
    const sinceExam = labResults.filter(({ at }) => at > (exam?.at ?? 0));
    this.history = labResults.map(({ lab }) => lab);
    this.minutes.total = sumOf(today, ({ target }) => model.minutesFor(target));
    this.minutes.repeated = sumOf(today, ({ kind, isRepeat, target }) =>
      kind === 'lab' && isRepeat ? model.minutesFor(target) : 0,
    );
    this.stuck = findStuckSkills(model);
    this.isAfterExam = sinceExam.length === 0;
    this.lostTasks = (exam && model.daysSince(exam.at) <= examFollowUpDays ? rankLostTasks(model, exam) : []).filter(
      ({ lab }) => !sinceExam.some(({ id }) => id === lab.id),
    );
  }

  /** Prefers labs that take at most `minutesLeft`. Undefined if every lab has been taken. */
  pick(minutesLeft: number): LabRecommendation | undefined {
    const [first] = this.lostTasks;
    if (first && this.isAfterExam && this.picked.length === 0 && this.canLead(first.lab))
      return this.describeLostTask(first);
    return this.pickWithin(minutesLeft) ?? this.pickWithin(Number.POSITIVE_INFINITY) ?? this.pickEarlyReview();
  }

  take(lab: Lab): void {
    this.picked.push(lab);
    const minutes = this.model.minutesFor(lab.minutes);
    if (this.isSeen(lab)) this.addRepetition(minutes);
    else this.minutes.total += minutes;
  }

  /** Counts repetition against today's limit. */
  addRepetition(minutes: number): void {
    this.minutes.total += minutes;
    this.minutes.repeated += minutes;
  }

  /**
   * Whether the exam task that lost the most points can be today's first lab. It must fit in the time allowed for
   * repetition, unless it was last attempted today.
   */
  private canLead(lab: Lab): boolean {
    const { model } = this;
    const last = model.labStandings.get(lab.id)?.last;
    return (
      !last ||
      model.wasDoneToday(last) ||
      this.minutes.repeated + model.minutesFor(lab.minutes) <= this.dailyMinutes * maxRepeatShare
    );
  }

  private isSeen({ id }: Lab): boolean {
    return this.model.labStandings.has(id);
  }

  private get available(): Lab[] {
    return this.model.sources.labs().filter((lab) => !this.picked.includes(lab));
  }

  private pickWithin(minutesLeft: number): LabRecommendation | undefined {
    const { model, available, minutes } = this;
    const hasUnseen = available.some((lab) => !this.isSeen(lab));
    const canRepeat = (added: number): boolean =>
      !hasUnseen || minutes.repeated + added <= (minutes.total + added) * maxRepeatShare;
    const isAllowed = (lab: Lab): boolean =>
      model.minutesFor(lab.minutes) <= minutesLeft &&
      !this.picked.includes(lab) &&
      !this.stuck.some((stuck) => stuck.lab.id === lab.id) &&
      (!this.isSeen(lab) || canRepeat(model.minutesFor(lab.minutes)));
    const allowed = available.filter(isAllowed);
    const unseen = allowed.filter((lab) => !this.isSeen(lab));
    const easier = this.pickEasierLab(unseen);
    if (easier) return easier;
    const lost = this.lostTasks.find(({ task, lab }) => task.opened && isAllowed(lab));
    if (lost) return this.describeLostTask(lost);
    const taught = unseen.filter(({ id }) => this.taught.has(id));
    const candidates = [...allowed.filter((lab) => this.isDue(lab)), ...(taught.length > 0 ? taught : unseen)];
    const domain = this.pickDomain(candidates);
    const lab = maxBy(
      candidates.filter((candidate) => candidate.domain === domain),
      (candidate) => this.priorityOf(candidate),
    );
    return lab && this.describeLab(lab);
  }

  private isDue({ id }: Lab): boolean {
    const { model } = this;
    const standing = model.labStandings.get(id);
    return standing !== undefined && standing.due <= model.now && model.daysSince(standing.last.at) > 0;
  }

  private pickEasierLab(unseen: readonly Lab[]): LabRecommendation | undefined {
    const stuck = this.stuck.find(({ needsSmallerStep }) => needsSmallerStep);
    if (!stuck) return undefined;
    const trainsSkill = (lab: Lab): boolean => this.model.skillsOf(lab).includes(stuck.skill.id);
    if (this.picked.some(trainsSkill)) return undefined;
    const easier = unseen.filter((lab) => trainsSkill(lab) && lab.difficulty < stuck.lab.difficulty);
    const lab = maxBy(easier, ({ minutes }) => -minutes);
    return lab && { lab, reason: 'smaller', why: `${describeStuckSkill(stuck)} This lab is easier.` };
  }

  /** Picks the domain that is furthest below its share of the time, as in the Sainte-Laguë method. */
  private pickDomain(candidates: readonly Lab[]): ExamDomain | undefined {
    const recent = [...this.history, ...this.picked].slice(-balanceWindow);
    const halfLabMinutes = 3;
    return maxBy([...new Set(candidates.map(({ domain }) => domain))], (domain) => {
      const spent = sumOf(recent, (lab) => (lab.domain === domain ? lab.minutes : 0));
      return (domainWeights[domain] * (1 + weaknessBoost * weaknessOf(this.model, domain))) / (spent + halfLabMinutes);
    });
  }

  /** Due labs come first. Among new labs, untested and weak skills come first, and then easy and short labs. */
  private priorityOf(lab: Lab): number {
    const { model } = this;
    const skills = model.skillsOf(lab);
    const standing = model.labStandings.get(lab.id);
    if (standing) return 10 + model.needOf(skills) - standing.mastery;
    const [main = ''] = skills;
    const isPlanned = this.picked.some((other) => model.skillsOf(other)[0] === main);
    const need = isPlanned ? 0 : model.needOf(skills) + (model.skills.get(main)?.tasks.length ? 0 : 0.3);
    const preferredDifficulty = model.progress.goal?.experience === 'exam-soon' ? 2 : 1;
    return need - 0.5 * Math.abs(lab.difficulty - preferredDifficulty) - lab.minutes / 100;
  }

  private pickEarlyReview(): LabRecommendation | undefined {
    const lab = maxBy(this.available, ({ id }) => -(this.model.labStandings.get(id)?.due ?? 0));
    return lab && { lab, reason: 'early', why: 'You have tried every lab, and none is due. This one is due next.' };
  }

  private describeLostTask({ task, lab, lost }: LostTask): LabRecommendation {
    const why = `You lost ${Math.round(lost * 10) / 10} of ${task.weight} points on this task in your last exam.`;
    return { lab, reason: 'exam', why };
  }

  private describeLab(lab: Lab): LabRecommendation {
    const { model } = this;
    const last = model.labStandings.get(lab.id)?.last;
    const when = last && formatDaysAgo(model.daysSince(last.at));
    if (last && isFailure(last))
      return { lab, reason: 'retry', why: `You tried this lab ${when} but did not solve it without help.` };
    if (last) return { lab, reason: 'due', why: `You solved this lab ${when}, and it is due for review.` };
    const skill = model.skills.get(model.skillsOf(lab)[0] ?? '');
    const detail = !skill
      ? 'You have not tried this lab yet.'
      : skill.tasks.length === 0
        ? `The skill "${skill.title}" is untested.`
        : `The skill "${skill.title}" is at ${Math.round(skill.strength * 100)}%.`;
    return {
      lab,
      reason: 'new',
      why: `${domains[lab.domain]} is ${domainWeights[lab.domain]}% of the exam. ${detail}`,
    };
  }
}

export const describeStuckSkill = ({ skill }: StuckSkill): string =>
  `You did not solve your last two tasks on "${skill.title}".`;
