// Tests the downloads of kubectl and helm from a server on the user's own computer.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { fetchFromLoopback } from '#app/run/loopback.ts';

/** The download blocks this process, so the server needs its own. It prints 0 if the computer lacks the address. */
async function startServer(address: string): Promise<number> {
  const script = `const server = http.createServer((request, response) => response.end(request.url));
    server.on('error', () => console.log('0')).listen(0, '${address}', () => console.log(String(server.address().port)));`;
  const child = spawn(process.execPath, ['-e', script]);
  onTestFinished(() => void child.kill());
  return Number(String(await once(child.stdout, 'data')));
}

it.each([
  ['localhost', '127.0.0.1'],
  ['[::1]', '::1'],
])('downloads from %s', async (host, address) => {
  const port = await startServer(address);
  const response = port === 0 ? undefined : { code: 200, text: '/pod.yaml' };

  expect(fetchFromLoopback(`http://${host}:${port}/pod.yaml`)).toEqual(response);
});
