// Tests kubectl proxy and port-forward in the app's terminal: they listen, respond, and exit on Ctrl-C.

import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { get } from 'node:http';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { type LabLease, openLab } from '#app/cluster/index.ts';
import { withLease } from '#app/cluster/lease.ts';
import { InteractiveShell } from '#app/shell/terminal.ts';
import { deferWarnings } from '#app/system/report.ts';
import { writeFile } from '#linux/host/index.ts';
import { newTerminal } from '#practice/session/index.ts';
import { waitUntil } from '../../until.ts';
import { podOf, TestApiServer } from './fixture.ts';

const home = mkdtempSync(join(tmpdir(), 'cka-lab-proxy-'));
let lease: LabLease;
let shell: InteractiveShell;
beforeAll(() => {
  lease = openLab(join(home, 'lab'), 'plain', true);
  withLease(lease, () => {
    const client = lease.cluster.client('test', { kind: 'component', user: 'admin', groups: ['system:masters'] });
    client.create('pods', { ...podOf('web'), metadata: { name: 'web', namespace: 'default' } });
    lease.cluster.advance(lease.cluster.now + 10_000);
    writeFile(lease.cluster.state.base, '/home/candidate/index.html', '<p>here</p>', { owner: 'candidate' });
  });
  shell = new InteractiveShell(lease, newTerminal(), () => {});
});
afterAll(() => rmSync(home, { recursive: true }));

/** Runs kubectl in the app's terminal. */
function type(...argv: string[]) {
  let text = '';
  const quoted = ['kubectl', ...argv].map((word) => `'${word}'`).join(' ');
  const child = shell.run(quoted, {
    columns: 80,
    rows: 24,
    write: (more) => (text += more),
    handOver: async (work) => work(),
    edit: async () => undefined,
  });
  return {
    get text() {
      return text;
    },
    status: child.done.then(({ status }) => status),
    interrupt: () => child.interrupt(),
  };
}

const fetched = (
  port: string,
  path: string,
  headers: Record<string, string> = {},
): Promise<{ code: number; text: string }> =>
  new Promise((resolve, reject) => {
    get({ host: '127.0.0.1', port, path, headers, agent: false }, (answer) => {
      let text = '';
      answer.on('data', (part) => {
        text += part;
      });
      answer.on('end', () => resolve({ code: answer.statusCode ?? 0, text }));
    }).on('error', reject);
  });

async function portOf(run: { readonly text: string }): Promise<string> {
  await waitUntil(() => /:\d+/.test(run.text));
  return /:(\d+)/.exec(run.text)?.[1] ?? '';
}

it('proxy forwards requests as the user, applies its filters, and serves files', async () => {
  const run = type('proxy', '--port=0', '--www=.', '--reject-methods=POST');
  const port = await portOf(run);
  expect(run.text).toBe(`Starting to serve on 127.0.0.1:${port}\n`);
  expect(JSON.parse((await fetched(port, '/api/v1/namespaces/default/pods/web')).text).metadata.name).toBe('web');
  expect(await fetched(port, '/api/v1/namespaces/default/pods/web/exec')).toEqual({ code: 403, text: 'Forbidden\n' });
  for (const path of ['web/%65xec', 'web%2Fexec', '%77eb/exec?command=id'])
    expect((await fetched(port, `/api/v1/namespaces/default/pods/${path}`)).code).toBe(403);
  for (const path of ['//api/v1/namespaces/default/pods/web/exec', '/./api/v1/namespaces/default/pods/web/exec'])
    expect((await fetched(port, path)).code).toBe(301);
  expect((await fetched(port, '/api/v1/namespaces/default/pods/w%65b')).code).toBe(200);
  expect(await fetched(port, '/version', { Host: 'elsewhere.example' })).toEqual({ code: 403, text: 'Forbidden\n' });
  expect(await fetched(port, '/static/')).toEqual({ code: 200, text: '<p>here</p>' });
  expect((await fetched(port, '/static/..%2f..%2fetc/passwd')).code).toBe(400);
  run.interrupt();
  expect(await run.status).toBe(130);
  await expect(fetched(port, '/version')).rejects.toThrow('ECONNREFUSED');
});

it('proxy with a prefix', async () => {
  const run = type('proxy', '--port=0', '--api-prefix=/k8s/');
  const port = await portOf(run);
  expect((await fetched(port, '/k8s/livez')).text).toBe('ok');
  expect(await fetched(port, '/livez')).toEqual({ code: 404, text: '404 page not found\n' });
  run.interrupt();
  await run.status;
});

it('reports a port in use and invalid addresses as kubectl does', async () => {
  const taken = createServer().listen(0, '127.0.0.1');
  await waitUntil(() => taken.listening);
  const { port } = taken.address() as { port: number };
  const outputOf = async (...argv: string[]): Promise<string> => {
    const run = type(...argv);
    return `${await run.status} ${run.text}`;
  };
  expect(await outputOf('proxy', `--port=${port}`)).toBe(
    `1 error: listen tcp 127.0.0.1:${port}: bind: address already in use\n`,
  );
  expect(await outputOf('proxy', '--port=99999')).toBe('1 error: listen tcp: address 99999: invalid port\n');
  expect(await outputOf('proxy', `--unix-socket=${home}/no/such`)).toBe(
    `1 error: listen unix ${home}/no/such: bind: no such file or directory\n`,
  );
  expect(await outputOf('proxy', '--accept-hosts=[')).toMatch(
    /^255 F.* proxy_server\.go:114\] Error compiling re: error parsing regexp: missing closing \]: `\[`\n$/,
  );
  expect(await outputOf('port-forward', 'web', `${port}:80`, '--address=127.0.0.1')).toBe(
    `1 Unable to listen on port ${port}: Listeners failed to create with the following errors: [unable to create listener: Error listen tcp4 127.0.0.1:${port}: bind: address already in use]\nerror: unable to listen on any of the requested ports: [{${port} 80}]\n`,
  );
  expect(await outputOf('port-forward', 'web', '80', '--address=here')).toBe('1 error: here is not a valid IP\n');
  taken.close();
});

it('port-forward listens until Ctrl-C', async () => {
  const run = type('port-forward', 'web', ':80', '--address=127.0.0.1');
  const port = await portOf(run);
  expect(run.text).toBe(`Forwarding from 127.0.0.1:${port} -> 80\n`);
  run.interrupt();
  expect(await run.status).toBe(130);
});

/** Uses bash, because the other account may be unable to run the Node.js of the tests. */
async function requestAs(uid: number, port: string): Promise<string> {
  const script = `trap '' PIPE; exec 3<>/dev/tcp/127.0.0.1/${port}
    printf 'GET /version HTTP/1.1\\r\\nHost: 127.0.0.1\\r\\n\\r\\n' >&3
    read -r _ code _ <&3 && echo "$code" || echo closed`;
  return (await promisify(execFile)('bash', ['-c', script], { uid, cwd: '/' })).stdout;
}

// Only root can act as another account.
describe.runIf(process.platform === 'linux' && process.getuid?.() === 0)('another account', () => {
  const nobody = 65534;

  it('is refused by proxy', async () => {
    const run = type('proxy', '--port=0');
    const port = await portOf(run);
    expect([await requestAs(nobody, port), await requestAs(0, port)]).toEqual(['closed\n', '200\n']);
    run.interrupt();
    await run.status;
  });

  it('is refused by serve', async () => {
    const server = await TestApiServer.start();
    onTestFinished(() => server.stop());
    // The server sends nothing before the TLS handshake, so `read` either times out or sees the end of the connection.
    const script = `exec 3<>/dev/tcp/127.0.0.1/${server.port}; read -t $0 <&3; (($? > 128)) && echo open || echo closed`;
    const connectAs = async (uid: number, seconds: string): Promise<string> =>
      (await promisify(execFile)('bash', ['-c', script, seconds], { uid, cwd: '/' })).stdout;

    const takeWarnings = deferWarnings();
    const results = [await connectAs(nobody, '10'), await connectAs(nobody, '10'), await connectAs(0, '0.2')];

    expect([...results, ...takeWarnings()]).toEqual([
      ...['closed\n', 'closed\n', 'open\n'],
      'refused a connection from another account. Run the client and `cka-lab serve` as the same user.',
    ]);
  });

  it('is refused by port-forward', async () => {
    const run = type('port-forward', 'web', ':80', '--address=127.0.0.1');
    const port = await portOf(run);
    expect(await requestAs(nobody, port)).toBe('closed\n');
    expect(run.text).toBe(`Forwarding from 127.0.0.1:${port} -> 80\n`);

    await requestAs(0, port);
    await waitUntil(() => run.text.includes(`Handling connection for ${port}\n`));
    run.interrupt();
    await run.status;
  });
});
