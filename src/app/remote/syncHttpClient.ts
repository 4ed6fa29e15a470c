// A synchronous HTTP client for real servers. A worker thread sends the request while this thread blocks until the
// response arrives.
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from 'node:worker_threads';
import type { ApiHttpResponse } from '#kubernetes/client/http.ts';
import { workerScript } from './workerScript.ts';

/** A client certificate and key, in PEM format. */
export interface ClientCertificate {
  cert?: string;
  key?: string;
}

export interface RemoteHttpRequest extends ClientCertificate {
  url: string;
  method: string;
  headers: Readonly<Record<string, string | readonly string[]>>;
  body?: string;
  /** The trusted CAs. Defaults to Node's built-in CAs. */
  ca?: readonly string[];
  /** The TLS server name, if it differs from the URL's host. */
  servername?: string;
  rejectUnauthorized: boolean;
  /** The URL of the proxy to connect through. */
  proxy?: string;
}

/** A request that got no response, with the code and details of Node's error. */
export interface NetworkFailure {
  code: string;
  message: string;
  /** The certificate's subject alternative names, if the hostname did not match. */
  names?: string;
  /** The connection to the proxy failed, not the one to the server. */
  isFromProxy?: boolean;
}

/** The timeout for one request, in milliseconds. */
const requestTimeout = 30_000;

export class SyncHttpClient {
  private readonly bell = new Int32Array(new SharedArrayBuffer(4));
  private readonly port: MessagePort;

  constructor() {
    const { port1, port2 } = new MessageChannel();
    this.port = port1;
    const data = { port: port2, bell: this.bell, timeoutMs: requestTimeout };
    // The worker must not inherit this process's Node options, such as a debugger or loader.
    new Worker(workerScript, { eval: true, workerData: data, transferList: [port2], execArgv: [] }).unref();
  }

  send(request: RemoteHttpRequest): ApiHttpResponse | NetworkFailure {
    Atomics.store(this.bell, 0, 0);
    // Node does not set Content-Length for a DELETE, so the server would parse the body as the next request.
    const length = request.body === undefined ? {} : { 'Content-Length': String(Buffer.byteLength(request.body)) };
    this.port.postMessage({ ...request, headers: { ...request.headers, ...length } });
    Atomics.wait(this.bell, 0, 0, 2 * requestTimeout);
    return receiveMessageOnPort(this.port)?.message ?? { code: 'ETIMEDOUT', message: 'the request timed out' };
  }
}
