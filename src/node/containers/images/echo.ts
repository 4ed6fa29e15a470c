// Echo servers, which respond with the request and the identity of the Pod that received it.
import type { ContainerStartContext } from '../program.ts';
import { anyVersionTags } from './image.ts';
import { defineServerImage, foregroundNginx, type ServerImageRequest } from './server.ts';

const formatHeaders = (headers: Readonly<Record<string, string>>): string =>
  Object.entries(headers)
    .map(([name, value]) => `${name}: ${value}\n`)
    .join('');

/** Returns an ephemeral port for the client. */
const clientPort = (start: ContainerStartContext): number => 32768 + (start.at % 28000);

function formatWhoamiResponse({
  start,
  request: { method, path, headers, client, protocol = 'HTTP/1.1' },
}: ServerImageRequest): string {
  const own = ['127.0.0.1', '::1', start.ip].map((ip) => `IP: ${ip}\n`).join('');
  return `Hostname: ${start.hostname}\n${own}RemoteAddr: ${client}:${clientPort(start)}\n${method} ${path} ${protocol}\n${formatHeaders(headers)}\n`;
}

export const whoami = defineServerImage({
  repositories: {
    'traefik/whoami': { tags: /^(latest|v1\.\d+(\.\d+)?)$/, megabytes: 2.8 },
    'containous/whoami': { tags: /^(latest|v1\.\d+(\.\d+)?)$/, megabytes: 2.8 },
  },
  program: '/whoami',
  ports: ({ argv, env }) => [
    Number(argv.find((word) => /^--?port[= ]/.test(word))?.split('=')[1] ?? env.WHOAMI_PORT_NUMBER ?? 80),
  ],
  idle: [0.2, 2.8],
  answer: formatWhoamiResponse,
});

export const echoserver = defineServerImage({
  repositories: {
    'registry.k8s.io/echoserver': { tags: /^1\.(\d|10)$/, megabytes: 46 },
    'registry.k8s.io/e2e-test-images/echoserver': { tags: /^2\.[2-9]$/, megabytes: 46 },
    'kicbase/echo-server': { tags: anyVersionTags, megabytes: 2 },
  },
  system: 'alpine',
  ...foregroundNginx,
  ports: [8080],
  idle: [0.4, 4],
  answer: ({ start, request: { method, path, headers, client, body } }) =>
    `\n\nHostname: ${start.hostname}\n\nPod Information:\n\t-no pod information available-\n\nServer values:\n\tserver_version=nginx: 1.13.3 - lua: 10008\n\nRequest Information:\n\tclient_address=${client}\n\tmethod=${method}\n\treal path=${path}\n\tquery=${path.split('?')[1] ?? ''}\n\trequest_version=1.1\n\trequest_scheme=http\n\trequest_uri=http://${headers.Host ?? start.ip}:8080${path}\n\nRequest Headers:\n${Object.entries(
      headers,
    )
      .map(([name, value]) => `\t${name.toLowerCase()}=${value}\n`)
      .join('')}\nRequest Body:\n${body ? `${body}\n` : '\t-no body in request-\n'}\n`,
});
