// Opens a page of a lab that has steps: runs its setup on the lab's cluster.

import type { Cluster } from '#cluster/index.ts';
import { markNoticesSeen } from '#cluster/notices.ts';
import {
  captureLabSnapshot,
  givenFilesOf,
  isTutorial,
  type Lab,
  type LabCluster,
  type LabSnapshot,
  labAtPage,
  labPageAt,
  maxSettleMs,
  PreparationError,
  prepareLab,
  runSetupStep,
  runSetupSteps,
  type SetupProblem,
  type SetupReport,
} from '../labs/index.ts';
import type { TerminalState } from '../terminal/index.ts';
import { waitForNodeMonitor } from './nodeMonitor.ts';
import { runPageScripts } from './scripts/setup.ts';
import { writeFilesToBase } from './userFiles.ts';
import { createLabWorld } from './world.ts';

export interface OpenedPage {
  before: LabSnapshot;
  setup: SetupReport;
}

interface PageContext {
  readUserFile(path: string): string | undefined;
  /** The saved state of the user's terminal, which a foreground script continues from. */
  terminal?: TerminalState | undefined;
}

export const mergeSetupReports = (first: SetupReport, second: SetupReport): SetupReport => ({
  output: [first.output, second.output].filter(Boolean).join('\n'),
  problems: [...first.problems, ...second.problems],
});

/** Runs every command, because a cluster that the user has broken must not prevent finishing. */
export const runIgnoringFailures = (lines: readonly string[], world: LabCluster, files: Lab['files']): SetupProblem[] =>
  lines.flatMap((line) => {
    try {
      runSetupStep(line, world, files);
      return [];
    } catch (error) {
      if (!(error instanceof PreparationError)) throw error;
      return [{ file: 'lab.yaml', reason: error.message, output: '' }];
    }
  });

export function openLabPage(cluster: Cluster, lab: Lab, number: number, context: PageContext): OpenedPage {
  const world = createLabWorld(cluster);
  const page = labPageAt(lab, number);
  let setup: SetupReport = { output: '', problems: [] };
  if (isTutorial(lab) && !page) setup.problems = runIgnoringFailures(lab.cleanup ?? [], world, lab.files);
  writeFilesToBase(cluster.state.base, givenFilesOf({ ...lab, given: page?.given ?? [] }));
  try {
    // Waiting for the cluster to settle would move the clock of the user's sandbox.
    if (isTutorial(lab)) runSetupSteps(page?.prepare ?? [], world, lab.files);
    else if (page?.prepare) prepareLab({ prepare: page.prepare, files: lab.files }, world);
  } catch (error) {
    const owner = lab.steps?.[number - 1] ? ['steps', number - 1] : [number === 0 ? 'intro' : 'finish'];
    throw error instanceof PreparationError ? Object.assign(error, { owner }) : error;
  }
  if (page && (page.background ?? page.foreground) !== undefined) {
    setup = runPageScripts(cluster, lab, { ...page, number }, context.terminal);
    world.settle(world.now + maxSettleMs);
  }
  if (!isTutorial(lab) && (page?.prepare ?? page?.background ?? page?.foreground)) waitForNodeMonitor(cluster);

  // The components view would attribute a tutorial's setup and cleanup, and earlier work, to the user.
  if (isTutorial(lab) && (number === 1 || !page || page.prepare?.length)) cluster.server.state.writes = [];
  // As for the lab's own setup. A tutorial runs in the sandbox, where the notices are about the user's changes.
  if (!lab.source && !isTutorial(lab)) markNoticesSeen(cluster.state);
  return { before: captureLabSnapshot(labAtPage(lab, number), world, context.readUserFile), setup };
}
