// The services that kubectl proxy and kubectl port-forward run on local ports. `serve` passes incoming connections to
// them.
import type { ApiRequest, Transport } from './types.ts';

/** A response generated without contacting the API server. */
export interface LocalProxyResponse {
  code: number;
  text: string | Uint8Array;
  contentType?: string;
}

/** kubectl proxy: forwards HTTP requests to the API server with the user's credentials. */
export interface ProxyService {
  kind: 'proxy';
  /** The ports to listen on, on the host where kubectl runs. */
  ports(): readonly number[];
  /** Returns a local response, or the path to request from the API server. */
  route(incoming: { method: string; path: string; host: string }): LocalProxyResponse | { path: string };
  prepare(request: Omit<ApiRequest, 'credential'>): ApiRequest;
  /** Throws if the API server is unreachable. */
  transport(): Transport;
  /** Called when a request could not be forwarded. Returns the error message for the client. */
  failed(): string;
}

/** kubectl port-forward: forwards data from a local port to a Pod's port. Bytes are passed as latin1 strings. */
export interface PortForwardService {
  kind: 'forward';
  ports(): readonly number[];
  opened(local: number): void;
  exchange(local: number, data: string): { data: string };
  /** Called when a connection fails. Returns whether to keep serving the others. */
  failed(local: number, error: unknown): boolean;
}

export type LocalPortService = ProxyService | PortForwardService;
