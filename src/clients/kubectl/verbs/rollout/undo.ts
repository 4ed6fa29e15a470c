// kubectl rollout undo: restores the Pod template of an earlier revision of a workload.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { RolloutHandler, WorkloadRevision } from '#kubernetes/apis/rollouts.ts';
import { withErrorPrefix } from '#lib/errors.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program } from '../../call.ts';
import { clientReleaseOf } from '../../environment.ts';
import { getDryRunStrategy } from '../../printers/index.ts';
import type { ResourceInfo } from '../../resources/index.ts';
import { typedPrinter } from '../../typedObjects.ts';
import { lastAppliedAnnotation } from '../lastApplied.ts';
import { patchInfo } from '../write.ts';
import { fetchLatest, findRolloutTargets, readerOf, requireResource, requireRollout } from './shared.ts';
import { describePodTemplate } from './template.ts';

function findTargetRevision(
  rollout: RolloutHandler,
  object: KubeObject,
  history: readonly WorkloadRevision[],
  number: number,
): WorkloadRevision {
  if (number === 0) return rollout.previous(object, history);
  const found = number > 0 ? history.find((each) => each.number === number) : undefined;
  if (!found) throw new CommandError(`unable to find specified revision ${number} in history`);
  return found;
}

/** Rolls back and returns the outcome message to print. */
function rollBack(call: KubectlCall, info: ResourceInfo, rollout: RolloutHandler, number: number): string {
  const object = fetchLatest(call, info);
  const revision = findTargetRevision(rollout, object, rollout.history(object, readerOf(call)), number);
  if (getDryRunStrategy(call) === 'client')
    return `${rollout.preview}${describePodTemplate(revision.object.spec.template, clientReleaseOf(call.environment))}`;

  const { type, patch, isCurrent, refusal } = rollout.restoration(object, revision);
  if (refusal) throw new CommandError(refusal);
  if (isCurrent) return `skipped rollback (current template already matches revision ${number})`;

  withErrorPrefix(`failed restoring revision ${number}: `, () => patchInfo(call, info, type, patch), CommandError);
  return 'rolled back';
}

function warnIfManagedByApply(call: KubectlCall, { mapping, name, object }: ResourceInfo): void {
  if (object.metadata.annotations?.[lastAppliedAnnotation] === undefined) return;
  call.printError(
    `Warning: resource ${mapping.resource}/${name} was previously managed with 'kubectl apply'. Rolling back will not update the ${lastAppliedAnnotation} annotation, which may cause unexpected behavior on future 'kubectl apply' operations. Consider using 'kubectl apply' with your previous configuration file instead.`,
  );
}

export const undo: KubectlVerb = {
  command: 'rollout undo',
  *run(call): Program<number> {
    getDryRunStrategy(call);
    requireResource(call);
    const number = call.flags.int('to-revision');
    const result = yield* findRolloutTargets(call);
    yield* result.visit((info) => {
      warnIfManagedByApply(call, info);
      const rollout = requireRollout(info.mapping, 'rollbacker', 'retrieving rollbacker');
      typedPrinter(call, rollBack(call, info, rollout, number)).print(info.object, call.environment.stdout);
    });
    return 0;
  },
};
