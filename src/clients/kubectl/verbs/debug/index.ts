// kubectl debug: runs a debugging container in a Pod, in a copy of a Pod, or on a node.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import { createTwoWayMergePatch } from '#kubernetes/apimachinery/strategicDiff.ts';
import { formatGroupResource } from '#kubernetes/apis/resources.ts';
import { patchLookupForKind } from '#kubernetes/apis/schema.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program } from '../../call.ts';
import { buildResources, fileOptionsOf, type ResourceInfo } from '../../resources/index.ts';
import { waitAndAttach } from './attach.ts';
import { buildDebugPodCopy, buildNodeDebugPod, type GeneratedDebugPod, withEphemeralContainer } from './generate.ts';
import { type DebugOptions, parseDebugOptions, validateDebugOptions } from './options.ts';

/** The Pod that the server returned, and the container to attach to. */
interface DebugSession {
  pod: KubeObject;
  container: string;
}

const podsPath = (namespace: string): string => `/api/v1/namespaces/${namespace}/pods`;

const rootless = `Warning: Non-root user is configured for the entire target Pod, and some capabilities granted by debug profile may not work. Please consider using "--custom" with a custom profile that specifies "securityContext.runAsUser: 0".`;

/** Warns that capabilities have no effect for a non-root user. */
function warnIfNonRoot(call: KubectlCall, { pod, container }: GeneratedDebugPod): void {
  const security = container?.securityContext;
  const grants = security?.privileged || security?.capabilities?.add?.length > 0;
  if (pod.spec.securityContext?.runAsUser && security && security.runAsUser !== 0 && grants) call.printError(rootless);
}

function addToPod(call: KubectlCall, options: DebugOptions, pod: KubeObject): DebugSession {
  const generated = withEphemeralContainer(call, options, pod);
  warnIfNonRoot(call, generated);
  const body = createTwoWayMergePatch(pod, generated.pod, patchLookupForKind('v1', pod.kind));
  const path = `${podsPath(pod.metadata.namespace as string)}/${pod.metadata.name}/ephemeralcontainers`;
  try {
    return {
      pod: call.factory.request('PATCH', path, {
        body,
        headers: { contentType: 'application/strategic-merge-patch+json' },
      }),
      container: generated.container.name,
    };
  } catch (error) {
    const isDisabled = error instanceof ApiError && error.reason === 'NotFound' && !error.status.details?.name;
    throw isDisabled
      ? new CommandError(
          `ephemeral containers are disabled for this cluster (error from server: ${goQuote(error.message)})`,
        )
      : error;
  }
}

function copyPod(call: KubectlCall, options: DebugOptions, pod: KubeObject): DebugSession {
  const generated = buildDebugPodCopy(call, options, pod);
  warnIfNonRoot(call, generated);
  const path = podsPath(pod.metadata.namespace as string);
  const created = call.factory.request('POST', path, { body: generated.pod });
  if (call.flags.bool('replace'))
    call.factory.request('DELETE', `${path}/${pod.metadata.name}`, {
      body: { kind: 'DeleteOptions', apiVersion: 'v1', gracePeriodSeconds: 0 },
    });
  return { pod: created, container: generated.container?.name ?? '' };
}

function onNode(call: KubectlCall, options: DebugOptions, node: KubeObject): DebugSession {
  const { pod, container } = buildNodeDebugPod(call, options, node);
  return {
    pod: call.factory.request('POST', podsPath(call.factory.namespace().namespace), { body: pod }),
    container: (container as Json).name,
  };
}

type DebugStrategy = (call: KubectlCall, options: DebugOptions, object: KubeObject) => DebugSession;

/** The debug strategy for each supported resource. */
const strategies: Readonly<Record<string, DebugStrategy>> = {
  pods: (call, options, pod) =>
    call.flags.string('copy-to') ? copyPod(call, options, pod) : addToPod(call, options, pod),
  nodes: onNode,
};

function debugOne(call: KubectlCall, options: DebugOptions, { mapping, object }: ResourceInfo): DebugSession {
  const strategy = strategies[formatGroupResource(mapping)];
  if (!strategy)
    throw new CommandError(
      `${goQuote(`${mapping.group}/${mapping.version}, Kind=${mapping.kind}`)} not supported by debug`,
    );
  return strategy(call, options, {
    ...object,
    apiVersion: object.apiVersion ?? 'v1',
    kind: object.kind ?? mapping.kind,
  });
}

export const debug: KubectlVerb = {
  command: 'debug',
  *run(call): Program<number> {
    const options = parseDebugOptions(call);
    validateDebugOptions(call, options);
    const result = yield* buildResources(call, {
      files: fileOptionsOf(call),
      resourceNames: { resource: 'pods', names: options.targets },
    });
    yield* result.visit(function* (info): Program<void> {
      const { pod, container } = debugOne(call, options, info);
      if (options.attach && container) yield* waitAndAttach(call, pod, container);
    });
    return 0;
  },
};
