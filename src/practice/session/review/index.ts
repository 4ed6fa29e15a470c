// The user's actions on recorded attempts: list, review, retry and delete them.

import { type Instant, runCancelable } from '#lib/sim/index.ts';
import { reduceToFailure, withoutAnswer } from '../../diagnosis/phrases.ts';
import { citeRequirement } from '../../diagnosis/text/requirements.ts';
import type { CheckDiagnosis, DiagnosedScore, Diagnosis, DiagnosisResult } from '../../diagnosis/types.ts';
import { isCrossed, type Lab, type LabScore, sortFailures } from '../../labs/index.ts';
import {
  createEmptyProgress,
  type ExamRecord,
  findReservingExam,
  type LabAttempt,
  type TaskRecord,
} from '../../progress/index.ts';
import type { AttemptEventBody, AttemptHeader, AttemptStore, SavedDiagnosis } from '../../review/record.ts';
import type { AttemptReview, GradingProgress, LabAlternatives } from '../../review/types.ts';
import { ExamRepairs } from '../exams/repairs.ts';
import { commitAttempt, refuseHelp } from '../labs/enter.ts';
import { recordShownAnswer } from '../labs/results.ts';
import { diagnoseOpenStep } from '../labs/stepDiagnosis.ts';
import { ignoreSessionError, SessionError, type SessionStore } from '../sessionStore.ts';
import { AttemptTicks } from '../ticks/index.ts';
import { listAlternatives, noAlternatives } from './alternatives.ts';
import { diagnoseGradedAttempt, loadUserChanges, maxDiagnosisWork } from './diagnosis.ts';
import { Disputes } from './disputes.ts';
import { RecordedAttempt } from './grading.ts';
import { type OpenWork, openWork } from './openWork.ts';
import { joinStagedResults, stageTestDiagnosis } from './pending.ts';
import { listHeaders, openRecord } from './records.ts';
import { followsLostTest, loadStateBefore, prepareRetry } from './retry.ts';
import { saveExamSlips, trackOpenSlips } from './slipRecording.ts';
import {
  completeStagedResult,
  type StagedResult,
  StagedReview,
  stageAlternatives,
  stageDiagnosis,
  stageExamDiagnoses,
} from './staged.ts';

export { isFailureStatus } from '../../review/slips.ts';
export type { DisputedAttempt, DisputeReport } from './disputes.ts';
export {
  completeStagedResult,
  type ReviewJob,
  type ReviewJobResult,
  runReviewJob,
  type StagedResult,
} from './staged.ts';

import { concealChecks } from '../../diagnosis/concealment.ts';
import type { SideEffect } from '../../sideEffects/types.ts';
import { keepsSecret } from '../labs/secret.ts';
import { findAttemptSideEffects } from './sideEffects.ts';

export type { AttemptReview, LabAlternatives, ReviewedCheck, ReviewedCommand } from '../../review/types.ts';

/** `header` is undefined if the record cannot be read. */
export interface AttemptListing {
  id: number;
  header: AttemptHeader | undefined;
}

export class AttemptReviews {
  readonly disputes: Disputes;
  readonly repairs: ExamRepairs;
  /** The record that was read for a score, so that its diagnosis does not read it again. */
  private readonly checked = new WeakMap<LabScore, RecordedAttempt>();

  constructor(private readonly store: SessionStore) {
    this.disputes = new Disputes(store);
    this.repairs = new ExamRepairs(store, (exam, task) => this.findExamTask(exam, task));
  }

  /** A review shows scores and solutions, so no record is available during an exam or a test. */
  private get attemptStore(): AttemptStore {
    if (this.store.readExam()) throw new SessionError('Reviews are not available during an exam.');
    refuseHelp(this.store, 'review');
    if (!this.store.attempts) throw new SessionError('Attempts are not recorded here.');
    return this.store.attempts;
  }

  /** Oldest first. */
  list(): AttemptListing[] {
    const store = this.attemptStore;
    return store.ids().map((id) => ({ id, header: ignoreSessionError(() => store.readHeader(id)) }));
  }

  /** Resolves an attempt's number, or a lab's ID or title for its latest attempt. Defaults to the latest attempt. */
  resolve(name?: string): number {
    const all = this.list();
    const found = all.findLast(
      ({ id, header }) => name === undefined || [String(id), header?.lab, header?.title].includes(name),
    );
    if (found) return found.id;
    throw new SessionError(
      name === undefined
        ? 'No attempts have been recorded yet. Run `cka-lab start` to start a lab.'
        : `Attempt ${JSON.stringify(name)} not found. Run \`cka-lab review list\` to list the recorded attempts.`,
    );
  }

  /** Returns the attempt at the open lab, if it is recorded. */
  findCurrent(): number | undefined {
    const id = this.store.readProgress().opened?.attempt;
    return this.store.attempts?.ids().find((known) => known === id);
  }

  /** Returns undefined unless the open lab is recorded, which excludes labs with steps and real clusters. */
  openTicks(lab: Lab): AttemptTicks | undefined {
    const id = this.findCurrent();
    return id === undefined ? undefined : new AttemptTicks(this.store, id, lab);
  }

  /** Returns the attempt at a task of the exam that started at this time, if it is recorded. */
  findExamTask(startedAt: Instant, task: number): number | undefined {
    return listHeaders(this.store).findLast(({ exam }) => exam?.startedAt === startedAt && exam.task === task)?.id;
  }

  /** Yields before each state that has to be graded, so that the caller can show progress. */
  *review(id: number): Generator<GradingProgress, AttemptReview> {
    const attempt = new RecordedAttempt(this.store, this.attemptStore, id);
    yield* attempt.grade();
    return completeStagedResult(this.stageReview(attempt));
  }

  /** Like `review`, but grades nothing yet. `checked` is the score of the attempt's latest check. */
  open(id: number, checked?: LabScore): StagedResult<AttemptReview> {
    const attempt = new RecordedAttempt(this.store, this.attemptStore, id);
    if (checked) attempt.adoptCheck(checked);
    return this.stageReview(attempt);
  }

  private stageReview(attempt: RecordedAttempt): StagedResult<AttemptReview> {
    const { store } = this;
    const { opened } = store.readProgress();
    const isUnaided = opened?.lab === attempt.lab.id && !opened.helped && !opened.retry;
    // Work that already earns full points was done without the solution, although it has not been checked yet.
    const isAwaitingCheck = isUnaided && opened.solvedAt === undefined;
    const isSecret = opened?.lab === attempt.lab.id && attempt.isInProgress && keepsSecret(attempt.lab, opened);
    return new StagedReview(store, attempt, { isAwaitingCheck, isSecret, isReserved: this.isReserved(attempt.lab) });
  }

  private isReserved({ id }: Lab): boolean {
    return findReservingExam(id, this.store.exams(), this.store.readProgress()) !== undefined;
  }

  /** Returns undefined if the open lab is not recorded, or if its record is damaged. */
  private openCurrent(): RecordedAttempt | undefined {
    return openRecord(this.store, this.findCurrent());
  }

  /** Reads the record of the open lab once, for one request. */
  openWork(): OpenWork {
    return openWork(this.store, this.openCurrent());
  }

  /** Call when the user is shown what differs. The hints then do not repeat it. */
  recordDiagnosisShown({ key }: Diagnosis): void {
    this.store.changeProgress(({ opened }) => opened && Object.assign(opened, { diagnosisShown: key }));
  }

  /** Call when a review or an exam's report shows the repair of this task, the cause of its fault, or its solution. */
  recordAnswerShown(lab: string): void {
    recordShownAnswer(this.store, lab);
  }

  /** Call when a result shows these hints of the open lab. Its own text is no help, so they do not count. */
  recordHintsOfResult(ids: readonly string[]): void {
    this.store.changeProgress(({ opened }) => {
      if (opened) opened.hintsRead = [...new Set([...(opened.hintsRead ?? []), ...ids])];
    });
  }

  private recordDiagnosisOfCheck(result: DiagnosisResult): void {
    const { diagnosis } = selectForCheck(result);
    if (diagnosis) this.recordDiagnosisShown(diagnosis);
  }

  /** Marks the failed checks of the open lab that would reveal its fault. */
  conceal(lab: Lab, score: LabScore): LabScore {
    if (score.passed) return score;
    const attempt = this.openCurrent();
    const concealed = runCancelable(() => concealChecks(lab, score.results, loadUserChanges(this.store, attempt)));
    const marked = { ...score, ...(concealed && { concealed }) };
    if (attempt) this.checked.set(marked, attempt);
    return marked;
  }

  addDiagnosis(score: LabScore): DiagnosedScore {
    if (score.passed) return score;
    const attempt = this.checked.get(score) ?? this.openCurrent();
    const result = attempt
      ? diagnoseGradedAttempt(this.store, attempt, score.results, maxDiagnosisWork.quick)
      : diagnoseOpenStep(this.store, score.results, maxDiagnosisWork.quick);
    if (!result) return score;
    if (attempt) trackOpenSlips(this.store, 'check')(result);
    this.recordDiagnosisOfCheck(result);
    return { ...score, ...addNextItem(selectForCheck(result), attempt?.lab, score) };
  }

  /** Slow. `score` is that of the open lab's present state. */
  findSideEffects(score: LabScore): SideEffect[] {
    const attempt = score.passed && this.store.readProgress().opened?.before.health ? this.openCurrent() : undefined;
    return attempt ? findAttemptSideEffects(this.store, attempt) : [];
  }

  /** Like `addDiagnosis`, but runs no experiment yet. */
  openDiagnosis(score: LabScore): StagedResult<CheckDiagnosis> {
    const attempt = score.passed ? undefined : this.openCurrent();
    const saveSlips = attempt && trackOpenSlips(this.store, 'check');
    const staged = stageDiagnosis(this.store, attempt, score.results, (found) => {
      this.recordDiagnosisOfCheck(found);
      saveSlips?.(found);
    });
    return {
      ...staged,
      read: () => addNextItem(selectForCheck(staged.read()), attempt?.lab, score),
      acceptLate: (_, { diagnosis }) => diagnosis && saveSlips?.(diagnosis),
    };
  }

  /** Diagnoses the lost points of a finished exam. A damaged record has no diagnosis. */
  openExamDiagnoses({
    startedAt,
    tasks,
  }: Pick<ExamRecord, 'startedAt' | 'tasks'>): StagedResult<ReadonlyMap<number, SavedDiagnosis>> {
    const { store } = this;
    const openAttempt = (task: number) => openRecord(store, this.findExamTask(startedAt, task));
    return stageExamDiagnoses(store, tasks, openAttempt, (n, found) => saveExamSlips(store, startedAt, n, found));
  }

  /**
   * Finds the slips of the tests and exams that the user has left early. Complete it before reading the losses, because
   * points that were lost only to slips open none. Nothing is pending during an exam.
   */
  openPendingDiagnoses(): StagedResult<undefined> {
    const { store } = this;
    const { exams, attempts } = store.readExam() ? createEmptyProgress() : store.readProgress();
    const isPending = ({ awaitsDiagnosis }: LabAttempt | TaskRecord): boolean => awaitsDiagnosis === true;
    return joinStagedResults(store, [
      ...attempts.filter(isPending).map((test) => stageTestDiagnosis(store, test)),
      ...exams.map(({ startedAt, tasks }) => this.openExamDiagnoses({ startedAt, tasks: tasks.filter(isPending) })),
    ]);
  }

  /** Returns the common mistakes and other solutions of the open lab. Call it only after the solution was revealed. */
  alternativesOfOpenLab(lab: Lab): LabAlternatives {
    return completeStagedResult(this.openAlternatives(lab));
  }

  /** The common mistakes and other solutions of any lab, in their written order. */
  listAlternatives(lab: Lab): LabAlternatives {
    return this.isReserved(lab) ? noAlternatives : listAlternatives(lab);
  }

  /** Like `alternativesOfOpenLab`, but does not compare the mistakes with the attempt yet. */
  openAlternatives(lab: Lab): StagedResult<LabAlternatives> {
    const id = Object.keys(lab.wrong).length > 0 ? this.findCurrent() : undefined;
    const attempt = id === undefined ? undefined : new RecordedAttempt(this.store, this.attemptStore, id);
    return stageAlternatives(this.store, this.isReserved(lab) ? undefined : lab, attempt);
  }

  /**
   * Replaces any open lab with the attempt's state before this command. The result counts only if it repairs a test
   * or an exam task. `heading` introduces the earlier commands in the terminal.
   */
  retry(id: number, command: number, heading?: string): void {
    const attempt = new RecordedAttempt(this.store, this.attemptStore, id);
    const repair = this.repairs.findRetried(attempt);
    const prepared = prepareRetry(attempt, command, repair, heading);
    const repairsTest =
      !repair && !attempt.lab.answerFiles && followsLostTest(this.store.readProgress(), this.attemptStore, id);

    commitAttempt(this.store, { ...prepared, opened: { ...prepared.opened, ...(repairsTest && { testTime: 0 }) } });
  }

  /** Throws if `retry` would, and changes nothing. */
  validateRetry(id: number, command: number): void {
    loadStateBefore(new RecordedAttempt(this.store, this.attemptStore, id), command);
  }

  remove(id: number): void {
    this.attemptStore.remove(id);
  }

  /** Pauses or resumes the timer of an attempt, by default the open one. */
  recordPresence(type: 'pause' | 'resume', id = this.store.readProgress().opened?.attempt): void {
    if (id !== undefined) this.store.attempts?.append(id, { type });
  }

  /** Records that the documentation was open from this time until now. */
  recordDocsVisit(from: Instant = this.store.now()): void {
    this.appendToOpenAttempt({ type: 'docs', from });
  }

  /** Records that the user is at the keyboard. */
  recordKey(): void {
    this.appendToOpenAttempt({ type: 'key' });
  }

  private appendToOpenAttempt(event: AttemptEventBody): void {
    const exam = this.store.readExam();
    const id = exam ? this.findExamTask(exam.startedAt, exam.current ?? 0) : this.findCurrent();
    if (id !== undefined) this.store.attempts?.append(id, event);
  }
}

const selectForCheck = (result: DiagnosisResult | undefined): CheckDiagnosis => ({
  diagnosis: result?.diagnosis && (withoutAnswer(result.diagnosis) ?? reduceToFailure(result.diagnosis)),
  ...(result?.hasStarted && !result.isComplete && { hasStoppedEarly: true }),
});

/** A search that has stopped without a result names the open item. An incident has only its symptoms. */
function addNextItem(found: CheckDiagnosis, lab: Lab | undefined, { results, concealed }: LabScore): CheckDiagnosis {
  if (found.diagnosis || !found.hasStoppedEarly || !lab || lab.incident) return found;

  const [open] = sortFailures(results.filter((result) => isCrossed(result) && !concealed?.[result.id]));
  return open ? { ...found, next: citeRequirement({ lab }, 'next', open) } : found;
}
