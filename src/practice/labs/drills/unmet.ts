// The unmet requirements of a drill. Its checks have no titles, so each requirement names the object that it is about.
import { revealInvisible } from '#lib/formats/printable.ts';
import type { CheckSpec } from '../checks/kind.ts';
import { type CheckTarget, describeTarget } from '../checks/target.ts';
import type { LabScore } from '../score.ts';

export interface UnmetRequirement {
  /** The object, file or host that is wrong. Undefined if `expected` or `found` names it. */
  subject?: string;
  expected: string;
  found: string;
  /** As in a finding. */
  missing?: string;
}

type TargetedCheck = CheckSpec & Partial<CheckTarget> & { path?: string; host?: string };

/** Returns undefined for a check on several objects, and for the kinds of checks whose findings name the object. */
function describeSubject({ kind, resource, namespace, name, path, host }: TargetedCheck): string | undefined {
  if (kind === 'host') return host;
  if (kind === 'file' && path !== undefined) return path.startsWith('/') || host ? path : `~/${path}`;
  if (!['object', 'converge'].includes(kind) || resource === undefined || name === undefined) return undefined;
  return describeTarget({ resource, name, ...(namespace && namespace !== 'default' ? { namespace } : {}) });
}

export const listUnmetRequirements = (checks: readonly CheckSpec[], { results }: LabScore): UnmetRequirement[] =>
  results.flatMap(({ id, findings }) => {
    const check = checks.find((one) => one.id === id);
    const subject = check && describeSubject(check);
    return findings.map(({ expected, found, missing }) => ({
      ...(subject === undefined || expected.includes(subject) ? {} : { subject }),
      expected: revealInvisible(expected),
      found: revealInvisible(found),
      ...(missing && { missing }),
    }));
  });
