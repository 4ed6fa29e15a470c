// Shell completion for command arguments and flag values: resource types, names, containers and contexts.
import { formatGroupResource } from '#kubernetes/apis/resources.ts';
import { tryOr } from '#lib/errors.ts';
import type { Json } from '#lib/json.ts';
import { hasLength } from '#lib/tuples.ts';
import type { KubectlCall } from '../../call.ts';
import { buildResourcePath, type RestMapping } from '../../discovery/mapping.ts';
import { comparePodsByActivity, isPod, waitForPodsOf } from '../../pods.ts';
import { type CompletionCandidates, completionDirectives, toCandidates } from './result.ts';

type Complete = (call: KubectlCall, args: readonly string[], current: string) => CompletionCandidates;

const none = toCandidates([]);
const defaultCompletion = toCandidates([], completionDirectives.usual);

/** Returns no candidates if the server is unreachable or denies the request. */
function emptyOnError<Found>(query: () => Found[]): Found[] {
  return tryOr(query, []);
}

const objectsOf = (call: KubectlCall, type: string): Json[] =>
  emptyOnError(() => {
    const mapping = call.factory.mapper().find(type);
    return mapping
      ? call.factory.request(
          'GET',
          buildResourcePath(mapping, mapping.namespaced ? call.factory.namespace().namespace : undefined),
        ).items
      : [];
  });

const namesOf = (call: KubectlCall, types: string): string[] =>
  types.split(',').flatMap((type) => objectsOf(call, type).map((object) => object.metadata.name));

const filterCandidates = (words: readonly string[], args: readonly string[], current: string): string[] =>
  words.filter((word) => word.startsWith(current) && !args.includes(word));

/**
 * Completes the types that support `get`, named as in `api-resources -o name`. After a comma, completes the next type
 * in the list.
 */
function typesOf(call: KubectlCall, current: string): CompletionCandidates {
  const comma = current.lastIndexOf(',') + 1;
  const before = current.slice(0, comma);
  const key = ({ group, resource }: RestMapping): string => `${group} ${resource}`;
  const types = emptyOnError(() => [...call.factory.mapper().all()])
    .filter((mapping) => mapping.verbs.includes('get'))
    .sort((a, b) => (key(a) < key(b) ? -1 : 1))
    .map(formatGroupResource)
    .filter((type) => !before.split(',').includes(type));
  return toCandidates(
    filterCandidates(
      types.map((type) => before + type),
      [],
      current,
    ),
  );
}

/** Completes the name in `type/name`. */
function completeTypeSlashName(call: KubectlCall, args: readonly string[], current: string): CompletionCandidates {
  const type = current.slice(0, current.indexOf('/'));
  return toCandidates(
    filterCandidates(
      namesOf(call, type).map((name) => `${type}/${name}`),
      args,
      current,
    ),
  );
}

/** Completes a type followed by names, or `type/name` pairs. `types` restricts the types that the command accepts. */
const typeAndNames =
  (types?: readonly string[], many = true): Complete =>
  (call, args, current) => {
    const [type, ...names] = args;
    if (type !== undefined && !many && (type.includes('/') || names.length > 0)) return none;
    if (type !== undefined && !type.includes('/'))
      return toCandidates(filterCandidates(namesOf(call, type), names, current));
    if (current.includes('/')) return completeTypeSlashName(call, args, current);
    const found = types ? toCandidates(filterCandidates(types, [], current)) : typesOf(call, current);
    // A `type/name` pair can be followed only by more pairs.
    return type === undefined
      ? found
      : toCandidates(
          found.words.map(({ word }) => `${word}/`),
          completionDirectives.noFiles | completionDirectives.noSpace,
        );
  };

const namesOfType =
  (type: string, many = true): Complete =>
  (call, args, current) =>
    args.length > 0 && !many ? none : toCandidates(filterCandidates(namesOf(call, type), args, current));

const withPods = [
  'daemonsets',
  'deployments',
  'pods',
  'jobs',
  'replicasets',
  'replicationcontrollers',
  'services',
  'statefulsets',
];

/** Completes a Pod, or an object that has Pods. */
function podOrOwner(call: KubectlCall, current: string): CompletionCandidates {
  if (current.includes('/')) return completeTypeSlashName(call, [], current);
  const pods = filterCandidates(namesOf(call, 'pods'), [], current);
  const types = withPods.filter((type) => type.startsWith(current)).map((type) => `${type}/`);
  return toCandidates(
    [...pods, ...types],
    pods.length === 0 ? completionDirectives.noFiles | completionDirectives.noSpace : completionDirectives.noFiles,
  );
}

/** Returns the named Pod, or the best of the object's current Pods. */
function resolvePod(call: KubectlCall, target: string): Json[] {
  const [name = '', type = 'pods'] = target.split('/').reverse();
  return emptyOnError(() => {
    const mapping = call.factory.mapper().forArgument(type);
    const { namespace } = call.factory.namespace();
    const object = call.factory.request('GET', `${buildResourcePath(mapping, namespace)}/${name}`);
    if (isPod({ mapping })) return [object];
    const { done, value } = waitForPodsOf(
      call,
      { mapping, namespace, name, object, source: '' },
      comparePodsByActivity,
      0,
      '',
    ).next();
    return done ? value.slice(0, 1) : [];
  });
}

function containersOf(call: KubectlCall, target: string, current: string): CompletionCandidates {
  const containers = resolvePod(call, target).flatMap(({ spec }) => [
    ...(spec.initContainers ?? []),
    ...spec.containers,
  ]);
  return toCandidates(
    filterCandidates(
      containers.map((container) => container.name),
      [],
      current,
    ),
  );
}

const podOnly: Complete = (call, args, current) => (args.length === 0 ? podOrOwner(call, current) : none);
/** Completes a Pod, then a second argument that depends on the Pod. */
const podAnd =
  (next: (call: KubectlCall, target: string, current: string) => CompletionCandidates): Complete =>
  (call, args, current) =>
    args.length === 0 ? podOrOwner(call, current) : hasLength(args, 1) ? next(call, args[0], current) : none;
const podAndContainer = podAnd(containersOf);

/** Completes `local:remote` with the ports of a Pod or Service. */
function portsOf(call: KubectlCall, target: string, current: string): CompletionCandidates {
  const service = /^(?:services?|svc)\/(.*)/.exec(target)?.[1];
  const found =
    service === undefined
      ? resolvePod(call, target).flatMap(({ spec }) =>
          spec.containers.flatMap((container: Json) => container.ports ?? []),
        )
      : objectsOf(call, 'services').flatMap(({ metadata, spec }) =>
          metadata.name === service ? (spec.ports ?? []) : [],
        );
  const ports = found.map((port) => port.containerPort ?? port.port);
  const [local] = current.split(':');
  return toCandidates(
    filterCandidates(
      ports.map((port) => `${local || port}:${port}`),
      [],
      current,
    ),
  );
}

const podAndPort = podAnd(portsOf);

/** Completes the start of a `cp` path: a Pod, a namespace or a local path prefix. */
function completeCopyPath(call: KubectlCall, args: readonly string[], current: string): CompletionCandidates {
  if (args.length > 0 || /[:/]/.test(current)) return toCandidates([], completionDirectives.noSpace);
  const remote = [
    ...namesOf(call, 'namespaces').map((name) => `${name}/`),
    ...namesOf(call, 'pods').map((name) => `${name}:`),
  ];
  return toCandidates(
    filterCandidates([...remote, ...(current === '' ? ['./', '/'] : [])], [], current),
    completionDirectives.noSpace,
  );
}

const entries =
  (section: 'contexts' | 'clusters' | 'users'): Complete =>
  (call, args, current) =>
    args.length > 0
      ? none
      : toCandidates(filterCandidates([...call.factory.kubeconfig().config[section].keys()].sort(), [], current));

const shells: Complete = (_, args, current) =>
  args.length > 0
    ? defaultCompletion
    : toCandidates(filterCandidates(['bash', 'zsh', 'fish', 'powershell'], [], current));

const anyType = typeAndNames();
const scaled = typeAndNames(['deployment', 'replicaset', 'replicationcontroller', 'statefulset']);
const withRevisions = ['deployment', 'daemonset', 'statefulset'];
const rolledOut = typeAndNames(withRevisions);
const deployments = typeAndNames(['deployment']);
const nodes = namesOfType('nodes', false);

const byCommand: Readonly<Record<string, Complete>> = {
  ...Object.fromEntries(
    [
      'annotate',
      'apply edit-last-applied',
      'apply view-last-applied',
      'debug',
      'delete',
      'describe',
      'edit',
      'get',
      'label',
      'patch',
    ].map((command) => [command, anyType]),
  ),
  ...Object.fromEntries(['history', 'restart', 'undo'].map((command) => [`rollout ${command}`, rolledOut])),
  'rollout status': typeAndNames(withRevisions, false),
  'rollout pause': deployments,
  'rollout resume': deployments,
  autoscale: scaled,
  scale: scaled,
  expose: typeAndNames(['pod', 'service', 'replicationcontroller', 'deployment', 'replicaset']),
  'set image': typeAndNames(
    ['daemonsets', 'deployments', 'pods', 'cronjobs', 'replicasets', 'replicationcontrollers', 'statefulsets'],
    false,
  ),
  taint: typeAndNames(['node']),
  attach: podOnly,
  exec: podOnly,
  'port-forward': podAndPort,
  logs: podAndContainer,
  cp: completeCopyPath,
  cordon: nodes,
  uncordon: nodes,
  drain: nodes,
  'top node': namesOfType('nodes', false),
  'top pod': namesOfType('pods', false),
  'create token': namesOfType('serviceaccounts', false),
  ...Object.fromEntries(
    ['delete-context', 'rename-context', 'set-context', 'use-context'].map((command) => [
      `config ${command}`,
      entries('contexts'),
    ]),
  ),
  'config delete-cluster': entries('clusters'),
  'config delete-user': entries('users'),
  completion: shells,
};

export const completeArguments = (
  call: KubectlCall,
  command: string,
  args: readonly string[],
  current: string,
): CompletionCandidates => byCommand[command]?.(call, args, current) ?? defaultCompletion;

const formats =
  'json yaml kyaml name go-template go-template-file template templatefile jsonpath jsonpath-as-json jsonpath-file custom-columns custom-columns-file wide'.split(
    ' ',
  );

const fixed =
  (words: readonly string[]): Complete =>
  (_, __, current) =>
    toCandidates(filterCandidates(words, [], current));

/** Flag value completers, keyed by flag name or by command and flag name. */
const byFlag: Readonly<Record<string, Complete>> = {
  filename: () => toCandidates(['json', 'yaml', 'yml'], completionDirectives.extensions),
  namespace: (call, _, current) => toCandidates(filterCandidates(namesOf(call, 'namespaces'), [], current)),
  context: (call, _, current) => entries('contexts')(call, [], current),
  cluster: (call, _, current) => entries('clusters')(call, [], current),
  user: (call, _, current) => entries('users')(call, [], current),
  subresource: fixed(['status', 'scale', 'resize']),
  'get output': fixed(formats),
  'kustomize load-restrictor': fixed(['LoadRestrictionsNone', 'LoadRestrictionsRootOnly']),
  'exec container': (call, args, current) => (args[0] ? containersOf(call, args[0], current) : none),
  'create clusterrolebinding clusterrole': (call, _, current) =>
    toCandidates(filterCandidates(namesOf(call, 'clusterroles'), [], current)),
};

/** Completed only as global flags: `config set-context` and others have local flags with the same names. */
const global = new Set(['context', 'cluster', 'user']);

export function completeFlagValue(
  call: KubectlCall,
  command: string,
  flag: string,
  current: string,
): CompletionCandidates {
  if (global.has(flag) && !call.flags.isGlobal(flag)) return defaultCompletion;
  return (byFlag[`${command} ${flag}`] ?? byFlag[flag])?.(call, call.args, current) ?? defaultCompletion;
}
