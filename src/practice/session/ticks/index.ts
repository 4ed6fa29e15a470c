// The session's part in grading a lab while the user works: it reports changes, creates jobs, and records the solve.
import type { Instant } from '#lib/sim/index.ts';
import type { Diagnosis } from '../../diagnosis/types.ts';
import type { CheckResult, Lab, LabScore } from '../../labs/index.ts';
import type { Opened } from '../../progress/index.ts';
import type { AttemptEvent, SavedDiagnosis } from '../../review/record.ts';
import { buildTimeline } from '../../review/timeline.ts';
import { recordCheck } from '../labs/grading.ts';
import { recordScore } from '../labs/results.ts';
import { identifyWork } from '../review/diagnosis.ts';
import type { SessionStore } from '../sessionStore.ts';
import { summarizeChanges, type WorkChanges } from './changes.ts';
import type { HelpJob } from './helpTypes.ts';
import type { TickJob } from './job.ts';

/** Belongs to one attempt, and does nothing once another has replaced it. */
export class AttemptTicks {
  private journal: { size: number; events: readonly AttemptEvent[] | undefined } | undefined;

  constructor(
    private readonly store: SessionStore,
    private readonly attempt: number,
    private readonly lab: Lab,
  ) {}

  private findOpenPractice(): Opened | undefined {
    const { opened } = this.store.readProgress();
    return opened?.attempt === this.attempt && !opened.mode && !opened.real ? opened : undefined;
  }

  /** False for a retry and a final check, which begin in the middle of the work. */
  get beginsAtStart(): boolean {
    const { retry, finalCheck } = this.store.readProgress().opened ?? {};
    return !retry && !finalCheck;
  }

  /** Cheap enough to poll. Returns undefined if the record is missing or full. */
  readChanges(): WorkChanges | undefined {
    const { attempts } = this.store;
    if (!attempts) return undefined;

    const { size, files } = attempts.stat(this.attempt, this.lab.id);
    if (this.journal?.size !== size) this.journal = { size, events: attempts.readEvents(this.attempt) };
    return this.journal.events && summarizeChanges(this.journal.events, files);
  }

  /** The latest diagnosis, unless it is about the fault that the task hides. */
  readDiagnosis(): Diagnosis | undefined {
    const diagnosis = this.store.attempts?.readDiagnosis(this.attempt)?.diagnosis;
    return diagnosis?.isHidden ? undefined : diagnosis;
  }

  /** The cluster's own time, which a user can advance. */
  readClock(): Instant {
    return this.store.withCluster(({ now }) => now);
  }

  /** The job has the cluster itself, so `send` must serialize it at once. */
  sendJob<Result>(goal: TickJob['goal'], send: (job: TickJob) => Result): Result | undefined {
    const { store, attempt } = this;
    if (!this.findOpenPractice()) return undefined;

    return store.withCluster(({ state }) =>
      state.attempt?.id === attempt ? send({ attempt, goal, state }) : undefined,
    );
  }

  /** Like `sendJob`. Returns undefined if the work no longer has the version of the results. */
  sendHelpJob<Result>(
    about: Pick<HelpJob, 'version' | 'results' | 'diagnosis' | 'needsSearches'>,
    send: (job: HelpJob) => Result,
  ): Result | undefined {
    const { store, lab } = this;
    return this.sendJob('score', ({ attempt, state }) => {
      store.attempts?.recordFiles(attempt, lab.id);
      const isCurrent = this.readChanges()?.version === about.version;
      return isCurrent
        ? send({ ...about, attempt, lab, state, eventCount: this.journal?.events?.length ?? 0 })
        : undefined;
    });
  }

  /** Returns the key that a diagnosis of the present work with these results has. */
  identifyWork(results: readonly CheckResult[]): string | undefined {
    const events = this.readChanges() && this.journal?.events;
    return (
      events &&
      identifyWork(
        buildTimeline(events, () => true),
        results,
      )
    );
  }

  /** Call when the user asks for help. A diagnosis for another state is ignored when it is read. */
  adoptDiagnosis(diagnosis: SavedDiagnosis): void {
    const { attempts } = this.store;
    const saved = attempts?.readDiagnosis(this.attempt);
    if (saved?.key !== diagnosis.key || saved.isQuick) attempts?.saveDiagnosis(this.attempt, diagnosis);
  }

  /** A missing tick reveals a slip that no check then proves, so the attempt is no evidence that a slip is gone. */
  recordTicksShown(): void {
    const opened = this.findOpenPractice();
    if (!opened || opened.ticked) return;

    this.store.changeProgress((draft) => {
      if (draft.opened?.attempt === this.attempt) draft.opened.ticked = true;
    });
  }

  /** Records a passing score as a check does, unless the work has changed since `version`. Returns whether it did. */
  recordSolve(score: LabScore, version: string, earnedAt: Instant): boolean {
    const { store } = this;
    const findUnsolved = (): Opened | undefined =>
      [this.findOpenPractice()].find((opened) => opened?.solvedAt === undefined);
    if (!findUnsolved()) return false;

    return store.transact(() => {
      const opened = findUnsolved();
      if (!opened || this.readChanges()?.version !== version) return false;

      recordScore(store, this.lab, score, Math.max(earnedAt, opened.startedAt ?? 0));
      recordCheck(store, opened, score);
      return true;
    });
  }
}
