// Recognizes the changes that do not limit the score: an annotation that nothing reads, and a note on a workload.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { deepCopy, type Json } from '#lib/json.ts';
import type { Finding } from '../kind.ts';

/** On other kinds, such as a Pod, Node or Namespace, a label has an effect. */
const workloadKinds = ['CronJob', 'DaemonSet', 'Deployment', 'Job', 'StatefulSet'];

const isNote = (path: string): boolean => /^metadata\.(labels|annotations)\b/.test(path);

/** The domains of Kubernetes and of the add-ons. Their subdomains count too. */
const componentDomains =
  /(^|\.)((kubernetes|k8s|x-k8s|cert-manager|metallb|argoproj|prometheus|rancher|tigera|traefik)\.io|helm\.sh|nginx\.(org|com)|metallb\.universe\.tf|projectcalico\.org)\//;

/** The local-path provisioner reads these. */
const plainKeys = ['volumeType', 'defaultVolumeType'];

const isReadByComponent = (key: string): boolean =>
  plainKeys.includes(key) || (componentDomains.test(key) && !/^kubernetes\.io\/(change-cause|description)$/.test(key));

/** Returns a copy in which the object and its templates have only the annotations that a component reads. */
export function withoutUnreadAnnotations(object: KubeObject): KubeObject {
  const copy = deepCopy(object);
  const { template, jobTemplate } = copy.spec ?? {};
  for (const owner of [copy, template, jobTemplate, jobTemplate?.spec?.template] as Json[]) {
    if (!owner?.metadata) continue;

    const kept = Object.entries(owner.metadata.annotations ?? {}).filter(([key]) => isReadByComponent(key));
    if (kept.length > 0) owner.metadata.annotations = Object.fromEntries(kept);
    else delete owner.metadata.annotations;
    if (Object.keys(owner.metadata).length === 0) delete owner.metadata;
  }
  return copy;
}

/** A check that names annotations reads them itself. */
export const namesAnnotations = (fields: readonly string[] = []): boolean =>
  fields.some((path) => path.split('.').includes('annotations'));

/** The finding for a protected object that has changed. `paths` are the changes without the unread annotations. */
export function reportModification({ kind }: KubeObject, paths: readonly string[], finding: Finding): Finding {
  const isSlight = paths.every((path) => workloadKinds.includes(kind) && isNote(path));
  return { ...finding, slip: 'changed', ...(isSlight && { isSlight }) };
}
