// The `reboot` check: conditions that must become true after a host is rebooted, and stay true. Evaluated on a copy of
// the cluster.
import { toCelVariables } from '../cel.ts';
import { findLabHost, type LabCluster, resolveLabHostname, waitForHost } from '../labCluster.ts';
import { keptField } from './client.ts';
import { type CheckCondition, conditionsField, createConditionObserver, expressionsOf } from './condition.ts';
import { hostField } from './host.ts';
import { buildHostVariable } from './hostVariable.ts';
import type { CheckKind, CheckObservation, CheckPolling, CheckPolls, CheckSpec } from './kind.ts';
import { failedObservation, observeWithApi, pollIntervalMs, runAlone } from './polling.ts';
import {
  type CheckTarget,
  lookUpTarget,
  missingObjectFinding,
  resolveWithVariables,
  targetFields,
  targetVariableName,
  withField,
} from './target.ts';

export interface RebootSpec extends CheckSpec, Partial<CheckTarget> {
  host: string;
  with?: Record<string, CheckTarget>;
  conditions: CheckCondition[];
  within?: number;
  hold?: number;
  kept?: boolean;
}

/**
 * A node that fails to come back still shows as Ready for 50 seconds, so a hold of one minute is enough to detect it.
 */
const defaults = { within: 120, hold: 60 };

function createObserver(spec: RebootSpec, world: LabCluster): () => CheckObservation {
  const observeConditions = createConditionObserver(spec.conditions);
  const target = spec.resource === undefined ? undefined : (spec as CheckTarget);
  return () =>
    observeWithApi(spec, () => {
      const machine = findLabHost(world, spec.host);
      if (!machine) return failedObservation(() => [{ expected: `host ${spec.host}`, found: 'it does not exist' }]);
      const object = target && lookUpTarget(world.client, target);
      if (target && object === null) return failedObservation(() => [missingObjectFinding(world.client, target)]);
      const objects = {
        ...resolveWithVariables(world, spec.with),
        ...(target ? { [targetVariableName(target)]: object } : {}),
      };
      return observeConditions({ ...toCelVariables(objects), host: buildHostVariable(machine, world.now) });
    });
}

function* pollAfterReboot(spec: RebootSpec, copy: LabCluster, original: LabCluster): CheckPolls {
  const { host, within = defaults.within, hold = defaults.hold } = spec;
  const observe = createObserver(spec, copy);
  const last = copy.now + within * 1000;
  for (let since: number | undefined; ;) {
    const seen = observe();
    since = seen.passes ? (since ?? copy.now) : undefined;
    if (since !== undefined && copy.now - since >= hold * 1000) return [];
    if (since === undefined && copy.now >= last) {
      const passesBeforeReboot = createObserver(spec, original)().passes;
      return seen.describe().map(({ expected, found }) => ({
        expected: `${expected} (after rebooting ${resolveLabHostname(copy, host)})`,
        found,
        ...(passesBeforeReboot ? { slip: 'reboot' } : {}),
      }));
    }
    yield { ...seen, nextPollAt: copy.now + pollIntervalMs };
  }
}

const polling: CheckPolling<RebootSpec> = {
  // Reading an object runs the programs in Pods up to that time, which can write files on the host.
  copyKey: (spec) => JSON.stringify([spec.host, (spec.resource ?? spec.with) !== undefined]),
  prepareCopy({ host }, copy) {
    copy.reboot(resolveLabHostname(copy, host));
    waitForHost(copy, host);
    return undefined;
  },
  poll: pollAfterReboot,
};

export const reboot: CheckKind<RebootSpec> = {
  kind: 'reboot',
  description:
    'Conditions on a host (`host`) and on objects that must become true and stay true after the host is rebooted, on a copy of the cluster',
  protects: ({ kept }) => kept === true,
  fields: {
    host: hostField,
    ...targetFields,
    with: withField,
    conditions: conditionsField,
    within: {
      type: 'integer',
      minimum: 0,
      maximum: 3600,
      description: `Seconds of simulated time after boot for the conditions to become true (default ${defaults.within})`,
    },
    hold: {
      type: 'integer',
      minimum: 0,
      maximum: 3600,
      description: `Seconds for which they must stay true (default ${defaults.hold})`,
    },
    kept: keptField,
  },
  required: ['host', 'conditions'],
  expressions: ({ conditions }) => expressionsOf(conditions),
  variables: (spec) => ['host', ...(spec.resource === undefined ? [] : [targetVariableName(spec as CheckTarget)])],
  polling,
  run: runAlone(polling),
};
