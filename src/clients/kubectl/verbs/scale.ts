// kubectl scale: sets the number of replicas through the scale subresource.
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program } from '../call.ts';
import { getDryRunStrategy, operationPrinter } from '../printers/index.ts';
import { buildResources, fileOptionsOf, type ResourceInfo } from '../resources/index.ts';
import { changeCausePatch } from './changeCause.ts';
import { patchInfo, pathOfInfo, writeQuery } from './write.ts';

const pollIntervalMs = 1000;

/** Checks the --current-replicas and --resource-version preconditions. */
function checkPreconditions(call: KubectlCall, current: Json): void {
  const expected = call.flags.int('current-replicas');
  const version = call.flags.string('resource-version');
  const replicas = current.spec?.replicas ?? 0;
  if (expected !== -1 && replicas !== expected)
    throw new CommandError(`Expected replicas to be ${expected}, was ${replicas}`);
  if (version && current.metadata.resourceVersion !== version)
    throw new CommandError(`Expected resource version to be ${version}, was ${current.metadata.resourceVersion}`);
}

function scaleOne(call: KubectlCall, info: ResourceInfo, replicas: number): void {
  const { flags, factory } = call;
  const guarded = flags.int('current-replicas') !== -1 || flags.string('resource-version') !== '';
  const query = writeQuery(call);
  if (!guarded) {
    patchInfo(call, info, 'merge', { spec: { replicas } }, { subresource: 'scale', query });
    return;
  }
  const scale = factory.request('GET', pathOfInfo(info, 'scale'));
  checkPreconditions(call, scale);
  factory.request('PUT', pathOfInfo(info, 'scale'), { body: { ...scale, spec: { ...scale.spec, replicas } }, query });
}

/**
 * For --timeout: waits until the requested replica count is reached, or until another client changes the desired count.
 */
function* waitForReplicas(call: KubectlCall, info: ResourceInfo, replicas: number, timeout: number): Program<void> {
  const end = call.environment.now() + timeout;
  while (true) {
    const { spec, status } = call.factory.request('GET', pathOfInfo(info, 'scale'));
    if ((spec?.replicas ?? 0) !== replicas || (status?.replicas ?? 0) === replicas) return;
    yield { for: 'instant', at: Math.min(end, call.environment.now() + pollIntervalMs) };
    // There is no final poll after the timeout expires.
    if (call.environment.now() >= end)
      throw new CommandError(`timed out waiting for ${goQuote(info.name)} to be synced`);
  }
}

export const scale: KubectlVerb = {
  command: 'scale',
  *run(call): Program<number> {
    const { flags } = call;
    const replicas = flags.int('replicas');
    if (replicas < 0)
      throw new CommandError('The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0');

    const printer = operationPrinter(call, 'scaled');
    const dryRun = getDryRunStrategy(call);
    const result = yield* buildResources(call, {
      files: fileOptionsOf(call),
      args: call.args,
      allowEmptySelector: flags.bool('all'),
      labelSelector: flags.string('selector'),
      continueOnError: true,
      flatten: true,
    });
    const { infos, error } = result.gather();
    if (flags.string('resource-version') !== '' && infos.length > 1)
      throw new CommandError('cannot use --resource-version with multiple resources');
    if (infos.length === 0) throw error ?? new CommandError('no objects passed to scale');

    for (const info of infos) {
      if (dryRun !== 'client') scaleOne(call, info, replicas);
      const cause = changeCausePatch(call);
      if (cause && dryRun !== 'client') patchInfo(call, info, 'merge', cause);
      if (dryRun === 'none' && flags.duration('timeout') > 0)
        yield* waitForReplicas(call, info, replicas, flags.duration('timeout'));
      printer.print({ ...info.object, spec: { ...info.object.spec, replicas } }, call.environment.stdout);
    }

    // Lookup errors are reported after the objects that were found have been scaled.
    if (error) throw error;
    return 0;
  },
};
