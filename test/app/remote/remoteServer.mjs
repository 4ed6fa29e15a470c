// A mock API server and proxies for remote.proof.ts. It runs in a worker thread, because the client blocks its own
// thread.
import { createServer as createHttpServer } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import { connect, createServer } from 'node:net';
import { parentPort, workerData } from 'node:worker_threads';

const attempts = new Map();
/** How the last tunnel was requested. */
let tunnel = '';

/** The query parameter `replies` lists the responses to successive attempts. After those, the request is echoed. */
const api = createHttpsServer(workerData, (request, response) => {
  const attempt = attempts.get(request.url) ?? 0;
  attempts.set(request.url, attempt + 1);
  const reply = JSON.parse(new URL(request.url, 'https://localhost').searchParams.get('replies') ?? '[]')[attempt];
  if (reply === 'reset') request.socket.destroy();
  else if (reply) response.writeHead(reply.status, reply.headers).end(reply.body);
  else
    response.end(
      JSON.stringify({
        kind: 'Echo',
        attempts: attempt + 1,
        authorization: request.headers.authorization,
        host: request.headers.host,
        tunnel,
      }),
    );
});

/** Both proxies lead to the mock API server, whichever host the client names. */
function relay(socket) {
  const upstream = connect(api.address().port, '127.0.0.1');
  for (const each of [socket, upstream]) each.on('error', () => {});
  socket.pipe(upstream).pipe(socket);
}

const http = createHttpServer().on('connect', (request, socket) => {
  tunnel = `CONNECT ${request.url} ${request.headers['proxy-authorization']}`;
  socket.write('HTTP/1.1 200 OK\r\n\r\n');
  relay(socket);
});

const socks = createServer((socket) => {
  socket.once('data', () => {
    socket.write(Buffer.from([5, 0]));
    socket.once('data', (request) => {
      tunnel = `SOCKS ${request.subarray(5, -2)}:${request.readUInt16BE(request.length - 2)}`;
      socket.write(Buffer.from([5, 0, 0, 1, 0, 0, 0, 0, 0, 0]));
      relay(socket);
    });
  });
});

const listen = (server) =>
  new Promise((resolve) => server.listen(0, '127.0.0.1', () => resolve(server.address().port)));
parentPort.postMessage({ api: await listen(api), http: await listen(http), socks: await listen(socks) });
