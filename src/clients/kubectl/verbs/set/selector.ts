// kubectl set selector: sets the Pod selector of a Service.

import { parseSelector, toLabelSelector } from '#kubernetes/apimachinery/labels.ts';
import { ensurePodSpec } from '#kubernetes/apis/podSpecs.ts';
import { formatGroupResource } from '#kubernetes/apis/resources.ts';
import { selectorPaths } from '#kubernetes/apis/settable.ts';
import { collectError, withErrorPrefix } from '#lib/errors.ts';
import { goValue } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program } from '../../call.ts';
import { clientReleaseOf } from '../../environment.ts';
import { getDryRunStrategy } from '../../printers/index.ts';
import type { ResourceInfo } from '../../resources/index.ts';
import { typedPrinter } from '../../typedObjects.ts';
import { patchInfo } from '../write.ts';
import { calculatePatch, findObjects, isLocal } from './shared.ts';

function selectorOf(text: string, { environment }: KubectlCall): Json {
  return withErrorPrefix(
    `couldn't parse the selector string "${text}": `,
    () => toLabelSelector(parseSelector(text), clientReleaseOf(environment).features),
    CommandError,
  );
}

const requirementText = ({ key, operator, values }: Json): string => `{${key} ${operator} ${goValue(values ?? [])}}`;

function setSelector(draft: Json, { mapping }: ResourceInfo, { matchLabels = {}, matchExpressions = [] }: Json): void {
  const path = selectorPaths[formatGroupResource(mapping)];
  if (!path) throw new CommandError('setting a selector is only supported for Services');
  if (matchExpressions.length > 0)
    throw new CommandError(
      `match expression [${matchExpressions.map(requirementText).join(' ')}] not supported on this object`,
    );
  ensurePodSpec(draft, path.slice(0, -1))[path.at(-1) as string] = { ...matchLabels };
}

function changeOne(call: KubectlCall, found: ResourceInfo, desired: Json): Json {
  const version = call.flags.string('resource-version');
  const { draft, patch } = calculatePatch(found, (object, info) => setSelector(object, info, desired));
  if (isLocal(call) || getDryRunStrategy(call) === 'client') return draft;
  return patchInfo(
    call,
    found,
    'strategic',
    version ? { ...patch, metadata: { ...patch.metadata, resourceVersion: version } } : patch,
  );
}

export const selector: KubectlVerb = {
  command: 'set selector',
  *run(call): Program<number> {
    getDryRunStrategy(call);
    const text = call.args.at(-1);
    const desired = text === undefined ? undefined : selectorOf(text, call);
    const printer = typedPrinter(call, 'selector updated');
    if (!desired) throw new CommandError('one selector is required');

    const errors: Error[] = [];
    for (const info of yield* findObjects(call, call.args.slice(0, -1)))
      collectError(errors, () => printer.print(changeOne(call, info, desired), call.environment.stdout));
    if (errors.length > 0) throw new AggregateError(errors);

    return 0;
  },
};
