// kubectl create namespace, serviceaccount, quota, poddisruptionbudget, priorityclass.

import { parseSelector, toLabelSelector } from '#kubernetes/apimachinery/labels.ts';
import { canonicalizeQuantity } from '#kubernetes/apimachinery/quantity.ts';
import { withErrorPrefix } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { hasLength } from '#lib/tuples.ts';
import type { KubectlCall } from '../../call.ts';
import { CommandError, type KubectlVerb } from '../../call.ts';
import { clientReleaseOf } from '../../environment.ts';
import { buildObjectMeta, defineCreateSubcommand } from './shared.ts';

export const namespace: KubectlVerb = defineCreateSubcommand({
  command: 'create namespace',
  refusesEmptyName: true,
  build: (_call, name) => ({ kind: 'Namespace', apiVersion: 'v1', metadata: { name }, spec: {}, status: {} }),
});

export const serviceaccount: KubectlVerb = defineCreateSubcommand({
  command: 'create serviceaccount',
  refusesEmptyName: true,
  failure: 'failed to create serviceaccount: ',
  build: (call, name) => ({ kind: 'ServiceAccount', apiVersion: 'v1', metadata: buildObjectMeta(call, name) }),
});

function parseHardLimits(text: string): Record<string, string> | undefined {
  if (text === '') return undefined;
  return Object.fromEntries(
    text.split(',').map((part) => {
      const pair = part.split('=');
      if (!hasLength(pair, 2)) throw new CommandError(`Invalid argument syntax ${part}, expected <resource>=<value>`);
      return [pair[0], canonicalizeQuantity(pair[1])];
    }),
  );
}

export const quota: KubectlVerb = defineCreateSubcommand({
  command: 'create quota',
  refusesEmptyName: true,
  failure: 'failed to create quota: ',
  build(call, name) {
    const hard = parseHardLimits(call.flags.string('hard'));
    const scopes = call.flags.string('scopes').split(',');
    const isScoped = call.flags.string('scopes') !== '';
    if (isScoped && scopes.includes('')) throw new CommandError('invalid resource quota scope ""');
    const spec = { ...(hard ? { hard } : {}), ...(isScoped ? { scopes } : {}) };
    return { kind: 'ResourceQuota', apiVersion: 'v1', metadata: buildObjectMeta(call, name), spec, status: {} };
  },
});

/** Parses a count or a percentage. */
function parseIntOrPercent(flag: string, text: string): number | string {
  if (!/^\d+%?$/.test(text)) throw new CommandError(`invalid format specified for ${flag}`);
  return text.endsWith('%') ? text : Number(text);
}

function selectorOf(text: string, { environment }: KubectlCall): Json {
  return withErrorPrefix(
    `couldn't parse the selector string ${goQuote(text)}: `,
    () => toLabelSelector(parseSelector(text), clientReleaseOf(environment).features),
    CommandError,
  );
}

export const poddisruptionbudget: KubectlVerb = defineCreateSubcommand({
  command: 'create poddisruptionbudget',
  refusesEmptyName: true,
  failure: 'failed to create poddisruptionbudgets: ',
  build(call, name) {
    const { flags } = call;
    const min = flags.string('min-available');
    const max = flags.string('max-unavailable');
    const selector = flags.string('selector');
    if (selector === '') throw new CommandError('a selector must be specified');
    if (max === '' && min === '') throw new CommandError('one of min-available or max-unavailable must be specified');
    if (max !== '' && min !== '') throw new CommandError('min-available and max-unavailable cannot be both specified');

    const amount = min
      ? { minAvailable: parseIntOrPercent('min-available', min) }
      : { maxUnavailable: parseIntOrPercent('max-unavailable', max) };
    return {
      kind: 'PodDisruptionBudget',
      apiVersion: 'policy/v1',
      metadata: buildObjectMeta(call, name),
      spec: { selector: selectorOf(selector, call), ...amount },
      status: { disruptionsAllowed: 0, currentHealthy: 0, desiredHealthy: 0, expectedPods: 0 },
    };
  },
});

export const priorityclass: KubectlVerb = defineCreateSubcommand({
  command: 'create priorityclass',
  failure: 'failed to create priorityclass: ',
  build(call, name) {
    const { flags } = call;
    const description = flags.string('description');
    return {
      kind: 'PriorityClass',
      apiVersion: 'scheduling.k8s.io/v1',
      metadata: { name },
      value: flags.int('value'),
      ...(flags.bool('global-default') ? { globalDefault: true } : {}),
      ...(description ? { description } : {}),
      preemptionPolicy: flags.string('preemption-policy'),
    };
  },
});
