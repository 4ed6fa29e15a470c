// The user's readiness, plan and statistics, and the export and import of the progress.
import {
  chooseIncidentSeed,
  type Drill,
  type IncidentOptions,
  type LabOutline,
  type Topic,
  type Tutorial,
} from '../labs/index.ts';
import type { SavedSlip } from '../labs/slips.ts';
import {
  dailyMinutesRange,
  type ExamRecord,
  mergeProgress,
  type StudyGoal,
  type UserProgress,
} from '../progress/index.ts';
import {
  buildStudyCalendar,
  buildStudyPlan,
  buildTomorrowsPlan,
  type ChangeSubject,
  chooseTest,
  computeChanges,
  computeDrillStatistics,
  computeReadiness,
  countTutorials,
  type DrillStatistics,
  findLesson,
  findLessonLoss,
  findSlipChanges,
  findTopicLab,
  findTutorialToReread,
  formatDay,
  generatedTasksOf,
  isRequired,
  type LabRecommendation,
  listAnswers,
  type PlanItem,
  type ProgressChanges,
  parseDay,
  planLesson,
  type Readiness,
  type RecurringSlip,
  type SlipChanges,
  type StudyCalendar,
  StudyModel,
  type StudyPlan,
  type TestChoice,
  type TestRequest,
  type TutorialCount,
} from '../progress/study/index.ts';
import { listSkillDrills } from './drills/skillRound.ts';
import { isGeneratedLabId } from './generatedLabs.ts';
import { classifyAttempt, rulesOf } from './labs/attemptKinds.ts';
import { refuseReservedLab } from './labs/selection.ts';
import { type FailedRetest, findFailedRetest, type LossView } from './lossView.ts';
import { formatProgressExport, parseProgressExport } from './progressExport.ts';
import { type DailyEstimate, ProgressSnapshot } from './progressSnapshot.ts';
import { buildProgressView, computeStreak, type ProgressView, type Streak } from './progressView.ts';
import { SessionError, type SessionStore } from './sessionStore.ts';
import { findTopic, suggestTopic } from './topics.ts';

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

const countDrills = ({ drills, finalChecks = [] }: UserProgress): number => drills.length + finalChecks.length;

/** What `cka-lab progress` prints. */
export interface ProgressOverview extends DrillStatistics {
  readiness: Readiness;
  plan: StudyCalendar;
  streak: Streak;
  history: readonly DailyEstimate[];
  /** Newest first. */
  exams: readonly ExamRecord[];
  slips: readonly RecurringSlip[];
  losses: readonly LossView[];
}

export class ProgressTracker {
  constructor(private readonly store: SessionStore) {}

  view(): ProgressView {
    return buildProgressView(new StudyModel(this.store));
  }

  overview(): ProgressOverview {
    const model = new StudyModel(this.store);
    const snapshot = new ProgressSnapshot(model);
    return {
      readiness: snapshot.readiness,
      plan: buildStudyCalendar(model),
      streak: computeStreak(snapshot.practiceDays, model.today),
      history: snapshot.listHistory(),
      exams: model.progress.exams.toReversed(),
      slips: snapshot.slips,
      losses: snapshot.losses,
      ...computeDrillStatistics(model.progress.drills),
    };
  }

  snapshot(): ProgressSnapshot {
    return new ProgressSnapshot(new StudyModel(this.store));
  }

  /** The dates and the time that the plan would have with this goal. */
  previewCalendar(goal: StudyGoal): StudyCalendar {
    const progress = { ...this.store.readProgress(), goal };
    return buildStudyCalendar(new StudyModel({ ...this.store, readProgress: () => progress }));
  }

  /** The drills of the round `skill-ID`. */
  drillsFor(skill: string): Drill[] {
    return listSkillDrills(this.store, skill);
  }

  get isBeforeFirstTest(): boolean {
    const { attempts, opened } = this.store.readProgress();
    return opened?.mode !== 'test' && !attempts.some(({ mode }) => mode === 'test');
  }

  readiness(): Readiness {
    return computeReadiness(new StudyModel(this.store));
  }

  countTutorials(): TutorialCount {
    return countTutorials(new StudyModel(this.store));
  }

  changesOf(subject: ChangeSubject): ProgressChanges {
    return computeChanges(new StudyModel(this.store), subject);
  }

  /** The slips of this attempt at the open lab or test, and the kinds that it has cleared. */
  slipsOfOpenLab(): SlipChanges {
    const progress = this.store.readProgress();
    const { opened } = progress;
    const { lab, slips = [], startedAt = 0, solvedAt, testTime } = opened ?? {};
    const answers =
      opened && rulesOf(classifyAttempt(opened)).saves === 'all' ? listAnswers(progress, this.store.day) : [];

    // The practice that continues a test starts just after the test's result.
    const own = answers.findLast((one) => one.kind === 'task' && one.lab === lab && one.at >= startedAt - 1);
    const { made, cleared } = findSlipChanges(answers, (answer) => answer === own);
    const countOf = (kind: string): number => made.find((slip) => slip.kind === kind)?.count ?? 1;
    // The attempt keeps a slip that the user has repaired, but the result is about the present state.
    const diagnosed =
      opened?.attempt === undefined ? undefined : this.store.attempts?.readDiagnosis(opened.attempt)?.slips;
    const isPresent = ({ kind }: SavedSlip): boolean => (diagnosed ?? slips).some((each) => each.kind === kind);
    const hasEnded = (solvedAt ?? testTime) !== undefined;
    return {
      made: slips.filter(isPresent).map((slip) => ({ ...slip, count: countOf(slip.kind) })),
      cleared: hasEnded ? cleared : [],
    };
  }

  /** `at` is the end of the exam. No kind counts as cleared until all tasks are diagnosed. */
  slipsOfExam(at: number): SlipChanges {
    const progress = this.store.readProgress();
    const changes = findSlipChanges(
      listAnswers(progress, this.store.day),
      (one) => one.kind === 'exam' && one.at === at,
    );
    const isIncomplete = progress.exams.find((exam) => exam.at === at)?.tasks.some((task) => task.awaitsDiagnosis);
    return isIncomplete ? { ...changes, cleared: [] } : changes;
  }

  /** Chooses the task for `cka-lab test`. */
  pickTest({ subject, seed }: Omit<TestRequest, 'topic'> = {}): TestChoice & { topic?: Topic } {
    const { store } = this;
    if (subject !== undefined) refuseReservedLab(store, subject);

    const model = new StudyModel(store);
    const families = generatedTasksOf(store).families.map(({ id }) => id);
    const isId = subject === undefined || families.includes(subject) || model.findOutline(subject) !== undefined;
    const skill = store.skills().find(({ id }) => id === subject);
    const topic = isId ? undefined : skill ? { skills: [skill] } : findTopic(store, subject);
    if (!isId && !topic)
      throw new SessionError(
        `No topic, family or lab is named ${JSON.stringify(subject)}.${suggestTopic(store, subject, [...families, ...store.labs().map(({ id }) => id)])} Run \`cka-lab readiness --json\` to list the skills and domains, \`cka-lab labs\` to list the labs, or \`cka-lab labs --generated\` to list the families.`,
      );

    const choice = chooseTest(model, { subject, topic, seed });
    if (!choice) throw new SessionError(`No test is available${subject ? ` for ${subject}` : ''}.`);
    return { ...choice, ...(topic && { topic }) };
  }

  /** Chooses the task for `cka-lab start TOPIC`. Undefined if the text is an ID, or names no topic. */
  pickTopicLab(text: string): { task: LabOutline; topic: Topic } | undefined {
    const { store } = this;
    const isId =
      isGeneratedLabId(text) ||
      store.findLab(text) !== undefined ||
      [...store.drills(), ...store.exams()].some(({ id }) => id === text);
    const topic = isId ? undefined : findTopic(store, text);
    const task = topic && findTopicLab(new StudyModel(store), topic, store.now() % 1_000_000);
    return topic && task && { task, topic };
  }

  /** The tutorial that explains what the latest result of this kind and task has lost, if it is a test or an exam task. */
  findTutorialToReread(kind: 'lab' | 'test' | 'exam', id: string): Tutorial | undefined {
    const model = new StudyModel(this.store);
    const result = model.tasks.findLast((task) => task.id === id && task.kind === kind);
    return result && findTutorialToReread(model, result);
  }

  /** How the latest test of a task has counted. */
  describeTest(id: string): { isEvidence: boolean; failedRetest?: FailedRetest | undefined } {
    const model = new StudyModel(this.store);
    const test = model.tasks.findLast((task) => task.id === id && task.kind === 'test');
    const isEvidence = model.estimate.results.some((one) => one.id === id && one.startedAt === test?.startedAt);
    return { isEvidence, failedRetest: findFailedRetest(model, id) };
  }

  /** The tutorial that the latest result of this kind and task offers, if any. */
  findLessonAfter(kind: 'lab' | 'test' | 'exam', id: string): PlanItem | undefined {
    const model = new StudyModel(this.store);
    const result = model.tasks.findLast((task) => task.id === id && task.kind === kind);
    const lesson = result && findLesson(model, result);
    return lesson && planLesson(lesson);
  }

  /** The lost task whose result has offered the tutorial. Call it before the tutorial is finished. */
  findTaskBehindLesson(tutorial: string): LabOutline | undefined {
    return findLessonLoss(new StudyModel(this.store), tutorial)?.result.lab;
  }

  /** Whether tomorrow's list has this task as practice. Ask before promising that it returns. */
  returnsTomorrow(id: string): boolean {
    return this.tomorrow().items.some((item) => item.id === id && item.kind !== 'test');
  }

  /** Tomorrow's plan if the user stops now. */
  tomorrow(): StudyPlan {
    return buildTomorrowsPlan(this.store);
  }

  plan(): StudyPlan {
    return buildStudyPlan(new StudyModel(this.store));
  }

  /** Call when the user opens a documentation page. If it is on Home's list, that item is done. */
  recordPageRead(id: string): void {
    const { attempts, exams, goal } = this.store.readProgress();
    // A page is planned only before a mock exam or the real one, and building the plan is slow.
    if (attempts.length + exams.length === 0 && !goal?.examDate) return;
    const pending = this.plan().items.filter(isRequired);
    const listed = pending.length > 0 ? pending : this.tomorrow().items;
    if (!listed.some((item) => item.kind === 'page' && item.id === id && !item.opensAt)) return;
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
    const { labs, attempts, drills, exams, goal, walk, tutorials, opened, finalChecks } = this.store.readProgress();
    const hasPracticed = Object.keys(labs).length + attempts.length + drills.length + exams.length > 0;
    return (
      !hasPracticed && !opened?.finalCheck && !finalChecks && !goal && !walk && !tutorials && !this.store.readExam()
    );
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
        drills: countDrills(both) - countDrills(draft),
        exams: both.exams.length - draft.exams.length,
      };
      Object.assign(draft, both);
    });
    return added;
  }
}
