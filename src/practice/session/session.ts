// The user's actions on labs and tests: start one, get the score, a hint or the solution, reset, and stop.

import type { Translations } from '../i18n/index.ts';
import {
  findTopics,
  type Lab,
  type LabScore,
  labAtPage,
  type SetupReport,
  type Topic,
  type Tutorial,
} from '../labs/index.ts';
import { createEmptyProgress, ensureLabRecord, identifyWork, isUnseenExam, type Opened } from '../progress/index.ts';
import { dueLabs, finalCheckItem, rankTutorials } from '../progress/study/index.ts';
import type { TerminalState } from '../terminal/index.ts';
import { withClusterFlags } from '../walkthrough/realCluster.ts';
import { areSectionsClosed, type DocsReader } from './closedDocs.ts';
import { DocsCatalog } from './docsCatalog.ts';
import { DrillRunner } from './drills/index.ts';
import { ExamRunner } from './exams/index.ts';
import { toRepairedTask } from './exams/repairs.ts';
import { FinalChecks } from './finalChecks/index.ts';
import type { KnownHelp } from './hints/choose.ts';
import { classifyAttempt, hasUnsavedWork } from './labs/attemptKinds.ts';
import { enterLab, enterTest, refuseHelp, refuseInExam, refuseWhenBusy } from './labs/enter.ts';
import type { LabSummary } from './labs/filter.ts';
import { GeneratedTasks } from './labs/generatedTasks.ts';
import { endAttempt, endTest, gradeOpenLab, recordCheck } from './labs/grading.ts';
import {
  type RevealedHint,
  type RevealedSolution,
  resumeSolution,
  revealHint,
  revealSolution,
  revealSolutionStep,
} from './labs/help.ts';
import type { OpenLab } from './labs/openLab.ts';
import { isSolutionKnown, recordScore } from './labs/results.ts';
import { keepsSecret } from './labs/secret.ts';
import {
  describeMissingLab,
  fillOpenedLab,
  labStateOf,
  requireLabById,
  withPlausibleBestTime,
} from './labs/selection.ts';
import { Solutions } from './labs/solution.ts';
import { isStillAt, openNextPage, scoreAllSteps, stepStartName, viewSteps } from './labs/steps.ts';
import { readTimer, startTimer } from './labs/timer.ts';
import { leaveTutorialCluster } from './labs/tutorialCluster.ts';
import { TutorialRunner } from './labs/tutorials.ts';
import { ProgressTracker } from './progress.ts';
import { AttemptReviews } from './review/index.ts';
import { AttemptPreparation } from './review/preparation.ts';
import { SessionError, type SessionStore } from './sessionStore.ts';
import { StartRequests } from './starts/index.ts';
import { addCauses } from './why/causes.ts';

export class Session {
  /** Labs are unavailable while `exam.isRunning` is true. */
  readonly exam: ExamRunner;
  readonly drills: DrillRunner;
  /** The tutorials, which run on the sandbox cluster. */
  readonly tutorial: TutorialRunner;
  readonly progress: ProgressTracker;
  readonly pages: DocsCatalog;
  readonly reviews: AttemptReviews;
  readonly solutions: Solutions;
  readonly preparation: AttemptPreparation;
  readonly generated: GeneratedTasks;
  readonly finalChecks: FinalChecks;
  readonly starts: StartRequests;

  constructor(private readonly store: SessionStore) {
    this.exam = new ExamRunner(store);
    this.drills = new DrillRunner(store);
    this.tutorial = new TutorialRunner(store);
    this.progress = new ProgressTracker(store);
    this.pages = new DocsCatalog(store);
    this.reviews = new AttemptReviews(store);
    this.solutions = new Solutions(store);
    this.preparation = new AttemptPreparation(store, this.solutions);
    this.generated = new GeneratedTasks(store);
    this.finalChecks = new FinalChecks(store, () => this.submit());
    this.starts = new StartRequests(store);
  }

  labs(): LabSummary[] {
    const progress = this.store.readProgress();
    const due = new Set(dueLabs(this.store.labs(), progress, this.store.now()));
    return this.store.labs().map((lab) => {
      const record = withPlausibleBestTime(progress.labs[lab.id], lab);
      return { lab, state: labStateOf(lab, progress, due.has(lab)), record };
    });
  }

  get isOpen(): boolean {
    return this.store.readProgress().opened !== undefined;
  }

  /** The labs that `labs` omits, because they belong to an exam that the user has not taken. */
  countReservedLabs(): number {
    const exams = this.store.exams().filter((plan) => isUnseenExam(plan, this.store.readProgress()));
    return new Set(exams.flatMap(({ tasks }) => tasks.map(({ lab }) => lab))).size;
  }

  /** Whether to ask before the open lab is ended or replaced, because work would be lost or a test would be graded. */
  hasUnsavedWork(): boolean {
    const open = this.current();
    return open !== undefined && hasUnsavedWork(this.store, open, () => this.reviews.openWork().mayHaveStarted());
  }

  /** The topic that a search names, unless it is unknown or ambiguous. */
  findTopic(query: string): Topic | undefined {
    const topics = findTopics(this.store, query);
    return topics.length === 1 ? topics[0] : undefined;
  }

  /** The tutorials that Docs has as pages: none in an exam, or where a test closes sections. `skills` selects and sorts them. */
  listReadableTutorials(reader: DocsReader, skills?: readonly string[]): readonly Tutorial[] {
    if (this.exam.isRunning || this.areDocsSectionsClosed(reader)) return [];
    return skills ? rankTutorials(this.store.tutorials(), skills) : this.store.tutorials();
  }

  /** Whether Docs shows only the headings of the sections to memorize. `pages` always has their text. */
  areDocsSectionsClosed(reader: DocsReader): boolean {
    return areSectionsClosed(this.store, reader);
  }

  /** Returns the lab in progress, or undefined if there is none. */
  current(): OpenLab | undefined {
    const progress = this.store.readProgress();
    const { opened } = progress;
    const found = opened && this.store.labInUse(opened.lab);
    if (!found) return undefined;

    const filled = fillOpenedLab(found, opened);
    const whole = opened.real ? withClusterFlags(filled, opened.real) : filled;
    const steps = opened.position && viewSteps(whole, opened.position);
    const lab = steps ? labAtPage(whole, steps.page) : whole;
    const { used, isPaused } = readTimer(this.store, opened);
    return {
      lab: opened.finalCheck ? { ...lab, minutes: finalCheckItem.minutes } : lab,
      directory: this.store.directoryOf(lab.id),
      ...classifyAttempt(opened),
      timeUsed: used,
      isPaused,
      hintsShown: opened.incidentHints ?? lab.hints.slice(0, opened.hints),
      hintsUsed: opened.hints + (opened.stepHints ?? 0),
      hintsLeft: Math.max(0, (opened.hintTotal ?? lab.hints.length) - (opened.incidentHints?.length ?? opened.hints)),
      solved: opened.solvedAt !== undefined,
      helped: progress.attempts.some((one) => one.helped && one.lab === lab.id && one.startedAt === opened.startedAt),
      ...(isSolutionKnown(progress, opened) && { knowsSolution: true }),
      record: progress.labs[lab.id] ?? ensureLabRecord(createEmptyProgress(), lab.id),
      ...(keepsSecret(lab, opened) && { keepsSecret: true }),
      steps,
    };
  }

  /** Starts a lab on a new cluster that has been prepared and has settled. Any lab in progress is stopped. */
  start(id: string): OpenLab {
    this.refuseInExam();
    const lost = this.reviews.repairs.findLostToday(id);
    enterLab(this.store, requireLabById(this.store, id), undefined, lost && toRepairedTask(lost));
    return this.opened();
  }

  /** Compare it before and after a question, because another window may replace the work meanwhile. */
  identifyWork(): string {
    return identifyWork(this.store.readProgress(), this.store.readExam());
  }

  /** Throws if the ID is unknown, or an exam reserves it. */
  requireLab(id: string): Lab {
    return requireLabById(this.store, id);
  }

  /** Like `start`, for a lab that need not be bundled. */
  play(lab: Lab): OpenLab {
    this.refuseInExam();
    enterLab(this.store, lab);
    return this.opened();
  }

  /** Starts a task as a test. `progress.pickTest` chooses one that is new to the user. */
  startTest(id: string, seed?: number): OpenLab {
    this.refuseInExam();
    const lab = requireLabById(this.store, id);
    if (lab.steps) throw new SessionError('A lab with steps cannot be a test.');
    enterTest(this.store, lab, seed);
    return this.opened();
  }

  /** Grades the open test. Its task then continues as practice. Use `open`, because another window may replace it. */
  submit(): LabScore & { open: OpenLab } {
    if (this.isOpen || this.exam.isRunning) this.opened();
    const result = this.store.transact(() => {
      const score = endTest(this.store);
      if (!score) return undefined;
      const open = this.opened();
      return { ...addCauses(this.store, open.lab, score), open };
    });
    if (result) return result;
    throw new SessionError(
      'No test is in progress. Run `cka-lab test` to start one. In practice, run `cka-lab check` to check your work.',
    );
  }

  /** Call when the task is displayed: starts or resumes the lab's timer. */
  taskShown(): void {
    const clock = this.store.readClock();
    this.store.changeProgress(({ opened }) => opened && startTimer(opened, clock));
    this.reviews.recordPresence('resume');
  }

  /**
   * Grades the current state of the cluster and files. If a step passes, the next one opens. Pass a grading function
   * for a lab on a real cluster, or the score of this state if a tick has it. The diagnosis is slower than the verdict,
   * so `reviews.addDiagnosis` adds it.
   */
  check(grade?: LabScore | ((lab: Lab, opened: Opened) => LabScore)): LabScore {
    const { store } = this;
    refuseHelp(store, 'check');
    this.leaveIntro();

    // This is read first, so that the score is discarded if another window changes the step in between.
    const opened = store.readProgress().opened as Opened;
    const { lab, steps } = this.opened();
    const graded =
      typeof grade === 'function'
        ? grade(lab, opened)
        : addCauses(store, lab, grade ?? gradeOpenLab(store, lab, opened));
    const score = keepsSecret(lab, opened) ? this.reviews.conceal(lab, graded) : graded;
    recordCheck(store, opened, score);
    if (steps?.isFinished) return score;

    const record = (): void => {
      if (!isStillAt(store, opened)) return;
      recordScore(store, lab, steps ? scoreAllSteps(steps, score) : score);
      if (steps && score.passed) openNextPage(store);
    };
    if (steps && score.passed) store.transact(record);
    else record();
    return score;
  }

  /** Leaves the introduction, if the lab is still there. Returns the result of the first step's setup. */
  leaveIntro(): SetupReport | undefined {
    const isAtIntro = (): boolean => this.opened().steps?.page === 0;
    return isAtIntro() ? this.store.transact(() => (isAtIntro() ? openNextPage(this.store) : undefined)) : undefined;
  }

  /** Moves to the next step although the current one has not passed. */
  skipStep(): void {
    this.leaveIntro();
    if (!this.store.transact(() => openNextPage(this.store, true))) throw new SessionError('There are no more steps.');
  }

  /** Reveals the next hint, or repeats the last one if all have been shown. */
  hint(words: Translations | undefined = this.store.translations?.(), known?: KnownHelp): RevealedHint {
    refuseHelp(this.store, 'hint');
    return revealHint(this.store, this.reviews, () => this.opened().lab, words, known);
  }

  /** Returns the bash script that solves the lab and its explanation in Markdown. */
  solution(): { script: string; explanation: string } {
    refuseHelp(this.store, 'solution');
    return revealSolution(this.store, this.opened());
  }

  /** Returns the worked solution, and records nothing. */
  peekSolution(): RevealedSolution {
    refuseHelp(this.store, 'solution');
    const { lab, hintsShown } = this.opened();
    const solution = this.solutions.ofOpenLab(lab, hintsShown);
    return resumeSolution(solution, this.store.readProgress().opened);
  }

  revealSolutionStep(): RevealedSolution {
    return revealSolutionStep(this.store, this.peekSolution());
  }

  /** Restarts the current lab, resetting its cluster, files, hints and timer. */
  reset(): OpenLab {
    refuseHelp(this.store, 'reset');
    const { lab } = this.opened();
    const { values = {}, repair } = this.store.readProgress().opened ?? {};
    enterLab(this.store, this.store.labInUse(lab.id) as Lab, values, repair);
    return this.opened();
  }

  /** Stops the current lab, or leaves the cluster of a tutorial, and returns its ID. A test is graded first. */
  stop(): Pick<Lab, 'id'> {
    return this.store.transact(() => {
      this.refuseInExam();
      endAttempt(this.store);

      const tutorial = leaveTutorialCluster(this.store);
      if (tutorial !== undefined) return { id: tutorial };

      const { opened } = this.store.readProgress();
      if (!opened) throw noLabInProgressError();

      this.store.leave();
      if (opened.position) this.store.deleteSuspended(stepStartName);
      this.store.changeProgress((draft) => {
        delete draft.opened;
      });

      return { id: opened.lab };
    });
  }

  /** Returns the current lab, or throws if there is none. */
  opened(): OpenLab {
    this.refuseInExam();
    const current = this.current();
    if (current) return current;
    const { opened } = this.store.readProgress();
    if (!opened) throw noLabInProgressError();
    throw new SessionError(
      `The current lab, ${opened.lab}, ${describeMissingLab(opened.lab)}. Run \`cka-lab stop\` to return to the sandbox cluster.`,
    );
  }

  /** Whether the user is working on an exam task. During a pause, the user is on the sandbox cluster. */
  private get isAtTask(): boolean {
    const exam = this.store.readExam();
    return exam !== undefined && exam.pausedAt === undefined;
  }

  /** Returns the saved terminal state (location and history) of the exam, the current lab or the sandbox. */
  terminal(): TerminalState | undefined {
    if (this.isAtTask) return this.exam.terminal.read();
    const progress = this.store.readProgress();
    return (progress.opened ?? progress.tutorialCluster ?? progress).terminal as TerminalState | undefined;
  }

  saveTerminal(state: TerminalState): void {
    this.updateTerminal(() => state);
  }

  /** Like `saveTerminal`, for a change that depends on what another window may have saved. */
  updateTerminal(change: (saved: TerminalState | undefined) => TerminalState): void {
    if (this.isAtTask) this.exam.terminal.update(change);
    else
      this.store.changeProgress((draft) => {
        const owner = draft.opened ?? draft.tutorialCluster ?? draft;
        owner.terminal = { ...structuredClone(change(owner.terminal as TerminalState | undefined)) };
      });
  }

  /** Throws if an exam or lab is using the cluster, so that it is not replaced unexpectedly. */
  refuseWhenBusy(): void {
    refuseWhenBusy(this.store);
  }

  /** The directories of the scenarios that the user has completed. */
  completedScenarios(): readonly string[] {
    return this.store.readProgress().played ?? [];
  }

  refuseInExam(): void {
    refuseInExam(this.store);
  }
}

const noLabInProgressError = (): SessionError =>
  new SessionError('No lab is in progress. Run `cka-lab labs` to list the labs, and `cka-lab start LAB` to start one.');
