// Small sample applications from books and courses that respond with a line or two.
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import { syncCommand } from '#linux/shell/index.ts';
import { anyVersionTags, type Image } from './image.ts';
import { defineServerImage, type ServerImageRequest, type ServerImageSpec } from './server.ts';

const latest = { tags: /^(latest|v?[1-4](\.\d+){0,2})$/, megabytes: 262 };

/** Defines the image of a Node.js application that listens on one port. */
const defineNodeApp = (
  repositories: ServerImageSpec['repositories'],
  port: number,
  answer: (request: ServerImageRequest) => string,
  rest: Partial<ServerImageSpec> = {},
): Image =>
  defineServerImage({
    repositories,
    system: 'debian',
    bash: true,
    program: 'node',
    command: ['app.js'],
    ports: [port],
    idle: [0.3, 22],
    answer,
    ...rest,
  });

/** Returns the major version from a tag such as `:v2` or `:2.0`. */
const versionOf = (image: string): string => /:v?(\d+)/.exec(image)?.[1] ?? '1';

export const kubia = defineNodeApp(
  { 'luksa/kubia': latest },
  8080,
  ({ start }) =>
    `${/:v\d/.test(start.image) ? `This is v${versionOf(start.image)} running in pod ${start.hostname}` : `You've hit ${start.hostname}`}\n`,
);
export const k8sDemo = defineNodeApp({ 'wardviaene/k8s-demo': latest }, 3000, () => 'Hello World!');
export const nodejsHelloWorld = defineNodeApp(
  {
    'bmuschko/nodejs-hello-world': { ...latest, tags: /^(latest|1\.0\.0)$/ },
    'bonomat/nodejs-hello-world': { ...latest, tags: /^(latest|v1)$/ },
  },
  3000,
  () => 'Hello World',
);
export const nodejsBusinessApp = defineNodeApp(
  {
    'bmuschko/nodejs-business-app': { ...latest, tags: /^1\.0\.0$/ },
    'bmuschko/nodejs-ambassador': { ...latest, tags: /^1\.0\.0$/ },
  },
  3000,
  () => 'Hello World',
);
export const nodejsReadConfig = defineNodeApp(
  { 'bmuschko/nodejs-read-config': { ...latest, tags: /^1\.0\.0$/ } },
  8080,
  () => 'Hello World',
);
export const webApp = defineNodeApp(
  { 'bmuschko/web-app': { ...latest, tags: /^1\.0\.[01]$/ } },
  3000,
  () => 'Hello World',
);
export const k8sbook = defineNodeApp(
  { 'nigelpoulton/k8sbook': { tags: /^(latest|edge|wasm|1\.0|0\.[12])$/, megabytes: 30 } },
  8080,
  () => '<html>\n<head>\n<title>K8s rocks!</title>\n</head>\n<body>\n<h1>Kubernetes Rocks!</h1>\n</body>\n</html>\n',
);
export const kubeHelloWorld = defineNodeApp(
  { 'stacksimplify/kube-helloworld': { tags: /^[1-4]\.0\.0$/, megabytes: 120 } },
  8080,
  ({ start }) => `Hello World V${versionOf(start.image)}: ${start.hostname}`,
);

/** Reports the version from $VERSION on port 8080, and serves health checks on a second port. */
export const deploymentStrategies = defineServerImage({
  repositories: { 'containersol/k8s-deployment-strategies': { tags: /^latest$/, megabytes: 3 } },
  program: '/app',
  ports: [8080, 8086, 9101],
  idle: [0.1, 2.5],
  answer: ({ start, port }) => (port === 8080 ? `Host: ${start.hostname}, Version: ${start.env.VERSION ?? ''}\n` : ''),
});

export const simpleservice = defineServerImage({
  repositories: { 'quay.io/openshiftlabs/simpleservice': { tags: /^0\.[4-6]\.0$/, megabytes: 240 } },
  system: 'debian',
  bash: true,
  program: 'python',
  command: ['./simpleservice.py'],
  ports: ({ env }) => [Number(env.PORT0 ?? 9876)],
  idle: [0.3, 14],
  answer({ start, path, request }) {
    const version = start.env.SIMPLE_SERVICE_VERSION ?? /:(\S+)$/.exec(start.image)?.[1] ?? '0.5.0';
    if (path === '/env') return JSON.stringify({ version, env: JSON.stringify(start.env) });
    if (path === '/health') return '{"healthy": true}';
    return JSON.stringify({ host: request.headers.Host ?? '', version, from: request.client })
      .replaceAll(',"', ', "')
      .replaceAll('":', '": ');
  },
});

export const uvicorn = defineServerImage({
  repositories: { 'tiangolo/uvicorn-gunicorn-fastapi': { tags: /^(latest|python3\.\d+(-slim)?)$/, megabytes: 360 } },
  system: 'debian',
  bash: true,
  program: '/start.sh',
  entrypoint: [],
  command: ['/start.sh'],
  commands: {
    uvicorn: syncCommand(({ err }) => {
      err.push(formatLimitNotice('uvicorn', 'This image serves its sample application with /start.sh.'));
      return 1;
    }),
  },
  ports: ({ env }) => [Number(env.PORT ?? 80)],
  idle: [1, 60],
  answer: () => '{"message":"Hello world! From FastAPI running on Uvicorn with Gunicorn. Using Python 3.11"}',
});

export const appOnTwoPorts = defineServerImage({
  repositories: { 'ahmet/app-on-two-ports': { tags: anyVersionTags, megabytes: 3 } },
  program: '/app',
  ports: [8000, 5000],
  answer: ({ port }) => (port === 5000 ? 'http_requests=3\ncpu=5\nmemory=10\n' : 'Hello from Container\n'),
});

/** Responds with the value of $TEXT. */
export const textEcho = defineNodeApp(
  { 'wardviaene/http-echo': latest },
  8080,
  ({ start }) => start.env.TEXT ?? 'hello',
);
export const kubeserve = defineNodeApp(
  { 'leaddevops/kubeserve': { tags: /^(latest|v[1-3])$/, megabytes: 50 } },
  80,
  ({ start }) =>
    `<html>\n<head><title>KUBESERVE</title></head>\n<body>\n<h1>KUBESERVE ${/:(v\d)/.exec(start.image)?.[1] ?? ''}</h1>\n</body>\n</html>\n`,
);
export const pythonApp = defineNodeApp({ 'lerndevops/samplepyapp': latest }, 3000, () => 'Hello World!', {
  program: 'python',
});
