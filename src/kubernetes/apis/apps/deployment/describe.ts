// The output of `kubectl describe deployment`.
import { byCodePoint } from '#lib/go/goFormat.ts';
import { deepEqual } from '#lib/json.ts';
import { formatSelector, fromLabelSelector } from '../../../apimachinery/labels.ts';
import { controllerOf } from '../../../apimachinery/object.ts';
import { writeConditionsWithReason } from '../../describe/conditions.ts';
import type { DescribeReader, Describer } from '../../describe/contract.ts';
import type { DescribeWriter } from '../../describe/describeWriter.ts';
import { orNone, writeLabelsAndAnnotations, writeName } from '../../describe/metadata.ts';
import { writePodTemplate } from '../../describe/podTemplate.ts';
import type { Deployment, PodTemplateSpec, ReplicaSet } from '../../types.ts';

const hashLabel = 'pod-template-hash';

function withoutHash({ metadata = {}, spec }: PodTemplateSpec): PodTemplateSpec {
  const { [hashLabel]: _, ...labels } = metadata.labels ?? {};
  return { metadata: { ...metadata, labels, creationTimestamp: undefined }, spec };
}

const byCreation = (a: ReplicaSet, b: ReplicaSet): number =>
  byCodePoint(a.metadata.creationTimestamp ?? '', b.metadata.creationTimestamp ?? '') ||
  byCodePoint(a.metadata.name, b.metadata.name);

/** Returns the Deployment's ReplicaSets: the one that matches its template, and the others, oldest first. */
function replicaSets(
  reader: DescribeReader,
  { metadata, spec }: Deployment,
  selector: string,
): { current: ReplicaSet | undefined; old: ReplicaSet[] } {
  const listed = reader.list('replicasets.apps', { namespace: metadata.namespace, labelSelector: selector });
  const owned = listed.filter((each) => controllerOf(each)?.uid === metadata.uid).sort(byCreation);
  const template = withoutHash(spec.template);
  const current = owned.find((each) => deepEqual(withoutHash(each.spec.template), template));
  return { current, old: owned.filter((each) => each !== current) };
}

const setsText = (sets: readonly ReplicaSet[]): string =>
  orNone(
    sets
      .map(
        ({ metadata, spec, status }) => `${metadata.name} (${status?.replicas ?? 0}/${spec.replicas} replicas created)`,
      )
      .join(', '),
  );

function writeReplicaSets(out: DescribeWriter, reader: DescribeReader, deployment: Deployment, selector: string): void {
  let sets: ReturnType<typeof replicaSets>;
  try {
    sets = replicaSets(reader, deployment, selector);
  } catch {
    return;
  }
  const { current, old } = sets;
  if (!current && old.length === 0) return;
  out.field('OldReplicaSets', setsText(old));
  out.field('NewReplicaSet', setsText(current ? [current] : []));
}

export const deploymentDescriber: Describer<Deployment> = {
  resource: 'deployments.apps',
  describe(deployment, out, { reader }) {
    const { metadata, spec, status = {} } = deployment;
    const selector = formatSelector(fromLabelSelector(spec.selector));
    const { updatedReplicas = 0, replicas = 0, availableReplicas = 0, unavailableReplicas = 0 } = status;
    writeName(out, deployment);
    out.field('CreationTimestamp', out.time(metadata.creationTimestamp));
    writeLabelsAndAnnotations(out, deployment);
    out.field('Selector', selector);
    out.field(
      'Replicas',
      `${spec.replicas} desired | ${updatedReplicas} updated | ${replicas} total | ${availableReplicas} available | ${unavailableReplicas} unavailable`,
    );

    out.field('StrategyType', spec.strategy?.type ?? '');
    out.field('MinReadySeconds', spec.minReadySeconds ?? 0);

    const rolling = spec.strategy?.rollingUpdate;
    if (rolling)
      out.field('RollingUpdateStrategy', `${rolling.maxUnavailable} max unavailable, ${rolling.maxSurge} max surge`);
    writePodTemplate(out, spec.template);
    writeConditionsWithReason(out, status.conditions);
    writeReplicaSets(out, reader, deployment, selector);
  },
};
