// Ingress: routes HTTP hosts and paths to Services.
import { loadBalancerAddresses } from '../../core/service/columns.ts';
import type { Kind, TableRowCell } from '../../kind.ts';
import { ageOf } from '../../support/columns.ts';
import type { Ingress, IngressRule } from '../../types.ts';
import { ingressClassAnnotation, validateIngress, validateIngressSpec, validateIngressStatus } from './validation.ts';

const shownHosts = 3;

/** Formats the HOSTS column: `a.example,b.example`, or `*` if no rule specifies a host. */
function formatHosts(rules: readonly IngressRule[]): string {
  const hosts: string[] = [];
  let more = false;
  for (const { host } of rules) {
    if (hosts.length === shownHosts) more = true;
    else if (host) hosts.push(host);
  }
  if (hosts.length === 0) return '*';
  return more ? `${hosts.join(',')} + ${rules.length - shownHosts} more...` : hosts.join(',');
}

function ingressRow(ingress: Ingress, now: number): TableRowCell[] {
  const { ingressClassName, rules = [], tls = [] } = ingress.spec;
  return [
    ingress.metadata.name,
    ingressClassName ?? '<none>',
    formatHosts(rules),
    loadBalancerAddresses(ingress),
    tls.length > 0 ? '80, 443' : '80',
    ageOf(ingress, now),
  ];
}

export const ingress: Kind<Ingress> = {
  resource: 'ingresses.networking.k8s.io',
  generation: 'spec',
  validate: validateIngress,
  validateUpdateOnly: true,
  validateUpdate: validateIngressSpec,
  validateStatusUpdate: validateIngressStatus,
  warnings: (object, old) => {
    const usesOnlyAnnotation =
      !old &&
      object.metadata.annotations?.[ingressClassAnnotation] !== undefined &&
      object.spec?.ingressClassName === undefined;
    return usesOnlyAnnotation
      ? [
          `annotation ${JSON.stringify(ingressClassAnnotation)} is deprecated, please use 'spec.ingressClassName' instead`,
        ]
      : [];
  },
  row: (object, { now }) => ingressRow(object, now),
};
