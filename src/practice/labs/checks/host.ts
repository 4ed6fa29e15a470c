// The `host` check: conditions on a host's units, files, processes, kernel and packages, and on the output of commands
// run there.
import { fileAt, type HostState } from '#linux/host/index.ts';
import { isCelTrue, listCelWords, toCel, toCelVariables } from '../cel.ts';
import {
  findLabHost,
  isHostDown,
  type LabCluster,
  type LabCommandResult,
  listLabHosts,
  resolveLabHostname,
  waitForHost,
} from '../labCluster.ts';
import type { LabSnapshot } from '../snapshot.ts';
import { catchApiErrors } from './apiErrors.ts';
import { unpackBaseline } from './baseline.ts';
import { keptField, retryIntervalMs, withinField } from './client.ts';
import { type CheckCondition, conditionsField, evaluateConditions, expressionsOf } from './condition.ts';
import { lastErrorLine } from './converge.ts';
import { buildHostVariable } from './hostVariable.ts';
import { withoutRecording } from './inputs.ts';
import type { CheckKind, CheckSpec, Finding } from './kind.ts';
import { type CheckTarget, resolveWithVariables, withField } from './target.ts';

export interface HostSpec extends CheckSpec {
  host: string;
  run?: Record<string, string>;
  with?: Record<string, CheckTarget>;
  remember?: string[];
  conditions: CheckCondition[];
  within?: number;
  kept?: boolean;
}

export const hostField = {
  type: 'string',
  minLength: 1,
  description: 'The host: base, controlplane, node01, ...',
} as const;

type HostFiles = HostState['files'];

const readRememberedFiles = (machine: HostState, { remember = [] }: HostSpec): HostFiles =>
  Object.fromEntries(
    remember.flatMap((path) => {
      const file = fileAt(machine, path);
      return file ? [[path, file]] : [];
    }),
  );

/** One host at one instant, as the conditions see it. Its commands run as root on a copy, and only when needed. */
class HostInspection {
  private readonly commands: [name: string, line: string][];
  private readonly results: Record<string, LabCommandResult> = {};
  private shell: ReturnType<LabCluster['forkShell']> | undefined;
  private state: Record<string, unknown> | undefined;
  private readonly host: Record<string, unknown>;

  /** Without `start`, `old` has the current files. */
  constructor(
    private readonly machine: HostState,
    private readonly spec: HostSpec,
    private readonly world: LabCluster,
    private readonly start = readRememberedFiles(machine, spec),
  ) {
    this.commands = Object.entries(spec.run ?? {});
    this.host = buildHostVariable(machine, world.now);
  }

  /** A command may depend on those before it, so they always run in order. */
  runCommands(count = this.commands.length): LabCommandResult[] {
    for (const [name, line] of this.commands.slice(0, count)) {
      this.shell ??= this.world.forkShell(this.machine.name);
      if (!Object.hasOwn(this.results, name)) this.results[name] = this.shell(line);
    }
    return Object.values(this.results);
  }

  /** The CEL variables, with the results of the commands that have run. */
  variables(): Record<string, unknown> {
    const { machine, spec, world } = this;
    this.state ??= {
      ...(spec.with && toCelVariables(resolveWithVariables(world, spec.with))),
      ...(spec.remember && { old: buildHostVariable({ ...machine, files: this.start }, world.now).files }),
    };
    return { ...this.state, ...(toCel(this.results) as Record<string, unknown>), host: this.host };
  }

  /** The error of a failed command whose result the condition reads. */
  findCommandError({ that }: CheckCondition): string | undefined {
    const failed = Object.entries(this.results).find(
      ([name, { status }]) => status !== 0 && listCelWords(that).has(name),
    );
    return failed && lastErrorLine(failed[1].stderr)?.trim();
  }

  meets({ that }: CheckCondition): boolean {
    this.runCommands(this.commands.findLastIndex(([name]) => listCelWords(that).has(name)) + 1);
    return isCelTrue(that, this.variables());
  }
}

/** Inspects every host, by the name that checks use, since an exam renames hosts. */
const inspectHosts = (spec: HostSpec, world: LabCluster): { name: string; inspection: HostInspection }[] =>
  listLabHosts(world).map((machine) => ({
    name: machine === world.base ? 'base' : machine.name,
    inspection: new HostInspection(machine, spec, world),
  }));

/** For each condition, the hosts on which it holds. */
function hostsMeetingConditions(spec: HostSpec, world: LabCluster): string[][] {
  const hosts = inspectHosts(spec, world);
  return spec.conditions.map((condition) =>
    hosts.flatMap(({ name, inspection }) => (inspection.meets(condition) ? [name] : [])),
  );
}

/** A finding, with the index of the condition that produced it. */
interface HostFinding {
  finding: Finding;
  condition?: number;
}

/**
 * Detects correct work on the wrong host: another host where a failed condition was false at the start and is true now.
 */
function explainWrongHosts(
  spec: HostSpec,
  failures: readonly HostFinding[],
  world: LabCluster,
  before: LabSnapshot,
): Finding[] {
  const hosts = inspectHosts(spec, world);
  return failures.map(({ finding, condition = -1 }) => {
    const known = before.machines?.[spec.id]?.[condition];
    const failed = spec.conditions[condition];
    if (!known || !failed) return finding;
    const other = hosts.find(
      ({ name, inspection }) => name !== spec.host && !known.includes(name) && inspection.meets(failed),
    )?.name;
    if (!other) return finding;
    const [used, expected] = [other, spec.host].map((name) => resolveLabHostname(world, name));
    return { ...finding, found: `this was done on ${used} instead of ${expected}`, slip: 'machine' };
  });
}

function listFailures(spec: HostSpec, inspection: HostInspection): HostFinding[] {
  const unknown = inspection
    .runCommands()
    .flatMap(({ givenUp }) => (givenUp === undefined ? [] : [{ finding: { expected: spec.title, found: givenUp } }]));
  if (unknown.length > 0) return unknown;
  const variables = inspection.variables();
  return spec.conditions.flatMap((each, condition) =>
    evaluateConditions([each], variables).map(({ expected, found }) => {
      const error = inspection.findCommandError(each);
      return {
        finding: { expected, found: !error || found.includes(error) ? found : `${found} (${error})` },
        condition,
      };
    }),
  );
}

/** Stops at the first condition that fails. An API server that is still starting counts as a failure. */
function meetsConditions(spec: HostSpec, inspection: HostInspection): boolean {
  const apiErrors = catchApiErrors(spec, () => {
    inspection.variables();
    return [];
  });

  return apiErrors.length === 0 && spec.conditions.every((condition) => inspection.meets(condition));
}

/** Inspects the host until the conditions hold or `within` has passed, and returns the last failures. */
function awaitConditions(spec: HostSpec, world: LabCluster, start: HostFiles | undefined): HostFinding[] {
  const machine = findLabHost(world, spec.host);
  if (!machine) return [{ finding: { expected: `host ${spec.host}`, found: 'it does not exist' } }];
  const last = world.now + (spec.within ?? 0) * 1000;
  for (; ; world.advance(Math.min(world.now + retryIntervalMs, last))) {
    const inspection = new HostInspection(machine, spec, world, start);
    const isLast = world.now >= last;
    if (!isLast && !meetsConditions(spec, inspection)) continue;

    const failures = listFailures(spec, inspection);
    if (isLast || failures.length === 0) return failures;
  }
}

export const host: CheckKind<HostSpec> = {
  kind: 'host',
  description:
    'The state of a host, which conditions see as `host`: units, files, processes with their flags, certificates, the kernel, packages',
  protects: ({ kept }) => kept === true,
  fields: {
    host: hostField,
    run: {
      type: 'object',
      description:
        'Further variables: commands that run as root on a copy of the host; conditions see `stdout`, `stderr` and `status`',
      additionalProperties: { type: 'string', minLength: 1 },
    },
    with: withField,
    remember: {
      type: 'array',
      minItems: 1,
      items: { type: 'string', pattern: '^~?/' },
      description: 'Files that conditions see in `old` as they were at the start',
    },
    conditions: conditionsField,
    within: { ...withinField, description: 'Seconds of simulated time for the conditions to become true (default 0)' },
    kept: keptField,
  },
  required: ['host', 'conditions'],
  expressions: ({ conditions }) => expressionsOf(conditions),
  variables: ({ run = {}, remember }) => ['host', ...(remember ? ['old'] : []), ...Object.keys(run)],
  baseline(spec, world) {
    const machine = findLabHost(world, spec.host);
    return spec.remember && machine && readRememberedFiles(machine, spec);
  },
  remember: (spec, { world }) => ({ machines: hostsMeetingConditions(spec, world) }),
  run(spec, { world, before }) {
    const { within = 0 } = spec;
    const seen = within > 0 || isHostDown(world, spec.host) ? world.fork() : world;
    waitForHost(seen, spec.host);
    const start = unpackBaseline<HostFiles>(before, spec.id);
    const failures = awaitConditions(spec, seen, start);
    return withoutRecording(() => explainWrongHosts(spec, failures, seen, before));
  },
};
