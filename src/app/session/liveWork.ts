// Grades the open lab in the background after each change, always for the newest state, and prepares its help while the
// user reads. A request returns the result of its job, so whatever the user has waited for is used.
import type { Lab, LabScore } from '#practice/labs/index.ts';
import type { KnownHelp } from '#practice/session/hints/choose.ts';
import type { WorkChanges } from '#practice/session/ticks/changes.ts';
import type { HelpJob, PreparedHelp } from '#practice/session/ticks/helpTypes.ts';
import type { AttemptTicks } from '#practice/session/ticks/index.ts';
import type { TickJob, TickJobResult } from '#practice/session/ticks/job.ts';
import type { GradedWork } from '#practice/session/ticks/outdated.ts';
import { type HelpNeed, HelpRecord, maxAges, type WorkRecord } from './workRecord.ts';

/** Time alone rarely changes a result, so an idle app grades a state only once more, after this many milliseconds. */
const regradeDelay = 60_000;

/** A user who has changed nothing for this many milliseconds may be about to ask for help. */
const pauseLength = 3000;

/** A shorter recovery is over before the user has typed a command. */
const minRecovery = 2000;

/** A promise only if there is a job to wait for. */
export type Awaitable<Value> = Value | Promise<Value>;

const mapAwaitable = <Value, Result>(
  value: Awaitable<Value>,
  map: (settled: Value) => Awaitable<Result>,
): Awaitable<Result> => (value instanceof Promise ? value.then(map) : map(value));

export interface LiveWorkDeps {
  now(): number;
  /** Advances the cluster to the present time. */
  catchUp(): Promise<unknown>;
  /** The result is empty if the job has failed. */
  runTickJob(job: TickJob): Promise<TickJobResult>;
  /** The result is undefined if the job is obsolete or has failed. */
  runHelpJob(job: HelpJob, isUrgent: boolean): Promise<PreparedHelp | undefined>;
  /** Called when there is something new to display. */
  onChange(): void;
  /** Called for each passing grade. `isNew` is set if it has been recorded as the solve. */
  onPass(isNew: boolean): void;
}

export class LiveWork {
  /** Undefined for an incident, whose items tick only with the solve. */
  start: LabScore | undefined;
  /** Undefined until the first result, and after a change that could not be graded. */
  latest: GradedWork | undefined;
  /** The score of a solve that was recorded here, until the user opens its result. */
  unseenSolve: LabScore | undefined;
  /** Of the present version. */
  private record: WorkRecord | undefined;
  private recoveredAt: number | undefined;
  private changedAt: number | undefined;
  private isDue = false;
  private regradeAt: number | undefined;
  /** The time of the change since which every graded state has passed. */
  private earnedAt: number | undefined;
  private gradedAt = 0;
  private isRunning = false;
  private isClosed = false;
  /** Called when the newest state has its grade, or cannot be graded. */
  private waiting: ((score: LabScore | undefined) => void)[] = [];

  /** `ticks` is undefined if the attempt is not recorded. */
  constructor(
    private readonly deps: LiveWorkDeps,
    private readonly lab: Lab,
    readonly ticks: AttemptTicks | undefined,
  ) {}

  get isRecovering(): boolean {
    return this.recoveredAt !== undefined;
  }

  /** Call after each command, and once per second for editors and other windows. */
  poll(): void {
    const now = this.deps.now();
    if (now >= (this.recoveredAt ?? Number.POSITIVE_INFINITY)) {
      this.recoveredAt = undefined;
      this.deps.onChange();
    }
    if (now >= (this.regradeAt ?? Number.POSITIVE_INFINITY)) {
      this.regradeAt = undefined;
      this.isDue = true;
    }

    if (this.mayHaveTakenEffect(this.readChanges(), now)) this.isDue = true;
    if (this.isDue && !this.isRunning) void this.gradeWhileDue();
  }

  /** Call once per second. Each grade is prepared once, so an idle app does no work. */
  prepareHelp(): void {
    const { score, changes } = this.latest ?? {};
    const record = this.findRecord();
    if (!score || !record || record.preparedFor === score || changes?.version !== record.version) return;
    if (this.deps.now() - (changes.changedAt ?? 0) < pauseLength) return;

    record.preparedFor = score;
    try {
      void this.findHelp(score, { needsSearches: true, isUrgent: false });
    } catch {
      // This is not a user request, so the next hint reports the error.
    }
  }

  /** Returns the grade of the present state, or undefined if no job can make it. */
  requestGrade(): Awaitable<LabScore | undefined> {
    const record = this.findRecord();
    const score = this.findCurrentScore();
    if (!record || (score && this.latest?.changes?.version === record.version)) return score;

    const graded = new Promise<LabScore | undefined>((resolve) => this.waiting.push(resolve));
    this.isDue ||= !this.isRunning;
    if (!this.isRunning) void this.gradeWhileDue();
    return graded;
  }

  /** Returns what a hint needs to know about the present state. */
  requestHints(): Awaitable<KnownHelp | undefined> {
    const record = this.findRecord();
    const addHelp = (score: LabScore | undefined): Awaitable<KnownHelp | undefined> => {
      if (!score || this.findRecord() !== record) return undefined;
      return mapAwaitable(this.findHelp(score, { needsSearches: true, isUrgent: true }), (help) => ({
        results: score.results,
        ...help,
      }));
    };
    return mapAwaitable(this.requestGrade(), addHelp);
  }

  /** Returns the help that has the diagnosis of a check with this score. */
  requestDiagnosis(score: LabScore): Awaitable<PreparedHelp | undefined> {
    return this.findHelp(score, { needsSearches: false, isUrgent: true });
  }

  /** Like `requestHints`, for a caller that cannot wait. */
  readHints(): KnownHelp | undefined {
    const score = this.findCurrentScore();
    return score && { results: score.results, ...this.adoptHelp(this.findHelpRecord(score)?.read()) };
  }

  /** Only a solve that the user has not seen stays current without a limit. */
  findCurrentScore(): LabScore | undefined {
    const { ticks, lab } = this;
    const { score, at = 0 } = this.findRecord()?.grade ?? {};
    if (!ticks || !score || (this.unseenSolve && score.passed)) return score;

    return ticks.readClock() - at <= maxAges[lab.incident ? 'incidentGrade' : 'grade'] ? score : undefined;
  }

  /** Runs a check that the user has requested, and takes its score. */
  adopt<Score extends LabScore>(check: () => Score): GradedWork & { score: Score } {
    const graded = { changes: this.readChanges(), score: check() };
    this.latest = graded;
    this.gradedAt = this.deps.now();
    // The jobs of a test were refused, and its task now continues as a lab.
    this.isDue ||= !this.start && !this.lab.incident;
    return graded;
  }

  close(): void {
    this.isClosed = true;
  }

  /** Returns undefined while a command is changing the work, or if the attempt is not recorded. */
  private findRecord(): WorkRecord | undefined {
    return this.readChanges()?.isChanging === false ? this.record : undefined;
  }

  private findHelpRecord({ results }: LabScore): HelpRecord | undefined {
    const help = this.findRecord()?.help;
    return help?.key === this.ticks?.identifyWork(results) ? help : undefined;
  }

  /** A saved diagnosis is one that the user has asked for. */
  private adoptHelp(help: PreparedHelp | undefined): PreparedHelp | undefined {
    if (help) this.ticks?.adoptDiagnosis(help.diagnosis);
    return help;
  }

  /** A preparation cannot regain the app's priority, so a request starts a job of its own, and takes the first result. */
  private findHelp(score: LabScore, need: HelpNeed): Awaitable<PreparedHelp | undefined> {
    const { ticks, deps } = this;
    const { needsSearches, isUrgent } = need;
    const { results } = score;
    const record = this.findRecord();
    if (!ticks || !record || score.passed) return undefined;

    const deliver = (help: PreparedHelp | undefined) => (isUrgent ? this.adoptHelp(help) : help);
    const earlier = this.findHelpRecord(score);
    const known = earlier?.read();
    if (known && (known.searches || !needsSearches)) return deliver(known);
    if (earlier?.isUnderWay(need)) return earlier.awaitJobs(needsSearches).then(deliver);

    const about = { version: record.version, results, needsSearches, diagnosis: known?.diagnosis };
    const job = ticks.sendHelpJob(about, (one) => deps.runHelpJob(one, isUrgent));
    if (!job) return undefined;

    record.help = earlier ?? new HelpRecord(ticks.identifyWork(results) ?? '', deps.now);
    record.help.track(need, job);
    return record.help.awaitJobs(needsSearches).then(deliver);
  }

  /** A repair can take effect later than the checks look ahead, and the user sees that with a command. */
  private mayHaveTakenEffect(changes: WorkChanges | undefined, now: number): boolean {
    const { latest } = this;
    if (this.isRunning || !latest || latest.score.passed || changes?.changedAt === undefined) return false;
    return changes.commandCount !== latest.changes?.commandCount && now - this.gradedAt > maxAges.grade;
  }

  private readChanges(): WorkChanges | undefined {
    const changes = this.ticks?.readChanges();
    if (changes?.version !== this.record?.version) {
      this.record = changes && { version: changes.version };
      this.isDue = true;
    }
    if (changes?.changedAt !== this.changedAt) this.regradeAt = this.deps.now() + regradeDelay;
    this.changedAt = changes?.changedAt;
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
      this.endWaiting(undefined);
    }
  }

  private endWaiting(score: LabScore | undefined): void {
    for (const resolve of this.waiting.splice(0)) resolve(score);
  }

  /** The result is empty if the job has failed or no longer applies. */
  private async runJob(goal: TickJob['goal']): Promise<TickJobResult> {
    if (this.isClosed) return {};

    return (await this.ticks?.sendJob(goal, (job) => this.deps.runTickJob(job))) ?? {};
  }

  /** The grade of a state that a command is still changing belongs to no version. */
  private async gradeVersion({ isChanging }: WorkChanges): Promise<LabScore | undefined> {
    const { record, deps } = this;
    const startedAt = deps.now();
    const done = this.ticks?.sendJob('score', async (job) => {
      const { now } = job.state.sim;
      const { score } = await deps.runTickJob(job);
      if (record && !isChanging) record.grade = score && { score, at: now + deps.now() - startedAt };
      return score;
    });
    return done;
  }

  private async grade(): Promise<void> {
    const { deps } = this;
    await deps.catchUp();
    const changes = this.readChanges();
    this.isDue = false;
    this.gradedAt = deps.now();

    const score = changes && !this.isClosed ? await this.gradeVersion(changes) : undefined;
    if (score && !this.lab.incident)
      this.start ??=
        changes?.changedAt === undefined && this.ticks?.beginsAtStart ? score : (await this.runJob('start')).score;
    this.earnedAt = score?.passed ? (this.earnedAt ?? changes?.changedAt) : undefined;
    if (this.isClosed || this.readChanges()?.version !== changes?.version) return;

    // A job that has failed leaves the grade of the same state in place.
    const shown = score ?? (this.latest?.changes?.version === changes?.version ? this.latest?.score : undefined);
    this.latest = shown && { score: shown, changes };
    if (score) this.ticks?.recordTicksShown();
    deps.onChange();
    this.endWaiting(score);
    if (!score || !changes || this.earnedAt === undefined) return;

    const isNew = this.ticks?.recordSolve(score, changes.version, this.earnedAt) === true;
    if (isNew) this.unseenSolve = score;
    deps.onPass(isNew);
    await this.measureRecovery();
  }

  private async measureRecovery(): Promise<void> {
    const { deps } = this;
    await deps.catchUp();

    const startedAt = deps.now();
    const { recovery = 0 } = await this.runJob('recovery');
    this.recoveredAt = recovery > minRecovery ? startedAt + recovery : undefined;
    deps.onChange();
  }
}
