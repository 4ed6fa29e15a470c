// The source of the worker thread that sends HTTP requests (syncHttpClient.ts). It is a string so that the bundle needs
// no extra file.

/** Opens a TCP connection to the server through an HTTP CONNECT or SOCKS5 proxy. */
const tunnels = `
const hostOf = (url) => url.hostname.replace(/^\\[|\\]$/g, '');
const portOf = (url) => Number(url.port) || { 'http:': 80, 'https:': 443, 'socks5:': 1080 }[url.protocol];
const loginOf = (proxy) => [proxy.username, proxy.password].map(decodeURIComponent);
const proxyHeaders = (proxy) => (proxy.username ? { 'Proxy-Authorization': 'Basic ' + Buffer.from(loginOf(proxy).join(':')).toString('base64') } : {});

// TLS does not allow an address as the server name, but the certificate must still have it.
const identify = (name) => ({ servername: net.isIP(name) ? '' : name, checkServerIdentity: (_, cert) => tls.checkServerIdentity(name, cert) });

function connectHttp(proxy, server, { ca, servername, rejectUnauthorized }, signal) {
  const path = server.hostname + ':' + portOf(server);
  const target = { host: hostOf(proxy), port: portOf(proxy), method: 'CONNECT', path, headers: { Host: path, ...proxyHeaders(proxy) } };
  return new Promise((resolve, reject) => {
    const request = modules[proxy.protocol].request({ ...target, ca, ...identify(servername || target.host), rejectUnauthorized, signal, agent: false });
    request.on('error', (error) => reject(Object.assign(error, { isFromProxy: true })));
    request.on('connect', (response, socket) => {
      if (response.statusCode === 200) return resolve(socket);
      socket.destroy();
      reject(new Error(response.statusMessage));
    });
    request.end();
  });
}

async function connectSocks(proxy, server, signal) {
  const socket = net.connect({ host: hostOf(proxy), port: portOf(proxy), signal });
  await once(socket, 'connect').catch((error) => Promise.reject(Object.assign(error, { isFromProxy: true })));
  const read = async (length) => {
    for (;;) {
      const bytes = socket.read(length);
      if (bytes && bytes.length === length) return bytes;
      if (bytes || socket.readableEnded) throw new Error('socks connect: unexpected EOF');
      await Promise.race([once(socket, 'readable'), once(socket, 'end')]);
    }
  };
  const withLength = (text) => [Buffer.byteLength(text), ...Buffer.from(text)];
  socket.write(Buffer.from(proxy.username ? [5, 2, 0, 2] : [5, 1, 0]));
  const method = (await read(2))[1];
  if (method === 2) socket.write(Buffer.from([1, ...loginOf(proxy).flatMap(withLength)]));
  if (method === 2 ? (await read(2))[1] !== 0 : method !== 0) throw new Error('socks connect: authentication failed');
  socket.write(Buffer.from([5, 1, 0, 3, ...withLength(hostOf(server)), portOf(server) >> 8, portOf(server) & 255]));
  const [, result, , addressType] = await read(4);
  if (result !== 0) throw new Error('socks connect: the proxy returned error ' + result);
  await read((addressType === 1 ? 4 : addressType === 4 ? 16 : (await read(1))[0]) + 2);
  return socket;
}

async function routeThrough(proxy, server, options, signal) {
  if (server.protocol === 'http:' && proxy.protocol === 'http:') {
    return { hostname: hostOf(proxy), port: portOf(proxy), path: server.href, headers: { ...options.headers, Host: server.host, ...proxyHeaders(proxy) } };
  }
  const socket = await (proxy.protocol === 'socks5:' ? connectSocks(proxy, server, signal) : connectHttp(proxy, server, options, signal));
  const { ca, cert, key, rejectUnauthorized } = options;
  const host = hostOf(server);
  return { defaultPort: portOf(server), createConnection: () => (server.protocol === 'https:' ? tls.connect({ socket, host, ...identify(options.servername || host), ca, cert, key, rejectUnauthorized }) : socket) };
}`;

export const workerScript = `
const { workerData: { port, bell, timeoutMs } } = require('node:worker_threads');
const { once } = require('node:events');
const net = require('node:net');
const tls = require('node:tls');
const modules = { 'http:': require('node:http'), 'https:': require('node:https') };
${tunnels}

async function send({ url, body, proxy, ...options }) {
  const server = new URL(url);
  const signal = AbortSignal.timeout(timeoutMs);
  const route = proxy ? await routeThrough(new URL(proxy), server, options, signal) : {};
  const request = modules[server.protocol].request(url, { ...options, ...identify(options.servername || hostOf(server)), ...route, signal });
  request.on('error', () => {}).end(body);
  let response;
  try {
    [response] = await once(request, 'response');
  } catch (error) {
    // The server closed an idle keep-alive connection.
    if (request.reusedSocket && error.code === 'ECONNRESET' && options.method === 'GET') return send({ url, body, proxy, ...options });
    throw error;
  }
  const parts = [];
  for await (const part of response) parts.push(part);
  const headers = Object.fromEntries(['Warning', 'Retry-After', 'Content-Type', 'Location'].map((name) => [name, response.headers[name.toLowerCase()] || '']));
  return { status: response.statusCode, headers, body: Buffer.concat(parts).toString() };
}

const describe = (error) => ({
  code: error.name === 'AbortError' ? 'ETIMEDOUT' : error.code || '',
  message: error.message,
  names: error.cert && error.cert.subjectaltname,
  isFromProxy: error.isFromProxy,
});

port.on('message', async (question) => {
  port.postMessage(await send(question).catch(describe));
  Atomics.store(bell, 0, 1);
  Atomics.notify(bell, 0);
});`;
