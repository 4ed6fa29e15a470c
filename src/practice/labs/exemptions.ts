// The `exemptions` key of a lab or a drill, with which its author states why a generated proof does not apply.
import type { JsonSchema } from './checks/kind.ts';

const exemptProofs = [
  'widening',
  'other-changes',
  'findings',
  'verification',
  'waiting',
  'test-pods',
  'test-objects',
  'walkthrough',
  'images',
] as const;

/** The lists of NetworkPolicies, roles and bindings that the widening proof extends, by field name. */
const widenedFields = [
  'ingress',
  'egress',
  'from',
  'to',
  'ports',
  'rules',
  'verbs',
  'apiGroups',
  'resources',
  'resourceNames',
  'nonResourceURLs',
  'subjects',
] as const;

export type WidenedField = (typeof widenedFields)[number];

export interface ProofExemption {
  proof: (typeof exemptProofs)[number];
  /** Limits a `widening` exemption to one object, as `KIND/NAME`. */
  object?: string;
  /** Limits a `widening` exemption to these lists. */
  lists?: readonly WidenedField[];
  /** Limits a `findings` or `verification` exemption to these wrong answers, by name. */
  scripts?: readonly string[];
  reason: string;
}

export const exemptionsField: JsonSchema = {
  type: 'array',
  minItems: 1,
  description: 'Generated proofs of `cka-lab lab test` that do not apply, each with a reason; grading ignores them',
  items: {
    type: 'object',
    properties: {
      proof: { type: 'string', enum: exemptProofs, description: 'The proof that does not apply' },
      object: {
        type: 'string',
        pattern: '^(NetworkPolicy|(Cluster)?Role(Binding)?)/.+$',
        description: 'KIND/NAME of the object that may be widened; defaults to all',
      },
      lists: {
        type: 'array',
        minItems: 1,
        items: { type: 'string', enum: widenedFields },
        description: 'The lists that may be widened; defaults to all',
      },
      scripts: {
        type: 'array',
        minItems: 1,
        items: { type: 'string', minLength: 1 },
        description: 'The scripts in wrong/ that a findings or verification exemption covers; defaults to all',
      },
      reason: { type: 'string', minLength: 1, description: 'Why the task makes this result correct' },
    },
    required: ['proof', 'reason'],
    additionalProperties: false,
  },
};
