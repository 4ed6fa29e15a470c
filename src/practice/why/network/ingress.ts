// Explains an Ingress that does not serve requests: its class, its controller and its backends.

import { listIngressPaths, resolveIngressClass } from '#kubernetes/addons/controllers/ingressnginx/classes.ts';
import { findServicePort, listReadyEndpoints } from '#kubernetes/addons/controllers/services.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Ingress, IngressBackend } from '#kubernetes/apis/types.ts';
import { CommandLine } from '#kubernetes/client/commandLine.ts';
import { isSimilarName } from '#lib/formats/editDistance.ts';
import { listComponentRuns, parseArgvFlags } from '#linux/host/index.ts';
import { findRefusalOf } from '../hosts/refusals.ts';
import { describeStep } from '../objects.ts';
import { kubectlCommand, locate, sentence, step } from '../steps.ts';
import type { Answer, WhyContext } from '../types.ts';
import { findOnly, formatList } from './peers.ts';

interface BackendReference {
  /** The Ingress or route, and the path of the reference in it. */
  owner: KubeObject;
  field: string;
  namespace: string;
  name: string;
  port: number | string | undefined;
}

/** Returns undefined if the backend is a port of a Service with ready endpoints. */
export function explainBackend(reference: BackendReference, { client }: WhyContext): Answer | undefined {
  const { owner, field, namespace, name, port = '' } = reference;
  const params = { kind: owner.kind, owner: owner.metadata.name, name, namespace, port };
  const steps = [describeStep(sentence('routes.backend', params), owner, name)];
  const services = client.list('services');
  const service = client.find('services', name, namespace);
  if (!service) {
    const local = services.filter(({ metadata }) => metadata.namespace === namespace);
    const meant =
      findOnly(services.filter(({ metadata }) => metadata.name === name)) ??
      findOnly(local.filter(({ metadata }) => isSimilarName(metadata.name, name)));
    const found = { ...params, service: meant?.metadata.name ?? '', home: meant?.metadata.namespace ?? '' };
    return {
      steps: [
        ...steps,
        step(
          sentence('dns.services', { namespace, names: formatList(local.map(({ metadata }) => metadata.name)) }),
          'kubectl get services -A',
          'NAMESPACE',
        ),
      ],
      cause: {
        text: sentence(meant ? 'routes.similarService' : 'routes.noService', found),
        where: [locate(owner, `${field}.name`), { kind: 'Service', name, namespace }],
      },
    };
  }

  if (service.spec.type === 'ExternalName') return undefined;
  if (!findServicePort(service, port)) {
    const ports = formatList(
      (service.spec.ports ?? []).map((each) => (each.name ? `${each.port} (${each.name})` : each.port)),
    );
    return {
      steps: [...steps, describeStep(sentence('network.servicePorts', { name, ports }), service, 'Port:')],
      cause: {
        text: sentence('routes.noPort', { ...params, ports }),
        where: [locate(owner, `${field}.port`), locate(service, 'spec.ports')],
      },
    };
  }

  const slices = client.list('endpointslices.discovery.k8s.io', { namespace });
  return listReadyEndpoints(reference, { services, slices }).length > 0
    ? undefined
    : { steps, next: { about: 'service', service } };
}

/** Lists the backends of an Ingress that are Services. */
export function listIngressBackends(ingress: Ingress): BackendReference[] {
  const { namespace = '' } = ingress.metadata;
  const toReference = (backend: IngressBackend | undefined, path: string): BackendReference[] =>
    backend?.service
      ? [
          {
            owner: ingress,
            field: `${path}.service`,
            namespace,
            name: backend.service.name,
            port: backend.service.port?.name ?? backend.service.port?.number,
          },
        ]
      : [];
  return [
    ...(ingress.spec.rules ?? []).flatMap(({ http }, i) =>
      (http?.paths ?? []).flatMap(({ backend }, j) =>
        toReference(backend, `spec.rules[${i}].http.paths[${j}].backend`),
      ),
    ),
    ...toReference(ingress.spec.defaultBackend, 'spec.defaultBackend'),
  ];
}

export const listIngressHosts = (ingress: Ingress): string[] => listIngressPaths(ingress).map(({ host }) => host);

/** Returns undefined if an ingress-nginx controller handles the Ingress, or if another controller may. */
export function explainIngressClass(ingress: Ingress, { cluster, client }: WhyContext): Answer | undefined {
  const runs = cluster.state.hosts.flatMap(listComponentRuns).filter(({ exit }) => !exit);
  const controllers = runs.filter(({ component }) => component === 'ingress-nginx');
  const classes = client.list('ingressclasses.networking.k8s.io');
  const handles = (each: Ingress): boolean =>
    controllers.some(({ argv }) => 'name' in resolveIngressClass(each, classes, new CommandLine(parseArgvFlags(argv))));
  if (controllers.length === 0 || handles(ingress) || runs.some(({ component }) => component === 'traefik'))
    return undefined;

  const { annotations: _, ...metadata } = ingress.metadata;
  const served = classes
    .map((each) => each.metadata.name)
    .filter((name) => handles({ ...ingress, metadata, spec: { ingressClassName: name } }));
  const annotated = ingress.metadata.annotations?.['kubernetes.io/ingress.class'];
  const requested = annotated ?? ingress.spec.ingressClassName;
  const params = { name: metadata.name, requested: requested ?? '<none>', served: formatList(served) };
  const foreign = classes.find((each) => each.metadata.name === requested);
  const where = locate(ingress, annotated ? 'metadata.annotations' : 'spec.ingressClassName');
  return {
    steps: [
      step(sentence('routes.ignored', params), kubectlCommand('get', ingress), metadata.name),
      step(sentence('routes.classes', params), 'kubectl get ingressclasses', /CONTROLLER|No resources/),
    ],
    cause: {
      text: sentence(requested ? 'routes.wrongClass' : 'routes.noClass', params),
      where: [
        where,
        ...(served.length === 0 && requested && !foreign ? [{ kind: 'IngressClass', name: requested }] : []),
        ...(foreign ? [locate(foreign, 'spec.controller')] : []),
      ],
    },
  };
}

export function explainIngress(ingress: Ingress, context: WhyContext): Answer {
  const ignored = explainIngressClass(ingress, context);
  if (ignored) return ignored;

  for (const reference of listIngressBackends(ingress)) {
    const answer = explainBackend(reference, context);
    if (answer) return answer;
  }

  if (ingress.status?.loadBalancer?.ingress?.length) return { steps: [], state: 'healthy' };
  const refusal = findRefusalOf(/^(ingress-nginx|traefik)$/, context);
  if (refusal) return { steps: [], next: refusal };

  const isController = ({ component }: { component?: string }): boolean =>
    component === 'ingress-nginx' || component === 'traefik';
  if (context.cluster.state.hosts.flatMap(listComponentRuns).some((run) => isController(run) && !run.exit))
    return { steps: [], state: 'healthy' };

  const text = sentence('routes.noController', { name: ingress.metadata.name });
  const steps = [step(text, 'kubectl get pods -A', 'NAMESPACE')];
  const controller = context.client
    .list('deployments.apps')
    .find(({ spec }) => spec.template.spec?.containers.some(({ image }) => /ingress|traefik/.test(image ?? '')));
  if (controller && controller.spec.replicas !== 0) return { steps, next: { about: 'workload', object: controller } };

  const where = controller ? locate(controller, 'spec.replicas') : { text: sentence('routes.controller') };
  return { steps, cause: { text: sentence('routes.needsController'), where: [where] } };
}
