// Finds the object that the user edits, and explains a reference to an object that does not exist.

import { controllerOf, type KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Container, Pod } from '#kubernetes/apis/types.ts';
import type { Client } from '#kubernetes/client/index.ts';
import { resourceOfKind } from '#kubernetes/controllers/shared/resources.ts';
import { findOnlySimilarName, findSimilarName } from '#lib/formats/editDistance.ts';
import { kubectlCommand, locate, namespaceFlag, resourceArgument, sentence, step } from './steps.ts';
import type { Answer, Location, Sentence, Step, WhyContext } from './types.ts';

/** Such as `Deployment web`. */
export const nameOf = ({ kind, metadata }: KubeObject): string => `${kind} ${metadata.name}`;

/** The arguments of `why` that select the object. */
export const subjectOf = ({ kind, metadata }: KubeObject): string =>
  `${resourceArgument(kind)}/${metadata.name}${namespaceFlag(metadata.namespace)}`;

export interface Condition {
  type: string;
  status: string;
  reason?: string;
  message?: string;
}

export const findCondition = ({ status }: KubeObject, type: string): Condition | undefined =>
  status?.conditions?.find((condition: Condition) => condition.type === type);

export const joinSentences = (first: Sentence, second: Sentence | undefined): Sentence =>
  second ? sentence('objects.both', { first, second }) : first;

export const withSteps = (steps: readonly Step[], answer: Answer): Answer => ({
  ...answer,
  steps: [...steps, ...answer.steps],
});

/** A step whose evidence is in the output of `kubectl describe`. */
export const describeStep = (text: Sentence, object: KubeObject, evidence: RegExp | string): Step =>
  step(text, kubectlCommand('describe', object), evidence);

export const yamlStep = (text: Sentence, object: KubeObject, evidence: RegExp | string): Step =>
  step(text, kubectlCommand('get', object, '-o yaml'), evidence);

/** For a field that is the cause by itself, as the object's YAML shows. */
export const blameField = (text: Sentence, object: KubeObject, field: string, evidence: RegExp | string): Answer => ({
  steps: [yamlStep(text, object, evidence)],
  cause: { text, where: [locate(object, field)] },
});

/** Shortens a message of a program to one line of a sentence. */
export function quoteMessage(text: string, maxLength = 240): string {
  const line = text.trim().replace(/\s+/g, ' ');
  return line.length > maxLength ? `${line.slice(0, maxLength)}…` : line;
}

/** Returns the object's outermost controller, or the object itself. */
export function findTopOwner(object: KubeObject, client: Client): KubeObject {
  const seen = new Set<string>();
  for (let current = object; ;) {
    const reference = controllerOf(current);
    const resource = reference?.kind === 'Node' ? undefined : reference && resourceOfKind(client, reference)?.resource;
    const owner = reference && resource && client.find(resource, reference.name, object.metadata.namespace);
    if (!owner || seen.has(reference.uid) || !(owner.spec?.template ?? owner.spec?.jobTemplate)) return current;
    seen.add(reference.uid);
    current = owner;
  }
}

/** Locates a field of a Pod's spec in the template that it comes from. `object` is the Pod or one of its owners. */
export function locatePodField(object: KubeObject, field: string, { client, cluster }: WhyContext): Location {
  const { name, namespace } = object.metadata;
  for (const host of object.kind === 'Pod' ? cluster.state.hosts : []) {
    const path = Object.values(host.pods).find((pod) => pod.name === name && pod.namespace === namespace)?.manifest;
    if (path) return { host: host.name, path, field: `spec.${field}` };
  }
  const owner = findTopOwner(object, client);
  const template = owner.spec.jobTemplate ? 'spec.jobTemplate.spec.template.' : owner.spec.template && 'spec.template.';
  return locate(owner, `${template ?? ''}spec.${field}`);
}

/** Such as `containers[0]`. */
export function containerField({ spec }: Pick<Pod, 'spec'>, { name }: Container): string {
  const list = spec.initContainers?.some((each) => each.name === name) ? 'initContainers' : 'containers';
  return `${list}[${(spec[list] ?? []).findIndex((each) => each.name === name)}]`;
}

export interface MissingObject {
  kind: string;
  /** The resource name for the API client, such as `deployments.apps`. */
  resource: string;
  name: string;
  namespace: string | undefined;
}

/** `from` is the place that names the object. Either the name is wrong, or the object has to be created. */
export function explainMissingObject(missing: MissingObject, from: Location, { client }: WhyContext): Answer {
  const { kind, resource, name, namespace } = missing;
  const all = client.list(resource).map(({ metadata }) => metadata);
  const local = all.filter((each) => each.namespace === namespace);

  // Of equally similar names, one could be that of an object that must stay as it is. Replicas count as one.
  const distinct = [...Map.groupBy(local, (each) => each.generateName ?? each.name).values()].flatMap(
    (replicas) =>
      findSimilarName(
        name,
        replicas.map((each) => each.name),
      ) ?? [],
  );
  const elsewhere = all.find((each) => each.name === name)?.namespace;
  const similar = findOnlySimilarName(name, distinct);
  const absent = namespace
    ? sentence('objects.missingIn', { kind, name, namespace })
    : sentence('objects.missing', { kind, name });
  const remark = elsewhere
    ? sentence('objects.elsewhere', { namespace: elsewhere })
    : similar === undefined
      ? undefined
      : sentence('objects.similar', { name: similar });
  const list = `kubectl get ${resourceArgument(kind)}${elsewhere ? ' -A' : namespaceFlag(namespace)}`;
  return {
    steps: [step(absent, list, elsewhere ?? similar ?? /NAME|No resources found/)],
    cause: { text: joinSentences(absent, remark), where: [from, { kind, name, namespace }] },
  };
}
