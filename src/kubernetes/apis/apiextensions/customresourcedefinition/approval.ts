// CRDs in API groups of the Kubernetes project need an annotation that links to their approval. Mirrors
// apihelpers/helpers.go.
import type { Json } from '#lib/json.ts';

export const approvalAnnotation = 'api-approved.kubernetes.io';
const message = `protected groups must have approval annotation "${approvalAnnotation}"`;
const reference = ', see https://github.com/kubernetes/enhancements/pull/1111';

export interface ApiApprovalState {
  status: 'True' | 'False';
  reason: 'ApprovedAnnotation' | 'UnapprovedAnnotation' | 'MissingAnnotation' | 'InvalidAnnotation';
  message: string;
}

/** Returns a CRD's approval state, or undefined if its group is not protected. */
export function approvalOf({ metadata, spec = {} }: Json): ApiApprovalState | undefined {
  if (!/(^|\.)(k8s|kubernetes)\.io$/.test(spec.group ?? '')) return undefined;
  const value: string = metadata.annotations?.[approvalAnnotation] ?? '';
  if (value === '') return { status: 'False', reason: 'MissingAnnotation', message: `${message}${reference}` };
  if (value.startsWith('unapproved'))
    return { status: 'False', reason: 'UnapprovedAnnotation', message: `not approved: ${JSON.stringify(value)}` };
  if (/^[a-z][a-z0-9+.-]*:\/\/[^/?#]/i.test(value))
    return { status: 'True', reason: 'ApprovedAnnotation', message: `approved in ${value}` };
  return {
    status: 'False',
    reason: 'InvalidAnnotation',
    message: `${message} with either a URL or a reason starting with "unapproved"${reference}`,
  };
}
