// Lists the tutorials, and follows the user through the steps of one.

import { Cluster } from '#cluster/index.ts';
import { selectedReleaseOf } from '#cluster/state.ts';
import { didYouMean } from '#lib/formats/editDistance.ts';
import { printable } from '#lib/formats/printable.ts';
import { deepEqual } from '#lib/json.ts';
import { runCancelable } from '#lib/sim/index.ts';
import { findFollowUp } from '../../families/followUp.ts';
import {
  commandsOf,
  type Lab,
  PreparationError,
  type Tutorial,
  tutorialStepAt,
  type UnmetCondition,
} from '../../labs/index.ts';
import {
  ensureTutorialRecord,
  findReplacementStep,
  finishTutorial,
  forgetTutorialPositions,
  listFinishTimes,
  maxEditorTime,
  maxIdleTime,
  positionAt,
  type StepPosition,
  saveTutorialPosition,
  type TutorialState,
  tutorialPositionOf,
  tutorialStateOf,
  viewedPageOf,
} from '../../progress/index.ts';
import { explainMissingVim, listBlockedTutorials } from '../../progress/study/index.ts';
import { openLabPage } from '../../runner/pages.ts';
import type { TerminalState } from '../../terminal/index.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import { loadOrPrepareStart } from '../starts/setup.ts';
import { type OpenSteps, viewSteps } from './steps.ts';
import { checkTutorialStep, readUserFile, type StepStatus, StepTracker, type TypedCommand } from './stepTracker.ts';
import {
  enterNewTutorialCluster,
  enterTutorialCluster,
  leaveTutorialCluster,
  resumeTutorialCluster,
} from './tutorialCluster.ts';
import { TutorialOwnership } from './tutorialOwnership.ts';
import { followReplay, type Replay, replayInSandbox, replayTutorial } from './tutorialReplay.ts';
import { recordTutorialWork } from './tutorialTimer.ts';

export interface TutorialSummary {
  tutorial: Tutorial;
  state: TutorialState;
  /** The 1-based number of the current step, if the tutorial is started. */
  step?: number;
  /** When the tutorial was last finished, if that is known. */
  finishedAt?: number;
  /** Set if the tutorial is finished only because the user passed its challenge with "I know this". */
  isSkipped?: true;
}

export interface OpenTutorial extends OpenSteps {
  lab: Tutorial;
  unmet?: UnmetCondition | undefined;
  status: StepStatus;
  /** `possible` on the first step of a tutorial that was never finished, and `chosen` after "I know this". */
  testOut?: 'possible' | 'chosen';
}

/** Returns the commands that undo the changes with which the tutorial disabled components of the cluster. */
export const listRepairs = (cluster: Cluster, lab: Tutorial): string[] =>
  (lab.hasOwnCluster ? [] : lab.steps)
    .filter((step) => step.repairs && checkTutorialStep(cluster, lab, { ...step, checks: step.checks.slice(0, 1) }))
    .flatMap(({ solution }) => commandsOf(solution));

export class TutorialRunner {
  private tracker: StepTracker | undefined;
  /** The tutorial that this runner entered. Another window may have opened a different one since. */
  private entered: Tutorial | undefined;
  /** Undefined unless the tutorial runs in the sandbox. */
  private ownership: TutorialOwnership | undefined;
  /** Outlives `ownership`, because the user can agree to a loss in order to enter. */
  private readonly allowedLosses = new Set<string>();

  constructor(private readonly store: SessionStore) {}

  /** Returns the tutorials in teaching order. */
  list(): TutorialSummary[] {
    const progress = this.store.readProgress();
    return this.store.tutorials().map((tutorial) => {
      const state = tutorialStateOf(progress, tutorial.id);
      const record = progress.tutorials?.[tutorial.id];
      const finishedAt = record?.finishedAt ?? record?.testedOutAt;
      const isSkipped = state === 'finished' && record?.testedOutAt !== undefined && record.finishedAt === undefined;
      return {
        tutorial,
        state,
        ...(state === 'started' ? { step: viewedPageOf(tutorialPositionOf(progress, tutorial)) } : {}),
        ...(finishedAt === undefined ? {} : { finishedAt }),
        ...(isSkipped && { isSkipped }),
      };
    });
  }

  /** Without an ID, returns the tutorial in progress, or else the next unfinished one, or else the first. */
  find(id?: string): Tutorial {
    const tutorials = this.store.tutorials();
    const last = this.store.readProgress().walk;
    const isInProgress = (one: Tutorial): boolean => one.id === last?.walk && !last.over && !this.isBlocked(one);
    const found =
      id === undefined
        ? (tutorials.find(isInProgress) ?? this.following(last?.walk) ?? tutorials[0])
        : tutorials.find((one, i) => [one.id, String(i + 1), one.title.toLowerCase()].includes(id.toLowerCase()));
    if (found) return found;
    const suggestion = didYouMean(id ?? '', [...tutorials.map((one) => one.id), 'list']);
    throw new SessionError(
      `Unknown tutorial "${printable(id ?? '')}".${suggestion} Run \`cka-lab tutorial list\` to list the tutorials.`,
    );
  }

  /** Returns the first unfinished tutorial after this one, continuing from the start of the list. */
  following(id: string | undefined): Tutorial | undefined {
    const all = this.list();
    const next = all.findIndex(({ tutorial }) => tutorial.id === id) + 1;
    return [...all.slice(next), ...all.slice(0, next)].find(
      ({ tutorial, state }) => state !== 'finished' && !this.isBlocked(tutorial),
    )?.tutorial;
  }

  private isBlocked(tutorial: Tutorial): boolean {
    return listBlockedTutorials(this.store).includes(tutorial);
  }

  /** Returns the lab or the generated task that is offered after the tutorial. */
  followUp(tutorial: Tutorial): Lab | undefined {
    return findFollowUp(this.store, tutorial);
  }

  /** Whether the user's cluster has the nodes that the tutorials refer to, and none of them is hollow. */
  get isPossible(): boolean {
    return this.store.withCluster(({ state }) =>
      ['controlplane', 'node01', 'node02'].every((name) =>
        state.hosts.some((host) => host.name === name && host.runtime !== 'hollow'),
      ),
    );
  }

  /** Whether a tutorial's own cluster is in use instead of the sandbox. */
  get isOnOwnCluster(): boolean {
    return this.store.readProgress().tutorialCluster !== undefined;
  }

  /** Whether the step's status can change without a change to the cluster. */
  get isWaiting(): boolean {
    return this.tracker?.isWaiting ?? false;
  }

  current(): OpenTutorial {
    const lab = this.entered ?? this.find();
    const progress = this.store.readProgress();
    const steps = viewSteps(lab, tutorialPositionOf(progress, lab));
    const { unmet, status } = this.track(lab, steps.page);

    const record = progress.tutorials?.[lab.id];
    const canTestOut = steps.page === 1 && lab.steps.at(-1)?.challenge && listFinishTimes(record).length === 0;
    const testOut = record?.isTestingOut ? 'chosen' : canTestOut && 'possible';
    return { lab, steps, unmet, status: steps.done ? { kind: 'done' } : status, ...(testOut && { testOut }) };
  }

  /** Another window may have moved to a different step. */
  private track(lab: Tutorial, page: number): StepTracker {
    const step = tutorialStepAt(lab, page);
    if (this.tracker?.tutorial.id !== lab.id || this.tracker.step.id !== step.id)
      this.tracker = new StepTracker(lab, step);
    return this.tracker;
  }

  /**
   * Resumes a tutorial, or starts from its first step if it is not in progress. `find` describes the default. Like every
   * action that runs the tutorial's commands, it can throw a `SandboxConflict`.
   */
  enter(id?: string): void {
    let lab = this.find(id);
    if (this.isBlocked(lab)) throw new SessionError(explainMissingVim(this.store));
    const progress = this.store.readProgress();
    this.tracker = undefined;
    this.store.transact(() => {
      leaveTutorialCluster(this.store);
      this.beginVisit(lab);
      // The time before was spent elsewhere.
      recordTutorialWork(this.store, lab.id, 0);
      const isStarted = tutorialStateOf(progress, lab.id) === 'started';
      const isResumed = isStarted && (!lab.hasOwnCluster || resumeTutorialCluster(this.store, lab));
      if (isResumed && lab.hasOwnCluster) lab = this.findForCluster(lab);
      if (!isResumed && lab.hasOwnCluster) enterNewTutorialCluster(this.store, lab);
      if (!isResumed && !lab.hasOwnCluster) this.clearSandboxScreens();
      const position = tutorialPositionOf(progress, lab);
      if (isResumed && findReplacementStep(progress, lab) === undefined) this.save(lab, position);
      else this.openStep(lab, isResumed ? position.page : 1);
    });
    this.entered = lab;
  }

  /** The user may have chosen another version since the tutorial's cluster was created. */
  private findForCluster(tutorial: Tutorial): Tutorial {
    const release = this.store.withCluster(({ state }) => selectedReleaseOf(state));
    return this.store.tutorials(release).find(({ id }) => id === tutorial.id) ?? tutorial;
  }

  private beginVisit({ id, hasOwnCluster }: Tutorial): void {
    this.ownership = hasOwnCluster ? undefined : new TutorialOwnership(id, this.allowedLosses);
    this.claimNewWork();
  }

  private claimNewWork(): void {
    const { ownership, store } = this;
    if (ownership && !store.readProgress().opened && !store.readExam() && !this.isOnOwnCluster)
      store.withCluster(({ state }) => ownership.claim(state));
  }

  /** Runs the tutorial's own commands on its cluster. */
  private change<Result>(action: (cluster: Cluster) => Result, options?: { skipsTime: boolean }): Result {
    return this.store.withCluster((cluster) => {
      const run = (): Result => runCancelable(() => action(cluster));
      return this.ownership ? this.ownership.protect(cluster.state, run) : run();
    }, options);
  }

  /** Starts the current tutorial again on a new cluster. `replaceSandbox` runs in the same transaction, if needed. */
  restart(replaceSandbox: () => void): void {
    const { lab } = this.current();
    const kept = this.store.tutorials().flatMap(({ id, hasOwnCluster }) => (hasOwnCluster ? [id] : []));
    this.store.transact(() => {
      if (lab.hasOwnCluster) enterNewTutorialCluster(this.store, lab);
      else {
        replaceSandbox();
        this.beginVisit(lab);
        this.clearSandboxScreens();
        this.store.changeProgress((draft) => forgetTutorialPositions(draft, kept));
      }
      this.openStep(lab, 1);
    });
  }

  /** Moves one step forward or back. A completed step can be reread, but its setup does not run again. */
  move(by: -1 | 1): void {
    const { lab, steps } = this.currentOnItsCluster();
    const viewed = Math.max(1, Math.min(steps.count, viewedPageOf(steps) + by));
    const passed = steps.done ? steps.page : steps.page - 1;
    if (viewed > passed) this.openStep(lab, viewed);
    else this.save(lab, { ...positionAt(passed), viewed, done: 'here' });
    recordTutorialWork(this.store, lab.id);
  }

  /**
   * Returns the tutorial's objects and files to the start of the step that the user is viewing. Close the terminal
   * first. Returns false if other changes to the sandbox prevented some of it.
   */
  restoreStep(): boolean {
    const { lab, steps } = this.currentOnItsCluster();
    return this.replayTo(lab, viewedPageOf(steps));
  }

  /** Completes the step for the user and opens the next one, if there is one. Otherwise like `restoreStep`. */
  skipStep(): boolean {
    const { lab, steps } = this.currentOnItsCluster();
    if (!steps.done) {
      const isComplete = this.replayTo(lab, steps.page + 1);
      this.recordAnswer(lab, steps.page);
      return isComplete;
    }
    this.move(1);
    return true;
  }

  /** Call when the answer to the open step is shown. */
  recordShownAnswer(): void {
    const { lab, steps } = this.current();
    this.recordAnswer(lab, steps.page);
  }

  /** With the answer to its challenge, a tutorial is a gain with help. */
  private recordAnswer({ id, steps }: Tutorial, page: number): void {
    if (page < steps.length) return;
    this.store.changeProgress((draft) => {
      ensureTutorialRecord(draft, id).challengeShownAt ??= this.store.now();
    });
  }

  /** Opens the challenge, so that the user can pass it without the earlier steps. Otherwise like `restoreStep`. */
  testOut(): boolean {
    const { lab } = this.currentOnItsCluster();
    return this.replayTo(lab, lab.steps.length, { isTestingOut: true });
  }

  /** Returns from the challenge to the first step. Otherwise like `restoreStep`. */
  cancelTestOut(): boolean {
    return this.replayTo(this.currentOnItsCluster().lab, 1);
  }

  private replayTo(lab: Tutorial, page: number, { isTestingOut = false } = {}): boolean {
    const { store } = this;
    const replayOnNewCluster = (): (() => Replay) => {
      const cluster = new Cluster(loadOrPrepareStart(store, { lab }).state, false);
      const replay = runCancelable(() => replayTutorial(cluster, lab, page));
      return () => {
        enterTutorialCluster(store, lab, cluster.state, store.readProgress().tutorialCluster?.terminal);
        return replay;
      };
    };
    const replayOnSandbox = (): Replay =>
      this.change((cluster) => replayInSandbox(cluster, lab, page), { skipsTime: true });
    const commit = lab.hasOwnCluster ? replayOnNewCluster() : replayOnSandbox;
    try {
      return store.transact(() => {
        this.currentOnItsCluster();
        const replay = commit();
        store.changeProgress((draft) => {
          const owner = draft.tutorialCluster ?? draft;
          owner.terminal = { ...followReplay(owner.terminal as TerminalState | undefined, replay) };
          if (isTestingOut) ensureTutorialRecord(draft, lab.id).isTestingOut = true;
        });
        recordTutorialWork(store, lab.id);
        if (page <= lab.steps.length) this.openStep(lab, page);
        else this.save(lab, { ...positionAt(lab.steps.length), done: 'here' });
        return replay.isComplete;
      });
    } catch (error) {
      if (!(error instanceof PreparationError)) throw error;
      throw new SessionError(
        `The step cannot be set up, because ${error.message.split('\n')[0]}. Repair the sandbox cluster, or restart the tutorial on a new one.`,
      );
    }
  }

  /** Records the tutorial as finished. Returns whether it had objects to delete and all of them were deleted. */
  finish({ keepsObjects = false } = {}): boolean {
    const { lab, steps } = this.currentOnItsCluster();
    const isCleaned = this.store.transact(() => {
      const page =
        lab.cleanup && !keepsObjects
          ? this.change((cluster) => openLabPage(cluster, lab, steps.count + 1, { readUserFile }))
          : undefined;
      leaveTutorialCluster(this.store, { isDiscarded: true });
      recordTutorialWork(this.store, lab.id);
      this.store.changeProgress((draft) => finishTutorial(draft, lab, this.store.now()));
      return page?.setup.problems.length === 0;
    });
    this.entered = undefined;
    this.ownership = undefined;
    return isCleaned;
  }

  /** A tutorial starts without the terminal output of earlier work. The shells and their history are kept. */
  private clearSandboxScreens(): void {
    this.store.changeProgress((draft) => {
      const terminal = draft.terminal as TerminalState | undefined;
      for (const tab of terminal ? [terminal, ...(terminal.otherTabs ?? [])] : []) delete tab.screen;
    });
  }

  /** Another window may have switched to the cluster of a lab, an exam or another tutorial. */
  private isOnClusterOf({ id, hasOwnCluster }: Tutorial): boolean {
    return this.store.readProgress().tutorialCluster?.id === (hasOwnCluster && id);
  }

  /** Throws if the setup of the tutorial's steps would change a cluster that is not the tutorial's. */
  private currentOnItsCluster(): OpenTutorial {
    const open = this.current();
    if (this.isOnClusterOf(open.lab)) return open;
    throw new SessionError(
      `Another cluster is in use. Run \`cka-lab tutorial ${open.lab.id}\` to continue the tutorial.`,
    );
  }

  private openStep(lab: Tutorial, page: number): void {
    const tracker = new StepTracker(lab, tutorialStepAt(lab, page));
    this.store.transact(() => {
      const isDone = this.change((cluster) => {
        openLabPage(cluster, lab, page, { readUserFile });
        return tracker.check(cluster);
      });
      this.save(lab, { ...positionAt(page), ...(isDone && { done: 'before' }) });
    });
    this.tracker = tracker;
    this.store.forgetFailure?.();
  }

  /** Call after each command line, before `recheck`. */
  recordCommand(command: TypedCommand): void {
    const { lab, steps } = this.current();
    this.track(lab, steps.page).record(command);
    this.recordActivity();
  }

  /** Counts the time since the user's previous action as work, and gives the tutorial what was created meanwhile. */
  recordActivity({ wasInEditor = false } = {}): void {
    const lab = this.entered ?? this.find();
    const isPresent = recordTutorialWork(this.store, lab.id, wasInEditor ? maxEditorTime : maxIdleTime);
    // During an absence, the user may have worked in the sandbox from their own shell.
    if (isPresent) this.claimNewWork();
    else this.beginVisit(lab);
  }

  /** Rechecks the step after a cluster change. Returns whether the step's status changed. */
  recheck(cluster: Cluster): boolean {
    const { lab, steps, unmet, status } = this.current();
    if (steps.done || tutorialStateOf(this.store.readProgress(), lab.id) !== 'started') return false;
    if (!this.isOnClusterOf(lab)) return false;
    const tracker = this.track(lab, steps.page);
    const isDone = tracker.check(cluster);
    if (isDone) this.save(lab, { ...steps, done: 'here' });
    return isDone || !deepEqual([tracker.unmet, tracker.status], [unmet, status]);
  }

  repairs(): readonly string[] {
    const { lab } = this.current();
    return this.store.withCluster((cluster) => listRepairs(cluster, lab));
  }

  private save(lab: Tutorial, position: StepPosition): void {
    this.store.changeProgress((draft) => {
      saveTutorialPosition(draft, lab, position);
      // A user who sees an earlier step is taking the tutorial after all.
      if (viewedPageOf(position) < lab.steps.length) delete draft.tutorials?.[lab.id]?.isTestingOut;
    });
  }
}
