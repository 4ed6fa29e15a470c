// When the new Pods of a workload fail and the old ones are healthy, finds the change of the template that breaks them.
import { controllerOf, type KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Pod } from '#kubernetes/apis/types.ts';
import { revisionOf } from '#kubernetes/controllers/deployment/revision.ts';
import { isControlledBy } from '#kubernetes/controllers/shared/owners.ts';
import { deepCopy, deepEqual, isObject, type Json } from '#lib/json.ts';
import { findTopOwner, joinSentences, nameOf, quoteMessage } from '../objects.ts';
import { isPodHealthy } from '../pods/index.ts';
import { kubectlCommand, locate, sentence, step } from '../steps.ts';
import type { Chain, Location, WhyContext } from '../types.ts';

/** How long a Pod may take to become ready, in milliseconds. */
const startTime = 90_000;
/** Limits the number of Pods in the experiment. */
const maxChanges = 6;

interface Revision {
  number: number;
  template: Json;
}

interface Change {
  /** The path from the Pod's spec. */
  path: readonly (string | number)[];
  before: Json;
  after: Json;
}

function findRevision(pod: Pod, owner: KubeObject, { client }: WhyContext): Revision | undefined {
  const { namespace, labels } = pod.metadata;
  if (owner.kind === 'Deployment') {
    const set = client.find('replicasets.apps', controllerOf(pod)?.name ?? '', namespace);
    return set && { number: revisionOf(set), template: set.spec.template };
  }
  const hash = labels?.['controller-revision-hash'];
  const revision: Json = client
    .list('controllerrevisions.apps', { namespace })
    .find((each) => hash && isControlledBy(each, owner) && each.metadata.name.endsWith(hash));
  return revision && { number: revision.revision, template: revision.data.spec.template };
}

/** A list whose length has changed is one change. */
function listChanges(before: Json, after: Json, path: Change['path'] = []): Change[] {
  if (deepEqual(before, after)) return [];
  if (Array.isArray(before) && Array.isArray(after) && before.length === after.length)
    return before.flatMap((item, i) => listChanges(item, after[i], [...path, i]));
  if (!isObject(before) || !isObject(after)) return [{ path, before, after }];
  return Object.keys({ ...before, ...after }).flatMap((key) => listChanges(before[key], after[key], [...path, key]));
}

const formatPath = ({ path }: Change): string =>
  `spec.template.spec${path.map((key) => (typeof key === 'number' ? `[${key}]` : `.${key}`)).join('')}`;

/** Whether one of the two paths contains the other. In `field`, `*` and `[]` stand for anything. */
function overlaps(field: string, change: Change): boolean {
  const split = (path: string): string[] => path.replaceAll('[]', '[*]').match(/[^.[\]]+/g) ?? [];
  const changed = split(formatPath(change));
  return split(field).every((key, i) => key === '*' || i >= changed.length || key === changed[i]);
}

function revert(spec: Json, changes: readonly Change[]): Json {
  const copy = deepCopy(spec);
  for (const { path, before } of changes) {
    const parent = path.slice(0, -1).reduce((value, key) => value[key], copy);
    const key = path.at(-1) ?? '';
    if (before === undefined) delete parent[key];
    else parent[key] = before;
  }
  return copy;
}

/** Starts a Pod without each change in turn, and then without all. Returns the changes without which it is healthy. */
function findBreakingChanges(pod: Pod, { template }: Revision, changes: readonly Change[], context: WhyContext) {
  const { namespace } = pod.metadata;
  const single = changes.length > 1 ? changes.slice(0, maxChanges).map((change) => [change]) : [];
  return [...single, changes].find((undone) => {
    const copy = context.fork();
    const name = 'previous-revision';
    const { labels } = template.metadata;

    // The workload would adopt and delete a Pod that has no controller.
    const ownerReferences = [
      { apiVersion: 'v1', kind: 'Pod', name: pod.metadata.name, uid: pod.metadata.uid, controller: true },
    ];
    const { code } = copy.cluster.server.request({
      method: 'POST',
      path: `/api/v1/namespaces/${namespace}/pods`,
      query: {},
      body: {
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name, labels, ownerReferences },
        spec: revert(template.spec, undone),
      },
      credential: { kind: 'component', user: 'kubernetes-admin', groups: ['system:masters'] },
    });
    if (code >= 400) return false;

    copy.cluster.advance(copy.cluster.now + startTime);
    const started = copy.client.find('pods', name, namespace);
    return started && isPodHealthy(started, copy);
  });
}

const formatValue = (value: Json): string =>
  value === undefined ? '<unset>' : quoteMessage(typeof value === 'string' ? value : JSON.stringify(value), 100);

/** `pod` is the failing Pod that the chain leads through. A cause that already names a changed field is kept. */
export function compareRevisions(chain: Chain, pod: Pod, context: WhyContext): Chain {
  const { client } = context;
  const owner = findTopOwner(pod, client);
  const inTemplate = (place: Location): string | undefined =>
    'kind' in place &&
    place.kind === owner.kind &&
    place.name === owner.metadata.name &&
    place.field?.startsWith('spec.template.')
      ? place.field
      : undefined;
  const { steps, cause } = chain;
  const blamed = cause?.where.flatMap((place) => inTemplate(place) ?? []);
  const current =
    owner === pod || !pod.spec.nodeName || blamed?.length === 0 ? undefined : findRevision(pod, owner, context);
  if (!current) return chain;

  const [previous] = client
    .list('pods', { namespace: pod.metadata.namespace })
    .filter((each) => findTopOwner(each, client).metadata.uid === owner.metadata.uid && isPodHealthy(each, context))
    .flatMap((each) => findRevision(each, owner, context) ?? [])
    .sort((a, b) => b.number - a.number);
  if (!previous || previous.number >= current.number) return chain;

  const changes = listChanges(previous.template.spec, current.template.spec);
  if (changes.length === 0 || blamed?.some((field) => changes.some((change) => overlaps(field, change)))) return chain;

  const breaking = findBreakingChanges(pod, current, changes, context);
  const [first] = breaking ?? [];
  if (!breaking || !first) return chain;

  const params = {
    object: nameOf(owner),
    previous: previous.number,
    current: current.number,
    field: formatPath(first).replace('spec.template.spec.', ''),
    before: formatValue(first.before),
    after: formatValue(first.after),
  };
  const show = ({ number }: Revision): string =>
    `<(${kubectlCommand('rollout history', owner, `--revision=${number} -o yaml`)})`;
  const link = step(sentence('workloads.revisions', params), `diff ${show(previous)} ${show(current)}`, /^[<>] /m);
  const text = sentence(breaking.length > 1 ? 'workloads.breakingChanges' : 'workloads.breakingChange', params);

  // A new image may be intended, and need other settings.
  const others = cause?.where.filter((place) => first.path.at(-1) === 'image' || !inTemplate(place)) ?? [];
  return {
    steps: [...steps, link],
    cause: {
      text: cause ? joinSentences(cause.text, text) : text,
      where: [...breaking.slice(0, maxChanges).map((change) => locate(owner, formatPath(change))), ...others],
    },
    state: 'failing',
  };
}
