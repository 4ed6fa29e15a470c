// The hello-world applications of Google's tutorials.
import type { Image } from './image.ts';
import { nginx } from './nginx/index.ts';
import { defineServerImage } from './server.ts';
import { formatGoLogTime, formatIsoTime } from './timestamps.ts';

const portIn = ({ env }: { env: Readonly<Record<string, string>> }): number => Number(env.PORT ?? 8080);

export const helloApp = defineServerImage({
  repositories: {
    'gcr.io/google-samples/hello-app': { tags: /^[12]\.0$/, megabytes: 11.5 },
    'us-docker.pkg.dev/google-samples/containers/gke/hello-app': { tags: /^(latest|[12]\.0)$/, megabytes: 11.5 },
  },
  // Current builds have no shell, but two pages of the documentation still run commands in this image.
  system: 'alpine',
  program: './hello-app',
  ports: (start) => [portIn(start)],
  idle: [0.1, 2.4],
  log: (start) => [
    { text: `${formatGoLogTime(start.at + 50)} Server listening on port ${portIn(start)}`, stream: 'stderr' },
  ],
  answer: ({ start, path, at }) => ({
    status: 200,
    body: `Hello, world!\nVersion: ${start.image.endsWith(':2.0') ? '2.0.0' : '1.0.0'}\nHostname: ${start.hostname}\n`,
    logs: [{ text: `${formatGoLogTime(at)} Serving request: ${path}`, stream: 'stderr' }],
  }),
});

export const nodeHello = defineServerImage({
  repositories: { 'gcr.io/google-samples/node-hello': { tags: /^(latest|1\.0)$/, megabytes: 262 } },
  system: 'debian',
  bash: true,
  program: 'node',
  entrypoint: [],
  command: ['/bin/sh', '-c', 'node server.js'],
  ports: [8080],
  idle: [0.3, 22],
  answer: () => 'Hello Kubernetes!',
});

const versions = { tags: /^v[12]$/, megabytes: 83 };

const bootcampServer = `const http = require('http');
const host = process.env.HOSTNAME;

http.createServer((request, response) => {
  response.end('Hello Kubernetes bootcamp! | Running on: ' + host + ' | v=1\\n');
}).listen(8080);
`;

/** The application of the Kubernetes Basics tutorial. */
export const kubernetesBootcamp = defineServerImage({
  repositories: {
    'gcr.io/google-samples/kubernetes-bootcamp': versions,
    'jocatalin/kubernetes-bootcamp': versions,
    'gcr.io/k8s-minikube/kubernetes-bootcamp': versions,
  },
  system: 'debian',
  bash: true,
  has: ['curl'],
  program: 'node',
  entrypoint: [],
  command: ['/bin/sh', '-c', 'node server.js'],
  ports: [8080],
  idle: [0.3, 22],
  counts: true,
  files: { '/server.js': bootcampServer },
  log: ({ at, hostname }) => [
    `Kubernetes Bootcamp App Started At: ${formatIsoTime(at + 50)} | Running On:  ${hostname} `,
    '',
  ],
  answer({ start: { at: since, hostname, image, served = 0 }, at }) {
    const log = `Running On: ${hostname} | Total Requests: ${served + 1} | App Uptime: ${(at - since - 50) / 1000} seconds | Log Time: ${formatIsoTime(at)}`;
    return {
      status: 200,
      body: `Hello Kubernetes bootcamp! | Running on: ${hostname} | v=${image.endsWith(':v2') ? 2 : 1}\n`,
      logs: [{ text: log, stream: 'stdout' }],
    };
  },
});

/** The backend of the documentation task that connects a frontend to a backend; `helloFrontend` is the frontend. */
export const helloGo = defineServerImage({
  repositories: { 'gcr.io/google-samples/hello-go-gke': { tags: /^1\.0$/, megabytes: 4 } },
  program: '/hello',
  ports: [80],
  idle: [0.1, 2.4],
  answer: () => '{"message":"Hello"}\n',
});

const frontend = `upstream Backend {
    server hello;
}

server {
    listen 80;

    location / {
        proxy_pass http://Backend;
    }
}
`;
export const helloFrontend: Image = {
  ...nginx,
  repositories: { 'gcr.io/google-samples/hello-frontend': { tags: /^1\.0$/, megabytes: 41 } },
  entrypoint: [],
  files: { ...nginx.files, '/etc/nginx/conf.d/default.conf': frontend },
};
