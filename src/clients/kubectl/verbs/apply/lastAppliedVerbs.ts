// kubectl apply view-last-applied and set-last-applied.
import type { Json } from '#lib/json.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program, usageError } from '../../call.ts';
import { getDryRunStrategy, operationPrinter, sortedKeys } from '../../printers/index.ts';
import { buildResources, fileOptionsOf, type ResourceInfo } from '../../resources/index.ts';
import { configurationText, lastAppliedAnnotation, lastAppliedOf } from '../lastApplied.ts';
import { patchInfo, pathOfInfo } from '../write.ts';

const formats = ['yaml', 'json'];

export const viewLastApplied: KubectlVerb = {
  command: 'apply view-last-applied',
  asksFirst: 'namespace',
  *run(call): Program<number> {
    const { flags } = call;
    const output = flags.string('output');
    const result = yield* buildResources(call, {
      files: fileOptionsOf(call),
      args: call.args,
      selectAll: flags.bool('all'),
      labelSelector: flags.string('selector'),
      latest: true,
      flatten: true,
    });
    const found: unknown[] = [];
    yield* result.visit((info) => {
      const last = lastAppliedOf(info.object);
      if (last !== undefined) found.push(last);
    });

    if (found.length > 0 && !formats.includes(output))
      throw usageError(call, `Unexpected -o output mode: ${output}, the flag 'output' must be one of yaml|json`);
    for (const last of found)
      call.environment.stdout(output === 'json' ? `${JSON.stringify(sortedKeys(last), null, 2)}\n` : toYaml(last));
    return 0;
  },
};

interface Change {
  info: ResourceInfo;
  current: Json;
  patch: Json;
}

/** Returns the patch that updates the annotation, or undefined if it is already current. */
function changeOf(call: KubectlCall, info: ResourceInfo): Change | undefined {
  const current = call.factory.request('GET', pathOfInfo(info));
  const before = current.metadata.annotations?.[lastAppliedAnnotation];
  if (before === undefined && !call.flags.bool('create-annotation')) {
    throw new CommandError(
      `no last-applied-configuration annotation found on resource: ${info.name}, to create the annotation, run the command with --create-annotation`,
    );
  }
  const text = configurationText(info.object);
  if (before === text) {
    call.print(`set-last-applied ${info.name}: no changes required.`);
    return undefined;
  }
  return { info, current, patch: { metadata: { annotations: { [lastAppliedAnnotation]: text } } } };
}

export const setLastApplied: KubectlVerb = {
  command: 'apply set-last-applied',
  *run(call): Program<number> {
    const printer = operationPrinter(call, 'configured');
    const result = yield* buildResources(call, { files: fileOptionsOf(call), flatten: true });
    const changes: Change[] = [];
    // Checks all objects before changing any.
    yield* result.visit((info) => {
      const change = changeOf(call, info);
      if (change) changes.push(change);
    });
    for (const { info, current, patch } of changes)
      printer.print(
        getDryRunStrategy(call) === 'client' ? current : patchInfo(call, info, 'merge', patch),
        call.environment.stdout,
      );
    return 0;
  },
};
