// kubectl rollout history: lists the revisions of a workload, or shows the details of one revision.

import type { WorkloadRevision } from '#kubernetes/apis/rollouts.ts';
import { TabWriter } from '#lib/go/tabwriter.ts';
import type { Release } from '#releases/index.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program } from '../../call.ts';
import { clientReleaseOf } from '../../environment.ts';
import type { ResourcePrinter } from '../../printers/index.ts';
import type { ResourceInfo } from '../../resources/index.ts';
import { typedObjectPrinter, typedPrinter } from '../../typedObjects.ts';
import {
  fetchLatest,
  findRolloutTargets,
  readerOf,
  requireResource,
  requireRevision,
  requireRollout,
} from './shared.ts';
import { describePodTemplate } from './template.ts';

const columns = { minwidth: 0, tabwidth: 8, padding: 2 };

function formatRevisionTable(revisions: readonly WorkloadRevision[]): string {
  const writer = new TabWriter(columns);
  writer.write('REVISION\tCHANGE-CAUSE\n');
  for (const { number, changeCause } of revisions) writer.write(`${number}\t${changeCause || '<none>'}\n`);
  return writer.flush();
}

/** The workload's revisions in order, deduplicated by revision number. */
function historyOf(call: KubectlCall, info: ResourceInfo): WorkloadRevision[] {
  const rollout = requireRollout(info.mapping, 'history viewer', 'retrieving history');
  return [
    ...new Map(rollout.history(fetchLatest(call, info), readerOf(call)).map((each) => [each.number, each])).values(),
  ];
}

function requireRevisionNumber(revisions: readonly WorkloadRevision[], number: number): WorkloadRevision {
  const found = revisions.find((each) => each.number === number);
  if (!found) throw new CommandError('unable to find the specified revision');
  return found;
}

function formatHistory(revisions: readonly WorkloadRevision[], number: number, release: Release): string {
  if (revisions.length === 0) return 'No rollout history found.';
  return number > 0
    ? describePodTemplate(requireRevisionNumber(revisions, number).template, release)
    : formatRevisionTable(revisions);
}

/** With -o, prints the objects that store the revisions (ReplicaSets or ControllerRevisions). */
function printObjects(
  call: KubectlCall,
  printer: ResourcePrinter,
  revisions: readonly WorkloadRevision[],
  number: number,
): void {
  const displayed = number > 0 ? [requireRevisionNumber(revisions, number)] : revisions;
  for (const { object } of displayed) printer.print(object, call.environment.stdout);
}

export const history: KubectlVerb = {
  command: 'rollout history',
  *run(call): Program<number> {
    requireResource(call);
    const number = requireRevision(call);
    const printer = call.flags.changed('output') ? typedObjectPrinter(call) : undefined;
    const result = yield* findRolloutTargets(call);
    yield* result.visit((info) => {
      const revisions = historyOf(call, info);
      if (printer) printObjects(call, printer, revisions, number);
      else
        typedPrinter(
          call,
          `${number > 0 ? `with revision #${number}` : ''}\n${formatHistory(revisions, number, clientReleaseOf(call.environment))}`,
        ).print(info.object, call.environment.stdout);
    });
    return 0;
  },
};
