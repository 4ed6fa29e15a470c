// Recognizes the change that does not limit the score: a note on a workload, such as its change cause.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Finding } from '../kind.ts';

/** On other kinds, such as a Pod, Node, Namespace or StorageClass, a label or an annotation has an effect. */
const workloadKinds = ['CronJob', 'DaemonSet', 'Deployment', 'Job', 'StatefulSet'];

const isNote = (path: string): boolean => /^metadata\.(labels|annotations)\b/.test(path);

/** The finding for a protected object that has changed at these paths. */
export function reportModification({ kind }: KubeObject, paths: readonly string[], finding: Finding): Finding {
  const isSlight = workloadKinds.includes(kind) && paths.every(isNote);
  return { ...finding, slip: 'changed', ...(isSlight && { isSlight }) };
}
