// The list of one day while it is planned. Each method adds one kind of item, as far as the time allows.
import { domainWeights, type LabOutline, parseIncidentId, type Tutorial } from '../../labs/index.ts';
import { isSameItem } from './dayOrder.ts';
import { checkPlannedRound, type DoneItem, listDoneItems } from './doneItems.ts';
import { listSkippedRounds, planMissedRound, planRotation, planTutorialRound, rankGroupRounds } from './drillRounds.ts';
import { listDueRetests, listDueTests } from './dueTests.ts';
import { planFinalCheckAfterExam } from './finalChecks.ts';
import { listFirstTests } from './firstTests.ts';
import { isLabReason, LabPicker, type LabRecommendation } from './labPicker.ts';
import { listOpenLessons } from './lessons.ts';
import type { MockExam } from './mockExams.ts';
import type { StudyModel } from './model.ts';
import { hasDueRetest, isRetestDue } from './openLosses.ts';
import {
  findBeginnerSyllabus,
  isPending,
  listNeededTutorials,
  type PlanItem,
  planExamTechnique,
  planIncident,
  planLesson,
  planTutorial,
} from './planItems.ts';
import { sumOf } from './practiceLevel.ts';
import { concealFault, explain, nameSkill, type PlanExplanation } from './reasons.ts';
import { isExamTaskRepaired, isRepaired } from './repairs.ts';
import { listLackingDomains, minEstimateTasks, placementTest } from './requirements.ts';
import { planCarelessLosses, planSlipPractice } from './slipPractice.ts';
import { listRecurringSlips } from './slips.ts';
import type { TaskOutline } from './sources.ts';
import { sprintRound } from './sprints.ts';
import { listUnmetGroups } from './standings.ts';
import { findTestInDomain, rankSkillsForTest } from './tests.ts';
import { listCopiedLabs } from './timeline.ts';
import {
  countDailyTopics,
  hasMetTopicsLately,
  listUnmetTopics,
  maxNewShare,
  meetsTopic,
  planTopic,
  type UnmetTopic,
} from './unmet.ts';
import { awaitSolutionExpiry } from './waiting.ts';

/** The share of a day that tests can take. */
const maxTestShare = 2 / 3;

/** When tests come first: the share of a day for the labs of failed skills, and for the tests that an estimate needs. */
const lastWeeksShare = { labs: 1 / 2, estimate: 3 / 2 };

/** The search for a test that fits in the rest of a day ends below these minutes, and after this many longer tests. */
const shortestTest = 3;
const maxLongTests = 4;
const typicalTest = 7;

/** The shares of a day up to which groups with new drills are added, and that one round can take. */
const drillShare = { newGroups: 1 / 6, round: 1 / 2, review: 1 / 6 };

const isPractice = ({ kind }: PlanItem): boolean => kind === 'lab' || kind === 'incident';

export class DayList {
  /** The results first, and then the planned items. */
  readonly items: PlanItem[];
  readonly done: readonly DoneItem[];
  private readonly picker: LabPicker;
  /** The minutes of the tests in the day's share of new subjects. */
  private reservedTests = 0;
  /** The unmet topics, and how many of them the day should introduce. */
  private unmet: { topics: readonly UnmetTopic[]; wanted: number } = { topics: [], wanted: 0 };
  /** The finished and planned tutorials of a beginner who has more to do. The rest of the day keeps to their topics. */
  private course: Tutorial[] | undefined;

  constructor(
    private readonly model: StudyModel,
    private readonly minutes: number,
    /** The drills that were planned earlier today. They stay on the list until enough of them are solved. */
    private readonly earlierRounds: readonly PlanItem[],
  ) {
    this.done = listDoneItems(model, earlierRounds);
    this.items = this.done.map(({ item }) => item);
    this.picker = new LabPicker(model, minutes);
    const repeated = model.drillResults.filter(({ at, isRepeat }) => isRepeat && at >= model.dayStart);
    this.picker.countMinutes(
      sumOf(repeated, ({ target }) => target),
      true,
    );
  }

  get minutesLeft(): number {
    return this.minutes - sumOf(this.items, ({ minutes }) => minutes);
  }

  minutesOf(kind: PlanItem['kind']): number {
    return sumOf(this.items, (item) => (item.kind === kind ? item.minutes : 0));
  }

  /** Call it last, because a mock exam takes no time from the day. Only the page on exam technique precedes it. */
  addMockExam({ id, title, minutes }: MockExam, isMissed: boolean): void {
    const exam: PlanItem = { kind: 'exam', id, title, minutes, reason: 'rehearse', ...explain({ kind: 'mock-exam' }) };
    const planned = this.items.splice(this.done.length);
    const pages = planned.filter(({ kind }) => kind === 'page');
    const others = planned.filter(({ kind }) => kind !== 'page');

    this.items.push(...pages, isMissed ? { ...exam, optional: true } : exam, ...others);
  }

  /** Moves one retest above the other tasks, because a user who runs out of time does not reach the last ones. */
  moveRetestFirst(): void {
    const from = this.items.findIndex(({ cause }) => cause.kind === 'retest');
    const to = this.items.findIndex((item) => isPending(item) && (item.kind === 'test' || isPractice(item)));
    if (from > to) this.items.splice(to, 0, ...this.items.splice(from, 1));
  }

  addPlacementTest(): void {
    this.items.push({ kind: 'exam', ...placementTest, reason: 'diagnose', ...explain({ kind: 'placement' }) });
  }

  private has(item: PlanItem): boolean {
    return this.items.some((other) => isSameItem(other, item));
  }

  addTask(task: LabOutline, reason: PlanItem['reason'], explanation: PlanExplanation): void {
    const { cause, why } = concealFault(this.model.sources, task.id, explanation);
    const { id, title, domain, minutes: target } = task;
    const kind = reason === 'test' ? reason : parseIncidentId(id) ? 'incident' : 'lab';
    const minutes = this.model.minutesFor(target);
    const item: PlanItem = {
      kind,
      id,
      title,
      minutes,
      ...(minutes > target && { target }),
      reason,
      cause,
      why,
      domain,
      ...(cause.kind === 'retest' && { isRetest: true }),
    };
    if (this.has(item)) return;
    this.items.push(cause.kind === 'copied-lab' ? awaitSolutionExpiry(this.model, item) : item);
    this.picker.take(task, kind === 'test');
  }

  listTasks(items: readonly PlanItem[] = this.items): TaskOutline[] {
    return items.flatMap((item) => (item.domain && this.model.findOutline(item.id)) || []);
  }

  fits({ minutes }: LabOutline): boolean {
    return this.model.minutesFor(minutes) <= this.minutesLeft;
  }

  /** Adds a test for each domain that the estimate lacks, and the first of them even if no time is left. */
  addLackingTests(): void {
    const { model } = this;
    const domains = listLackingDomains(model);
    if (domains.length === 0) return;
    const syllabus = findBeginnerSyllabus(model);
    const skills = rankSkillsForTest(model);
    // They must leave time for a retest.
    const hasSetback = model.losses.open.some((loss) => isRetestDue(model, loss));
    const maxMinutes = hasSetback ? this.minutes * maxTestShare - typicalTest : Number.POSITIVE_INFINITY;

    let count = 0;
    for (const domain of domains) {
      if (count > 0 && this.minutesOf('test') >= maxMinutes) return;
      const task = findTestInDomain(model, domain, { syllabus, isAfterCourse: true }, skills);
      if (!task || model.history.isRecent(task, model.dayStart) || (count > 0 && !this.fits(task))) continue;
      const skill = model.skills.get(task.skills?.[0] ?? '');
      this.addTask(task, 'test', explain({ kind: 'missing-domain', domain, ...(skill && nameSkill(skill)) }));
      count += 1;
    }
  }

  /** Starts the day with new subjects, before repairs and retests can take it. */
  reserveShare(practiceDays: number): void {
    const earlierTests = this.minutesOf('test');
    const topics = listUnmetTopics(this.model);
    const free = this.minutes - this.minutesOf('exam');
    this.unmet = { topics, wanted: countDailyTopics(topics.length, practiceDays) };
    this.addUnmetTopics(free * maxNewShare - earlierTests);
    this.reservedTests = this.minutesOf('test') - earlierTests;
  }

  /** Adds tasks on unmet topics until the day has its number of them, or these minutes are used. */
  addUnmetTopics(maxMinutes = this.minutesLeft): void {
    const { model } = this;
    const { topics, wanted } = this.unmet;
    const floor = this.minutesLeft - maxMinutes;
    const fits = ({ minutes }: LabOutline): boolean => this.minutesLeft - model.minutesFor(minutes) >= floor;
    const isPlanned = (topic: UnmetTopic): boolean =>
      this.listTasks(this.items.filter(isPending)).some((task) => meetsTopic(model, task, topic));

    let misses = 0;
    for (const topic of topics) {
      const count = topics.filter(isPlanned).length;
      if (count >= wanted || misses >= maxLongTests || this.minutesLeft - floor < shortestTest) return;

      const choice = isPlanned(topic) ? undefined : planTopic(model, topic, fits);
      // A task that is longer than the share gets the time that the last day has not used.
      const isOnlyTask = count === 0 && this.minutesOf('exam') === 0 && !hasMetTopicsLately(model, topics);
      if (choice && (fits(choice.task) || isOnlyTask)) this.addTask(choice.task, choice.reason, choice);
      else if (choice) misses += 1;
    }
  }

  /** Adds tests of untested skills while they fit in a day of `minutes`. Returns false if no such skill is left. */
  addFirstTests(minutes = this.minutes, maxCount = Number.POSITIVE_INFINITY): boolean {
    const { model } = this;
    const listPlanned = (): TaskOutline[] => this.listTasks(this.items.filter(isPending));
    const fitsIn = (target: number): boolean => model.minutesFor(target) <= this.minutesLeft + minutes - this.minutes;
    const tests = listFirstTests(model, listPlanned);
    for (let count = 0, misses = 0; count < maxCount && misses < maxLongTests && fitsIn(shortestTest);) {
      const { value: task, done } = tests.next();
      if (done) return false;
      // A test that is longer than the user's day would otherwise never be planned.
      if (!fitsIn(task.minutes) && this.items.some(({ kind }) => kind !== 'drill')) {
        misses += 1;
        continue;
      }
      const { domain } = task;
      count += 1;
      this.addTask(task, 'test', explain({ kind: 'first-test', domain, weight: domainWeights[domain] }));
    }
    return true;
  }

  /** Adds the tests that complete the estimate, even if they exceed the day a little. */
  addTestsForEstimate(): void {
    const planned = this.items.filter((item) => item.kind === 'test' && isPending(item));
    const count = minEstimateTasks - this.model.estimate.results.length - planned.length;
    const hasExam = this.items.some(({ kind }) => kind === 'exam');
    if (count > 0) this.addFirstTests(this.minutes * (hasExam ? 1 : lastWeeksShare.estimate), count);
  }

  addLabsForFailedSkills(share = lastWeeksShare.labs): void {
    const { picker } = this;
    for (let choice = picker.pickForFailedSkill(); choice; choice = picker.pickForFailedSkill()) {
      const count = this.items.length;
      const used = sumOf(this.items.filter(isPractice), ({ minutes }) => minutes);
      if (used < this.minutes * share && this.fits(choice.lab)) this.addTask(choice.lab, choice.reason, choice);
      if (this.items.length === count) return;
    }
  }

  private addExercise(item: PlanItem): void {
    const task = item.kind === 'drill' ? undefined : this.model.findOutline(item.id);
    if (task) this.addTask(task, item.reason, item);
    else if (!this.has(item)) this.items.push(item);
  }

  /** Adds an exercise for each recurring slip, whatever time is left. */
  addSlipHabits(accepts: (item: PlanItem) => boolean = () => true): void {
    const { model } = this;
    const items = listRecurringSlips(model.progress, model.sources.day).map((slip) => planSlipPractice(model, slip));
    for (const item of items.filter(accepts)) this.addExercise(item);
  }

  /** Adds the exercises for the slips that have cost points. */
  addCarelessLosses(): void {
    for (const item of planCarelessLosses(this.model)) this.addExercise(item);
  }

  /** Adds the tasks that lost points as labs, and the first of them even if it is longer than the time that is left. */
  addUndoneTasks(): void {
    const { picker } = this;
    for (let choice = picker.pickUndoneTask(); choice; choice = picker.pickUndoneTask()) {
      const count = this.items.length;
      if (this.minutesLeft > 0) this.addTask(choice.lab, choice.reason, choice);
      if (this.items.length === count) return;
    }
  }

  addWarmUp(): void {
    const { name: id, title, minutes } = sprintRound;
    this.addExercise({ kind: 'drill', id, title, minutes, reason: 'speed', ...explain({ kind: 'warm-up' }) });
  }

  addExamTechnique(daysLeft: number | null): void {
    const item = planExamTechnique(this.model, daysLeft);
    if (item && !this.has(item)) this.items.push(item);
  }

  addCopiedLabs(): void {
    const { model } = this;
    for (const lab of listCopiedLabs(model)) {
      const daysAgo = model.daysSince(model.labStandings.get(lab.id)?.last.at ?? model.now);
      this.addTask(lab, 'retry', explain({ kind: 'copied-lab', daysAgo }));
    }
  }

  /** Adds one tutorial with its round, for a user who has not stated their experience. */
  addTutorial(): void {
    const [tutorial] = listNeededTutorials(this.model);
    if (!tutorial) return;

    const round = planTutorialRound(this.model, tutorial);
    if (this.minutesOf('tutorial') > 0 || tutorial.minutes + round.minutes > this.minutesLeft) return;
    this.items.push(planTutorial(tutorial));
    this.addRound(round);
  }

  addLab(lab: LabOutline): void {
    const choice = this.picker.describeLab(lab);
    this.addTask(lab, choice.reason, choice);
  }

  /** Keeps a beginner's labs to the finished and the planned tutorials. */
  keepToCourse(): void {
    const { model } = this;
    const tutorials = listNeededTutorials(model);
    if (model.progress.goal?.experience !== 'new' || tutorials.length === 0) return;
    const course = model.sources.tutorials().filter((one) => !tutorials.includes(one) || this.has(planTutorial(one)));
    // The drills and the lab of a tutorial also rely on all earlier ones.
    const nextOrder = tutorials.find((tutorial) => !course.includes(tutorial))?.order ?? Number.POSITIVE_INFINITY;
    this.course = course.filter(({ order }) => order < nextOrder);
    this.picker.keepTo(this.course.length > 0 ? this.course : tutorials.slice(0, 1));
  }

  addRound(round: PlanItem | undefined): void {
    if (!round || this.has(round)) return;

    this.items.push(checkPlannedRound(this.model, round));
    if (round.reason === 'due') this.picker.countMinutes(round.minutes, true);
  }

  private fitsRound(round: PlanItem): boolean {
    const isReview = round.reason === 'due';
    if (isReview && !this.picker.fitsRepetition(round.minutes)) return false;

    const share = isReview ? drillShare.review : drillShare.round;
    return !this.has(round) && round.minutes <= Math.min(this.minutesLeft, this.minutes * share);
  }

  addMissedDrills(): void {
    if (this.minutesLeft > 0) this.addRound(planMissedRound(this.model, this.minutes * drillShare.round));
  }

  /** Adds the round whose turn it is. During the course, it is that of an earlier tutorial which the user has passed over. */
  addDrillRound(maxDrillMinutes = Number.POSITIVE_INFINITY): void {
    const { model, course } = this;
    const fits = (round: PlanItem | undefined): boolean =>
      round !== undefined && this.fitsRound(round) && this.minutesOf('drill') + round.minutes <= maxDrillMinutes;
    for (const round of this.earlierRounds)
      if (checkPlannedRound(model, round).cause.kind === 'unfinished-drills') this.addRound(round);
    if (this.items.some((item) => item.kind === 'drill' && !isPending(item))) return;

    if (course) this.addRound(listSkippedRounds(model, course).find(fits));
    else
      this.addRound([planFinalCheckAfterExam(model)].find(fits) ?? planRotation(model, rankGroupRounds(model), fits));
  }

  /** Adds groups with new drills up to their share of the day, and more if the unmet ones would not fit in the remaining days. */
  addNewGroups(practiceDays = Number.POSITIVE_INFINITY): void {
    const { model } = this;
    if (this.course) return;

    const unmet: ReadonlySet<string> = listUnmetGroups(model.sources, model.progress);
    const isBehind = (): boolean =>
      this.items.filter(({ kind, id }) => kind === 'drill' && unmet.has(id)).length <
      Math.round(unmet.size / practiceDays);
    for (const round of rankGroupRounds(model).filter(({ cause }) => cause.kind === 'new-drills')) {
      const isWanted =
        this.minutesOf('drill') < this.minutes * drillShare.newGroups || (unmet.has(round.id) && isBehind());
      if (isWanted && this.fitsRound(round)) this.addRound(round);
    }
  }

  /**
   * A retest is obsolete if its subject was practiced or tested in between, and the lab of a lost task if another task has
   * repaired it.
   */
  private isObsolete({ id, cause }: PlanItem): boolean {
    const { model } = this;
    if (cause.kind === 'retest') {
      const task = model.findOutline(id);
      return !task || !hasDueRetest(model, task);
    }
    if (cause.kind === 'lost-points') {
      const exam = model.pastExams.findLast(({ tasks }) => tasks.some(({ lab }) => lab === id));
      return exam?.tasks.some((task) => task.lab === id && isExamTaskRepaired(model, exam, task)) === true;
    }

    const last = model.labStandings.get(id)?.last;
    return (
      (cause.kind === 'failed-lab' || cause.kind === 'skipped-task') && last !== undefined && isRepaired(model, last)
    );
  }

  /** Adds the rest of the earlier list. */
  keep(earlier: readonly PlanItem[]): void {
    for (const item of earlier.filter((one) => isPending(one) && !this.has(one) && !this.isObsolete(one)))
      this.items.push(this.earlierRounds.includes(item) ? checkPlannedRound(this.model, item) : item);
    this.keepToCourse();
  }

  /** Adds tests up to their share of the day, beside the reserved ones. The first one, and half of a later one, can exceed it. */
  private addTests(list: typeof listDueTests): void {
    const { model } = this;
    const limit = this.minutes * maxTestShare;
    const minutesWithoutTests = this.minutesLeft + this.minutesOf('test') - this.reservedTests;
    const count = this.items.length;
    const fitsTest = (target: number): boolean => {
      const minutes = model.minutesFor(target);
      const used = minutesWithoutTests - this.minutesLeft;
      const isFirst = this.items.length === count && !this.items.some(({ cause }) => cause.kind === 'retest');
      return minutes <= this.minutesLeft && used < limit && (isFirst || used + minutes / 2 <= limit);
    };

    for (const test of list(model, { listTasks: () => this.listTasks(), fitsTest }))
      this.addTask(test.task, test.reason, test);
  }

  /** Adds the tests that are due. They precede the labs, which could give their answers away. */
  addDueTests(): void {
    if (!this.course) this.addTests(listDueTests);
  }

  addRetests(): void {
    this.addTests(listDueRetests);
  }

  /** Offers the tutorial of the latest setback. Call it last, because the offer takes no time from the day. */
  addOffer(): void {
    const { model } = this;
    // The course reaches its remaining tutorials anyway.
    const coming = model.progress.goal?.experience === 'new' ? listNeededTutorials(model) : [];

    for (const lesson of listOpenLessons(model)) {
      const offer = planLesson(lesson);
      if (this.has(offer) || coming.includes(lesson.tutorial)) continue;
      this.items.push(offer);
      return;
    }
  }

  /** Fills the rest of the day with labs and an incident. */
  addLabs(): void {
    const { model, picker } = this;
    const incident = this.course ? undefined : planIncident(model, Math.min(this.minutes / 3, this.minutesLeft));
    const timeForLabs = (): number => this.minutesLeft - (incident?.minutes ?? 0);
    for (let choice = picker.pick(timeForLabs()); choice; choice = picker.pick(timeForLabs())) {
      const { lab, reason } = choice;
      // A lab that is longer than the user's day would otherwise never be planned.
      const isOnlyTask = !incident && this.items.every(({ kind }) => kind === 'drill' || kind === 'page');
      if (model.minutesFor(lab.minutes) > timeForLabs() && !(isOnlyTask && timeForLabs() > 0)) break;
      const count = this.items.length;
      if (reason !== 'early' || !this.course) this.addTask(lab, reason, choice);
      if (this.items.length === count) break;
    }
    if (incident && !this.items.some(({ id }) => id === incident.id)) this.items.push(incident);
  }

  /** A setback of today is not on a list that was kept, but its lab is recommended first. */
  findNextLab(items: readonly PlanItem[], isKept: boolean): LabRecommendation | undefined {
    const picked = isKept ? this.picker.pick(this.minutes) : undefined;
    if (picked?.cause.kind === 'lost-points') return picked;
    const [first] = items.filter(isPractice).flatMap(({ id, reason, cause, why }) => {
      const lab = this.model.findOutline(id);
      return lab && isLabReason(reason) ? [{ lab, reason, cause, why }] : [];
    });
    return first ?? this.picker.pick(this.minutesLeft);
  }
}
