// Prepares the diagnosis and the hints of the open lab in the background, while the user reads.
import { checkStatusOf, type LabScore } from '#practice/labs/index.ts';
import type { KnownHelp } from '#practice/session/hints/choose.ts';
import type { PreparedHelp } from '#practice/session/ticks/helpTypes.ts';
import type { App } from '../../context.ts';
import type { LiveGrader } from './liveGrader.ts';

/** A user who has changed nothing for this many milliseconds may be about to ask for help. */
const pauseLength = 3000;

/** The evidence that a hint names must still be visible, so the searches expire after this many milliseconds. */
const maxSearchAge = 60_000;

interface Preparation {
  /** Identifies the work and its failed checks. */
  key: string;
  startedAt: number;
  /** Settles when the job has ended. Undefined from then on. */
  running: Promise<unknown> | undefined;
  help?: PreparedHelp | undefined;
  /** The user has asked for help with this state, so its diagnosis is saved. */
  isRequested: boolean;
}

const keyOf = (version: string, { results }: LabScore): string =>
  JSON.stringify([version, results.filter((result) => checkStatusOf(result) === 'failed').map(({ id }) => id)]);

export class HelpPreparer {
  private last: Preparation | undefined;
  /** The grade that `poll` has prepared last. */
  private polled: LabScore | undefined;

  constructor(
    private readonly app: App,
    private readonly grader: LiveGrader,
  ) {}

  /** Call once per second. Each grade is prepared once, so an idle app does no work. */
  poll(): void {
    const { score, changes } = this.grader.latest ?? {};
    if (!score || score.passed || score === this.polled || this.last?.running) return;
    if (this.app.deps.now() - (changes?.changedAt ?? 0) < pauseLength) return;

    this.polled = score;
    try {
      this.prepare();
    } catch {
      // This is not a user request, so the next hint reports the error.
    }
  }

  /** Returns the job that a hint should wait for, and starts it if needed. Call when the grade is current. */
  findRunningJob(): Promise<unknown> | undefined {
    return this.prepare()?.running;
  }

  /** Call when the user asks for a check or a hint. Returns what is known about the present state. */
  adopt(): KnownHelp | undefined {
    const score = this.grader.findCurrentScore();
    const current = this.findCurrent();
    if (current) current.isRequested = true;
    if (current?.help) this.grader.ticks?.adoptDiagnosis(current.help.diagnosis);
    return (
      score && {
        results: score.results,
        searches: current && this.isFresh(current) ? current.help?.searches : undefined,
      }
    );
  }

  private isFresh({ startedAt }: Preparation): boolean {
    return this.app.deps.now() - startedAt < maxSearchAge;
  }

  /** Returns undefined unless the latest grade is about the present work. */
  private findGraded(): { key: string; version: string; score: LabScore } | undefined {
    const { latest, ticks } = this.grader;
    const changes = ticks?.readChanges();
    if (!latest || !changes || changes.isChanging || latest.changes?.version !== changes.version) return undefined;
    return { key: keyOf(changes.version, latest.score), version: changes.version, score: latest.score };
  }

  private findCurrent(): Preparation | undefined {
    return this.last?.key === this.findGraded()?.key ? this.last : undefined;
  }

  private prepare(): Preparation | undefined {
    const { app, grader } = this;
    const graded = this.findGraded();
    const earlier = this.findCurrent();
    if (!graded || graded.score.passed) return undefined;
    if (earlier && (earlier.running || this.isFresh(earlier))) return earlier;

    const { key, version, score } = graded;
    const about = { version, results: score.results, diagnosis: earlier?.help?.diagnosis };
    const job = grader.ticks?.sendHelpJob(about, (one) => app.deps.background.runHelpJob(one));
    const preparation: Preparation = {
      key,
      startedAt: app.deps.now(),
      help: earlier?.help && { ...earlier.help, searches: {} },
      isRequested: false,
      running: job?.then((help) => {
        Object.assign(preparation, { help, running: undefined });
        // The job of a check is next in the queue, and would repeat the search.
        if (help && preparation.isRequested) grader.ticks?.adoptDiagnosis(help.diagnosis);
      }),
    };
    this.last = preparation;
    return preparation;
  }
}
