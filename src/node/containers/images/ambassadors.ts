// Proxy images that forward requests to another port, or to the API server as their Pod's ServiceAccount.

import type { Connection } from '#lib/wire/index.ts';
import { resolveContainerHostname } from '../nameResolution.ts';
import type { ContainerResponse } from '../program.ts';
import { connectToHost } from './connections.ts';
import { defineServerImage, foregroundNginx, type ServerImageRequest } from './server.ts';

const badGateway = { status: 502, body: '' };

function forwardRequest(
  { start, request }: ServerImageRequest,
  connection: Connection,
  more: Partial<ServerImageRequest['request']> = {},
): ContainerResponse {
  const answer =
    connection.outcome === 'open'
      ? connection.listener.respond?.({ ...request, client: start.ip, ...more })
      : undefined;
  return answer
    ? { status: answer.status, body: answer.body, ...(answer.headers ? { headers: answer.headers } : {}) }
    : badGateway;
}

/** Supports `socat TCP-LISTEN:80,fork TCP:web:8080`. */
export const socat = defineServerImage({
  repositories: { 'alpine/socat': { tags: /^(latest|1\.\d\.\d\.\d(-r\d)?)$/, megabytes: 4 } },
  system: 'alpine',
  program: 'socat',
  ports: ({ argv }) => argv.flatMap((word) => /^tcp[46]?-l(?:isten)?:(\d+)/i.exec(word)?.[1] ?? []).map(Number),
  answer(incoming) {
    const [, host = '', port = ''] =
      /^tcp[46]?(?:-connect)?:([^:,]+):(\d+)/i.exec(incoming.start.argv.at(-1) ?? '') ?? [];
    return forwardRequest(incoming, connectToHost(incoming.start, host, Number(port), incoming.at));
  },
});

/** Runs `kubectl proxy` for the other containers in its Pod. */
export const kubectlProxy = defineServerImage({
  repositories: { 'luksa/kubectl-proxy': { tags: /^(latest|1\.6\.2)$/, megabytes: 40 } },
  system: 'alpine',
  program: '/kubectl-proxy.sh',
  ports: [8001],
  log: () => ['Starting to serve on 127.0.0.1:8001'],
  answer(incoming) {
    const { start, at, request } = incoming;
    const { KUBERNETES_SERVICE_HOST: host = '', KUBERNETES_SERVICE_PORT: port = '443' } = start.env;
    const address = resolveContainerHostname(start, host, at);
    const token = start.file('/var/run/secrets/kubernetes.io/serviceaccount/token') ?? '';
    return forwardRequest(
      incoming,
      (address && start.network?.connect(address, Number(port), at)) || { outcome: 'refused' },
      {
        tls: true,
        headers: { ...request.headers, Authorization: `Bearer ${token.trim()}` },
      },
    );
  },
});

/** An nginx reverse proxy for a backend with a fixed name. */
export const kubeFrontend = defineServerImage({
  repositories: { 'stacksimplify/kube-frontend-nginx': { tags: /^(latest|1\.0\.0)$/, megabytes: 50 } },
  system: 'debian',
  bash: true,
  ...foregroundNginx,
  ports: [80],
  answer: (incoming) =>
    forwardRequest(incoming, connectToHost(incoming.start, 'my-backend-service', 8080, incoming.at)),
});
