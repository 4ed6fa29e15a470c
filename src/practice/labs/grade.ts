// Grades a lab. All checks run on the same copy of the cluster, except that checks that advance time use
// further copies, which those that only observe share.

import { readFile } from '#linux/host/index.ts';
import { catchApiErrors } from './checks/apiErrors.ts';
import { shortenText } from './checks/differences.ts';
import { getCheckKind } from './checks/index.ts';
import { getInputLog, InputLog, recordInputs } from './checks/inputs.ts';
import type { CheckContext, CheckSpec, Finding } from './checks/kind.ts';
import { pollOnCopy, pollTogether } from './checks/polling.ts';
import { selectReason } from './checks/reasons.ts';
import { isSafeguardsCheck } from './checks/safeguards/spec.ts';
import { listAwaitedItems } from './items/dependencies.ts';
import type { Lab } from './lab.ts';
import { findLabHost, type LabCluster, resolveLabHostname } from './labCluster.ts';
import { canGradeOnRealCluster, selectRealClusterChecks } from './realClusterChecks.ts';
import { type CheckResult, computeScore, type LabScore, limitedPoints } from './score.ts';
import type { LabSnapshot } from './snapshot.ts';
import { withoutUnstatedSlip } from './stated.ts';

/** `world` must be a copy for grading only. `readUserFile` reads from the user's working directory. */
export function gradeLab(
  lab: Pick<Lab, 'checks' | 'files' | 'task' | 'namespace'>,
  world: LabCluster,
  before: LabSnapshot,
  readUserFile: (path: string) => string | undefined,
): LabScore {
  // A controller can back off for 16 minutes, so the verdict would otherwise depend on when the user checks.
  world.retryNow();
  const outputs = new Map<string, string>();
  const context: CheckContext = {
    world,
    before,
    files: lab.files,
    readFile: createCheckFileReader(world, readUserFile),
    onOutput: (id, output) => outputs.set(id, output),
  };
  const logs = new Map(lab.checks.map((spec) => [spec, new InputLog()]));
  const polled = new Map<CheckSpec, readonly Finding[]>();
  /** Runs a check, together with the remaining checks that need the same copy of the cluster. */
  const run = (spec: CheckSpec): readonly Finding[] => {
    const kind = getCheckKind(spec.kind);
    if (kind.polling && !polled.has(spec)) {
      const others = lab.checks.filter((other) => other !== spec && !polled.has(other) && sharesCopy(spec, other));
      for (const entry of pollOnCopy(kind.polling, [spec, ...others], context, logs)) polled.set(...entry);
    }
    return polled.get(spec) ?? recordInputs(logs.get(spec), () => kind.run(spec, context));
  };

  // These copy the cluster before any other check reads it, which runs the programs in Pods up to now.
  for (const spec of lab.checks) if (isWaiting(spec) && canGradeOnRealCluster(spec)) run(spec);
  const checked = [...logs].map(([spec, log]) => ({
    spec,
    findings: catchApiErrors(spec, () => run(spec)).map((finding) => withoutUnstatedSlip(lab, spec, finding)),
    inputs: log.summarize(),
  }));

  const hasOpenGoal = checked.some(({ spec, findings }) => findings.length > 0 && !protects(spec));
  const found = checked.map((each) => {
    const { spec, findings } = each;
    if (hasOpenGoal || findings.some(({ isSlight }) => !isSlight)) return each;

    const outages = catchApiErrors(spec, () => getCheckKind(spec.kind).findOutages?.(spec, context) ?? []);
    return { ...each, findings: [...outages, ...findings] };
  });
  return computeScore(
    toCheckResults(found, context).map((result) => {
      const output = outputs.get(result.id);
      return output ? { ...result, output } : result;
    }),
  );
}

function sharesCopy(a: CheckSpec, b: CheckSpec): boolean {
  const { polling } = getCheckKind(a.kind);
  return a.kind === b.kind && polling !== undefined && polling.copyKey(a) === polling.copyKey(b);
}

const isWaiting = (spec: CheckSpec): boolean => getCheckKind(spec.kind).polling !== undefined;

/** Whether a check only reads state. The others advance time on copies of the cluster, which is slow when they fail. */
export const isQuickCheck = ({ kind }: CheckSpec): boolean =>
  ['absent', 'authz', 'file', 'object', 'safeguards', 'unchanged'].includes(kind);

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
  const { graded: specs, left } = selectRealClusterChecks(lab);
  const titles = specs.filter(isWaiting).map(({ title }) => title);
  if (titles.length > 0) onWaiting(titles);

  const startedAt = world.now;
  const polls = specs.flatMap((spec) => {
    const { polling } = getCheckKind(spec.kind);
    return polling ? [[spec, polling.poll(spec, world, world)] as const] : [];
  });
  const followed = pollTogether(new Map(polls), world, {
    isSettled: () => world.now > startedAt + grace && !world.isMoving(),
  });

  // Checks that do not wait run last, so that they see any state that became true in the meantime.
  const found = specs.map((spec) => ({
    spec,
    findings: (followed.get(spec) ?? catchApiErrors(spec, () => getCheckKind(spec.kind).run(spec, context))).map(
      (finding) => withoutUnstatedSlip(lab, spec, finding),
    ),
  }));
  return computeScore(toCheckResults(found, context), left);
}

/** How long controllers may take to start acting on a change, in milliseconds. */
const grace = 5_000;

/** Converts findings to results. Protective checks earn points only if at least one goal check passes. */
function toCheckResults(
  found: readonly ({ spec: CheckSpec } & Pick<CheckResult, 'findings' | 'inputs'>)[],
  context?: CheckContext,
): CheckResult[] {
  const goals = found.filter(({ spec }) => !protects(spec));
  const reached =
    goals.some(({ findings }) => findings.length === 0) ||
    goals.some(({ spec }) => context && getCheckKind(spec.kind).isPartlyMet?.(spec, context));
  const isLinked = hasItems(found.map(({ spec }) => spec));
  const failed = found
    .filter(({ findings }) => findings.length > 0)
    .map(({ spec, findings }) => (findings.some(({ isIndependent }) => isIndependent) ? { ...spec, after: [] } : spec));

  const reported = found.filter(({ spec, findings }) => findings.length > 0 || !isSafeguardsCheck(spec));
  return reported.map(({ spec, findings, inputs }) => {
    const failure = failed.find(({ id }) => id === spec.id);
    const after = isLinked && failure ? listAwaitedItems(failure, failed) : [];
    return {
      ...resultOf(spec, findings, reached, after.length > 0),
      ...(isLinked && { items: spec.items ?? [] }),
      ...(inputs && { inputs }),
      ...(after.length > 0 && { after }),
    };
  });
}

/** The score of a task in which only these checks fail. */
export const scoreFindings = ({ checks }: Lab, failures: readonly Pick<CheckResult, 'id' | 'findings'>[]): LabScore =>
  computeScore(
    toCheckResults(
      checks.map((spec) => ({ spec, findings: failures.find(({ id }) => id === spec.id)?.findings ?? [] })),
    ),
  );

/** The zero score of a task that was never opened. It has no findings. */
export const unopenedScore = ({ checks }: Lab): LabScore => ({
  points: 0,
  passed: false,
  results: checks
    .filter((spec) => !isSafeguardsCheck(spec))
    .map((spec) => ({
      ...resultOf(spec, [], false),
      ...(hasItems(checks) && { items: spec.items ?? [] }),
      points: 0,
      passed: false,
    })),
});

export const protects = (spec: CheckSpec): boolean => getCheckKind(spec.kind).protects?.(spec) ?? false;

/** Whether each check has its items or is a constraint. Otherwise, results list the checks. */
export const hasItems = (checks: readonly CheckSpec[]): boolean =>
  checks.some(({ items }) => items?.length) && checks.every((spec) => spec.items || protects(spec));

const maxFoundLength = 320;

const completeFinding = ({ source, found, awaited: _, ...finding }: Finding): Finding => ({
  ...finding,
  found: [found, source].flatMap((text) => (text === undefined ? [] : shortenText(text, maxFoundLength))).join('; '),
});

/** A protective check that belongs to an item is none, because honest mistakes fail "the rollout is complete". */
const isConstraint = (spec: CheckSpec): boolean => (spec.items ? spec.items.length === 0 : protects(spec));

/** The lowest limit wins. A constraint that waits for an item is not known to be broken. */
function applyScoreLimit(spec: CheckSpec, finding: Finding, awaitsItem: boolean): Finding {
  if (finding.isSlight) return finding;

  const isLimited = finding.slip === 'allowed' || (isConstraint(spec) && !spec.slight && !awaitsItem);
  const limits = [finding.maxPoints, spec.maxPoints, isLimited ? limitedPoints : undefined].flatMap(
    (limit) => limit ?? [],
  );
  return limits.length > 0 ? { ...finding, maxPoints: Math.min(...limits) } : finding;
}

/** The part of its weight that a constraint keeps if all its findings are slight. */
const slightShare = 0.6;

/** An item keeps nothing, because the task asks for exactly that. */
function shareSlightFindings(spec: CheckSpec, findings: readonly Finding[], reached: boolean): readonly Finding[] {
  const keepsShare = reached && isConstraint(spec) && findings.every(({ isSlight }) => isSlight);
  return keepsShare ? findings.map((finding, i) => (i === 0 ? { ...finding, share: slightShare } : finding)) : findings;
}

function resultOf(spec: CheckSpec, found: readonly Finding[], reached: boolean, awaitsItem = false): CheckResult {
  const { id, kind, title, weight } = spec;
  const findings = shareSlightFindings(spec, found, reached);
  const why = selectReason(spec, findings);
  const notScored = findings.length === 0 && protects(spec) && !reached;
  const passed = findings.length === 0 && !notScored;
  const awaited = findings.flatMap((finding) => finding.awaited ?? []);
  const symptoms = findings.filter((finding) => getCheckKind(kind).isSymptom?.(spec, finding));
  const symptom = symptoms.find((finding) => finding.awaited) ?? symptoms[0];
  return {
    id,
    kind,
    title,
    weight,
    ...(why === undefined ? {} : { why }),
    passed,
    ...(notScored ? { notScored } : {}),
    points: passed ? weight : Math.floor(weight * (findings[0]?.share ?? 0)),
    findings: findings.map((finding) => completeFinding(applyScoreLimit(spec, finding, awaitsItem))),
    ...(awaited.length > 0 ? { awaited } : {}),
    ...(symptom && { symptom: { expected: symptom.expected, found: shortenText(symptom.found, maxFoundLength) } }),
  };
}

/** Creates a reader for files on a host or, if no host is named, in the user's working directory. */
export const createCheckFileReader =
  (world: LabCluster, readUserFile: (path: string) => string | undefined): CheckContext['readFile'] =>
  (path, name) => {
    getInputLog()?.add('files', { host: name && resolveLabHostname(world, name), path });
    if (name === undefined) return readUserFile(path);
    const host = findLabHost(world, name);
    return host && readFile(host, path);
  };
