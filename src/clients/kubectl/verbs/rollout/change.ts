// kubectl rollout pause, resume, restart.
import { formatRfc3339InZone } from '#lib/go/timeZone.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program } from '../../call.ts';
import type { ResourceInfo } from '../../resources/index.ts';
import { typedPrinter } from '../../typedObjects.ts';
import { patchEachTarget, type RolloutChange, rolloutFor } from './shared.ts';

const restartedAt = 'kubectl.kubernetes.io/restartedAt';

/**
 * Creates a rollout subcommand. The subcommands differ only in their patch and in the operation name they print
 * (`done`).
 */
function createPatchVerb(
  command: string,
  done: string,
  change: (info: ResourceInfo, call: KubectlCall) => RolloutChange,
): KubectlVerb {
  return {
    command,
    *run(call): Program<number> {
      return yield* patchEachTarget(
        call,
        (info) => change(info, call),
        (object) => typedPrinter(call, done).print(object, call.environment.stdout),
      );
    },
  };
}

export const pause = createPatchVerb('rollout pause', 'paused', ({ mapping, object }) => {
  if (!rolloutFor(mapping)?.isPausable) return { refusal: 'pausing is not supported' };
  return object.spec.paused ? { refusal: 'is already paused' } : { patch: { spec: { paused: true } } };
});

export const resume = createPatchVerb('rollout resume', 'resumed', ({ mapping, object }) => {
  if (!rolloutFor(mapping)?.isPausable) return { refusal: 'resuming is not supported' };
  return object.spec.paused ? { patch: { spec: { paused: null } } } : { refusal: 'is not paused' };
});

export const restart = createPatchVerb('rollout restart', 'restarted', ({ mapping, object, name }, call) => {
  const rollout = rolloutFor(mapping);
  if (!rollout?.restartRefusal) return { refusal: 'restarting is not supported' };
  const refusal = rollout.restartRefusal(object);
  if (refusal) return { refusal };
  const now = formatRfc3339InZone(call.environment.now(), call.environment.zone);
  if (object.spec.template.metadata?.annotations?.[restartedAt] === now) {
    throw new CommandError(
      `failed to create patch for ${name}: if restart has already been triggered within the past second, please wait before attempting to trigger another`,
    );
  }
  return { patch: { spec: { template: { metadata: { annotations: { [restartedAt]: now } } } } } };
});
