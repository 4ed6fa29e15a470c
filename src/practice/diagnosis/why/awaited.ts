// Whether a failed check waits for something to work. Only then can it have a cause: a wrong value that works has none.
import type { AuthzSpec } from '../../labs/checks/authz.ts';
import type { ConvergeSpec } from '../../labs/checks/converge.ts';
import type { DnsSpec } from '../../labs/checks/dns.ts';
import type { AwaitedState, CheckSpec } from '../../labs/checks/kind.ts';
import type { ProbeSpec } from '../../labs/checks/probe.ts';
import type { CheckTarget } from '../../labs/checks/target.ts';
import { type CheckResult, checkStatusOf } from '../../labs/index.ts';

export const isOnObjects = (spec: CheckSpec): spec is ConvergeSpec =>
  spec.kind === 'converge' || spec.kind === 'object';
export const isAuthz = (spec: CheckSpec): spec is AuthzSpec => spec.kind === 'authz';
export const isProbe = (spec: CheckSpec): spec is ProbeSpec => spec.kind === 'probe';
export const isDns = (spec: CheckSpec): spec is DnsSpec => spec.kind === 'dns';

export const gradesRole = (spec: CheckSpec): boolean => isAuthz(spec) && spec.role?.grants !== undefined && !spec.allow;

const gradesBinding = (spec: CheckSpec): boolean =>
  isOnObjects(spec) && /^(cluster)?rolebindings\./.test(spec.resource);

export const gradesGrant = (spec: CheckSpec): boolean => gradesRole(spec) || gradesBinding(spec);

export const listAwaited = <Kind extends AwaitedState['kind']>({ awaited = [] }: CheckResult, kind: Kind) =>
  awaited.filter((each): each is Extract<AwaitedState, { kind: Kind }> => each.kind === kind);

/** Returns the variables of the failed conditions that read a status. */
export function listAwaitedTargets(spec: ConvergeSpec, result: CheckResult): CheckTarget[] {
  const read = listAwaited(result, 'status').flatMap(({ variables }) => variables);
  // Next to the check's own target, the other variables only supply expected values.
  const targets =
    read.includes('object') || read.includes('objects')
      ? [spec]
      : Object.entries(spec.with ?? {}).flatMap(([name, target]) => (read.includes(name) ? [target] : []));
  return targets.filter(({ when }) => !when);
}

/** Whether the check is of a kind, or has failed in a way, that can have a cause. It does not read the cluster. */
export function mayHaveCause(spec: CheckSpec, result: CheckResult): boolean {
  if (checkStatusOf(result) !== 'failed') return false;
  if (listAwaited(result, 'apiServer').length > 0 || gradesGrant(spec)) return true;
  if (isOnObjects(spec)) return listAwaitedTargets(spec, result).length > 0;
  if (isAuthz(spec) || isProbe(spec)) return result.awaited !== undefined;
  return isDns(spec) || spec.kind === 'health';
}
