// Gives a command access to the cluster: the namespace, authenticated requests, and the mapping of names to resources.

import { ApiError, type ApiStatus, createApiError } from '#kubernetes/apimachinery/status.ts';
import type { ApiRequest, ApiResponse, Client, RequestHeaders, Transport } from '#kubernetes/client/index.ts';
import { RequestTimeoutError } from '#kubernetes/client/requestTimeout.ts';
import { formatGoDuration } from '#lib/go/duration.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { findServerCertificateError } from '#lib/pki/certificateVerification.ts';
import { createKubectlClient } from './client.ts';
import { cacheDirectoryNameOf, type DiscoveryCache, DiscoveryDocuments } from './discovery/documents.ts';
import { DiscoveryMapper } from './discovery/mapper.ts';
import type { RestMapper } from './discovery/mapping.ts';
import { dnsLookupError } from './dnsLookup.ts';
import { clientReleaseOf, clientVersionOf, type KubectlEnvironment } from './environment.ts';
import { CommandError, Unreachable } from './errors.ts';
import type { KubectlFactory, KubectlRequestOptions } from './factoryTypes.ts';
import type { KubectlFlags } from './flagValues.ts';
import { type ApiServerAccess, EffectiveConfig } from './kubeconfig/effective.ts';
import { join } from './kubeconfig/paths.ts';
import { logLine } from './log.ts';
import { buildRequestUrl, featureGateLines, formatRequestLog, type LoggedExchange } from './requestLog.ts';
import { parseRequestTimeout } from './requestTimeout.ts';
import { checkSameVersion } from './serverVersion.ts';

export { buildResourcePath, type RestMapper, type RestMapping } from './discovery/mapping.ts';

/** The first path that kubectl requests during discovery. */
const firstDiscoveryPath = '/api';
const discoveryQuery = { timeout: '32s' };

export const createFactory = (flags: KubectlFlags, environment: KubectlEnvironment): KubectlFactory =>
  new LazyFactory(flags, environment);

/** Loads everything on demand, because many commands need no server and some need no kubeconfig. */
class LazyFactory implements KubectlFactory {
  private config: EffectiveConfig | undefined;
  private reached: { access: ApiServerAccess; transport: Transport } | undefined;
  private discovery: DiscoveryMapper | undefined;
  private readonly warned = new Set<string>();
  private warnings = 0;
  private discovered = false;
  private hasMatched = false;
  private hasLoggedFeatures = false;
  private discoveryErrorCount = 0;
  waited = 0;
  readonly delayedLog: { at: number; text: string }[] = [];

  constructor(
    private readonly flags: KubectlFlags,
    private readonly environment: KubectlEnvironment,
  ) {}

  kubeconfig(): EffectiveConfig {
    if (!this.config) {
      this.config = new EffectiveConfig(this.flags, this.environment);
      if (this.flags.int('v') >= 6)
        for (const path of this.config.files)
          this.environment.stderr(
            logLine('I', this.environment.now(), 'loader.go:407', `Config loaded from file:  ${path}`),
          );
    }
    return this.config;
  }

  namespace(): { namespace: string; explicit: boolean } {
    return this.kubeconfig().namespace();
  }

  access(): ApiServerAccess {
    const access = this.kubeconfig().access();
    if (!this.hasLoggedFeatures && this.flags.int('v') >= 1)
      this.environment.stderr(featureGateLines(this.environment.now()));
    this.hasLoggedFeatures = true;
    if (!this.hasMatched && this.flags.isGlobal('match-server-version') && this.flags.bool('match-server-version')) {
      this.hasMatched = true;
      checkSameVersion(this.environment, this.request('GET', '/version'));
    }
    return access;
  }

  private reach(): { access: ApiServerAccess; transport: Transport } {
    if (this.reached) return this.reached;
    const access = this.access();
    const { origin, host } = splitAddress(access.server);
    const problem = validateHost(host);
    if (problem) throw new CommandError(`Unable to connect to the server: ${problem}`, { verbatim: true });

    const transport = this.environment.connect(origin);
    if (!transport) throw new Unreachable(host, dnsLookupError(this.environment, host));

    this.checkTrust(access, transport, host);
    this.reached = { access, transport };
    return this.reached;
  }

  private checkTrust({ trust }: ApiServerAccess, transport: Transport, host: string): void {
    const { environment } = this;
    const reason =
      trust &&
      transport.certificate &&
      findServerCertificateError(
        transport.certificate(trust.name),
        { name: host.replace(/:\d*$/, ''), ...trust },
        environment.now(),
        environment.zone,
      );
    if (reason) throw new Unreachable(host, `tls: failed to verify certificate: ${reason}`);
  }

  transport(): Transport {
    return this.reach().transport;
  }

  reachable(path: string, query: KubectlRequestOptions['query']): void {
    this.withRequestInError('GET', path, query, () => this.reach());
  }

  prepare(method: ApiRequest['method'], path: string, options: KubectlRequestOptions = {}): ApiRequest {
    const { access } = this.reach();
    const headers: RequestHeaders = {
      userAgent: 'kubectl',
      ...(access.impersonate ? { impersonate: access.impersonate } : {}),
      ...options.headers,
    };
    const request: ApiRequest = {
      method,
      path: splitAddress(access.server).prefix + path,
      headers,
      credential: access.credential,
    };
    const query = this.timed(options.query);
    if (query) request.query = query;
    if (options.body !== undefined) request.body = options.body;
    return request;
  }

  /** Adds --request-timeout to the query as the `timeout` parameter. */
  private timed(query: KubectlRequestOptions['query']): KubectlRequestOptions['query'] {
    const limit = parseRequestTimeout(this.flags.string('request-timeout'));
    return limit === undefined ? query : { ...query, timeout: formatGoDuration(limit) };
  }

  response(method: ApiRequest['method'], path: string, options: KubectlRequestOptions = {}): ApiResponse {
    const { request, ...response } = this.withRequestInError(method, path, options.query, () => {
      const request = this.prepare(method, path, options);
      return { request, ...this.transport().request(request) };
    });
    this.log({ request, ...response });
    for (const warning of response.warnings) this.warn(warning);
    return response;
  }

  /**
   * Converts a delayed response to an error: its eventual outcome, or a client timeout if --request-timeout expires
   * first. Records the time waited.
   */
  private waitFor({ after, outcome, isDial }: RequestTimeoutError): Error {
    const { host } = splitAddress(this.access().server);
    const limit = parseRequestTimeout(this.flags.string('request-timeout'));
    const duration = Math.min(after, limit ?? after);
    this.waited += duration;

    const phase = isDial ? ' while waiting for connection' : '';
    const canceled = `net/http: request canceled${phase} (Client.Timeout exceeded while awaiting headers)`;
    const result = duration < after ? canceled : outcome;
    if (typeof result !== 'string') return new ApiError(result.body);

    const error = new Unreachable(host, result);
    if (isDial) error.dialTime = duration;
    return error;
  }

  /** Runs a request and, if the server is unreachable, records the method and URL in the error. */
  private withRequestInError<Result>(
    method: ApiRequest['method'],
    path: string,
    query: KubectlRequestOptions['query'],
    send: () => Result,
  ): Result {
    try {
      return send();
    } catch (thrown) {
      const error = thrown instanceof RequestTimeoutError ? this.waitFor(thrown) : thrown;
      if (error instanceof Unreachable)
        error.request = `${method[0]}${method.slice(1).toLowerCase()} "${buildRequestUrl(this.access().server, path, this.timed(query))}"`;
      throw error;
    }
  }

  request(method: ApiRequest['method'], path: string, options: KubectlRequestOptions = {}): Json {
    return this.accepted(method, path, options).body;
  }

  accepted(method: ApiRequest['method'], path: string, options: KubectlRequestOptions = {}): ApiResponse {
    const response = this.response(method, path, options);
    const { code, body } = response;
    if (code >= 400)
      throw new ApiError(this.isRaw() ? statusOf(code, body) : withRequestDetails(statusOf(code, body), method, path));
    return response;
  }

  private isRaw(): boolean {
    return this.flags.has('raw') && this.flags.string('raw') !== '';
  }

  /** Logs a request at verbosity 6 and above. */
  private log(exchange: Omit<LoggedExchange, 'origin' | 'clientVersion'>): void {
    const level = this.flags.int('v');
    if (level < 6) return;
    const { origin } = splitAddress(this.reach().access.server);
    this.environment.stderr(
      formatRequestLog(
        level,
        { ...exchange, clientVersion: clientVersionOf(this.environment), origin },
        this.environment.now(),
      ),
    );
  }

  private warn(text: string): void {
    this.warnings += 1;
    if (this.warned.has(text)) return;
    this.warned.add(text);
    this.printWarning(text);
  }

  private printWarning(text: string): void {
    const isColored =
      this.environment.terminal && this.environment.env.TERM !== 'dumb' && this.environment.env.NO_COLOR === undefined;
    this.environment.stderr(`${isColored ? '\u001b[33;1mWarning:\u001b[0m' : 'Warning:'} ${text}\n`);
  }

  warningCount(): number {
    return this.warnings;
  }

  mapper(): RestMapper {
    this.discovery ??= new DiscoveryMapper(
      new DiscoveryDocuments((path) => this.discover(path), this.cache()),
      (text) => this.printWarning(text),
      (error) => this.logDiscoveryError(error),
      clientReleaseOf(this.environment),
    );
    return this.discovery;
  }

  private cache(): DiscoveryCache | undefined {
    const { environment, flags } = this;
    if (!environment.keepsDiscovery) return undefined;
    const named = flags.changed('cache-dir') ? flags.string('cache-dir') : environment.env.KUBECACHEDIR;
    const directory = `${named || join(environment.home, '.kube/cache')}/discovery/${cacheDirectoryNameOf(this.access().server)}`;
    const now = (): number => environment.now();
    return {
      directory,
      files: environment.files,
      isWhole: environment.keepsDiscovery === 'whole',
      now,
      age: (since) => environment.servedSince?.(since) ?? now() - since,
    };
  }

  /**
   * Fetches a discovery document. Returns undefined if the group version is not served. The log shows the two
   * aggregated discovery requests that real kubectl sends.
   */
  private discover(path: string): Json | undefined {
    const { code, body } = this.withRequestInError('GET', firstDiscoveryPath, discoveryQuery, () =>
      this.transport().request(this.prepare('GET', path)),
    );
    if (!this.discovered)
      for (const root of [firstDiscoveryPath, '/apis'])
        this.log({ request: this.prepare('GET', root, { query: discoveryQuery }), code, body, isDiscovery: true });
    this.discovered = true;
    if (code === 404 || code === 503) return undefined;
    if (code >= 400) throw new ApiError(statusOf(code, body));
    return body;
  }

  forgetDiscovery(): void {
    this.mapper().reset();
  }

  /** Logs the klog error that kubectl prints for each failed discovery attempt. */
  private logDiscoveryError({ sentence, dialTime }: Unreachable): void {
    // Each line stands for one attempt to connect.
    if (dialTime > 0) this.waited = (this.delayedLog.length + 1) * dialTime;
    const at = this.environment.now() + (dialTime > 0 ? this.waited : this.discoveryErrorCount);
    this.discoveryErrorCount += 1;

    const reason = goQuote(`couldn't get current server API group list: ${sentence}`);
    const text = logLine('E', at, 'memcache.go:265', `"Unhandled Error" err=${reason}`);
    if (dialTime > 0) this.delayedLog.push({ at, text });
    else this.environment.stderr(text);
  }

  client(): Client {
    return createKubectlClient(this);
  }
}

/** Returns the error that Go's net/url reports for an invalid host. */
function validateHost(host: string): string | undefined {
  const badEscape = /%(?![0-9a-fA-F]{2}).{0,2}/.exec(host)?.[0];
  if (badEscape) return `invalid URL escape ${goQuote(badEscape)}`;
  const odd = /[\u0000-\u0020{}|\\^`\u007f]/.exec(host)?.[0];
  if (odd) return `invalid character ${goQuote(odd)} in host name`;
  const port = /^(\[[^\]]*\]|[^:]*)(:.*)$/.exec(host)?.[2]?.replace(/^.*(?=:)/, '');
  return port !== undefined && !/^:\d*$/.test(port) ? `invalid port ${goQuote(port)} after host` : undefined;
}

/**
 * Splits a server URL into the origin to connect to, the host shown in messages, and the prefix of all request paths.
 */
function splitAddress(server: string): { origin: string; host: string; prefix: string } {
  const match = /^([a-z]+:\/\/)([^/]+)(\/.*)?$/.exec(server);
  return {
    origin: `${match?.[1] ?? ''}${match?.[2] ?? server}`,
    host: match?.[2] ?? server,
    prefix: (match?.[3] ?? '').replace(/\/+$/, ''),
  };
}

/**
 * Appends the method and resource to a 404 without details. The server responds to unknown paths in plain text, so the
 * client adds them (upstream: NewGenericServerResponse).
 */
function withRequestDetails(status: ApiStatus, method: string, path: string): ApiStatus {
  const [, group = '', resource, name] =
    /^\/apis?(?:\/([^/]+)(?=\/[^/]+\/[^/]))?\/v\d[^/]*(?:\/namespaces\/[^/]+(?=\/))?\/([^/]+)(?:\/([^/]+))?/.exec(
      path,
    ) ?? [];
  if (status.code !== 404 || status.details || !resource) return status;
  return {
    ...status,
    message: `${status.message} (${[method.toLowerCase(), group ? `${resource}.${group}` : resource, name].filter(Boolean).join(' ')})`,
  };
}

function statusOf(code: number, body: Json): ApiStatus {
  if (body?.kind === 'Status') return body;
  if (code === 500 && typeof body === 'string')
    return createApiError(
      code,
      'InternalError',
      `an error on the server (${goQuote(body.trimEnd())}) has prevented the request from succeeding`,
    ).status;
  return createApiError(code, '', typeof body === 'string' ? body : 'unknown').status;
}
