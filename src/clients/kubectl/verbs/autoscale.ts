// kubectl autoscale: creates a HorizontalPodAutoscaler for a scalable object.

import { canonicalizeQuantity } from '#kubernetes/apimachinery/quantity.ts';
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import { formatGroupVersion } from '#kubernetes/apis/resources.ts';
import { errorMessage } from '#lib/errors.ts';
import type { Json } from '#lib/json.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program } from '../call.ts';
import type { RestMapping } from '../discovery/mapping.ts';
import { getDryRunStrategy } from '../printers/index.ts';
import { buildResources, fileOptionsOf, type ResourceInfo } from '../resources/index.ts';
import { typedPrinter } from '../typedObjects.ts';
import { withLastApplied } from './lastApplied.ts';
import { writeQuery } from './write.ts';

const units = { cpu: 'm', memory: 'Mi' } as const;
type Resource = keyof typeof units;

/**
 * Parses a metric target. `70%` is a utilization of the Pods' requests, a quantity is an average value, and a bare
 * number uses the default unit (m or Mi).
 */
function parseMetricTarget(input: string, resource: Resource): Json {
  const text = input.trim();
  if (text === '') throw new CommandError('empty input');
  if (text.endsWith('%')) {
    const share = text.slice(0, -1);
    if (!/^\+?\d+$/.test(share) || Number(share) > 2 ** 31 - 1)
      throw new CommandError(`invalid percentage value: ${share}`);
    return { type: 'Utilization', averageUtilization: Number(share) };
  }
  const isBare = Number.isFinite(Number(text));
  try {
    return {
      type: 'AverageValue',
      averageValue: canonicalizeQuantity(isBare ? `${Number(text)}${units[resource]}` : text),
    };
  } catch (error) {
    throw isBare ? error : new CommandError(`invalid resource ${resource} value: ${text}`);
  }
}

function validateFlags({ flags }: KubectlCall): void {
  const max = flags.int('max');
  const min = flags.int('min');
  if (max < 1) throw new CommandError(`--max=MAXPODS is required and must be at least 1, max: ${max}`);
  if (max < min)
    throw new CommandError(`--max=MAXPODS must be larger or equal to --min=MINPODS, max: ${max}, min: ${min}`);
  if (flags.int('cpu-percent') > 0 && flags.string('cpu'))
    throw new CommandError('--cpu-percent and --cpu are mutually exclusive');
  for (const resource of ['cpu', 'memory'] as const)
    if (flags.string(resource)) parseMetricTarget(flags.string(resource), resource);
}

function metricsOf({ flags }: KubectlCall): Json[] {
  const metric = (name: string, target: Json): Json => ({ type: 'Resource', resource: { name, target } });
  const percent = flags.int('cpu-percent');
  const given = (['cpu', 'memory'] as const).filter((resource) => flags.string(resource));
  return [
    ...(percent > 0 ? [metric('cpu', { type: 'Utilization', averageUtilization: percent })] : []),
    ...given.map((resource) => metric(resource, parseMetricTarget(flags.string(resource), resource))),
  ];
}

/** Builds the HorizontalPodAutoscaler in one of the two API versions that kubectl supports. */
function buildAutoscaler(call: KubectlCall, { mapping, name }: ResourceInfo, version: 'v1' | 'v2'): Json {
  const { flags, factory } = call;
  const { namespace, explicit } = factory.namespace();
  const min = flags.int('min');
  const percent = flags.int('cpu-percent');
  const metrics = metricsOf(call);
  const spec = {
    scaleTargetRef: { kind: mapping.kind, name, apiVersion: formatGroupVersion(mapping) },
    ...(min > 0 ? { minReplicas: min } : {}),
    maxReplicas: flags.int('max'),
    ...(version === 'v2' && metrics.length > 0 ? { metrics } : {}),
    ...(version === 'v1' && percent >= 0 ? { targetCPUUtilizationPercentage: percent } : {}),
  };
  const metadata = { name: flags.string('name') || name, ...(explicit ? { namespace } : {}) };
  const status =
    version === 'v2' ? { desiredReplicas: 0, currentMetrics: null } : { currentReplicas: 0, desiredReplicas: 0 };
  return { kind: 'HorizontalPodAutoscaler', apiVersion: `autoscaling/${version}`, metadata, spec, status };
}

function createOrPrint(call: KubectlCall, object: Json): void {
  if (getDryRunStrategy(call) === 'client') {
    typedPrinter(call, 'created').print(object, call.environment.stdout);
    return;
  }
  const body = call.flags.bool('save-config') ? withLastApplied(object) : object;
  const path = `/apis/${object.apiVersion}/namespaces/${call.factory.namespace().namespace}/horizontalpodautoscalers`;
  typedPrinter(call, 'autoscaled').print(
    call.factory.request('POST', path, { body, query: writeQuery(call) }),
    call.environment.stdout,
  );
}

/** Returns the reason why autoscaling/v1 cannot express the flags, or undefined if it can. */
function v1Incompatibility({ flags }: KubectlCall): string | undefined {
  try {
    const target = parseMetricTarget(flags.string('cpu'), 'cpu');
    const fits = flags.string('memory') === '' && (flags.int('cpu-percent') >= 0 || target.type === 'Utilization');
    return fits ? undefined : '%!w(<nil>)';
  } catch (error) {
    return errorMessage(error);
  }
}

function requireScale(call: KubectlCall, mapping: RestMapping): void {
  const { group, version, resource, kind } = mapping;
  const { resources = [] } = call.factory.request('GET', group ? `/apis/${group}/${version}` : `/api/${version}`);
  if (resources.some((each: Json) => each.name === `${resource}/scale`)) return;
  throw new CommandError(
    `cannot autoscale a ${kind}: could not find scale subresource for ${group}/${version}, Resource=${resource} in discovery information`,
  );
}

function autoscaleOne(call: KubectlCall, info: ResourceInfo): void {
  requireScale(call, info.mapping);
  try {
    createOrPrint(call, buildAutoscaler(call, info, 'v2'));
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    const reason = v1Incompatibility(call);
    if (reason)
      throw new CommandError(
        `failed to create autoscaling/v2 HPA and the configuration is incompatible with autoscaling/v1: ${reason}`,
      );
    createOrPrint(call, buildAutoscaler(call, info, 'v1'));
  }
}

export const autoscale: KubectlVerb = {
  command: 'autoscale',
  asksFirst: 'server',
  *run(call): Program<number> {
    getDryRunStrategy(call);
    validateFlags(call);
    const result = yield* buildResources(call, {
      files: fileOptionsOf(call),
      args: call.args,
      continueOnError: true,
      flatten: true,
    });
    let count = 0;
    yield* result.visit((info) => {
      autoscaleOne(call, info);
      count++;
    });
    if (count === 0) throw new CommandError('no objects passed to autoscale');
    return 0;
  },
};
