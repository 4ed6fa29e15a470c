// Moves through the pages of the open lab, if it has steps.

import { copyClusterState } from '#cluster/copy.ts';
import { runCancelable } from '#lib/sim/index.ts';
import { isScriptCheck, type Lab, type LabScore, type SetupReport } from '../../labs/index.ts';
import type { Opened, StepPosition } from '../../progress/index.ts';
import { mergeSetupReports, openLabPage } from '../../runner/pages.ts';
import type { TerminalState } from '../../terminal/index.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import { fillOpenedLab } from './selection.ts';
import { readTimer, stopTimer } from './timer.ts';

export {
  commandsOf,
  firstPageOf,
  formatBlockLabel,
  isTutorial,
  type LabSource,
  labAtPage,
  labPageAt,
  type MissingRequirement,
  parsePage,
  playedLabPrefix,
  type RunnableBlock,
  renderPage,
  type SetupProblem,
  type SetupReport,
  tutorialStepAt,
} from '../../labs/index.ts';
export { viewedPageOf } from '../../progress/index.ts';

export { formatStepHint } from '../hints/stepHint.ts';

export const checkScriptsOf = ({ checks }: Lab): string[] => checks.filter(isScriptCheck).map(({ file }) => file);

/** The position in the open lab or in a tutorial. */
export interface StepView extends StepPosition {
  /** The number of steps. */
  count: number;
  /** The closing page has been reached. */
  isFinished: boolean;
}

export interface OpenSteps {
  lab: Lab;
  steps: StepView;
}

export function viewSteps({ steps = [] }: Lab, position: StepPosition): StepView {
  return { ...position, count: steps.length, isFinished: position.page > steps.length };
}

/** The result of the whole lab, in which each step counts equally. `score` is that of the current step. */
export function scoreAllSteps({ page, count, skipped }: StepView, score: LabScore): LabScore {
  const points = Math.floor((100 * (page - 1 - skipped.length) + score.points) / count);
  return { ...score, points, passed: points === 100 };
}

/** The suspended cluster that has the state at the start of the open step, for its diagnosis. */
export const stepStartName = 'step';

/** Whether the open lab is still the same attempt at the same page. Another window may have moved on. */
export function isStillAt(store: SessionStore, { lab, startedAt, position }: Opened): boolean {
  const { opened } = store.readProgress();
  return opened?.lab === lab && opened.startedAt === startedAt && opened.position?.page === position?.page;
}

/**
 * Opens the page after the current one and runs its setup. Does nothing on the closing page. Call in the transaction
 * that decided to leave the current page, so that a setup runs only once.
 */
export function openNextPage(store: SessionStore, isSkipped = false): SetupReport | undefined {
  const { opened } = store.readProgress();
  const template = opened && store.labInUse(opened.lab);
  if (!opened?.position || !template) throw new SessionError('The current lab has no steps.');

  const lab = fillOpenedLab(template, opened);
  const { page, skipped, earlierHints, isFinished, count } = viewSteps(lab, opened.position);
  if (isFinished) return undefined;

  const { before, setup } = store.withCluster((cluster) =>
    runCancelable(() =>
      openLabPage(cluster, lab, page + 1, {
        readUserFile: (path) => store.readFile(lab.id, path),
        terminal: opened.terminal as TerminalState | undefined,
      }),
    ),
  );
  store.withCluster(({ state }) => store.suspend(stepStartName, copyClusterState(state)));

  const position: StepPosition = {
    page: page + 1,
    skipped: isSkipped ? [...skipped, page] : skipped,
    earlierHints: earlierHints + opened.hints,
    // The command line shows the introduction together with the first step.
    setup: page === 0 ? mergeSetupReports(opened.position.setup, setup) : setup,
  };
  store.forgetFailure?.();

  const timer = readTimer(store, opened);
  store.changeProgress((draft) => {
    if (!draft.opened) return;
    Object.assign(draft.opened, { position, before, hints: 0 } satisfies Partial<Opened>);
    if (page < count) return;
    stopTimer(draft.opened, timer);
    if (lab.source && position.skipped.length === 0)
      draft.played = [...new Set(draft.played).add(lab.source.directory)];
  });

  return setup;
}
