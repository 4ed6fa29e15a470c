// Determines which Ingresses the controller handles: those whose IngressClass names it.
import type { Ingress, IngressBackend, IngressClass } from '../../../apis/types.ts';
import type { CommandLine } from '../../../client/index.ts';

const classAnnotation = 'kubernetes.io/ingress.class';

/** Returns the class of an Ingress, or the reason why the controller ignores it. */
export function resolveIngressClass(
  { metadata, spec }: Ingress,
  classes: readonly IngressClass[],
  flags: CommandLine,
): { name: string } | { error: string } {
  const own = classes.filter(
    (each) => each.spec.controller === (flags.text('controller-class') ?? 'k8s.io/ingress-nginx'),
  );
  const watchedClass = flags.text('ingress-class') ?? 'nginx';
  const annotated = metadata.annotations?.[classAnnotation];
  if (annotated)
    return annotated === watchedClass
      ? { name: annotated }
      : { error: 'ingress class annotation is not equal to the expected by Ingress Controller' };

  const name = spec.ingressClassName;
  if (name === undefined)
    return flags.text('watch-ingress-without-class') === 'true'
      ? { name: watchedClass }
      : { error: 'ingress does not contain a valid IngressClass' };

  const isOurs =
    own.some((each) => each.metadata.name === name) ||
    (flags.text('ingress-class-by-name') === 'true' && name === watchedClass);
  return isOurs ? { name } : { error: `no object matching key ${JSON.stringify(name)} in local store` };
}

export interface IngressPathRule {
  host: string;
  path: string;
  pathType: string;
  backend: IngressBackend;
}

/** Lists every path in the rules of an Ingress. Rules without a host use `_`. */
export const listIngressPaths = ({ spec }: Ingress): IngressPathRule[] =>
  (spec.rules ?? []).flatMap(({ host = '_', http }) =>
    (http?.paths ?? []).map(
      ({ path, pathType, backend }): IngressPathRule => ({
        host: host || '_',
        path: path || '/',
        pathType: pathType ?? 'ImplementationSpecific',
        backend,
      }),
    ),
  );
