// Builds the cluster's components and ties each one to the program that runs it on a host.

import { installableComponents } from '#kubernetes/addons/controllers/index.ts';
import { keyOf } from '#kubernetes/apimachinery/object.ts';
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import { formatGroupResource, type ResourceDefinition } from '#kubernetes/apis/resources.ts';
import {
  type ApiServer,
  apiServiceAvailabilityController,
  clusterAuthenticationTrustController,
  createDefaultServiceCidrController,
  createIpAddressRepairController,
  createKubernetesServiceController,
  customResourceControllers,
} from '#kubernetes/apiserver/index.ts';
import type { NodeRanking } from '#kubernetes/client/component.ts';
import { isControllerEnabled } from '#kubernetes/client/controllerNames.ts';
import {
  ApiClient,
  type Component,
  type ComponentContext,
  type ComponentWatch,
  type Credential,
  EventRecorder,
  type ObjectChange,
} from '#kubernetes/client/index.ts';
import { controllers, horizontalPodAutoscaler, localPathProvisioner } from '#kubernetes/controllers/index.ts';
import { createScheduler } from '#kubernetes/scheduler/index.ts';
import { findHostOfNode, findRunOfProgram, type HostState, nodeNameOf } from '#linux/host/index.ts';
import { kubelet, type PodNetworkFactory } from '#node/kubelet/index.ts';
import { additionalScheduler } from './additionalSchedulers.ts';
import { listMasterLeases } from './apiServers.ts';
import { leaderCredentialOf, leaderOf, usesLeaderElection } from './election/candidates.ts';
import { createLeaderElector, type LeaderElectionDeps } from './election/elector.ts';
import { createHostComponent } from './hostLifecycle.ts';
import { runningInstalledComponents } from './instances.ts';
import { recordObservation } from './observations.ts';
import { createPostStartHook } from './postStartHook.ts';
import { isServing } from './profiles/etcdConnection.ts';
import { type ControlPlaneProgram, isRunning } from './profiles/index.ts';
import { findRunningInstance, getProgramCommandLine, type RunningProgram } from './profiles/programs.ts';
import { programReleaseOf } from './serverFlags.ts';
import { allMachines, type ClusterState, usesPlaceholders } from './state.ts';

/**
 * The credential for what a node's kubelet has cached. A real kubelet keeps the objects of its Pods after it loses the
 * permission to read them.
 */
export const kubeletCacheCredential = (name: string): Credential => ({
  kind: 'component',
  user: `system:node:${name}`,
  groups: ['system:nodes', 'system:masters'],
});

/** The credential with which the containers on a node get their Pods and the contents of their volumes. */
export const nodeCredential = (name: string, hosts: readonly HostState[]): Credential =>
  findHostOfNode(hosts, name)?.apiError
    ? kubeletCacheCredential(name)
    : { kind: 'component', user: `system:node:${name}`, groups: ['system:nodes'] };

/** A component and the program that runs it. For user-installed components, the program is `containers`. */
export interface RegisteredComponent {
  component: Component;
  program: ControlPlaneProgram | { kubelet: HostState } | 'machine' | 'containers';
  context: Omit<ComponentContext, 'now'>;
  /** The component's watches, keyed by resource. */
  watches: ReadonlyMap<string, ComponentWatch[]>;
}

/** Returns the keys that a change enqueues, or none if a related resource is not served (--runtime-config). */
export function keysForChange(
  { keys }: ComponentWatch,
  change: ObjectChange,
  context: ComponentContext,
): Iterable<string> {
  if (!keys) return [keyOf(change.object)];
  try {
    return keys(change, context);
  } catch (error) {
    if (error instanceof ApiError && error.code === 404) return [];
    throw error;
  }
}

export interface Watcher {
  part: RegisteredComponent;
  watch: ComponentWatch;
}

/** Lists the running components that watch a resource. A watch on `*` matches all custom resources. */
export function listWatchers(
  parts: ReadonlyMap<string, RegisteredComponent>,
  running: readonly string[],
  resource: ResourceDefinition,
): Watcher[] {
  const text = formatGroupResource(resource);
  return running.flatMap((name) => {
    const part = parts.get(name) as RegisteredComponent;
    const watches = part.watches.get(text) ?? (resource.isCustom ? part.watches.get('*') : undefined) ?? [];
    return watches.map((watch) => ({ part, watch }));
  });
}

function listApiServerControllers(server: ApiServer): Component[] {
  const readServiceRange = (): string => server.options.flags().serviceCIDR;
  return [
    ...customResourceControllers,
    apiServiceAvailabilityController,
    clusterAuthenticationTrustController,
    createPostStartHook(() => server.release()),
    createKubernetesServiceController(() => listMasterLeases(server), readServiceRange),
    createDefaultServiceCidrController(readServiceRange),
    createIpAddressRepairController(),
  ];
}

export function createClusterComponents(
  state: ClusterState,
  clientOf: (userAgent: string, credential: Credential, informer?: Credential, kubelet?: HostState) => ApiClient,
  networkFor: PodNetworkFactory,
  deps: Omit<LeaderElectionDeps, 'hosts'>,
): Map<string, RegisteredComponent> {
  const { hosts, seed, autoscalers, recorded } = state;
  const { sleeps = [] } = state.sim;
  const parts = new Map<string, RegisteredComponent>();
  const add = (
    component: Component,
    program: RegisteredComponent['program'],
    userAgent: string,
    informer?: Credential,
  ): void => {
    const as = (credential: Credential): ApiClient => clientOf(userAgent, credential);
    const context = {
      client: clientOf(
        userAgent,
        component.credential,
        informer,
        typeof program === 'string' ? undefined : program.kubelet,
      ),
      as,
      seed,
      sleeps,
      isSandbox: () => state.isSandbox === true,
      setupImages: () => state.setupImages,
      hasPlaceholders: () => usesPlaceholders(state),
      reportRanking: (ranking: NodeRanking) => recordObservation(state, { ranking }),
      recorder: new EventRecorder(recorded),
    };
    const watches = Map.groupBy(component.watches, (watch) => watch.resource);
    parts.set(component.name, { component, program, context, watches });
  };

  // Controllers write as their individual ServiceAccounts, while their informers use the controller manager's
  // credential.
  for (const controller of [...controllers, horizontalPodAutoscaler(autoscalers)])
    add(
      controller,
      'kube-controller-manager',
      'kube-controller-manager',
      leaderCredentialOf('kube-controller-manager', hosts),
    );

  for (const controller of listApiServerControllers(deps.server)) add(controller, 'kube-apiserver', 'kube-apiserver');
  add(localPathProvisioner, 'local-path-provisioner', 'local-path-provisioner');
  for (const component of [...installableComponents, additionalScheduler]) add(component, 'containers', component.name);

  const credential = leaderCredentialOf('kube-scheduler', hosts);
  add({ ...createScheduler(), credential }, 'kube-scheduler', 'kube-scheduler', credential);
  add(createLeaderElector({ ...deps, hosts }), 'machine', 'leader-election');
  for (const host of allMachines(state)) add(createHostComponent(host), 'machine', 'machine');
  for (const host of hosts) {
    const cache = new ApiClient(deps.server, kubeletCacheCredential(nodeNameOf(host)), 'kubelet');
    add(kubelet(host, networkFor, cache), { kubelet: host }, 'kubelet');
  }

  return parts;
}

/**
 * Creates a component's context, whose `now` the caller sets before each use. The flags, release and host name are
 * those of the program that currently runs the component. Kubelets look these up themselves.
 */
export function createComponentContext(
  { program, context }: RegisteredComponent,
  hosts: readonly HostState[],
  instances: NonNullable<ComponentContext['instances']>,
): ComponentContext {
  if (typeof program !== 'string' || program === 'machine' || program === 'containers')
    return { ...context, now: 0, instances };
  return {
    ...context,
    now: 0,
    instances,
    get flags() {
      return getProgramCommandLine<'kube-controller-manager' | 'kube-scheduler'>(findActiveInstance(program, hosts));
    },
    get release() {
      const running = findActiveInstance(program, hosts);
      return running && programReleaseOf(running);
    },
    get startedAt() {
      const host = findActiveInstance(program, hosts)?.host;
      return host && findRunOfProgram(host, program)?.startedAt;
    },
    get hostname() {
      return findActiveInstance(program, hosts)?.host.name;
    },
  };
}

/** Returns the active instance of a program, which is the leader if it uses leader election. */
const findActiveInstance = (program: ControlPlaneProgram, hosts: readonly HostState[]): RunningProgram | undefined =>
  usesLeaderElection(program) ? leaderOf(program, hosts) : findRunningInstance(program, hosts);

export function shouldComponentRun({ program, component }: RegisteredComponent, hosts: readonly HostState[]): boolean {
  if (program === 'machine') return true;
  if (program === 'containers') return runningInstalledComponents(hosts).includes(component.name);
  // Controllers built into the API server run only while it is serving.
  if (program === 'kube-apiserver') return isServing(hosts);
  if (typeof program !== 'string') return isRunning('kubelet', [program.kubelet]);
  const working = findActiveInstance(program, hosts);
  return (
    working !== undefined &&
    (!component.feature || programReleaseOf(working).features[component.feature]) &&
    (program !== 'kube-controller-manager' ||
      isControllerEnabled(
        getProgramCommandLine<'kube-controller-manager'>(working).list('controllers', '*'),
        component.name,
      ))
  );
}

/** Whether a component is a controller whose program cannot use the API server with its ServiceAccounts. */
export function isControllerDisconnected({ program }: RegisteredComponent, hosts: readonly HostState[]): boolean {
  if (program !== 'kube-controller-manager' && program !== 'local-path-provisioner') return false;
  const host = findActiveInstance(program, hosts)?.host;
  return host !== undefined && findRunOfProgram(host, program)?.api?.error !== undefined;
}

/** Control plane components cannot start until an API server is serving. Hosts and kubelets can. */
export const canComponentStart = ({ program }: RegisteredComponent, hosts: readonly HostState[]): boolean =>
  program === 'machine' || typeof program !== 'string' || isServing(hosts);
