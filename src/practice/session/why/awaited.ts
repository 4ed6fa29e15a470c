// Whether a failed check waits for something to work. Only then can it have a cause: a wrong value that works has none.
import type { AuthzSpec } from '../../labs/checks/authz.ts';
import type { ConvergeSpec } from '../../labs/checks/converge.ts';
import type { DnsSpec } from '../../labs/checks/dns.ts';
import type { CheckSpec } from '../../labs/checks/kind.ts';
import type { ProbeSpec } from '../../labs/checks/probe.ts';
import type { CheckTarget } from '../../labs/checks/target.ts';
import { type CheckResult, checkStatusOf } from '../../labs/index.ts';

export const isOnObjects = (spec: CheckSpec): spec is ConvergeSpec =>
  spec.kind === 'converge' || spec.kind === 'object';
export const isAuthz = (spec: CheckSpec): spec is AuthzSpec => spec.kind === 'authz';
export const isProbe = (spec: CheckSpec): spec is ProbeSpec => spec.kind === 'probe';
export const isDns = (spec: CheckSpec): spec is DnsSpec => spec.kind === 'dns';

/** What a condition reads if it is about the state of an object, and not about its spec. */
const readsStatus =
  /\bstatus\b|\b(hasCondition|conditions|rolloutComplete|containerStatuses|endpoints|parentStatuses)\(|\.(ready|available)\b/;

/** Returns the variables of the failed conditions that read a status. */
export function listAwaitedTargets(spec: ConvergeSpec, { findings }: CheckResult): CheckTarget[] {
  const failed = spec.conditions.filter(
    ({ that, expect }) => readsStatus.test(that) && findings.some(({ expected }) => expected.startsWith(expect)),
  );
  const isRead = (name: string): boolean => failed.some(({ that }) => new RegExp(`(?<![\\w."'])${name}\\b`).test(that));
  // Next to the check's own target, the other variables only supply expected values.
  const targets = isRead('objects?')
    ? [spec]
    : Object.entries(spec.with ?? {}).flatMap(([name, target]) => (isRead(name) ? [target] : []));
  return targets.filter(({ when }) => !when);
}

/** Whether the check is of a kind, or has failed in a way, that can have a cause. It does not read the cluster. */
export function mayHaveCause(spec: CheckSpec, result: CheckResult): boolean {
  if (checkStatusOf(result) !== 'failed') return false;
  if (result.findings.some(({ found }) => found === 'the API server is not reachable')) return true;
  if (isOnObjects(spec)) return listAwaitedTargets(spec, result).length > 0;
  if (isAuthz(spec)) return result.findings.some(({ found }) => found.startsWith('the request is forbidden'));
  if (isProbe(spec)) return result.findings.some(({ expected }) => expected.includes(' can connect to '));
  return isDns(spec) || spec.kind === 'health';
}
