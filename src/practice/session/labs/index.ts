// The user's actions on labs: list them, start one, read its task, get the score, a hint or the solution, reset, and
// stop.
import {
  createEmptyProgress,
  type Lab,
  type LabRecord,
  labAtPage,
  type SetupReport,
  type Opened,
  type UserProgress,
  ensureLabRecord,
  type LabScore,
} from '../../labs/index.ts';
import { dueLabs, type TaskOutcome } from '../../study/index.ts';
import {
  computeLabCosts,
  describeOpenOutcome,
  isUntouched,
  type LabCheck,
  type LabCosts,
  withholdFindings,
} from './costs.ts';
import type { LabSummary } from './filter.ts';
import { describeMissingLab, requireLabById, fillOpenedLab, labStateOf } from './selection.ts';
import { type SessionStore, SessionError } from '../sessionStore.ts';
import { DrillRunner } from '../drills/index.ts';
import { enterLab, refuseHelp, refuseInExam } from './enter.ts';
import { ExamRunner } from '../exams/index.ts';
import { DocsCatalog } from '../docsCatalog.ts';
import { revealHint, revealSolution } from './help.ts';
import { GeneratedTasks } from './generatedTasks.ts';
import { scoreLab } from './score.ts';
import { computeTimeUsed, isPracticeOnly, recordScore, startTimer } from './results.ts';
import { ProgressTracker } from '../progress.ts';
import { AttemptReviews } from '../review/index.ts';
import { StartRequests } from '../starts/index.ts';
import { isStillAt, openNextPage, scoreAllSteps, type StepView, viewSteps } from './steps.ts';
import { leaveTutorialCluster } from './tutorialCluster.ts';
import { TutorialRunner } from './tutorials.ts';
import type { TerminalState } from '../terminal/index.ts';

export {
  type CheckResult,
  type DocsLink,
  type DocsPage,
  type ExamDomain,
  domains,
  type ExamRecord,
  type FoundPage,
  type IncidentCatalog,
  type IncidentOptions,
  type Lab,
  type LabRecord,
  type UserProgress,
  type LabScore,
} from '../../labs/index.ts';
export {
  allLabVariants,
  declaredReleaseOf,
  pinRelease,
  withReleaseValues,
  type Drill,
  type SolutionLine,
  drillGroups,
  type ExamPlan,
  codeBlockLines,
  manifestFileName,
  firstSentence,
  givenFilesOf,
  isDomain,
  labSchema,
  listOfferedLabs,
  bestMatchingLines,
  faultLayerNames,
  formatIncidentId,
  maxIncidentSeed,
  loadDistraction,
  loadDrills,
  loadFault,
  loadIncidentApplication,
  generateTask,
  parseGeneratedId,
  parseIncidentId,
  listTaskFamilies,
  type TaskLevel,
  loadExam,
  loadLab,
  maxPointsOf,
  isTutorial,
  loadPage,
  loadSkills,
  type Skill,
  createLabTemplate,
  createEmptyProgress,
  type PagePart,
  pageGroups,
  splitPageParts,
  type RunningExam,
  type Tutorial,
  checkStatusOf,
  taskHosts,
  withLocalPaths,
  splitCommandLine,
} from '../../labs/index.ts';
export { type SessionStore, SessionError } from '../sessionStore.ts';
export { isGeneratedLabId } from '../generatedLabs.ts';
export { searchDrills } from '../drills/rounds.ts';
export { DrillRunner } from '../drills/index.ts';
export type { DrillResult, DrillRound, DrillRoundTotals, DrillSummary, DrillView } from '../drills/types.ts';
export { ExamRunner } from '../exams/index.ts';
export type { ExamSelection } from '../exams/plan.ts';
export type { ExamSummary, ExamOptions } from '../exams/start.ts';
export { type ExamTask, type ExamView, examWarnings } from '../exams/view.ts';
export type { PracticeSuggestion } from '../exams/suggestions.ts';
export type { ExamReport, TaskReport } from '../exams/report.ts';
export { printable } from '#lib/formats/printable.ts';
export {
  difficultyNameOf,
  difficultyNames,
  filterLabs,
  type LabFilter,
  labStates,
  type LabSummary,
  previewLab,
} from './filter.ts';
export { DocsCatalog } from '../docsCatalog.ts';
export { deployApplication, deploymentKeyOf, listApplicationDeployments } from '../incidents/application.ts';
export { type PreparedLabCluster, prepareLabCluster } from './prepare.ts';
export {
  createRealClusterStore,
  formatObjectName,
  type RealLabPlan,
  RealLabs,
  type RealServer,
} from '../real/index.ts';
export type { LabCheck, LabCosts } from './costs.ts';
export { scoreLab } from './score.ts';
export type { FamilySummary } from './generatedTasks.ts';
export type { ProgressOverview, ProgressTracker, SkillChange } from '../progress.ts';
export type { ProgressView } from '../progressView.ts';
export type { OpenTutorial, TutorialRunner, TutorialSummary } from './tutorials.ts';
export type { LineCompletions } from '../completion/index.ts';
export { type HistoryExpansionResult, splitHistoryWords } from '../terminal/historyExpansion.ts';
export { newTerminal, UserTerminal, type TerminalState } from '../terminal/index.ts';

/** The lab in progress. */
export interface OpenLab {
  /** In a lab with steps, it has the task, hints and checks of the current step. */
  lab: Lab;
  /** The directory with the user's files for this lab. */
  directory: string;
  /** Milliseconds from when the task was shown until it was solved, or until now; 0 before it is shown. */
  timeUsed: number;
  hintsShown: readonly string[];
  hintsLeft: number;
  solved: boolean;
  record: LabRecord;
  retry?: Opened['retry'];
  steps?: StepView | undefined;
}

export class Session {
  /** Labs are unavailable while `exam.isRunning` is true. */
  readonly exam: ExamRunner;
  readonly drills: DrillRunner;
  /** The tutorials, which run on the sandbox cluster. */
  readonly tutorial: TutorialRunner;
  readonly progress: ProgressTracker;
  readonly pages: DocsCatalog;
  readonly reviews: AttemptReviews;
  readonly generated: GeneratedTasks;
  readonly starts: StartRequests;

  constructor(private readonly store: SessionStore) {
    this.exam = new ExamRunner(store);
    this.drills = new DrillRunner(store);
    this.tutorial = new TutorialRunner(store);
    this.progress = new ProgressTracker(store);
    this.pages = new DocsCatalog(store);
    this.reviews = new AttemptReviews(store);
    this.generated = new GeneratedTasks(store);
    this.starts = new StartRequests(store);
  }

  labs(): LabSummary[] {
    const progress = this.store.readProgress();
    const { opened, labs } = progress;
    const due = new Set(dueLabs(this.store.labs(), progress, this.store.now()));
    return this.store
      .labs()
      .map((lab) => ({ lab, state: labStateOf(lab, opened, labs[lab.id], due.has(lab)), record: labs[lab.id] }));
  }

  get isOpen(): boolean {
    return this.store.readProgress().opened !== undefined;
  }

  /** Returns the lab in progress, or undefined if there is none. */
  current(): OpenLab | undefined {
    const progress = this.store.readProgress();
    const { opened } = progress;
    const found = opened && this.store.labInUse(opened.lab);
    if (!found) return undefined;
    const whole = fillOpenedLab(found, opened);
    const steps = opened.position && viewSteps(whole, opened.position);
    const lab = steps ? labAtPage(whole, steps.page) : whole;
    return {
      lab,
      directory: this.store.directoryOf(lab.id),
      timeUsed: computeTimeUsed(opened, this.store.readClock()),
      hintsShown: opened.incidentHints ?? lab.hints.slice(0, opened.hints),
      hintsLeft: Math.max(0, lab.hints.length - opened.hints),
      solved: opened.solvedAt !== undefined,
      record: progress.labs[lab.id] ?? ensureLabRecord(createEmptyProgress(), lab.id),
      retry: opened.retry,
      steps,
    };
  }

  /** Starts a lab on a new cluster that has been prepared and has settled. Any lab in progress is stopped. */
  start(id: string): OpenLab {
    this.refuseInExam();
    return this.play(requireLabById(this.store, id));
  }

  /** Like `start`, for a lab that need not be bundled. */
  play(lab: Lab): OpenLab {
    this.refuseInExam();
    enterLab(this.store, lab);
    return this.opened();
  }

  /** Call when the task is displayed: starts the lab's timer. */
  taskShown(): void {
    const clock = this.store.readClock();
    this.change((opened) => startTimer(opened, clock));
  }

  /**
   * Grades the current state of the cluster and files. If a step passes, the next one opens. Pass a grading function
   * for a lab on a real cluster. A check before the user has changed anything is free, and withholds its findings.
   */
  check(graded: (lab: Lab, opened: Opened) => LabScore = (lab, opened) => this.graded(lab, opened)): LabCheck {
    this.leaveIntro();
    // This is read first, so that the score is discarded if another window changes the step in between.
    const opened = this.store.readProgress().opened as Opened;
    const { lab, steps } = this.opened();
    const score = graded(lab, opened);
    if (opened.attempt !== undefined) this.store.attempts?.append(opened.attempt, { type: 'check' });
    // Grading comes first, because it saves the files of open editors.
    if (!score.passed && isUntouched(this.store, opened)) return withholdFindings(score);
    if (steps?.isFinished) return score;
    const clock = this.store.readClock();
    const record = (): void =>
      this.change((...saved) => recordScore(steps ? scoreAllSteps(steps, score) : score, clock, ...saved));
    if (steps && score.passed)
      this.store.transact(() => {
        if (!isStillAt(this.store, opened)) return;
        record();
        openNextPage(this.store);
      });
    else if (isStillAt(this.store, opened)) record();
    return score;
  }

  /** What the next check, hint and solution cost. It reads the attempt's record, so do not call it for every frame. */
  costs(): LabCosts {
    const { lab, hintsLeft } = this.opened();
    return computeLabCosts(this.store, lab.incident !== undefined || hintsLeft > 0);
  }

  /** How the open lab has counted. Undefined before its submission, and if it does not count toward progress. */
  outcome(): TaskOutcome | undefined {
    return describeOpenOutcome(this.store);
  }

  private graded(lab: Lab, { before }: Opened): LabScore {
    const readFile = (path: string): string | undefined => this.store.readFile(lab.id, path);
    const score = this.store.withCluster((cluster) => scoreLab(lab, cluster, before, readFile));
    return this.reviews.addLikelyMistake(lab, score);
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

  /** Reveals the next hint, or repeats the last one if all have been shown. An incident has no fixed total. */
  hint(): { text: string; number: number; of?: number } {
    refuseHelp(this.store, 'hint');
    return revealHint(this.store, this.opened());
  }

  /** Returns the bash script that solves the lab and its explanation in Markdown. */
  solution(): { script: string; explanation: string } {
    return revealSolution(this.store, this.opened().lab);
  }

  /** Restarts the current lab, resetting its cluster, files, hints and timer. Help that was shown still counts. */
  reset(): OpenLab {
    const { lab } = this.opened();
    enterLab(this.store, this.store.labInUse(lab.id) as Lab, this.store.readProgress().opened?.values ?? {});
    return this.opened();
  }

  /** Stops the current lab, or leaves the cluster of a tutorial, and returns its ID. */
  stop(): Pick<Lab, 'id'> {
    return this.store.transact(() => {
      this.refuseInExam();
      const tutorial = leaveTutorialCluster(this.store);
      if (tutorial !== undefined) return { id: tutorial };
      const { opened } = this.store.readProgress();
      if (!opened) throw noLabInProgressError();
      this.store.leave();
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

  /** Returns the saved terminal state (location and history) of the exam task, the current lab or the sandbox. */
  terminal(): TerminalState | undefined {
    if (this.isAtTask) return this.exam.terminal;
    const progress = this.store.readProgress();
    return (progress.opened ?? progress.tutorialCluster ?? progress).terminal as TerminalState | undefined;
  }

  saveTerminal(state: TerminalState): void {
    this.updateTerminal(() => state);
  }

  /** Like `saveTerminal`, for a change that depends on what another window may have saved. */
  updateTerminal(change: (saved: TerminalState | undefined) => TerminalState): void {
    if (this.isAtTask) this.exam.updateTerminal(change);
    else
      this.store.changeProgress((draft) => {
        const owner = draft.opened ?? draft.tutorialCluster ?? draft;
        owner.terminal = { ...structuredClone(change(owner.terminal as TerminalState | undefined)) };
      });
  }

  /** Throws if an exam or lab is using the cluster, so that it is not replaced unexpectedly. */
  refuseWhenBusy(): void {
    this.refuseInExam();
    const { opened, tutorialCluster } = this.store.readProgress();
    const lab = opened?.lab;
    if (tutorialCluster !== undefined)
      throw new SessionError(
        `The tutorial ${tutorialCluster.id} is in progress on its own cluster. Run \`cka-lab stop\` to return to the sandbox cluster.`,
      );
    if (lab)
      throw new SessionError(
        `The lab ${lab} is in progress. Run \`cka-lab reset\` to restart it on a new cluster, or \`cka-lab stop\` to return to the sandbox cluster.`,
      );
  }

  /** The directories of the scenarios that the user has completed. */
  completedScenarios(): readonly string[] {
    return this.store.readProgress().played ?? [];
  }

  refuseInExam(): void {
    refuseInExam(this.store);
  }

  private change(change: (opened: Opened, record: LabRecord, draft: UserProgress) => void): void {
    this.store.changeProgress((draft) => {
      const results = draft.opened && isPracticeOnly(draft.opened) ? createEmptyProgress() : draft;
      if (draft.opened) change(draft.opened, ensureLabRecord(results, draft.opened.lab), results);
    });
  }
}

const noLabInProgressError = (): SessionError =>
  new SessionError('No lab is in progress. Run `cka-lab labs` to list the labs, and `cka-lab start LAB` to start one.');
