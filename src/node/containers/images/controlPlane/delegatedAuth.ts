// How kube-scheduler and kube-controller-manager find the API server, and what they serve to anonymous clients.
import { noConfiguration } from '#kubernetes/componentconfig/kubeconfig.ts';
import { textBefore } from '#lib/strings.ts';
import type { ContainerRequest, ContainerResponse, ContainerStartContext } from '../../program.ts';
import { findMount } from '../../requirements.ts';
import { headerOf } from '../../serving.ts';

/** Without a kubeconfig, a program needs the token of a ServiceAccount, which a static Pod never has. */
export function findClientConfigError(
  start: ContainerStartContext,
  kubeconfig: string | undefined,
): string | undefined {
  const hasToken = findMount(start, '/var/run/secrets/kubernetes.io/serviceaccount/token') !== undefined;
  const hasMaster = start.argv.some((word) => /^--master(=|$)/.test(word));
  return kubeconfig || hasToken || hasMaster ? undefined : `invalid configuration: ${noConfiguration}`;
}

/** Returns the response to an anonymous request for anything but a health check. */
export function forbidAnonymous(request: ContainerRequest): ContainerResponse | undefined {
  const path = textBefore(request.path, '?');
  if (/^\/(healthz|livez|readyz)$/.test(path) || request.certificate || headerOf(request, 'authorization'))
    return undefined;
  const message = `forbidden: User "system:anonymous" cannot get path ${JSON.stringify(path)}`;
  const status = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, reason: 'Forbidden' };
  return { status: 403, body: JSON.stringify({ ...status, details: {}, code: 403 }, null, 2) };
}
