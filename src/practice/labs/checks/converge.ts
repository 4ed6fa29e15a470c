// The `converge` check: conditions that must become true as time passes, and stay true. Evaluated on a copy of the
// cluster.

import type { LabCluster } from '../labCluster.ts';
import { PreparationError, runSetupStep } from '../prepare.ts';
import { conditionNotMet, createConditionObserver, expressionsOf } from './condition.ts';
import type {
  CheckContext,
  CheckKind,
  CheckObservation,
  CheckPolling,
  CheckPolls,
  Finding,
  JsonSchema,
} from './kind.ts';
import { type ObjectCheckSpec, objectFields, readObjectVariables } from './object.ts';
import { failedObservation, observeWithApi, pollIntervalMs, runAlone } from './polling.ts';
import { missingObjectFinding, targetVariableName } from './target.ts';

/** A command of `first`, with the text to show if it fails. */
export interface TestStep {
  run: string;
  expect: string;
  found?: string;
}

export interface ConvergeSpec extends ObjectCheckSpec {
  /** Commands that run on the copy before the conditions are evaluated. */
  first?: (string | TestStep)[];
  /** The conditions must become true within `within` seconds and stay true for `hold` seconds. */
  within?: number;
  hold?: number;
}

const defaults = { within: 60, hold: 10 };

function* pollConditions(spec: ConvergeSpec, world: LabCluster): CheckPolls {
  const { within = defaults.within, hold = defaults.hold } = spec;
  const observeConditions = createConditionObserver(spec.conditions);
  const observe = (): CheckObservation =>
    observeWithApi(spec, () => {
      const variables = readObjectVariables(spec, world);
      return variables
        ? observeConditions(variables)
        : failedObservation(() => [missingObjectFinding(world.client, spec)]);
    });
  const last = world.now + within * 1000;
  let seen = observe();
  for (; !seen.passes && world.now < last; seen = observe()) yield { ...seen, nextPollAt: world.now + pollIntervalMs };

  const end = world.now + hold * 1000;
  for (; seen.passes && world.now < end; seen = observe()) yield { ...seen, nextPollAt: world.now + pollIntervalMs };
  return seen.describe();
}

const nonEmpty: JsonSchema = { type: 'string', minLength: 1 };

export const firstField: JsonSchema = {
  type: 'array',
  minItems: 1,
  description: 'Commands to run on the copy first: kubectl commands, `ssh HOST COMMAND`, `sleep SECONDS` or `settle`',
  items: {
    anyOf: [
      nonEmpty,
      {
        type: 'object',
        description: 'A command, with the Expected and Found texts to show if it fails',
        properties: { run: nonEmpty, expect: nonEmpty, found: nonEmpty },
        required: ['run', 'expect'],
        additionalProperties: false,
      },
    ],
  },
};

/** klog lines such as kubectl's discovery retries, and the closing line of kubeadm. */
const errorNoise = /^([EWI]\d{4} |To see the stack trace)/;

export const lastErrorLine = (stderr: string): string | undefined =>
  stderr.split('\n').findLast((line) => line.trim() !== '' && !errorNoise.test(line));

/**
 * Runs the commands of `first`. A failure is reported without the command, which belongs to the grader and not to the
 * user's cluster.
 */
export function runTestSteps(
  { first = [], title }: Pick<ConvergeSpec, 'first' | 'title'>,
  copy: LabCluster,
  files: CheckContext['files'],
): Finding | undefined {
  for (const entry of first) {
    const step: TestStep = typeof entry === 'string' ? { run: entry, expect: title } : entry;
    try {
      runSetupStep(step.run, copy, files);
    } catch (error) {
      if (!(error instanceof PreparationError)) throw error;
      const message = lastErrorLine(error.reason.replace(/^command terminated with exit code \d+$/m, ''));
      const found = step.found && message ? `${step.found} (${message})` : (step.found ?? message);
      return { expected: step.expect, found: found ?? lastErrorLine(error.reason) ?? conditionNotMet };
    }
  }
  return undefined;
}

const polling: CheckPolling<ConvergeSpec> = {
  copyKey: ({ first = [] }) => JSON.stringify(first.map((step) => (typeof step === 'string' ? step : step.run))),
  prepareCopy: runTestSteps,
  poll: pollConditions,
};

export const converge: CheckKind<ConvergeSpec> = {
  kind: 'converge',
  description:
    'Like object, but evaluated on a copy of the cluster while time passes: the conditions must become true and stay true',
  protects: ({ kept }) => kept === true,
  isSymptom: ({ first, conditions }, { awaited, expected }) =>
    awaited !== undefined || first !== undefined || !conditions.some(({ expect }) => expect === expected),
  fields: {
    ...objectFields,
    first: firstField,
    within: {
      type: 'integer',
      minimum: 0,
      maximum: 3600,
      description: `Seconds of simulated time for the conditions to become true (default ${defaults.within})`,
    },
    hold: {
      type: 'integer',
      minimum: 0,
      maximum: 3600,
      description: `Seconds for which they must stay true (default ${defaults.hold})`,
    },
  },
  required: ['resource', 'conditions'],
  expressions: ({ conditions }) => expressionsOf(conditions),
  variables: (spec) => [targetVariableName(spec)],
  anywhere: ({ first }) => first === undefined,
  polling,
  run: runAlone(polling),
};
