// The configuration that a controller passes to the nginx it manages: which hosts and ports to serve, and how to route
// each request.

export interface ProxyConfiguration {
  servers: readonly VirtualServer[];
}

export interface VirtualServer {
  port: number;
  /** `*.mill.lab` matches every name with that suffix. Without a host, this is the default server. */
  host?: string;
  /** The serving certificate, in PEM. If set, the server uses HTTPS. */
  certificate?: string;
  /** The first matching route handles the request. */
  routes: readonly ProxyRoute[];
}

/** Match conditions, all of which must hold. */
export interface ProxyRouteMatch {
  /**
   * `Prefix` matches whole path segments and `Start` matches characters. Patterns are anchored at the start of the
   * path. `Start` and patterns are case-insensitive.
   */
  path?: { type: 'Exact' | 'Prefix' | 'Start' | 'Pattern'; value: string };
  method?: string;
  headers?: readonly NameValueMatch[];
  query?: readonly NameValueMatch[];
  cookies?: readonly NameValueMatch[];
}

interface NameValueMatch {
  name: string;
  value: string;
  isPattern?: true;
}

export interface ProxyRoute {
  fit: ProxyRouteMatch;
  /** CIDR blocks of the allowed client addresses. */
  allowed?: readonly string[];
  /** Basic authentication: the realm and the contents of an htpasswd file. */
  logins?: { realm: string; file: string };
  /** Maximum size of the request body, in bytes. */
  largestBody?: number;
  /** A fixed response that the proxy returns itself. */
  answer?: { status: number; body?: string };
  redirect?: ProxyRedirect;
  /** Rewrites the host and path that are sent upstream. */
  rewrite?: { host?: string; path?: PathRewrite };
  request?: HeaderChanges;
  response?: HeaderChanges;
  /** Upstreams that receive a copy of each request, or of `percent` of them. Their responses are discarded. */
  mirrors?: readonly (ProxyUpstream & { percent?: number })[];
  /** One upstream is selected by weight. */
  upstreams?: readonly ProxyUpstream[];
  /** The route's name in the log. */
  name?: string;
}

export interface ProxyRedirect {
  status: number;
  scheme?: string;
  host?: string;
  port?: number;
  path?: PathRewrite;
}

/**
 * `whole` replaces the entire path, `prefix` replaces the matched prefix, and `pattern` replaces a regular expression
 * match and can refer to its groups.
 */
export type PathRewrite = { whole: string } | { prefix: string } | { pattern: string };

export interface HeaderChanges {
  set?: Readonly<Record<string, string>>;
  add?: Readonly<Record<string, string>>;
  remove?: readonly string[];
}

export interface ProxyUpstream {
  /** The name used in logs: `default-web-80`. */
  name: string;
  weight: number;
  /** Ready endpoints, such as `10.244.1.7:8080`. A hostname is resolved for each request. */
  endpoints: readonly string[];
  tls?: true;
  /** The HTTP status to return if the upstream is not a valid backend. */
  fault?: number;
  service?: BackendService | undefined;
}

/** The Service port that a route refers to. */
export interface BackendService {
  namespace: string;
  name: string;
  port: number | string;
  /** Why the controller could not resolve the reference. */
  problem?: 'noService' | 'noServicePort' | 'noGrant';
}

export interface ProxyDecision {
  /** The Service of the selected upstream. */
  service?: BackendService | undefined;
  /** Why the proxy has returned an error without connecting to an endpoint. */
  refusal?:
    | 'plainHttp'
    | 'noRule'
    | 'clientDenied'
    | 'unauthenticated'
    | 'tooLarge'
    | 'badRule'
    | 'badBackend'
    | 'noBackend'
    | 'noBackendAddress'
    | undefined;
}

/** The in-memory state of the ingress-nginx controller. */
export interface IngressControllerState {
  proxy: ProxyConfiguration;
  /** The certificate served for hosts without a TLS Secret, in PEM. */
  fakeCertificate: string;
  /** The last observed version of each Ingress by UID, and which Ingresses the controller ignores. */
  seen: Readonly<Record<string, string>>;
  /** Maps a host and path to the owning Ingress, for the admission webhook: `corn.lab /flour` to `mill/corn`. */
  pathOwners: Readonly<Record<string, string>>;
  /** The limits of the lab that have been reported. */
  limits?: readonly string[];
}

/** The in-memory state of Traefik's Kubernetes provider. */
export interface TraefikState {
  proxy: ProxyConfiguration;
  /** The certificate served for hosts without a TLS Secret, in PEM. */
  defaultCertificate: string;
  /** The configuration errors and the limits of the lab that have been reported. */
  errors: readonly string[];
  limits: readonly string[];
}
