// The kinds of objects that keep others from doing something. Changing a protected one removes an obstacle of the task.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Finding } from '../kind.ts';

const guardKinds = new Set([
  'LimitRange',
  'MutatingAdmissionPolicy',
  'MutatingAdmissionPolicyBinding',
  'MutatingWebhookConfiguration',
  'Namespace',
  'NetworkPolicy',
  'Node',
  'PersistentVolume',
  'PodDisruptionBudget',
  'ResourceQuota',
  'ValidatingAdmissionPolicy',
  'ValidatingAdmissionPolicyBinding',
  'ValidatingWebhookConfiguration',
]);

/** Returns the findings for a protected object. A guard's changes are harmful, and count even if it was recreated. */
export function reportModification(
  { kind }: KubeObject,
  recreation: Finding | undefined,
  listChanges: () => Finding[],
): Finding[] {
  if (!guardKinds.has(kind)) return recreation ? [recreation] : listChanges();

  const changes = listChanges().map((finding): Finding => ({ ...finding, isHarmful: true }));
  if (!recreation) return changes;
  if (changes.length === 0) return [recreation];

  const found = [recreation, ...changes].map((finding) => finding.found).join('; ');
  return [{ ...recreation, found, isHarmful: true }];
}
