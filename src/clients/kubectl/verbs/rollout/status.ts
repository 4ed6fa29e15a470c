// kubectl rollout status: prints the progress of a rollout until it completes.

import type { RolloutHandler } from '#kubernetes/apis/rollouts.ts';
import type { Json } from '#lib/json.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program } from '../../call.ts';
import { formatGroupKind } from '../../discovery/mapping.ts';
import type { ResourceInfo } from '../../resources/index.ts';
import { watchNamed } from '../../watch.ts';
import { findRolloutTargets, printNoResourcesFound, requireResource, requireRevision, rolloutFor } from './shared.ts';

function rolloutOrFail({ mapping }: ResourceInfo): RolloutHandler {
  const found = rolloutFor(mapping);
  if (!found) throw new CommandError(`no status viewer has been implemented for ${formatGroupKind(mapping)}`);
  return found;
}

function* watchRollout(call: KubectlCall, info: ResourceInfo, revision: number): Program<void> {
  const { flags, environment } = call;
  const rollout = rolloutOrFail(info);
  const timeout = flags.duration('timeout');
  const end = timeout > 0 ? environment.now() + timeout : undefined;
  /** Prints the status and returns true when the watch should stop. */
  const show = (object: Json | undefined): boolean => {
    if (!object) throw new CommandError('object has been deleted');
    const { text, done } = rollout.status(object, revision);
    environment.stdout(text);
    return done || !flags.bool('watch');
  };
  if (!(yield* watchNamed(call, info, show, end))) throw new CommandError('timed out waiting for the condition');
}

export const status: KubectlVerb = {
  command: 'rollout status',
  *run(call): Program<number> {
    requireResource(call);
    const revision = requireRevision(call);
    const result = yield* findRolloutTargets(call);
    let found = false;
    yield* result.visit(function* (info): Program<void> {
      found = true;
      yield* watchRollout(call, info, revision);
    });
    if (!found) printNoResourcesFound(call);
    return 0;
  },
};
