// The jobs that run while the user works on a lab, so that its solution and its result open without a wait.
import { fillOpenedLab } from '../labs/selection.ts';
import type { Solutions } from '../labs/solution.ts';
import type { SessionStore } from '../sessionStore.ts';
import { RecordedAttempt, savedSnapshot } from './grading.ts';
import type { ReviewJob, ReviewJobResult } from './staged.ts';

export class AttemptPreparation {
  /** The attempt whose walkthrough has been requested. */
  private attempt: number | undefined;
  private requestedGrades = 0;

  constructor(
    private readonly store: SessionStore,
    private readonly solutions: Solutions,
  ) {}

  /**
   * Returns the walkthrough, and then one grade for each change of the cluster. No job is returned twice, because what
   * is missing is computed when the user asks for it. This continues after a solve, because a tick can precede the last grade.
   */
  takeJob(): ReviewJob | undefined {
    const { store } = this;
    const { opened } = store.readProgress();
    if (opened?.attempt === undefined || !store.attempts) return undefined;

    const { attempt } = opened;
    if (attempt !== this.attempt) {
      this.attempt = attempt;
      this.requestedGrades = 0;
      const template = store.labInUse(opened.lab);
      const { snapshot } = new RecordedAttempt(store, store.attempts, attempt);
      return template && { attempt, snapshot, target: 'walkthrough', lab: fillOpenedLab(template, opened) };
    }

    const changes = store.attempts.readEvents(attempt)?.filter(({ type }) => type === 'change') ?? [];
    if (this.requestedGrades >= changes.length) return undefined;

    this.requestedGrades += 1;
    return { attempt, snapshot: savedSnapshot, target: 'nextUngraded' };
  }

  /** A grade needs nothing here, because its job saves it with the record. */
  accept({ attempt, lab }: ReviewJob, { steps }: ReviewJobResult): void {
    if (lab && steps && attempt === this.store.readProgress().opened?.attempt)
      this.solutions.adopt(lab, attempt, steps);
  }
}
