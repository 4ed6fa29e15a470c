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

const maxFoundLines = 3;

/** The layout of a long output is not what a check has rejected. */
function shortenOutput(text: string): string {
  const lines = text.split('\n').flatMap((line) => line.trim().replace(/\s+/g, ' ') || []);
  if (text.split('\n').length <= maxFoundLines || lines.length === 0) return text;
  return lines.slice(0, maxFoundLines).join('\n') + (lines.length > maxFoundLines ? ' (…)' : '');
}

type TargetedCheck = CheckSpec & Partial<CheckTarget> & { path?: string; host?: string };

/** Returns undefined for a check on several objects, and for the kinds of checks whose findings name the object. */
function describeSubject({ kind, resource, namespace, name, path, host }: TargetedCheck): string | undefined {
  // The user works on the base host without logging in to it.
  if (kind === 'host') return host === 'base' ? undefined : host;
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
      found: revealInvisible(shortenOutput(found)),
      ...(missing && { missing }),
    }));
  });
