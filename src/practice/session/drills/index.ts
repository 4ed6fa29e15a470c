// Runs rounds of drills: short tasks, each in a separate cluster. A drill is graded after every command line. If the
// user gives up, they type the solution once, and the drill returns in the next round, or in a timed round if time remains.
// A round never gets longer than announced.
import { type CommandEffects, EffectLog } from '#lib/effects.ts';
import { runCancelable } from '#lib/sim/index.ts';
import { steadyTime } from '#lib/steadyClock.ts';
import { type Drill, listUnmetRequirements, type UnmetRequirement, worksOffline } from '../../labs/index.ts';
import { mergeSlips } from '../../labs/slips.ts';
import { recordDrillRun } from '../../progress/index.ts';
import {
  computeDrillStanding,
  explainMissingVim,
  findSlipChanges,
  findSprintRecord,
  listAnswers,
  listBlockedDrills,
  listSprints,
  sprintRound,
} from '../../progress/study/index.ts';
import { scoreLab } from '../../runner/score.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import { createDrillInput, type StartRequest } from '../starts/index.ts';
import { loadOrPrepareStart } from '../starts/setup.ts';
import { AnswerHistory } from './accuracy/index.ts';
import { keepDrafts } from './drafts.ts';
import { fillDrill, summarizeDrill } from './offers.ts';
import { buildDrillResult, buildDrillRun, summarizeRound } from './results.ts';
import {
  type DrillRoundPlan,
  listRoundTotals,
  planRetryRound,
  planRound,
  planSprintRound,
  planTutorialRound,
  sortByCourse,
} from './rounds.ts';
import type { QueuedDrill, RunningDrill, RunningRound } from './running.ts';
import { planSkillRound, planTopicRound } from './skillRound.ts';
import { addCorrection, chooseAdvice, isSlip, planSlipRound, saveDrillSlip } from './slips.ts';
import type { DrillHint, DrillResult, DrillRound, DrillSummary, DrillView } from './types.ts';

interface LineGrade {
  passed: boolean;
  unmet: UnmetRequirement[];
  isWrong: boolean;
}

/** The number of other drills between giving up on a drill and its repeat. */
const repeatDistance = 3;
const preparedSprintDrills = 3;

const hasHint = ({ isTipShown, result }: RunningDrill): boolean => !isTipShown && !result;

export class DrillRunner {
  /** The name of the last round started: a drill, a group, `mixed`, or `missed`. */
  lastRound: string | undefined;
  private round: RunningRound | undefined;
  private running: RunningDrill | undefined;

  constructor(private readonly store: SessionStore) {}

  offers(): DrillSummary[] {
    const runs = this.store.readProgress().drills;
    return this.store.drills().map((drill) => summarizeDrill(drill, runs, this.store.now()));
  }

  readSprintRecord(): number | null {
    return findSprintRecord(listSprints(this.store.readProgress().drills));
  }

  /** Returns the goal of the drill's next run, in Markdown. */
  goalOf(id: string): string {
    const drill = this.store.drills().find((one) => one.id === id);
    return drill ? summarizeDrill(drill, this.store.readProgress().drills, this.store.now()).goal : '';
  }

  /** `name` is a drill, a group, `mixed`, `missed`, `sprint`, `tutorial-ID`, or a topic. A chosen seed also fixes the goals, so it can be rehearsed. */
  start(name: string, seed = this.store.now(), isSeedChosen = false): DrillView {
    const plan = this.plan(name, seed);
    if (!isSeedChosen) return this.startRound(plan);

    // Seed 1 has the goal of a drill's first run.
    return this.startRound({ variant: Math.abs(seed - 1), ...plan }, seed);
  }

  plan(name: string, seed: number): DrillRoundPlan {
    if (name === sprintRound.name) return planSprintRound(this.store.drills(), seed);
    return this.omitBlockedDrills(
      planTutorialRound(name, this.store.tutorials()) ??
        planSkillRound(name, this.store) ??
        planSlipRound(name, this.store, seed) ??
        planTopicRound(name, this.store) ??
        planRound(name, sortByCourse(this.offers(), this.store.tutorials()), seed),
    );
  }

  private omitBlockedDrills(round: DrillRoundPlan): DrillRoundPlan {
    const blocked = listBlockedDrills(this.store);
    const ids = round.ids.filter((id) => !blocked.some((drill) => drill.id === id));
    if (ids.length === 0 && round.ids.length > 0) throw new SessionError(explainMissingVim(this.store));
    return { ...round, ids };
  }

  /** Starts a round of the drills that were missed in an earlier round. */
  retry({ missed }: DrillRound): DrillView {
    return this.startRound(planRetryRound(missed));
  }

  /** Returns the current drill and its position in the round. */
  view(): DrillView {
    const { round, running } = this.requireDrill();
    const { drill, lab, phase, isRepeat, result } = running;
    const isWaiting = round.isFirst && round.shown === 1 && !running.isShown && !result && running.lines.length === 0;
    const now = isWaiting ? running.timedFrom : (running.finishedAt ?? this.readTimer());
    return {
      id: drill.id,
      title: drill.title,
      goal: lab.task,
      par: drill.par,
      phase,
      isRepeat,
      isPracticed: result?.done === false && running.unmet.length === 0,
      hasHint: hasHint(running),
      n: round.shown,
      ...(round.until === undefined
        ? { of: round.shown + round.queue.length }
        : { remaining: Math.max(0, round.until - now) }),
      ...(isWaiting && { isWaiting }),
      ...(!worksOffline(running.drill) && { needsInternet: true }),
      ...(round.name === sprintRound.name && { isSprint: true }),
      elapsed: result?.time ?? (isWaiting ? 0 : this.timeOf(running)),
      missing: running.isWrong ? running.unmet : [],
      ...(running.isIncomplete && phase !== 'finished' && { stillMissing: running.unmet }),
      ...(running.isWrong && running.advice),
      ...(result ? { result } : {}),
    };
  }

  /** A drill that needs the internet can be skipped at no cost. */
  isFreeToSkip(id: string): boolean {
    return this.store.drills().some((drill) => drill.id === id && !worksOffline(drill));
  }

  /** Returns the results of the current round so far. */
  summary(): DrillRound {
    return summarizeRound(this.requireDrill().round);
  }

  /**
   * Records an executed command line and checks whether the goal is reached. `effects` are what it did, and `keys` is
   * the number of keystrokes used.
   */
  ran(line: string, effects: CommandEffects = new EffectLog().summarize(), keys: number = line.length + 1): DrillView {
    const { running } = this.requireDrill();
    if (running.phase === 'finished') return this.view();

    const time = this.timeOf(running);
    const { passed, unmet, isWrong } = this.grade(running, line, effects);
    Object.assign(running, { timedFrom: this.readTimer() - time, heldAt: undefined });

    const hasChanged = JSON.stringify(unmet) !== JSON.stringify(running.unmet);
    running.isWrong = isWrong && !passed && !running.answers.hasRetracted;
    if (running.isWrong && running.advice?.tip) running.isTipShown = true;
    running.isIncomplete =
      !running.isWrong && !passed && (hasChanged || running.answers.hasAttempted || running.isIncomplete === true);
    running.unmet = unmet;
    if (running.phase === 'solving') {
      running.lines.push(line);
      if (isWrong) running.answerLines = [];
      if (passed || (hasChanged && !isWrong)) running.answerLines.push(line);
      running.keys += keys;
      if (passed) this.recordResult(true, time);
      else this.saveRun(time);
    }

    if (passed) this.finishDrill(running);
    if (passed && running.result && !running.result.done) running.result.isPracticed = true;
    return this.view();
  }

  /** Call when `stillMissing` has been shown, so that only another write repeats it. */
  markReminded(): void {
    if (this.running) this.running.isIncomplete = false;
  }

  /** Counts the run as a miss, and the timer keeps running. Returns undefined, at no cost, if there is no further hint. */
  takeHint(): DrillHint | undefined {
    const { running } = this.requireDrill();
    if (!hasHint(running)) return undefined;

    running.isHinted = true;
    this.saveRun(this.timeOf(running));

    const { id, title, tip } = running.drill;
    return { drill: id, title, ...(tip && { tip }) };
  }

  /**
   * Counts the run as a miss, reveals the solution, and resets the cluster so that the solution works. The user's drafts
   * stay. Giving up again skips typing the solution, and so does a sprint.
   */
  giveUp(): DrillView {
    const { round, running } = this.requireDrill();
    running.isWrong = false;
    if (round.name === sprintRound.name && !running.result) this.recordResult(false, this.timeOf(running));
    if (running.result) {
      this.finishDrill(running);
      return this.view();
    }

    const time = this.timeOf(running);
    // The user can cancel the preparation, so it comes first.
    if (running.lines.length > 0) this.resetCluster(running);
    this.recordResult(false, time);
    if (!running.isRepeat && round.until !== undefined)
      round.queue.splice(repeatDistance, 0, { id: running.drill.id, isRepeat: true });
    running.phase = 'practicing';
    return this.view();
  }

  /** Whether the last command line has left the drill impossible to solve. */
  needsRestore(): boolean {
    const { running } = this.requireDrill();
    return running.isWrong && running.answers.isUnsolvable();
  }

  /** Returns the cluster to the start of the drill, whose timer keeps running. */
  restore(): void {
    const { running } = this.requireDrill();
    const from = this.readTimer();
    this.resetCluster(running);
    running.timedFrom += this.readTimer() - from;
  }

  /** Starts the next drill, or returns undefined if the round is over. */
  next(): DrillView | undefined {
    const { round, running } = this.requireDrill();
    round.queue = this.listUpcoming();
    if (round.queue.length === 0) return undefined;
    this.startNextDrill(round, running.finishedAt);
    return this.view();
  }

  hasNext(): boolean {
    return this.listUpcoming().length > 0;
  }

  /** Returns the requests for the drills that follow. A sprint has several, because each may last only seconds. */
  nextStarts(): StartRequest[] {
    if (!this.running) return [];
    const { drill, lines, result, isHinted } = this.running;
    const variant = this.round?.variant;
    return this.listUpcoming()
      .slice(0, this.round?.name === sprintRound.name ? preparedSprintDrills : 1)
      .map(({ id }) => {
        const saved = this.store.readProgress().drills.filter((run) => run.drill === id).length;
        // The current run is saved with its first command line or hint.
        const isUnsaved = drill.id === id && !result && !isHinted && lines.length === 0;
        return { kind: 'drill', id, run: variant ?? saved + (isUnsaved ? 1 : 0) };
      });
  }

  /** In a sprint, stops the timer while a command runs. Call it with false when the command lets the user type. */
  holdTimer(isHeld: boolean): void {
    const { round, running } = this;
    if (!running || round?.name !== sprintRound.name) return;
    const now = this.readTimer();
    Object.assign(running, {
      timedFrom: running.timedFrom + now - (running.heldAt ?? now),
      heldAt: isHeld ? now : undefined,
    });
  }

  /** Call when the goal is on the screen: the drill's time counts from then. Only the first call has an effect. */
  startTimer(): void {
    const { round, running } = this.requireDrill();
    if (running.isShown || running.result || running.lines.length > 0) return;
    if (round.until !== undefined) round.until += this.timeOf(running);
    Object.assign(running, { isShown: true, timedFrom: this.readTimer() });
  }

  /**
   * Ends the round and returns its results. The current drill counts as given up only after a command or a hint.
   */
  stop(): DrillRound {
    const { round, running } = this.requireDrill();
    if (!running.result && (running.lines.length > 0 || running.isHinted))
      this.recordResult(false, this.timeOf(running)).isAbandoned = true;

    const answers = listAnswers(this.store.readProgress(), this.store.day);
    const { cleared } = findSlipChanges(answers, (answer) => answer.round?.at === round.startedAt);
    const summary = { ...this.summary(), ...(cleared.length > 0 && { clearedSlips: cleared }) };
    this.round = undefined;
    this.running = undefined;
    this.store.drillSlot.leave();
    return summary;
  }

  private finishDrill(running: RunningDrill): void {
    running.phase = 'finished';
    running.finishedAt ??= this.readTimer();
  }

  private listUpcoming(): QueuedDrill[] {
    const { round, running } = this.requireDrill();
    const isTimeUp = round.until !== undefined && (running.finishedAt ?? this.readTimer()) >= round.until;
    return isTimeUp ? [] : round.queue;
  }

  private readTimer(): number {
    return steadyTime(this.store.readClock());
  }

  private timeOf({ timedFrom, heldAt }: RunningDrill): number {
    return Math.max(0, (heldAt ?? this.readTimer()) - timedFrom);
  }

  private requireDrill(): { round: RunningRound; running: RunningDrill } {
    const { round, running } = this;
    if (!round || !running)
      throw new SessionError('No drill is in progress. Run `cka-lab drill --list` to list the drills.');
    return { round, running };
  }

  private startRound({ name, title, ids, duration, variant }: DrillRoundPlan, seed?: number): DrillView {
    const { store } = this;
    const startedAt = store.now();
    this.lastRound = name;
    this.round = {
      name,
      title,
      startedAt,
      seed,
      variant,
      ...(duration === undefined ? {} : { until: this.readTimer() + duration }),
      queue: ids.map((id) => ({ id, isRepeat: false })),
      shown: 0,
      isFirst: store.readProgress().drills.length === 0 && ids.length > 1,
      results: [],
      sprints: listSprints(store.readProgress().drills),
      earlier: listRoundTotals(name, store.readProgress().drills, store.drills()),
    };
    this.startNextDrill(this.round);
    return this.view();
  }

  private startNextDrill(round: RunningRound, pausedAt = this.readTimer()): void {
    const { store } = this;
    const { id, isRepeat } = round.queue[0] as QueuedDrill;
    const drill = store.drills().find((one) => one.id === id) as Drill;
    const runs = store.readProgress().drills.filter((run) => run.drill === id);
    const variant = round.variant ?? runs.length;
    const { lab } = createDrillInput(drill, variant);
    const { state, before, unmet = [] } = loadOrPrepareStart(store, { lab, isDrill: true });
    const answers = new AnswerHistory({ lab, before, start: state });
    store.drillSlot.enter(state);

    // Reading the last result and preparing the cluster count against neither the drill's time nor the round's.
    const timedFrom = this.readTimer();
    if (round.until !== undefined) round.until += timedFrom - pausedAt;
    round.queue.shift();
    round.shown += 1;

    const { best } = computeDrillStanding(runs, drill.par, store.now());
    const isBeginner = store.readProgress().goal?.experience === 'new';
    this.running = {
      drill: fillDrill(drill, drill, variant),
      lab,
      before,
      unmet,
      answers,
      isRepeat,
      phase: 'solving',
      shownAt: store.now(),
      timedFrom,
      isShown: false,
      keys: 0,
      lines: [],
      answerLines: [],
      isWrong: false,
      best,
      ignoresSpeed: isBeginner && round.name !== sprintRound.name && !runs.some(({ done }) => done),
    };
  }

  private resetCluster(running: RunningDrill): void {
    const { lab } = running;
    const { state: start, before, unmet = [] } = loadOrPrepareStart(this.store, { lab, isDrill: true });
    const state = this.store.drillSlot.withCluster((work) =>
      runCancelable(() => keepDrafts({ lab, before, start }, work.state)),
    );

    running.answers.restart({ lab, before, start: state });
    this.store.drillSlot.enter(state);
    Object.assign(running, { before, unmet, isWrong: false, isIncomplete: false });
  }

  private grade(running: RunningDrill, line: string, effects: CommandEffects): LineGrade {
    const { lab, before, answers } = running;
    return this.store.drillSlot.withCluster((cluster) => {
      const score = scoreLab(lab, cluster, before, () => undefined);
      const isWrong = runCancelable(() => answers.add(line, effects, cluster.state, score));
      const slip = isWrong ? (answers.slips.find((each) => each.line === line) ?? answers.slips.at(-1)) : undefined;
      const saved = slip && saveDrillSlip(slip, effects, cluster.state);
      if (saved && isSlip(lab, slip.mistake)) running.slips = mergeSlips(running.slips, [saved]);
      running.advice = slip && saved && chooseAdvice(running.drill, slip.mistake, saved);
      return { passed: score.passed, unmet: listUnmetRequirements(lab.checks, score), isWrong };
    });
  }

  private recordResult(done: boolean, time: number): DrillResult {
    const { round, running } = this.requireDrill();
    running.result = buildDrillResult(round, running, done, time);
    round.results.push(running.result);

    const { slips } = running;
    const { correction } = running.result;
    if (slips && correction)
      running.slips = this.store.drillSlot.withCluster(({ state }) => addCorrection(slips, correction, state));
    this.saveRun(time);
    return running.result;
  }

  /** Saves the run after every command line, so a drill abandoned in any way is recorded as not done. */
  private saveRun(time: number): void {
    const { round, running } = this.requireDrill();
    this.store.changeProgress((draft) => recordDrillRun(draft, buildDrillRun(round, running, time)));
  }
}
