// Grades the open lab in the background after each change, one job at a time and always for the newest state.
import type { Instant } from '#lib/sim/index.ts';
import type { Lab, LabScore } from '#practice/labs/index.ts';
import type { WorkChanges } from '#practice/session/ticks/changes.ts';
import type { AttemptTicks } from '#practice/session/ticks/index.ts';
import type { TickJob, TickJobResult } from '#practice/session/ticks/job.ts';
import type { GradedWork } from '#practice/session/ticks/outdated.ts';
import type { App } from '../../context.ts';

/** Time alone rarely changes a result, so an idle app grades a state only once more, after this many milliseconds. */
const regradeDelay = 60_000;

/** A command that only reads has unsolved work graded again, once its grade is this many milliseconds old. */
const maxGradeAge = 5000;

/** A shorter recovery is over before the user has typed a command. */
const minRecovery = 2000;

/** A grade in the background. */
interface Grade {
  version: string;
  /** The cluster's time in the graded state. */
  at: Instant;
  score?: LabScore | undefined;
}

export class LiveGrader {
  /** Undefined for an incident, whose items tick only with the solve. */
  start: LabScore | undefined;
  /** Undefined until the first result, and after a change that could not be graded. */
  latest: GradedWork | undefined;
  /** The score of a solve that was recorded here, until the user opens its result. */
  unseenSolve: LabScore | undefined;
  private lastGrade: Grade | undefined;
  private recoveredAt: number | undefined;
  private seen: WorkChanges | undefined;
  private isDue = false;
  private regradeAt: number | undefined;
  /** The time of the change since which every graded state has passed. */
  private earnedAt: number | undefined;
  private gradedAt = 0;
  private isRunning = false;
  private isClosed = false;
  /** Called when the newest state has its grade, or cannot be graded. */
  private waiting: (() => void)[] = [];

  /** `ticks` is undefined if the attempt is not recorded. */
  constructor(
    private readonly app: App,
    private readonly lab: Lab,
    readonly ticks: AttemptTicks | undefined,
    private readonly onSolved: () => void,
  ) {}

  get isRecovering(): boolean {
    return this.recoveredAt !== undefined;
  }

  /** Call after each command, and once per second for editors and other windows. */
  poll(): void {
    const now = this.app.deps.now();
    if (now >= (this.recoveredAt ?? Number.POSITIVE_INFINITY)) {
      this.recoveredAt = undefined;
      this.app.changed();
    }
    if (now >= (this.regradeAt ?? Number.POSITIVE_INFINITY)) {
      this.regradeAt = undefined;
      this.isDue = true;
    }

    if (this.mayHaveTakenEffect(this.readChanges(), now)) this.isDue = true;
    if (this.isDue && !this.isRunning) void this.gradeWhileDue();
  }

  /** Has the present state graded, unless its grade is current. Returns what a check or a hint should wait for. */
  requestGrade(): Promise<unknown> | undefined {
    const changes = this.readChanges();
    const grade = this.findCurrentGrade();
    if (!changes || changes.isChanging) return undefined;
    if (grade?.score && this.latest?.changes?.version === changes.version) return undefined;

    const graded = new Promise<void>((resolve) => this.waiting.push(resolve));
    this.isDue ||= !grade || !this.isRunning;
    if (!this.isRunning) void this.gradeWhileDue();
    return graded;
  }

  /** The answer is about the moment at which the user has asked for it, so the wait for `jobs` does not make the grade old. */
  async keepGradeDuring(jobs: Promise<unknown>): Promise<void> {
    const askedAt = this.ticks?.readClock() ?? 0;
    await jobs;
    const grade = this.lastGrade;
    if (grade) grade.at += (this.ticks?.readClock() ?? 0) - Math.max(askedAt, grade.at);
  }

  findCurrentScore(): LabScore | undefined {
    return this.findCurrentGrade()?.score;
  }

  /** Runs a check that the user has requested, and takes its score. The check gets the score of this state, if it is known. */
  adopt<Score extends LabScore>(check: (known: LabScore | undefined) => Score): GradedWork & { score: Score } {
    const graded = { changes: this.readChanges(), score: check(this.findCurrentScore()) };
    this.latest = graded;
    this.gradedAt = this.app.deps.now();
    // The jobs of a test were refused, and its task now continues as a lab.
    this.isDue ||= !this.start && !this.lab.incident;
    return graded;
  }

  close(): void {
    this.isClosed = true;
  }

  /** Time alone can change a result, so only a solve that the user has not seen stays current without a limit. */
  private findCurrentGrade(): Grade | undefined {
    const { lastGrade: grade, ticks, lab } = this;
    const changes = this.readChanges();
    if (!ticks || !grade || changes?.version !== grade.version || changes.isChanging) return undefined;
    if (this.unseenSolve && grade.score?.passed) return grade;

    // The checks of an incident look minutes ahead.
    return ticks.readClock() - grade.at <= (lab.incident ? regradeDelay : maxGradeAge) ? grade : undefined;
  }

  /** A repair can take effect later than the checks look ahead, and the user sees that with a command. */
  private mayHaveTakenEffect(changes: WorkChanges | undefined, now: number): boolean {
    const { latest } = this;
    if (this.isRunning || !latest || latest.score.passed || changes?.changedAt === undefined) return false;
    return changes.commandCount !== latest.changes?.commandCount && now - this.gradedAt > maxGradeAge;
  }

  private readChanges(): WorkChanges | undefined {
    const changes = this.ticks?.readChanges();
    if (changes?.version !== this.seen?.version) this.isDue = true;
    if (changes?.changedAt !== this.seen?.changedAt) this.regradeAt = this.app.deps.now() + regradeDelay;
    this.seen = changes;
    return changes;
  }

  private async gradeWhileDue(): Promise<void> {
    this.isRunning = true;
    try {
      while (this.isDue && !this.isClosed) await this.grade();
    } catch {
      // This is not a user request, so the next check reports the error.
    } finally {
      this.isRunning = false;
      this.endWaiting();
    }
  }

  private endWaiting(): void {
    for (const resolve of this.waiting.splice(0)) resolve();
  }

  /** The result is empty if the job has failed or no longer applies. */
  private async runJob(goal: TickJob['goal']): Promise<TickJobResult> {
    const { background } = this.app.deps;
    if (this.isClosed) return {};

    return (await this.ticks?.sendJob(goal, (job) => background.runTickJob(job))) ?? {};
  }

  private async gradeVersion({ version }: WorkChanges): Promise<TickJobResult> {
    const done = this.ticks?.sendJob('score', async (job) => {
      const grade: Grade = { version, at: job.state.sim.now };
      this.lastGrade = grade;
      return Object.assign(grade, await this.app.deps.background.runTickJob(job));
    });
    return (await done) ?? {};
  }

  private async grade(): Promise<void> {
    const { app } = this;
    await app.deps.catchUp();
    const changes = this.readChanges();
    this.isDue = false;
    this.gradedAt = app.deps.now();

    const { score } = changes && !this.isClosed ? await this.gradeVersion(changes) : {};
    if (score && !this.lab.incident)
      this.start ??=
        changes?.changedAt === undefined && this.ticks?.beginsAtStart ? score : (await this.runJob('start')).score;
    this.earnedAt = score?.passed ? (this.earnedAt ?? changes?.changedAt) : undefined;
    if (this.isClosed || this.readChanges()?.version !== changes?.version) return;

    // A job that has failed leaves the grade of the same state in place.
    const shown = score ?? (this.latest?.changes?.version === changes?.version ? this.latest?.score : undefined);
    this.latest = shown && { score: shown, changes };
    if (score) this.ticks?.recordTicksShown();
    app.changed();
    if (!this.isDue) this.endWaiting();
    if (!score || !changes || this.earnedAt === undefined) return;

    if (this.ticks?.recordSolve(score, changes.version, this.earnedAt)) {
      this.unseenSolve = score;
      this.onSolved();
    }
    app.sessionChanged();
    await this.measureRecovery();
  }

  private async measureRecovery(): Promise<void> {
    const { deps, changed } = this.app;
    await deps.catchUp();

    const startedAt = deps.now();
    const { recovery = 0 } = await this.runJob('recovery');
    this.recoveredAt = recovery > minRecovery ? startedAt + recovery : undefined;
    changed();
  }
}
