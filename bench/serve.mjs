// Scenarios for `cka-lab serve`: the real kubectl as a client, and concurrent HTTPS requests.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { Agent, request } from 'node:https';
import { join } from 'node:path';
import { createWebDeployment, ratioRow, scaleUntilReady, startSomePods } from './commands.mjs';

const connections = 16;
const podsPath = '/api/v1/namespaces/default/pods';
const configMapsPath = '/api/v1/namespaces/default/configmaps';

/** Calls `work` with the path of the server's kubeconfig and its port, and stops the server afterward. */
async function withServer(build, work) {
  const kubeconfig = join(build.directory, 'kubeconfig');
  const args = build.argumentsFor(['cka-lab', 'serve', '--port', '0', '--kubeconfig', kubeconfig]);
  const child = spawn(process.execPath, args, { env: build.env, stdio: ['ignore', 'pipe', 'inherit'] });
  const exited = once(child, 'exit');
  try {
    const port = await new Promise((resolve, reject) => {
      let output = '';
      exited.then(() => reject(new Error('cka-lab serve exited')));
      child.stdout.on('data', (chunk) => {
        output += chunk;
        const found = /127\.0\.0\.1:(\d+)[\s\S]*export/.exec(output)?.[1];
        if (found) resolve(Number(found));
      });
    });
    return await work(kubeconfig, port);
  } finally {
    child.kill('SIGTERM');
    await exited;
  }
}

export async function realKubectl(build) {
  if (spawnSync('kubectl', ['version', '--client'], { env: build.env }).status !== 0)
    return [{ label: 'skipped: kubectl is not installed' }];
  startSomePods(build);
  return withServer(build, (kubeconfig) => {
    const runReal = (line) => build.spawn('kubectl', [`--kubeconfig=${kubeconfig}`, ...line.split(' ')]);
    const compare = (label, count, lineFor) => {
      const real = [];
      const builtIn = [];
      for (let i = 0; i < count; i++) {
        real.push(build.compareWithNode(() => runReal(lineFor(`real${i}`))));
        builtIn.push(build.measure(`kubectl ${lineFor(`built-in${i}`)}`));
      }
      return [ratioRow(`${label}, real kubectl`, real), ratioRow(`${label}, built-in kubectl`, builtIn)];
    };
    return [
      ...compare('get pods', 9, () => 'get pods'),
      ...compare('create deployment', 3, (name) => `create deployment ${name} --image=nginx --replicas=3`),
    ];
  });
}

function readTlsOptions(kubeconfig) {
  const text = readFileSync(kubeconfig, 'utf8');
  const decode = (field) => Buffer.from(new RegExp(`${field}-data: (\\S+)`).exec(text)[1], 'base64');
  return { ca: decode('certificate-authority'), cert: decode('client-certificate'), key: decode('client-key') };
}

/** Sends a request, and resolves with the response once its headers have arrived. */
async function openRequest(options, body) {
  const headers = { 'Content-Type': 'application/json' };
  const outgoing = request({ host: '127.0.0.1', method: body ? 'POST' : 'GET', headers, ...options });
  const [response] = await once(outgoing.end(JSON.stringify(body)), 'response');
  if (response.statusCode >= 400) throw new Error(`${options.path}: status ${response.statusCode}`);
  return response;
}

/** Returns requests per second, with one request in flight on each connection. */
async function measureRate(count, send) {
  let next = 0;
  const start = performance.now();
  const sendAll = async () => {
    while (next < count) await send(next++);
  };
  await Promise.all(Array.from({ length: connections }, sendAll));
  return (count * 1000) / (performance.now() - start);
}

/** Returns the milliseconds until all watchers have received a change. */
async function measureFanOut(watchers, watch, change) {
  const responses = await Promise.all(Array.from({ length: watchers }, watch));
  const start = performance.now();
  await Promise.all([change(), ...responses.map((response) => once(response, 'data'))]);
  const elapsed = performance.now() - start;
  for (const response of responses) response.destroy();
  return elapsed;
}

export function serve(build) {
  createWebDeployment(build);
  scaleUntilReady(build, 100);
  return withServer(build, async (kubeconfig, port) => {
    const tls = readTlsOptions(kubeconfig);
    const agent = new Agent({ keepAlive: true, maxSockets: connections, ...tls });
    const send = async (path, body) => once((await openRequest({ port, path, agent }, body)).resume(), 'end');
    const create = (name) => send(configMapsPath, { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } });
    const watchPath = `${configMapsPath}?watch=true&fieldSelector=metadata.name%3Dwatched`;
    const watch = () => openRequest({ port, path: watchPath, agent: false, ...tls });
    try {
      return [
        { label: 'list 100 running Pods', value: await measureRate(100, () => send(podsPath)), unit: '/s' },
        { label: 'create a ConfigMap', value: await measureRate(200, (i) => create(`map-${i}`)), unit: '/s' },
        {
          label: 'a change reaches 100 watchers',
          value: await measureFanOut(100, watch, () => create('watched')),
          unit: 'ms',
        },
      ];
    } finally {
      agent.destroy();
    }
  });
}
