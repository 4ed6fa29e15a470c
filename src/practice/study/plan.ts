// Builds today's list from the model and the user's goal. The first lab of the list is the recommended lab.
import { parseIncidentId, type StudyGoal, type Tutorial, tutorialStateOf } from '../labs/index.ts';
import { buildEarlierModel, isSameItem, mergeDoneItems } from './dayOrder.ts';
import { checkPlannedRound, type DoneItem, listDoneItems } from './doneItems.ts';
import { isLabReason, LabPicker, type LabRecommendation } from './labPicker.ts';
import { dayLength } from './memory.ts';
import { type MockExam, needsPlacementTest, placementTest, scheduleMockExams } from './mockExams.ts';
import { StudyModel } from './model.ts';
import {
  isPending,
  listNeededTutorials,
  planDrillRound,
  planIncident,
  type PlanItem,
  planSmallerSteps,
  planTutorial,
  planTutorialDrills,
} from './planItems.ts';
import { explain } from './reasons.ts';
import { computeTimeBudget, findExamDay, formatDay, type TimeBudget } from './schedule.ts';
import type { StudySources } from './sources.ts';
import { sumOf } from './practiceLevel.ts';

const defaultDailyMinutes = 45;

export interface StudyPlan {
  today: string;
  /** Null if no date is set, or if it has passed. */
  examDate: string | null;
  daysLeft: number | null;
  /** The practice time per day. */
  minutes: number;
  experience: NonNullable<StudyGoal['experience']> | null;
  /** Today's results and what is still to do. An item keeps its position when it is done. */
  items: readonly PlanItem[];
  mockExams: readonly MockExam[];
  /** Null without an exam date. */
  time: TimeBudget | null;
  /** The first lab that is still to do, or else the one that would follow the list. Undefined if there are no labs. */
  next: LabRecommendation | undefined;
}

const isTask = ({ kind }: PlanItem): boolean => kind === 'lab' || kind === 'incident';

/** A user whose exam is soon starts every day with a lab. Others do so after losing points in the placement test. */
function startsWithLab(model: StudyModel): boolean {
  const exam = model.pastExams.at(-1);
  const isAfterPlacement = exam?.exam === placementTest.id && exam.score < 100 && model.wasDoneToday(exam);
  return isAfterPlacement || model.progress.goal?.experience === 'exam-soon';
}

class DayList {
  /** The results first, and then the planned items. */
  readonly items: PlanItem[];
  readonly done: readonly DoneItem[];
  private readonly picker: LabPicker;
  /** The finished and planned tutorials of a beginner who has more to do. The rest of the day keeps to their topics. */
  private course: Tutorial[] | undefined;

  constructor(
    private readonly model: StudyModel,
    private readonly minutes: number,
    /** The drills that were planned earlier today. They stay on the list until enough of them are solved. */
    private readonly earlierRound: PlanItem | undefined,
  ) {
    this.done = listDoneItems(model, earlierRound);
    this.items = this.done.map(({ item }) => item);
    this.picker = new LabPicker(model, minutes);
    const repeated = model.drillResults.filter(({ at, isRepeat }) => isRepeat && model.daysSince(at) === 0);
    this.picker.addRepetition(sumOf(repeated, ({ target }) => target));
  }

  private get minutesLeft(): number {
    return this.minutes - sumOf(this.items, ({ minutes }) => minutes);
  }

  private minutesOf(kind: PlanItem['kind']): number {
    return sumOf(this.items, (item) => (item.kind === kind ? item.minutes : 0));
  }

  /** A mock exam is planned even if it is longer than the daily time. */
  addMockExam({ id, title, minutes }: MockExam): void {
    this.items.push({ kind: 'exam', id, title, minutes, reason: 'rehearse', ...explain({ kind: 'mock-exam' }) });
  }

  addPlacementTest(): void {
    this.items.push({ kind: 'exam', ...placementTest, reason: 'diagnose', ...explain({ kind: 'placement' }) });
  }

  /** Adds a lab on a weak skill, even if it is longer than the time that is left. Returns it if it is newly chosen. */
  addFirstLab(kept: readonly PlanItem[] | undefined): LabRecommendation | undefined {
    const choice = kept ? undefined : this.picker.pickForWeakSkill(this.minutesLeft);
    const item = choice ? this.planTask(choice) : kept?.find((one) => isPending(one) && isTask(one));
    if (item && !this.items.some((other) => isSameItem(other, item))) this.items.push(item);
    if (choice) this.picker.take(choice.lab);
    return choice;
  }

  addSmallerSteps(): void {
    const stuck = this.picker.stuck.find(({ needsSmallerStep }) => needsSmallerStep);
    if (stuck) this.items.push(...planSmallerSteps(this.model, stuck));
  }

  /** A beginner spends up to two thirds of the day on tutorials. Other users get at most one. */
  addTutorials(tutorials: readonly Tutorial[], kept: readonly PlanItem[] | undefined): void {
    const { model, picker } = this;
    const isBeginner = model.progress.goal?.experience === 'new';
    const course = model.sources.tutorials().filter((tutorial) => !tutorials.includes(tutorial));
    const isOnList = ({ id }: Tutorial): boolean =>
      kept?.some((item) => item.kind === 'tutorial' && item.id === id) ?? true;
    for (const tutorial of tutorials.filter(isOnList)) {
      const used = this.minutesOf('tutorial');
      const fits = tutorial.minutes <= this.minutesLeft || this.items.length === 0;
      const isInShare = used === 0 || (isBeginner && used + tutorial.minutes <= (this.minutes * 2) / 3);
      // Other work does not take the place of a planned tutorial that the user has started.
      const isStarted = kept !== undefined && tutorialStateOf(model.progress, tutorial.id) === 'started';
      if (!isStarted && !(fits && isInShare)) break;
      this.items.push(planTutorial(tutorial));
      course.push(tutorial);
    }
    if (!isBeginner || tutorials.length === 0) return;
    this.course = course;
    const skills = course.flatMap((tutorial) => tutorial.skills);
    for (const { lab } of course) picker.taught.add(lab);
    for (const lab of model.sources.labs())
      if (lab.difficulty === 1 && model.skillsOf(lab).every((id) => skills.includes(id))) picker.taught.add(lab.id);
  }

  addDrillRound(): void {
    const { model, earlierRound } = this;
    const isReplaceable = !earlierRound || earlierRound.reason === 'smaller';
    if (this.items.some(({ kind, id }) => kind === 'drill' && (isReplaceable || id === earlierRound.id))) return;
    const chooseRound = (): PlanItem | undefined =>
      this.course
        ? planTutorialDrills(model, this.course)
        : planDrillRound(model, Math.min(this.minutes / 3, this.minutesLeft));
    const round = earlierRound ? checkPlannedRound(model, earlierRound) : chooseRound();
    if (!round || (round.minutes > this.minutesLeft && round.cause.kind !== 'unfinished-drills')) return;
    this.items.push(round);
    if (round.reason === 'due') this.picker.addRepetition(round.minutes);
  }

  private planTask({ lab: { id, title, domain, minutes }, ...explanation }: LabRecommendation): PlanItem {
    const kind = parseIncidentId(id) ? 'incident' : 'lab';
    const planned = this.model.minutesFor(minutes);
    return { kind, id, title, minutes: planned, ...(planned > minutes && { target: minutes }), ...explanation, domain };
  }

  /**
   * Adds an easier lab for a user who is stuck, and the remaining tasks of the earlier list, unless other work has taken
   * their time. Returns the recommended lab.
   */
  keepTasks(earlier: readonly PlanItem[]): LabRecommendation | undefined {
    const plannedMinutes = (item: PlanItem): number => (earlier.find((one) => isSameItem(one, item)) ?? item).minutes;
    const total = Math.max(this.minutes, sumOf(earlier, plannedMinutes));
    const isStuck = this.picker.stuck.some(({ needsSmallerStep }) => needsSmallerStep);
    const easier = isStuck ? this.picker.pick(this.minutesLeft) : undefined;
    if (easier?.reason === 'smaller' && this.minutesLeft > 0) this.items.push(this.planTask(easier));
    for (const item of earlier.filter((one) => isPending(one) && isTask(one))) {
      const fits = sumOf([...this.items, item], plannedMinutes) <= total;
      if (fits && !this.items.some((other) => isSameItem(other, item))) this.items.push(item);
    }
    const [first] = this.items.flatMap(({ kind, id, reason, cause, why }) => {
      const lab = kind === 'lab' || kind === 'incident' ? this.model.findOutline(id) : undefined;
      return lab && isLabReason(reason) ? [{ lab, reason, cause, why }] : [];
    });
    return first ?? this.picker.pick(this.minutesLeft);
  }

  /** Fills the rest of the day with labs, tests of due skills and an incident. Returns the recommended lab. */
  addTasks(): LabRecommendation | undefined {
    const { model, picker } = this;
    const incident = this.course ? undefined : planIncident(model, Math.min(this.minutes / 3, this.minutesLeft));
    const timeForLabs = (): number => this.minutesLeft - (incident?.minutes ?? 0);
    const first = picker.pick(timeForLabs());
    for (let choice = first; choice; choice = picker.pick(timeForLabs())) {
      const { lab } = choice;
      if (this.course && choice.reason === 'new' && !picker.taught.has(lab.id)) break;
      const minutes = model.minutesFor(lab.minutes);
      // A lab that is longer than the user's day would otherwise never be planned.
      const isOnlyTask = !incident && this.items.every(({ kind }) => kind === 'drill' || kind === 'page');
      if (minutes > timeForLabs() && !(isOnlyTask && timeForLabs() > 0)) break;
      this.items.push(this.planTask(choice));
      picker.take(lab);
    }
    if (incident && !this.items.some(({ id }) => id === incident.id)) this.items.push(incident);
    return first;
  }
}

export function buildStudyPlan(model: StudyModel): StudyPlan {
  const { examDate = '', minutes = defaultDailyMinutes, experience } = model.progress.goal ?? {};
  const examDay = findExamDay(model);
  const daysLeft = examDay === undefined ? null : examDay - model.today;
  const today = formatDay(model.today);
  const mockExams = scheduleMockExams(model);
  const tutorials = listNeededTutorials(model);
  const earlierModel = buildEarlierModel(model);
  const earlier = earlierModel ? buildStudyPlan(earlierModel).items : [];
  const earlierRound = earlier.find((item) => item.kind === 'drill' && isPending(item));
  const list = new DayList(model, minutes, earlierRound);
  const mockExam = mockExams.find(({ date }) => date === today);
  // The tutorials, the drills and the tasks are chosen again only after an exam.
  const kept = earlierModel?.progress.exams.length === model.progress.exams.length ? earlier : undefined;
  let first: LabRecommendation | undefined;
  if (mockExam) list.addMockExam(mockExam);
  else if (needsPlacementTest(model)) list.addPlacementTest();
  else if (startsWithLab(model)) first = list.addFirstLab(kept);
  list.addSmallerSteps();
  list.addTutorials(tutorials, kept);
  if (!kept || earlierRound) list.addDrillRound();
  const next = kept ? list.keepTasks(kept) : list.addTasks();
  return {
    today,
    examDate: daysLeft === null ? null : examDate,
    daysLeft,
    minutes,
    experience: experience ?? null,
    items: mergeDoneItems(list.done, list.items.filter(isPending), earlier),
    mockExams,
    time: daysLeft === null ? null : computeTimeBudget(model, tutorials, daysLeft - mockExams.length, minutes),
    next: first ?? next,
  };
}

/** The plan as it would be tomorrow without further practice today. */
export function buildTomorrowsPlan(sources: StudySources): StudyPlan {
  const now = sources.now();
  // A day can have 23 or 25 hours.
  const tomorrow = [1, 0.75, 1.25]
    .map((days) => now + days * dayLength)
    .find((at) => sources.day(at) === sources.day(now) + 1);
  return buildStudyPlan(new StudyModel({ ...sources, now: () => tomorrow ?? now + dayLength }));
}
