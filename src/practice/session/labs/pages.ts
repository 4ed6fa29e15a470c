// Opens a page of a lab that has steps: runs its setup on the lab's cluster.
import type { Cluster } from '#cluster/index.ts';
import {
  captureLabSnapshot,
  type Lab,
  labAtPage,
  labPageAt,
  type LabSnapshot,
  maxSettleMs,
  PreparationError,
  prepareLab,
  type SetupReport,
} from '../../labs/index.ts';
import { runPageScripts } from '../scripts/setup.ts';
import type { TerminalState } from '../terminal/index.ts';
import { createLabWorld } from '../world.ts';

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

export function openLabPage(cluster: Cluster, lab: Lab, number: number, context: PageContext): OpenedPage {
  const world = createLabWorld(cluster);
  const page = labPageAt(lab, number);
  let setup: SetupReport = { output: '', problems: [] };
  try {
    if (page?.prepare) prepareLab({ prepare: page.prepare, files: lab.files }, world);
  } catch (error) {
    const owner = lab.steps?.[number - 1] ? ['steps', number - 1] : [number === 0 ? 'intro' : 'finish'];
    throw error instanceof PreparationError ? Object.assign(error, { owner }) : error;
  }
  if (page && (page.background ?? page.foreground) !== undefined) {
    setup = runPageScripts(cluster, lab, { ...page, number }, context.terminal);
    world.settle(world.now + maxSettleMs);
  }
  return { before: captureLabSnapshot(labAtPage(lab, number), world, context.readUserFile), setup };
}
