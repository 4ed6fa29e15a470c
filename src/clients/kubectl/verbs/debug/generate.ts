// Builds the Pod that kubectl debug sends: one with an added ephemeral container, a modified copy, or a node debugging
// Pod.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { strategicMergePatch } from '#kubernetes/apimachinery/strategicMerge.ts';
import { createPatchLookup } from '#kubernetes/apis/schema.ts';
import { deepCopy, type Json } from '#lib/json.ts';
import { seededSuffix } from '#lib/sim/index.ts';
import { CommandError, type KubectlCall } from '../../call.ts';
import { findContainerByName } from '../../pods.ts';
import type { DebugOptions } from './options.ts';
import type { DebugStyle } from './profiles.ts';

export interface GeneratedDebugPod {
  pod: KubeObject;
  /** The debug container; undefined if only images were changed. */
  container: Json | undefined;
}

const containerType = { $ref: 'io.k8s.api.core.v1.Container' };

/** Returns a five-character suffix derived from the object and the current time. */
const suffixFor = ({ environment }: KubectlCall, { metadata }: KubeObject, attempt = 0): string =>
  seededSuffix(5, 'debug', metadata.uid ?? metadata.name, environment.now(), attempt);

function containerName(call: KubectlCall, pod: KubeObject): string {
  const requested = call.flags.string('container');
  if (requested) return requested;
  for (let attempt = 0; ; attempt++) {
    const name = `debugger-${suffixFor(call, pod, attempt)}`;
    if (findContainerByName(pod, name)) continue;
    if (!call.flags.bool('quiet')) call.print(`Defaulting debug container name to ${name}.`);
    return name;
  }
}

/** Applies the profile and --custom to the container in place, and returns it. */
function applyProfiles(
  call: KubectlCall,
  { profile, custom }: DebugOptions,
  pod: KubeObject,
  container: Json,
  style: DebugStyle,
): Json {
  profile(pod, container, style, call);
  if (!custom) return container;
  const patched = strategicMergePatch(container, { ...custom, name: container.name }, createPatchLookup(containerType));
  for (const field of Object.keys(container)) delete container[field];
  return Object.assign(container, patched);
}

/** Returns `args` as the container's `command`, or as its `args` with --arguments-only. */
const commandOf = ({ flags }: KubectlCall, args: readonly string[]): Json =>
  args.length === 0 ? {} : { [flags.bool('arguments-only') ? 'args' : 'command']: args };

function newContainer(call: KubectlCall, name: string, { env, args }: DebugOptions): Json {
  const { flags } = call;
  const policy = flags.string('image-pull-policy');
  return {
    name,
    image: flags.string('image'),
    ...commandOf(call, args),
    ...(env.length > 0 ? { env } : {}),
    ...(policy ? { imagePullPolicy: policy } : {}),
    ...(flags.bool('stdin') ? { stdin: true } : {}),
    ...(flags.bool('tty') ? { tty: true } : {}),
    resources: {},
    terminationMessagePolicy: 'File',
  };
}

export function withEphemeralContainer(call: KubectlCall, options: DebugOptions, pod: KubeObject): GeneratedDebugPod {
  const target = call.flags.string('target');
  const container = {
    ...newContainer(call, containerName(call, pod), options),
    ...(target ? { targetContainerName: target } : {}),
  };
  const copy = deepCopy(pod);
  const all: Json[] = [...(copy.spec.ephemeralContainers ?? []), container];
  copy.spec.ephemeralContainers = all;
  // Reusing a name modifies the existing container with that name, which the server rejects.
  const named = all.find(({ name }) => name === container.name);
  return { pod: copy, container: applyProfiles(call, options, copy, named, 'ephemeral') };
}

export function buildNodeDebugPod(call: KubectlCall, options: DebugOptions, node: KubeObject): GeneratedDebugPod {
  const name = `node-debugger-${node.metadata.name}-${suffixFor(call, node)}`;
  const container = newContainer(call, call.flags.string('container') || 'debugger', options);
  if (!call.flags.bool('quiet'))
    call.print(`Creating debugging pod ${name} with container ${container.name} on node ${node.metadata.name}.`);
  const pod: KubeObject = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { 'app.kubernetes.io/managed-by': 'kubectl-debug' } },
    spec: {
      containers: [container],
      nodeName: node.metadata.name,
      restartPolicy: 'Never',
      tolerations: [{ operator: 'Exists' }],
    },
  };
  return { pod, container: applyProfiles(call, options, pod, container, 'node') };
}

/** Copies a Pod under the name given by --copy-to. */
function copyOf({ flags }: KubectlCall, { metadata, spec }: KubeObject): KubeObject {
  const { namespace, annotations, labels } = metadata;
  const copy = deepCopy(spec);
  delete copy.ephemeralContainers;
  if (flags.changed('share-processes')) copy.shareProcessNamespace = flags.bool('share-processes');
  if (!flags.bool('same-node')) delete copy.nodeName;
  const kept = {
    ...(namespace ? { namespace } : {}),
    ...(annotations ? { annotations } : {}),
    ...(labels ? { labels } : {}),
  };
  return { apiVersion: 'v1', kind: 'Pod', metadata: { name: flags.string('copy-to'), ...kept }, spec: copy };
}

function setFields(call: KubectlCall, container: Json, { args, env }: DebugOptions): void {
  const { flags } = call;
  const image = flags.string('image');
  const policy = flags.string('image-pull-policy');
  if (args.length > 0 && !flags.bool('arguments-only')) delete container.args;
  Object.assign(
    container,
    commandOf(call, args),
    env.length > 0 ? { env } : {},
    image ? { image } : {},
    policy ? { imagePullPolicy: policy } : {},
  );
  for (const flag of ['stdin', 'tty']) {
    if (flags.bool(flag)) container[flag] = true;
    else delete container[flag];
  }
}

export function buildDebugPodCopy(call: KubectlCall, options: DebugOptions, original: KubeObject): GeneratedDebugPod {
  const { flags } = call;
  const pod = copyOf(call, original);
  for (const container of pod.spec.containers)
    container.image = options.images[container.name] || options.images['*'] || container.image;
  let container = findContainerByName(pod, flags.string('container'))?.spec;
  if (!container) {
    if (!flags.string('image') && Object.keys(options.images).length > 0) return { pod, container: undefined };
    if (!flags.string('image')) throw new CommandError('you must specify image when creating new container');
    container = { name: containerName(call, pod), resources: {}, terminationMessagePolicy: 'File' };
    pod.spec.containers.push(container);
  }
  setFields(call, container, options);
  return { pod, container: applyProfiles(call, options, pod, container, 'copy') };
}
