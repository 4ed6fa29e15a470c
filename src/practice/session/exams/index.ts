// Runs exams. Each task has a separate cluster. One task is displayed and one is connected, which need not be the same.
// The clock keeps running while the program is closed.

import type { WrongHostWrite } from '../../progress/examRecord.ts';
import { type ExamRecord, ensureLabRecord, type RunningExam, type RunningTask } from '../../progress/index.ts';
import { placementTest, StudyModel } from '../../progress/study/index.ts';
import { DrillRunner } from '../drills/index.ts';
import { describeSavedTask, generateLabs, isGeneratedLabId } from '../generatedLabs.ts';
import { endAttempt } from '../labs/grading.ts';
import { leaveTutorialCluster } from '../labs/tutorialCluster.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import { displayedTaskOf, isOver, minute, readExamClock, setDisplayedTask } from './clock.ts';
import { type ExamSelection, type PlannedExam, planExam } from './plan.ts';
import { type ExamPreview, previewExam } from './preview.ts';
import { buildExamReport, type ExamReport } from './report.ts';
import { createRunningExam, type ExamOptions, type ExamSummary, listExams, listLabsToFill } from './start.ts';
import { ExamTasks, examStorageKey } from './tasks.ts';
import { ExamTerminal } from './terminal.ts';
import { buildExamView, type ExamTask, type ExamView, examWarnings } from './view.ts';

function refuseWhenObsolete(exam: RunningExam, latest: RunningExam): void {
  if (latest.startedAt !== exam.startedAt || latest.pausedAt !== undefined)
    throw new SessionError('The exam was paused or finished in another window.');
}

export class ExamRunner {
  readonly terminal: ExamTerminal;
  private readonly tasks: ExamTasks;

  constructor(private readonly store: SessionStore) {
    this.tasks = new ExamTasks(store);
    this.terminal = new ExamTerminal(store);
  }

  offers(): ExamSummary[] {
    return listExams(this.store);
  }

  /** Returns the plan of the exam `random` or `topic` for this seed. Throws if no task matches. */
  drawn(id: string, seed: number, choice: ExamSelection): PlannedExam {
    return planExam(this.store, id, seed, choice);
  }

  /** Pass the same `drawnAt` to `start`. */
  preview(id: string, options: ExamOptions): ExamPreview {
    return previewExam(this.store, id, options);
  }

  /** Returns the exam in progress, if any. */
  view(): ExamView | undefined {
    return this.isRunning ? this.running() : undefined;
  }

  get isRunning(): boolean {
    return this.store.readExam() !== undefined;
  }

  /** Starts an exam and its clock. Closes any open lab or test. Each task is prepared when it is first opened. */
  start(id: string, options: ExamOptions = {}): ExamView {
    const { store } = this;
    this.refuseWhenRunning();
    const exam = createRunningExam(store, id, options);
    const labs = listLabsToFill(store, exam);
    store.transact(() => {
      this.refuseWhenRunning();
      endAttempt(store);

      leaveTutorialCluster(store);
      // Leaving loads and saves the cluster even if it is the sandbox.
      if (store.readProgress().opened) store.leave();
      store.deleteSuspended(examStorageKey);
      store.changeProgress((draft) => {
        delete draft.opened;
      });

      store.saveLabs(labs);
      store.changeExam(() => exam);
    });
    return this.running();
  }

  /** Throws if `start` would reject these arguments, and changes nothing. */
  validateStart(id: string, options: ExamOptions): void {
    createRunningExam(this.store, id, options);
  }

  private refuseWhenRunning(): void {
    if (this.isRunning)
      throw new SessionError(
        'An exam is already in progress. Run `cka-lab exam status` to view it, `cka-lab exam finish` to finish it, or `cka-lab exam cancel` if you have not begun.',
      );
  }

  /** Displays a task and connects to its cluster. */
  open(n: number): ExamTask {
    this.change({ displayed: n, connected: n });
    return this.taskOf(n);
  }

  /** Like `open`, but leaves the connected cluster running until a command on the user's computer needs this one. */
  select(n: number): ExamTask {
    const exam = this.atWork();
    const task = this.taskIn(exam, n);
    if (exam.current !== undefined && !this.terminal.isShared) return this.open(n);
    // The user's own shell needs the task's working directory.
    const prepared = task.before ? undefined : this.tasks.prepare(exam, task);
    this.store.transact(() => {
      const latest = this.saved();
      refuseWhenObsolete(exam, latest);
      if (latest.current === undefined) this.tasks.switchTo(latest, n, n, prepared);
      this.tasks.select(this.saved(), n, prepared);
    });
    return this.taskOf(n);
  }

  /** Displays a task. It is also connected if no task is, or if it has no host to log in to. */
  display(n: number): void {
    this.taskIn(this.atWork(), n);
    this.change({ displayed: n, ...(!this.terminal.isShared && { connected: n }) });
  }

  /** Switches kubectl and the terminal to the cluster of a task, preparing it on first use. */
  connect(n: number): void {
    this.change({ connected: n });
  }

  private change({ displayed, connected }: { displayed?: number; connected?: number }): void {
    const { store } = this;
    const exam = this.atWork();
    const dropsSelection = displayed === connected && (exam.selected ?? connected) !== connected;
    const switches = connected !== undefined && connected !== exam.current;
    if (!switches && !dropsSelection && (displayed ?? displayedTaskOf(exam)) === displayedTaskOf(exam)) return;

    const task = switches ? this.taskIn(exam, connected) : undefined;
    const prepared = task && !task.before ? this.tasks.prepare(exam, task) : undefined;
    const display = (now = readExamClock(store)): void =>
      this.tasks.save((draft) => {
        refuseWhenObsolete(exam, draft);
        if (dropsSelection) delete draft.selected;
        if (displayed !== undefined) setDisplayedTask(draft, displayed, now, store.now());
      });
    if (connected === undefined) display();
    else
      store.transact(() => {
        const latest = this.saved();
        refuseWhenObsolete(exam, latest);
        if (latest.current !== connected)
          this.tasks.switchTo(latest, connected, displayed ?? displayedTaskOf(latest) ?? connected, prepared);
        if (!switches || dropsSelection) display();
      });
  }

  /** Opens a task for a login. Unlike `open`, this succeeds after the deadline if the task is already open. */
  logIn(n: number): void {
    const exam = this.saved();
    if (
      [exam.current, displayedTaskOf(exam), exam.selected ?? n].some((task) => task !== n) ||
      exam.pausedAt !== undefined
    )
      this.open(n);
  }

  /**
   * Call after a command. Returns what the user has done for the displayed task on the connected task's host, but only
   * once for each task, and only in the first exam or one that allows pausing.
   */
  takeWrongHostWarning(): readonly WrongHostWrite[] | undefined {
    const exam = this.store.readExam();
    if (exam?.current === undefined || exam.pausedAt !== undefined) return undefined;

    const { n, isWarned } = this.taskIn(exam, displayedTaskOf(exam) ?? exam.current);
    const warns = exam.practice || exam.exam === placementTest.id;
    if (!warns || isWarned || n === exam.current) return undefined;

    const state = this.store.withCluster((cluster) => cluster.state);
    const writes = this.tasks.findWrongHostWrites(exam, exam.current, state).get(n);
    if (writes)
      this.tasks.save((draft) => {
        this.taskIn(draft, n).isWarned = true;
      });

    return writes;
  }

  /** Toggles the flag that marks a task for review. */
  flag(n: number): ExamTask {
    return this.mark(n, (task) => {
      task.flagged = !task.flagged;
    });
  }

  /** Toggles the mark of a task that is done. */
  markDone(n: number): ExamTask {
    return this.mark(n, (task) => {
      task.answered = !task.answered;
    });
  }

  /** Pauses the clock. Allowed only in practice mode. */
  pause(): ExamView {
    this.store.transact(() => {
      const exam = this.saved();
      const { practice, pausedAt, current } = exam;
      if (!practice) throw new SessionError('Only an exam that was started with --practice can be paused.');
      if (pausedAt !== undefined)
        throw new SessionError('The exam is already paused. Run `cka-lab exam resume` to continue.');

      this.refuseWhenOver(exam);
      const now = readExamClock(this.store);
      if (current !== undefined) this.tasks.suspend(current, now);
      this.store.leave();
      this.tasks.save((draft) => {
        draft.pausedAt = now;
        delete draft.since;
      });
    });
    return this.running();
  }

  resume(): ExamView {
    this.store.transact(() => {
      const { pausedAt, current } = this.saved();
      if (pausedAt === undefined) throw new SessionError('The exam is not paused.');
      const now = readExamClock(this.store);
      this.tasks.save((exam) => {
        exam.paused += Math.max(0, now - pausedAt);
        delete exam.pausedAt;
      });
      this.tasks.enter(current);
    });
    return this.running();
  }

  /** Marks the time warnings that are due as seen. */
  warningSeen(): void {
    const { remaining } = this.running();
    this.tasks.save((exam) => {
      exam.warned = examWarnings.filter((minutes) => remaining <= minutes * minute);
    });
  }

  /** Opens Docs without a question for the rest of the exam. */
  allowDocs(): void {
    this.tasks.save((exam) => {
      delete exam.prefersBrowser;
    });
  }

  /** Call when built-in pages are shown. The report lists them for the displayed task. */
  recordPages(ids: readonly string[]): void {
    if (!this.isRunning || ids.length === 0) return;
    const now = readExamClock(this.store);
    this.tasks.save((exam) => {
      const task = exam.tasks.find(({ n }) => n === displayedTaskOf(exam));
      if (task && !isOver(exam, now)) task.pages = [...new Set([...(task.pages ?? []), ...ids])];
    });
  }

  /** The numbers of the tasks that the user has attempted so far. */
  listAttempted(): number[] {
    return this.tasks.findWork(this.saved()).attempted;
  }

  /** Discards an exam in which no task was attempted. Returns the number of displayed tasks, which are no longer new. */
  cancel(): number {
    const { store } = this;
    return store.transact(() => {
      const { attempted, records } = this.tasks.findWork(this.saved());
      if (attempted.length > 0)
        throw new SessionError(
          'You have attempted a task, so the exam cannot be canceled. Run `cka-lab exam finish` to finish it.',
        );

      const displayed = this.running().tasks.filter(({ state }) => state !== 'new');
      store.changeProgress((draft) => {
        for (const { lab } of displayed) {
          const record = ensureLabRecord(draft, lab.id);
          record.lastOpenedAt = store.now();
          if (isGeneratedLabId(lab.id)) record.outline = describeSavedTask(store, lab).outline;
        }
      });
      this.close();
      for (const id of records) store.attempts?.remove(id);
      return displayed.length;
    });
  }

  /** Ends the exam, grades each task in its final state, and restores the user's own cluster. */
  finish(): ExamReport {
    const grading = this.finishing();
    for (;;) {
      const step = grading.next();
      if (step.done) return step.value;
    }
  }

  /** Like finish(), but yields before grading each task so that the caller can show progress. */
  *finishing(): Generator<{ n: number; of: number }, ExamReport> {
    const { store } = this;
    const exam = this.saved();
    // An earlier release may have been killed after it saved the result.
    const isSaved = (): boolean => store.readProgress().exams.some(({ startedAt }) => startedAt === exam.startedAt);
    const graded = isSaved() ? undefined : yield* this.tasks.graded(exam);
    const isFinished = store.transact(() => {
      // Another window may have finished the exam during grading, or switched the cluster that was graded.
      const latest = store.readExam();
      if (latest?.startedAt !== exam.startedAt) return true;
      if (latest.current !== exam.current || latest.pausedAt !== exam.pausedAt) return false;
      if (graded) {
        for (const { state, displayed } of graded.finalStates) store.attempts?.close(state, graded.deadline, displayed);
        store.changeProgress((draft) => {
          draft.exams.push(graded.record);
        });
      }
      this.close();
      return true;
    });
    return isFinished ? this.report() : yield* this.finishing();
  }

  /** Restores the user's own cluster. Call in a transaction. */
  private close(): void {
    this.store.leave();
    this.store.deleteSuspended(examStorageKey);
    this.store.changeExam(() => undefined);
  }

  /** Returns the report for a finished exam by its 1-based number. Defaults to the latest. */
  report(number?: number): ExamReport {
    const { store } = this;
    const progress = store.readProgress();
    const { exams } = progress;
    const record = exams.at(number === undefined ? -1 : number - 1);
    if (!record || (number ?? 1) < 1)
      throw new SessionError(
        exams.length === 0
          ? `You have not finished an exam yet.${store.readExam() ? ' Run `cka-lab exam finish` to grade the current one.' : ''}`
          : `Report ${number} not found. There ${exams.length === 1 ? 'is 1 report' : `are ${exams.length} reports`}.`,
      );
    const labs = store.labs();
    return buildExamReport(record, progress, {
      labs: [...labs, ...generateLabs(store, record.tasks)],
      pages: store.pages(),
      model: new StudyModel(store),
      goalOf: (drill) => new DrillRunner(store).goalOf(drill),
    });
  }

  /** Returns the notepad of the exam in progress, or else of the last exam. */
  notepad(): string {
    const { notepad = '' } = this.store.readExam() ?? this.store.readProgress().exams.at(-1) ?? {};
    return notepad;
  }

  saveNotepad(text: string): void {
    this.tasks.save((exam) => {
      exam.notepad = text;
    });
  }

  reports(): readonly ExamRecord[] {
    return this.store.readProgress().exams;
  }

  /** Returns the exam in progress. Throws if there is none. */
  running(): ExamView {
    return buildExamView(this.saved(), this.store, this.tasks);
  }

  private taskOf(n: number): ExamTask {
    return this.running().tasks.find((task) => task.n === n) as ExamTask;
  }

  private saved(): RunningExam {
    const exam = this.store.readExam();
    if (!exam) throw new SessionError('No exam is in progress. Run `cka-lab exam start mock-a` to start one.');
    return exam;
  }

  /** Returns the exam in progress. Throws if it is paused or time is up. */
  private atWork(): RunningExam {
    const exam = this.saved();
    if (exam.pausedAt !== undefined)
      throw new SessionError('The exam is paused. Run `cka-lab exam resume` to continue.');
    this.refuseWhenOver(exam);
    return exam;
  }

  private refuseWhenOver(exam: RunningExam): void {
    if (isOver(exam, readExamClock(this.store)))
      throw new SessionError('Time is up. Run `cka-lab exam finish` to see your results.');
  }

  private mark(n: number, change: (task: RunningTask) => void): ExamTask {
    const saved = this.saved();
    this.refuseWhenOver(saved);
    this.taskIn(saved, n);
    this.tasks.save((exam) => change(this.taskIn(exam, n)));
    return this.taskOf(n);
  }

  private taskIn({ tasks }: RunningExam, n: number): RunningTask {
    const task = tasks.find((one) => one.n === n);
    if (!task) throw new SessionError(`Task ${n} not found. This exam has tasks 1 to ${tasks.at(-1)?.n}.`);
    return task;
  }
}
