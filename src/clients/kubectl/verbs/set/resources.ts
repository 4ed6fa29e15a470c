// kubectl set resources: updates the resource requests and limits of containers.

import { canonicalizeQuantity } from '#kubernetes/apimachinery/quantity.ts';
import type { Json } from '#lib/json.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program } from '../../call.ts';
import { getDryRunStrategy, operationPrinter } from '../../printers/index.ts';
import {
  allWithSelectorError,
  applySetOperation,
  changePodSpec,
  findObjects,
  isLocal,
  localWithServerDryRunError,
  selectedContainers,
} from './shared.ts';

type Amounts = Record<string, string>;

function parseAmounts(text: string): Amounts {
  const out: Amounts = {};
  for (const statement of text === '' ? [] : text.split(',')) {
    const [name = '', amount = '', ...more] = statement.split('=');
    if (!statement.includes('=') || more.length > 0)
      throw new CommandError(`Invalid argument syntax ${statement}, expected <resource>=<value>`);
    out[name] = canonicalizeQuantity(amount);
  }
  return out;
}

function parseResourceFlags(call: KubectlCall): { limits: Amounts; requests: Amounts } {
  const { flags } = call;
  if (isLocal(call) && getDryRunStrategy(call) === 'server') throw localWithServerDryRunError();
  if (flags.bool('all') && flags.string('selector')) throw allWithSelectorError();
  const limits = flags.string('limits');
  const requests = flags.string('requests');
  if (!limits && !requests)
    throw new CommandError('you must specify an update to requests or limits (in the form of --requests/--limits)');
  return { limits: parseAmounts(limits), requests: parseAmounts(requests) };
}

function setAmounts(container: Json, field: 'limits' | 'requests', amounts: Amounts): void {
  if (Object.keys(amounts).length > 0)
    container.resources = { ...container.resources, [field]: { ...container.resources?.[field], ...amounts } };
}

export const resources: KubectlVerb = {
  command: 'set resources',
  *run(call): Program<number> {
    getDryRunStrategy(call);
    operationPrinter(call, '');

    const infos = yield* findObjects(call, call.args);
    const { limits, requests } = parseResourceFlags(call);
    const pattern = call.flags.string('containers');
    const errors: Error[] = [];
    const change = (draft: Json, info: (typeof infos)[number]): void =>
      changePodSpec(info, draft, (spec) => {
        const containers = selectedContainers(spec, pattern);
        if (containers.length === 0) errors.push(new CommandError(`error: unable to find container named ${pattern}`));
        for (const container of containers) {
          setAmounts(container, 'limits', limits);
          setAmounts(container, 'requests', requests);
        }
      });
    return applySetOperation(
      call,
      infos,
      { done: 'resource requirements updated', failure: 'failed to patch resources update to pod template ', change },
      errors,
    );
  },
};
