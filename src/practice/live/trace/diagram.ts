// Builds the cluster diagram for a trace step: the components, each one's role in the step, and which are notified of
// it.

import type { RegisteredComponent as Component } from '#cluster/components.ts';
import type { Cluster } from '#cluster/index.ts';
import { isServing } from '#cluster/profiles/etcdConnection.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { findBuiltInByName, type ResourceDefinition } from '#kubernetes/apis/resources.ts';
import { findCommandLine, type HostState, isActive, nodeNameOf } from '#linux/host/index.ts';
import type { Translations } from '../../i18n/index.ts';
import { countBacklog, filterUnscheduledPods } from './backlog.ts';
import { type ClusterComponent, isComponentRunning } from './components.ts';
import type { TraceStep } from './steps.ts';

export interface ComponentBox {
  /** The component to stop when this box is selected; undefined for the user's box. */
  component?: ClusterComponent;
  title: string;
  /** The most informative line comes first. */
  lines: readonly string[];
  isOff?: boolean;
  /** A number at the start of a line is a position in the order of events. */
  isNumbered?: boolean;
  /** `isActive`: the component made the step's write. `isNotified`: it is notified of the write. */
  isActive?: boolean;
  isNotified?: boolean;
}

export interface ClusterDiagram {
  client: ComponentBox;
  server: ComponentBox;
  etcd: ComponentBox;
  /** The components that watch the API server: the controller manager, the scheduler and each node. */
  watchers: readonly ComponentBox[];
}

interface DiagramContext {
  cluster: Cluster;
  /** All steps up to and including the selected one. */
  past: readonly TraceStep[];
  step: TraceStep | undefined;
  translations: Translations;
  notified: NotifiedWatchers;
  /** The Pods as of the selected step. */
  pods: readonly KubeObject[];
}

interface NotifiedWatchers {
  controllers: readonly string[];
  scheduler: boolean;
  /** The hosts whose kubelet is notified, and whether every kube-proxy is. */
  kubelets: readonly HostState[];
  proxies: boolean;
}

/** The resources that kube-proxy watches. It runs in containers, but is simulated as part of each host's kernel. */
const kubeProxyResources = new Set(['services', 'endpointslices']);

function findNotifiedWatchers(cluster: Cluster, step: TraceStep | undefined): NotifiedWatchers {
  // No watcher is notified while no API server is serving.
  const parts: readonly Component[] =
    step && !step.write.refused && isServing(cluster.state.hosts)
      ? cluster.componentsWatching(step.resource, step.change)
      : [];
  return {
    controllers: parts.flatMap(({ program, component }) =>
      program === 'kube-controller-manager' ? [component.name.replace(/-controller$/, '')] : [],
    ),
    scheduler: parts.some(({ program }) => program === 'kube-scheduler'),
    kubelets: parts.flatMap(({ program }) => (typeof program === 'object' ? [program.kubelet] : [])),
    proxies: step !== undefined && kubeProxyResources.has(step.resource.resource),
  };
}

/** Lists the objects of a resource as of the step's revision. */
const objectsAt = ({ cluster, step }: Pick<DiagramContext, 'cluster' | 'step'>, resource: string): KubeObject[] => {
  const info = findBuiltInByName(resource) as ResourceDefinition;
  const { storage, etcd } = cluster.server;
  return step && step.revision < etcd.revision
    ? storage.listAt(info, undefined, Math.floor(step.revision))
    : storage.list(info, undefined);
};

/** Returns the steps since the user's last action. */
function stepsSinceUserAction({ past }: DiagramContext): readonly TraceStep[] {
  const from = past.findLastIndex(({ actor }) => actor.component === 'you');
  return past.slice(Math.max(0, from));
}

function buildUserBox({ step, translations }: DiagramContext): ComponentBox {
  const isActive = step?.actor.component === 'you';
  return {
    title: translations.format('parts.box.you'),
    lines: isActive ? [step.write.with, step.actor.name].filter(Boolean) : [translations.format('parts.box.done')],
    isActive,
  };
}

function buildApiServerBox({ cluster, step, translations }: DiagramContext): ComponentBox {
  const box = {
    component: 'kube-apiserver',
    title: 'kube-apiserver',
    isActive: step?.actor.component === 'kube-apiserver',
  } as const;
  if (!isComponentRunning(cluster, 'kube-apiserver'))
    return { ...box, isOff: true, lines: [translations.format('parts.box.refused')] };
  if (!isServing(cluster.state.hosts)) return { ...box, lines: [translations.format('parts.box.mute')] };
  const refused = step?.write.refused;
  return {
    ...box,
    lines: step ? [translations.format(refused ? `parts.box.${refused.by}` : 'parts.box.checked'), step.request] : [],
  };
}

function etcd({ cluster, step, translations }: DiagramContext): ComponentBox {
  const box = { component: 'etcd', title: 'etcd' } as const;
  const revision = step ? Math.floor(step.revision) : cluster.server.etcd.revision;
  return {
    ...box,
    isOff: !isComponentRunning(cluster, 'etcd'),
    lines: [translations.format('parts.box.revision', { revision }), ...(step?.key ? [step.key] : [])],
  };
}

/** Summarizes how many objects of each resource each controller created. */
function summarizeCreations(steps: readonly TraceStep[]): string[] {
  const made = new Map<string, { name: string; resource: ResourceDefinition; count: number }>();
  for (const { actor, change, resource } of steps) {
    if (actor.component !== 'kube-controller-manager' || change.type !== 'ADDED') continue;
    const name = actor.name.replace(/ controller$/, '');
    const key = `${name}/${resource.resource}`;
    made.set(key, { name, resource, count: (made.get(key)?.count ?? 0) + 1 });
  }
  return [...made.values()].map(
    ({ name, resource, count }) => `${name}: ${count} ${count === 1 ? resource.singular : resource.resource}`,
  );
}

function buildControllerManagerBox(context: DiagramContext): ComponentBox {
  const { cluster, step, translations, notified } = context;
  const component = 'kube-controller-manager';
  const box = { component, title: 'controller-manager' } as const;
  if (!isComponentRunning(cluster, component))
    return {
      ...box,
      isOff: true,
      lines: [translations.format('parts.box.untended', { count: countBacklog(cluster, component) ?? 0 })],
    };
  const notifiedLines = notified.controllers.length > 0 ? [`▼ ${notified.controllers.join(', ')}`] : [];
  return {
    ...box,
    isActive: step?.actor.component === component,
    isNotified: notified.controllers.length > 0,
    lines: [...summarizeCreations(stepsSinceUserAction(context)).reverse().slice(0, 2), ...notifiedLines],
  };
}

function buildSchedulerBox(context: DiagramContext): ComponentBox {
  const { cluster, step, translations, notified } = context;
  const component = 'kube-scheduler';
  const box = { component, title: 'scheduler' } as const;
  if (!isComponentRunning(cluster, component))
    return {
      ...box,
      title: translations.format('parts.box.off', { program: box.title }),
      isOff: true,
      lines: [translations.format('parts.box.homeless', { count: countBacklog(cluster, component) ?? 0 })],
    };

  const last = (pod: KubeObject): string => pod.metadata.name.replace(/.*-/, '');
  const bound = stepsSinceUserAction(context).flatMap(({ kind, change, params }) =>
    kind === 'bind' ? [`${last(change.object)} → ${params.node}`] : [],
  );
  const waits = filterUnscheduledPods(context.pods).map((pod) =>
    translations.format('parts.box.waits', { pod: last(pod) }),
  );
  return {
    ...box,
    isActive: step?.actor.component === component,
    isNotified: notified.scheduler,
    lines: [...bound.reverse().slice(0, 1), ...waits, ...bound.slice(1)],
  };
}

function buildNodeBoxes(context: DiagramContext): ComponentBox[] {
  const { cluster, step, translations, notified, pods } = context;
  const services = objectsAt(context, 'services').filter(({ spec }) => spec.clusterIP !== 'None').length;
  return cluster.state.hosts.map((host) => {
    const name = nodeNameOf(host);
    const running = pods.filter(({ spec, status }) => spec.nodeName === name && status?.phase === 'Running').length;
    const runs = isActive(host, 'kubelet');
    const proxy = findCommandLine(host, 'kube-proxy') !== undefined;
    return {
      component: `kubelet/${name}` as const,
      title: name,
      isOff: !runs,
      isActive: step?.actor.component === `kubelet/${name}`,
      isNotified: notified.kubelets.includes(host) || (notified.proxies && proxy),
      lines: [
        runs ? 'kubelet' : translations.format('parts.box.off', { program: 'kubelet' }),
        translations.format('parts.box.pods', { count: running }),
        proxy
          ? translations.format('parts.box.services', { count: services })
          : translations.format('parts.box.off', { program: 'kube-proxy' }),
      ],
    };
  });
}

/** Builds the diagram for the last step in `past`. */
export function buildClusterDiagram(
  cluster: Cluster,
  past: readonly TraceStep[],
  translations: Translations,
): ClusterDiagram {
  const step = past.at(-1);
  const context: DiagramContext = {
    cluster,
    past,
    step,
    translations,
    notified: findNotifiedWatchers(cluster, step),
    pods: objectsAt({ cluster, step }, 'pods'),
  };
  return {
    client: buildUserBox(context),
    server: buildApiServerBox(context),
    etcd: etcd(context),
    watchers: [buildControllerManagerBox(context), buildSchedulerBox(context), ...buildNodeBoxes(context)],
  };
}
