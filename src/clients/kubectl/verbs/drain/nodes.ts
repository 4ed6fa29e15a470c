// Shared by cordon, uncordon and drain: finds the target nodes and sets whether they are schedulable.
import { errorMessage } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { CommandError, type KubectlCall, type Program, usageError } from '../../call.ts';
import { formatQualifiedName, getDryRunStrategy } from '../../printers/index.ts';
import { buildResources, type ResourceInfo } from '../../resources/index.ts';
import { patchInfo } from '../write.ts';

/** Finds nodes by name or label selector. */
export function* findNodes(call: KubectlCall): Program<ResourceInfo[]> {
  const { args, flags, command } = call;
  const selector = flags.string('selector');
  if (args.length === 0 && !flags.changed('selector')) throw usageError(call, `USAGE: ${command} NODE [flags]`);
  if (args.length > 0 && selector)
    throw usageError(call, 'error: cannot specify both a node name and a --selector option');

  getDryRunStrategy(call);
  const target = selector ? { args: ['nodes'] } : { resourceNames: { resource: 'nodes', names: args } };
  const result = yield* buildResources(call, {
    ...target,
    labelSelector: selector,
    singleResourceType: true,
    flatten: true,
  });
  const infos = result.infos();
  for (const { mapping } of infos) {
    const { group, version, resource } = mapping;
    if (group || resource !== 'nodes')
      throw new CommandError(
        `error: expected resource of type node, got ${goQuote(`${group}/${version}, Resource=${resource}`)}`,
      );
  }

  return infos;
}

const dryRunSuffixes = { none: '', client: ' (dry run)', server: ' (server dry run)' } as const;

/** Prints a line such as `node/node01 cordoned`. These commands have no -o flag. */
export const printOperationResult = (call: KubectlCall, object: ResourceInfo['object'], done: string): void =>
  call.print(`${formatQualifiedName(object)} ${done}${dryRunSuffixes[getDryRunStrategy(call)]}`);

/** Sets `spec.unschedulable` to `desired` on each node. A failure is reported and does not stop the command. */
export function setUnschedulable(call: KubectlCall, infos: readonly ResourceInfo[], desired: boolean): void {
  const verb = desired ? 'cordon' : 'uncordon';
  for (const info of infos) {
    if ((info.object.spec.unschedulable ?? false) === desired) {
      printOperationResult(call, info.object, `already ${verb}ed`);
      continue;
    }
    try {
      if (getDryRunStrategy(call) !== 'client')
        patchInfo(call, info, 'strategic', { spec: { unschedulable: desired || null } });
      printOperationResult(call, info.object, `${verb}ed`);
    } catch (error) {
      call.printError(`error: unable to ${verb} node ${goQuote(info.name)}: ${errorMessage(error)}`);
    }
  }
}
