// The `converge` check: conditions that must become true as time passes, and stay true. Evaluated on a copy of the
// cluster.
import { PreparationError, runSetupStep } from '../prepare.ts';
import type { LabCluster } from '../labCluster.ts';
import { catchApiErrors } from './apiErrors.ts';
import { keptField } from './client.ts';
import { conditionNotMet, expressionsOf } from './condition.ts';
import type { CheckKind, Finding, JsonSchema, CheckPollResult, CheckContext } from './kind.ts';
import { evaluateObjectCheck, type ObjectCheckSpec, objectFields } from './object.ts';
import { targetVariableName } from './target.ts';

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
  kept?: boolean;
}

const defaults = { within: 60, hold: 10 };
const stepMs = 1000;

function* pollConditions(spec: ConvergeSpec, world: LabCluster): Generator<CheckPollResult, readonly Finding[], void> {
  const { within = defaults.within, hold = defaults.hold } = spec;
  const evaluateOnce = (): readonly Finding[] => catchApiErrors(spec, () => evaluateObjectCheck(spec, world));
  const last = world.now + within * 1000;
  let findings = evaluateOnce();
  for (; findings.length > 0 && world.now < last; findings = evaluateOnce())
    yield { findings, again: world.now + stepMs };
  const end = world.now + hold * 1000;
  for (; findings.length === 0 && world.now < end; findings = evaluateOnce())
    yield { findings, again: world.now + stepMs };
  return findings;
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

/** The last line of an error, without klog lines such as kubectl's discovery retries. */
const lastErrorLine = (stderr: string): string | undefined =>
  stderr.split('\n').findLast((line) => line.trim() !== '' && !/^[EWI]\d{4} /.test(line));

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
      return { expected: step.expect, found: step.found ?? lastErrorLine(error.reason) ?? conditionNotMet };
    }
  }
  return undefined;
}

export const converge: CheckKind<ConvergeSpec> = {
  kind: 'converge',
  description:
    'Like object, but evaluated on a copy of the cluster while time passes: the conditions must become true and stay true',
  protects: ({ kept }) => kept === true,
  fields: {
    ...objectFields,
    kept: keptField,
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
  follow: (spec, { world }) => pollConditions(spec, world),
  run(spec, { world, files }) {
    const copy = world.fork();
    const failure = runTestSteps(spec, copy, files);
    if (failure) return [failure];
    const polls = pollConditions(spec, copy);
    for (;;) {
      const { done, value } = polls.next();
      if (done) return value;
      copy.advance(value.again);
    }
  },
};
