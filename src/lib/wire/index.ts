// Network types shared by clients, the simulated network and servers.
import type { IcmpEcho, NetworkFlow } from './flow.ts';
import type { WebRequest, WebResponse } from './web.ts';

export type { Download, WebRequest, WebResponse } from './web.ts';

/** A server listening on a port. */
export interface PortListener {
  /** Undefined if the server does not use HTTP. */
  respond?(request: WebRequest): WebResponse;
  /** Handles a non-HTTP protocol, which is identified by the request's method. */
  converse?(request: WebRequest): WebResponse;
  /** Call when the client gives up on the open connection. Only a traced connection has it. */
  abort?: ((cause: AbortCause) => void) | undefined;
}

/** Why a client closes a connection without a response. */
export type AbortCause =
  | { reason: 'noResponse' | 'noTls' | 'tlsVersion' | 'tlsName' | 'untrusted' | 'late' }
  | { reason: 'badCertificate'; problem: string }
  | { reason: 'wrongName'; name: string };

/** The result of a connection attempt: a listener, or the reason for the failure. */
export type Connection = ConnectFailure | { outcome: 'open'; ip: string; port: number; listener: PortListener };

export interface ConnectFailure {
  outcome: 'refused' | 'timeout' | 'unreachable';
  /** The flow as observers captured it. A client that keeps retrying adds to it. */
  flow?: NetworkFlow;
  /** A listener that receives the client's packets although its responses are lost. */
  oneWayListener?: PortListener;
}

export interface NamedPort {
  name?: string;
  protocol: string;
  port: number;
}

export interface CatalogService {
  name: string;
  namespace: string;
  /** Empty for a headless Service. */
  clusterIPs: readonly string[];
  externalName?: string;
  /** External addresses, assigned manually or by a load balancer. */
  externalIPs?: readonly string[];
  ports: readonly NamedPort[];
}

export interface CatalogEndpoint {
  address: string;
  hostname?: string;
  pod?: string;
  ports: readonly NamedPort[];
}

/** Services and their endpoints, as seen by a client that watches the API. */
export interface ServiceCatalog {
  hasNamespace(name: string): boolean;
  service(namespace: string, name: string, at: number): CatalogService | undefined;
  services(at: number): readonly CatalogService[];
  /** Returns the endpoints that accept traffic. */
  endpoints(service: CatalogService, at: number): readonly CatalogEndpoint[];
  /** Returns the Service that owns the address. */
  serviceAt(address: string): CatalogService | undefined;
  /** Returns the Services that have the address as an endpoint. */
  servicesWithEndpoint(address: string, at: number): readonly { service: CatalogService; endpoint: CatalogEndpoint }[];
  /** Returns the namespace of the Pod with the address. */
  namespaceOf(address: string): string | undefined;
}

/** The network as seen by one client. Times are on the client's clock. */
export interface NetworkClient {
  /** `sequence` distinguishes a client's connections at the same instant, which a Service balances independently. */
  connect(ip: string, port: number, at: number, protocol?: 'TCP' | 'UDP', sequence?: number): Connection;
  /** Whether a host responds to a ping. `echo` identifies the echo request. */
  respondsToPing(ip: string, at: number, echo?: IcmpEcho): boolean;
  /** The same network for dry runs, whose traffic observers do not capture. */
  readonly unseen?: NetworkClient;
  /** The same network for the user's own requests, whose path is recorded. */
  readonly traced?: NetworkClient;
  /** The Services in the API. Returns undefined if the client is not in a Pod. */
  catalogue(): ServiceCatalog | undefined;
}

/** Go's description of each way in which a TCP connection can fail. */
export const dialErrorMessages = {
  refused: 'connect: connection refused',
  timeout: 'i/o timeout',
  unreachable: 'connect: no route to host',
} as const;
