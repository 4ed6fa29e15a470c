// The reasons that creating a Pod sandbox can fail: a spec that the kubelet cannot honor, or a feature or image that
// the runtime lacks.
import { podResources } from '#kubernetes/apis/quota.ts';
import type { PodSpec } from '#kubernetes/apis/types.ts';
import { lookUpImage } from '../containers/index.ts';
import { runcFailurePrefix } from '../containers/launch.ts';
import { findTaskError, getContainerdConfig, getRuntimeHandlerError } from '../runtime/index.ts';
import { hasImage, storeImage } from './images.ts';
import { findResolverFileError, validatePodHostname } from './kubeletFiles.ts';
import { ifReachable, type PodSyncContext } from './podSyncContext.ts';
import { resolveImageFromHost } from './registryConnection.ts';

/** The runtime on these hosts does not support user namespaces. */
const userNamespaceError = ({ spec }: PodSyncContext): string | undefined =>
  spec.hostUsers === false ? "can't set `spec.hostUsers: false`, runtime does not support user namespaces" : undefined;

function runtimeClassError({ spec, host, context }: PodSyncContext, sandbox: string): string | undefined {
  if (!spec.runtimeClassName) return undefined;
  const found = ifReachable(() => context.client.find('runtimeclasses.node.k8s.io', spec.runtimeClassName!));
  if (!found)
    return `failed to lookup RuntimeClass ${spec.runtimeClassName}: runtimeclass.node.k8s.io "${spec.runtimeClassName}" not found`;
  const handlerMessage = getRuntimeHandlerError(host, found.handler, sandbox);
  return handlerMessage && `rpc error: code = Unknown desc = ${handlerMessage}`;
}

/** A sandbox also needs an image, which the runtime pulls if it is not present. */
function sandboxImageError(sync: PodSyncContext, sandbox: string): string | undefined {
  const name = getContainerdConfig(sync.host).sandboxImage;
  const known = lookUpImage(name);
  if ('name' in known && hasImage(sync, known.name)) return undefined;
  const image = resolveImageFromHost(sync.host, name, sync.context);
  if ('digest' in image) {
    storeImage(sync, image);
    return undefined;
  }
  const [, code = 'Unknown', error] =
    /^(?:rpc error: code = (\w+) desc = )?([\s\S]*)$/.exec('error' in image ? image.error : image.invalid) ?? [];
  return `rpc error: code = ${code} desc = failed to start sandbox ${JSON.stringify(sandbox)}: failed to get sandbox image ${JSON.stringify(name)}: failed to pull image ${JSON.stringify(name)}: ${error}`;
}

function sandboxTaskError({ host }: PodSyncContext, sandbox: string): string | undefined {
  const error = findTaskError(host, sandbox);
  return error && `rpc error: code = Unknown desc = failed to start sandbox ${JSON.stringify(sandbox)}: ${error}`;
}

/** With less, runc is killed whenever it starts a sandbox on a real node. */
const minSandboxBytes = 4 * 1024 ** 2;

/** The sandbox runs in the Pod's cgroup, which has a limit only if the Pod or each of its containers has one. */
export function isMemoryTooLowForSandbox(spec: PodSpec): boolean {
  const isLimited = ({ resources }: Pick<PodSpec, 'resources'>): boolean => resources?.limits?.memory !== undefined;
  if (!isLimited(spec) && ![...(spec.initContainers ?? []), ...spec.containers].every(isLimited)) return false;

  const bytes = podResources({ spec }, 'limits').get('memory')?.asNumber() ?? 0;
  return bytes > 0 && bytes < minSandboxBytes;
}

const memoryError = ({ spec }: PodSyncContext): string | undefined =>
  isMemoryTooLowForSandbox(spec)
    ? `rpc error: code = Unknown desc = ${runcFailurePrefix}container init was OOM-killed (memory limit too low?): unknown`
    : undefined;

/** The error for creating the Pod's sandbox with the ID `sandbox`, or undefined if it can be created. */
export const findSandboxError = (sync: PodSyncContext, sandbox: string): string | undefined =>
  validatePodHostname(sync) ??
  (sync.host.runtime === 'hollow'
    ? undefined
    : (findResolverFileError(sync.host) ??
      userNamespaceError(sync) ??
      runtimeClassError(sync, sandbox) ??
      sandboxImageError(sync, sandbox) ??
      sandboxTaskError(sync, sandbox) ??
      memoryError(sync)));
