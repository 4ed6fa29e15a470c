// Grades a lab. All checks run on the same copy of the cluster, except that checks that advance time use
// further copies.
import { readFile } from '#linux/host/index.ts';
import type { Instant } from '#lib/sim/index.ts';
import { catchApiErrors } from './checks/apiErrors.ts';
import { getCheckKind } from './checks/index.ts';
import type { CheckSpec, Finding, CheckContext } from './checks/kind.ts';
import type { Lab } from './lab.ts';
import { type CheckResult, type LabScore, computeScore } from './score.ts';
import type { LabSnapshot } from './snapshot.ts';
import { findLabHost, type LabCluster } from './labCluster.ts';

/** `world` must be a copy for grading only. `readUserFile` reads from the user's working directory. */
export function gradeLab(
  lab: Lab,
  world: LabCluster,
  before: LabSnapshot,
  readUserFile: (path: string) => string | undefined,
): LabScore {
  world.advance(world.now);
  const outputs = new Map<string, string>();
  const context: CheckContext = {
    world,
    before,
    files: lab.files,
    readFile: createCheckFileReader(world, readUserFile),
    onOutput: (id, output) => outputs.set(id, output),
  };
  // Checks that only observe the cluster share one copy, so that the time they wait for is simulated once.
  const observers = lab.checks.filter((spec) => isWaiting(spec) && canGradeOnRealCluster(spec));
  const followed =
    observers.length > 0 ? pollChecksTogether(observers, { ...context, world: world.fork() }) : undefined;
  return computeScore(
    toCheckResults(
      lab.checks.map((spec) => ({
        spec,
        findings: followed?.get(spec) ?? catchApiErrors(spec, () => getCheckKind(spec.kind).run(spec, context)),
      })),
    ).map((result) => {
      const output = outputs.get(result.id);
      return output ? { ...result, output } : result;
    }),
  );
}

const isWaiting = (spec: CheckSpec): boolean => getCheckKind(spec.kind).follow !== undefined;

/** Whether a check can also be graded on a real cluster: it only reads from the API and changes no state. */
export const canGradeOnRealCluster = (spec: CheckSpec): boolean => getCheckKind(spec.kind).anywhere?.(spec) ?? false;

/** A real cluster: it cannot be copied, and time passes for all checks at once. */
export interface RealClusterWorld extends LabCluster {
  /** Whether waiting longer may still change the cluster's state. */
  isMoving(): boolean;
}

/** Grades a lab on a real cluster. `onWaiting` receives the titles of the checks that may take a long time. */
export function gradeOnRealCluster(
  lab: Lab,
  world: RealClusterWorld,
  before: LabSnapshot,
  readUserFile: (path: string) => string | undefined,
  onWaiting: (titles: readonly string[]) => void,
): LabScore {
  const context: CheckContext = {
    world,
    before,
    files: lab.files,
    readFile: createCheckFileReader(world, readUserFile),
  };
  const specs = lab.checks.filter(canGradeOnRealCluster);
  const titles = specs.filter(isWaiting).map(({ title }) => title);
  if (titles.length > 0) onWaiting(titles);
  const startedAt = world.now;
  const followed = pollChecksTogether(specs, context, () => world.now > startedAt + grace && !world.isMoving());
  // Checks that do not wait run last, so that they see any state that became true in the meantime.
  const found = specs.map((spec) => ({
    spec,
    findings: followed.get(spec) ?? catchApiErrors(spec, () => getCheckKind(spec.kind).run(spec, context)),
  }));
  const left = lab.checks
    .filter((spec) => !canGradeOnRealCluster(spec))
    .map(({ title, weight }) => ({ title, weight }));
  return computeScore(toCheckResults(found), left);
}

/** How long controllers may take to start acting on a change, in milliseconds. */
const grace = 5_000;

/** Polls all waiting checks together, and gives up on the failing ones once `isSettled` returns true. */
function pollChecksTogether(
  specs: readonly CheckSpec[],
  context: CheckContext,
  isSettled = (): boolean => false,
): Map<CheckSpec, readonly Finding[]> {
  const found = new Map<CheckSpec, readonly Finding[]>();
  let waiting = specs.flatMap((spec) => {
    const observer = getCheckKind(spec.kind).follow?.(spec, context);
    return observer ? [{ spec, looks: observer }] : [];
  });
  while (waiting.length > 0) {
    const hasSettled = isSettled();
    const times: Instant[] = [];
    waiting = waiting.filter(({ spec, looks: observer }) => {
      const { done, value } = observer.next();
      const isOver = done || (hasSettled && value.findings.length > 0);
      if (isOver) found.set(spec, done ? value : value.findings);
      else times.push(value.again);
      return !isOver;
    });
    if (times.length > 0) context.world.advance(Math.min(...times));
  }
  return found;
}

/** Converts findings to results. Protective checks earn points only if at least one goal check passes. */
function toCheckResults(found: readonly { spec: CheckSpec; findings: readonly Finding[] }[]): CheckResult[] {
  const reached = found.some(({ spec, findings }) => findings.length === 0 && !protects(spec));
  return found.map(({ spec, findings }) => resultOf(spec, findings, reached));
}

const protects = (spec: CheckSpec): boolean => getCheckKind(spec.kind).protects?.(spec) ?? false;

function resultOf(spec: CheckSpec, findings: readonly Finding[], reached: boolean): CheckResult {
  const { id, kind, title, weight, why } = spec;
  const notScored = findings.length === 0 && protects(spec) && !reached;
  const passed = findings.length === 0 && !notScored;
  return {
    id,
    kind,
    title,
    weight,
    ...(why === undefined ? {} : { why }),
    passed,
    ...(notScored ? { notScored } : {}),
    points: passed ? weight : 0,
    findings,
  };
}

/** Creates a reader for files on a host or, if no host is named, in the user's working directory. */
export const createCheckFileReader =
  (world: LabCluster, readUserFile: (path: string) => string | undefined): CheckContext['readFile'] =>
  (path, name) => {
    if (name === undefined) return readUserFile(path);
    const host = findLabHost(world, name);
    return host && readFile(host, path);
  };
