// Assembles a host's container runtime: the CRI over the host's state, the programs in its containers, and image
// registries.
import type { ApiServer } from '#kubernetes/apiserver/index.ts';
import { ApiClient } from '#kubernetes/client/index.ts';
import type { Instant } from '#lib/sim/index.ts';
import { textBefore } from '#lib/strings.ts';
import { type HostState, nodeNameOf } from '#linux/host/index.ts';
import type { HostContainerRuntime } from '#node/commands/commandEnvironment.ts';
import { getPullAuthError, lookUpPlaceholder } from '#node/containers/index.ts';
import {
  createContainerEngine,
  type NodeUsage,
  type PodNetworkFactory,
  resolveImageFromHost,
} from '#node/kubelet/index.ts';
import { createContainerRuntime, type ImageRegistryLookup } from '#node/runtime/index.ts';
import { nodeCredential } from './components.ts';
import { type ClusterState, usesPlaceholders } from './state.ts';

export interface HostRuntimeDeps {
  server: ApiServer;
  network: PodNetworkFactory;
  load(): ReadonlyMap<string, number>;
  /** Enqueues a key for a process at the given time. */
  wake(process: string, key: string, at: Instant): void;
}

/** The kubelet polls the runtime for changes every second (the PLEG relist period). */
const relistPeriodMs = 1_000;
/** How long a registry takes to reject a pull, in milliseconds. */
const pullFailureDelayMs = 800;

const createRegistryLookup =
  (host: HostState, network: PodNetworkFactory, now: Instant, hasPlaceholders: boolean): ImageRegistryLookup =>
  (text, auth) => {
    const image = (hasPlaceholders && lookUpPlaceholder(text)) || resolveImageFromHost(host, text, { network, now });
    if ('invalid' in image)
      return {
        error: `rpc error: code = Unknown desc = failed to parse image reference ${JSON.stringify(text)}: invalid reference format`,
        durationMs: 0,
      };
    if ('error' in image) return { error: image.error, durationMs: pullFailureDelayMs };
    const { repository, name, digest, bytes, pullTime, isPlaceholder } = image;
    const server = textBefore(repository, '/');
    const refused = getPullAuthError(image, auth ? [{ server, user: auth.username, password: auth.password }] : []);
    return refused
      ? { error: refused, durationMs: pullFailureDelayMs }
      : { repository, name, digest, bytes, isPlaceholder, durationMs: pullTime[0] };
  };

export function createHostRuntime(
  state: ClusterState,
  name: string,
  { server, network, load, wake }: HostRuntimeDeps,
): HostContainerRuntime | undefined {
  const { sim, seed, hosts } = state;
  const host = hosts.find((each) => each.name === name);
  if (!host) return undefined;

  const { now } = sim;
  // Pods and what they read are there also while no API server answers: what runs has it already.
  const client = new ApiClient(server, nodeCredential(nodeNameOf(host), hosts), 'containerd');
  const engine = createContainerEngine(host, { now, sleeps: sim.sleeps ?? [], seed, client, network }, load);
  let usage: NodeUsage | undefined;
  const changed = (pod: { namespace: string; name: string }, at = now + relistPeriodMs): void =>
    wake(`kubelet/${name}`, `${pod.namespace}/${pod.name}`, at);
  const own = createContainerRuntime({
    host,
    now,
    registry: createRegistryLookup(host, network, now, usesPlaceholders(state)),
    changed,
    make: {
      sandbox: engine.runSandbox,
      container: engine.createContainer,
      start: ({ podUid, container }) => engine.startContainer(podUid, container),
    },
    use({ podUid, container }) {
      usage ??= engine.usage();
      return usage.pods.find(({ uid }) => uid === podUid)?.containers.find((each) => each.name === container);
    },
  });
  const pod = (uid: string): { namespace: string; name: string } => host.pods[uid] ?? { namespace: '', name: '' };
  return {
    ...own,
    exec({ podUid, container }, request) {
      const response = engine.exec(podUid, container, request);
      changed(pod(podUid), now);
      return response;
    },
    forward: ({ podUid }, port, data) => engine.forward(podUid, port, data),
    attach({ podUid, container }, request) {
      const response = engine.attach(podUid, container, request);
      changed(pod(podUid), now);
      return response;
    },
  };
}
