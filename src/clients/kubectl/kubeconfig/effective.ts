// Resolves the server, credentials and namespace from the kubeconfig and flag overrides. Mirrors
// clientcmd.DirectClientConfig.

import type { Credential } from '#kubernetes/client/index.ts';
import { errorMessage, tryOr } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { splitPemCertificates, type TlsVerifyOptions } from '#lib/pki/certificateVerification.ts';
import { hasLength } from '#lib/tuples.ts';
import type { KubectlEnvironment } from '../environment.ts';
import { CommandError, ConfigurationError } from '../errors.ts';
import type { KubectlFlags } from '../flagValues.ts';
import { parseRequestTimeout } from '../requestTimeout.ts';
import type { KubeconfigModel } from './config.ts';
import { exists, type LoadingRules, loadConfig, loadingRules } from './load.ts';

export interface Impersonation {
  user: string;
  groups: readonly string[];
  uid?: string;
  extra?: Record<string, readonly string[]>;
}

/** Everything needed to send requests to the server. */
export interface ApiServerAccess {
  /** `https://host:port`, optionally followed by a path. */
  server: string;
  credential: Credential;
  /**
   * The trusted CAs, and the server name to verify if it differs from the host. Undefined if the certificate is not
   * verified.
   */
  trust?: Pick<TlsVerifyOptions, 'authorities'> & Partial<TlsVerifyOptions>;
  impersonate?: Impersonation;
  /** Whether the default address is used because no server is configured. */
  isDefault: boolean;
}

const getGlobalFlag = (flags: KubectlFlags, name: string): string => (flags.isGlobal(name) ? flags.string(name) : '');

/** A kubeconfig with command-line overrides applied. */
export class EffectiveConfig {
  readonly config: KubeconfigModel;
  private readonly rules: LoadingRules;

  constructor(
    private readonly flags: KubectlFlags,
    private readonly environment: KubectlEnvironment,
  ) {
    this.rules = loadingRules(environment, getGlobalFlag(flags, 'kubeconfig'));
    this.config = loadConfig(environment, this.rules);
  }

  /** The files that were read. */
  get files(): string[] {
    return this.rules.files.filter((path) => exists(this.environment, path));
  }

  get contextName(): string {
    return getGlobalFlag(this.flags, 'context') || this.config.currentContext;
  }

  private context(): Record<string, Json> | undefined {
    return this.config.contexts.get(this.contextName)?.value;
  }

  private get userName(): string {
    return getGlobalFlag(this.flags, 'user') || this.context()?.user || '';
  }

  private get clusterName(): string {
    return getGlobalFlag(this.flags, 'cluster') || this.context()?.cluster || '';
  }

  /** Returns the namespace and whether it was set with --namespace. */
  namespace(): { namespace: string; explicit: boolean } {
    const flag = getGlobalFlag(this.flags, 'namespace');
    if (flag) return { namespace: flag, explicit: true };
    this.checkChoice();
    const inPod = this.isEmpty() ? this.podNamespace() : undefined;
    return { namespace: this.context()?.namespace || inPod || 'default', explicit: false };
  }

  /** Throws if the selected context or cluster does not exist. */
  private checkChoice(): void {
    const name = this.contextName;
    if (name && !this.config.contexts.has(name))
      throw new ConfigurationError([`context was not found for specified context: ${name}`]);
    this.requireCluster();
  }

  private isEmpty(): boolean {
    return !this.contextName && !this.clusterName && !getGlobalFlag(this.flags, 'server');
  }

  access(): ApiServerAccess {
    parseRequestTimeout(getGlobalFlag(this.flags, 'request-timeout'));
    const user = this.user();
    const flagged = getGlobalFlag(this.flags, 'context');
    if (flagged && !this.context()) throw new CommandError(`context ${goQuote(flagged)} does not exist`);

    const cluster = this.cluster();
    this.checkChoice();

    const inPod = this.isEmpty() ? this.podAccess() : undefined;
    if (inPod) return inPod;

    const problems = [...this.userProblems(user), ...this.clusterProblems(cluster)];
    if (hasLength(problems, 1)) throw new CommandError(problems[0]);
    if (problems.length > 1) throw new ConfigurationError(problems);

    const isDefault = !cluster.server;
    const trust = isDefault ? undefined : this.trust(cluster);
    const impersonate = this.impersonation(user);
    if (!isDefault) this.promptForUser(serverAddress(cluster.server), user);
    return {
      server: isDefault ? 'http://localhost:8080' : serverAddress(cluster.server),
      credential: this.credential(user),
      ...(trust ? { trust } : {}),
      ...(impersonate ? { impersonate } : {}),
      isDefault,
    };
  }

  private requireCluster(): void {
    const flagged = getGlobalFlag(this.flags, 'cluster');
    if (flagged && !this.config.clusters.has(flagged))
      throw new CommandError(`no server found for cluster ${goQuote(flagged)}`);
  }

  private cluster(): Record<string, Json> {
    this.requireCluster();
    const merged: Record<string, Json> = { ...this.config.clusters.get(this.clusterName)?.value };
    const insecure = this.flags.isGlobal('insecure-skip-tls-verify') && this.flags.bool('insecure-skip-tls-verify');
    const authority = getGlobalFlag(this.flags, 'certificate-authority');
    // Either flag replaces all CA and verification settings from the file.
    if (insecure || authority) {
      delete merged['certificate-authority-data'];
      Object.assign(merged, { 'insecure-skip-tls-verify': insecure, 'certificate-authority': authority });
    }
    for (const flag of ['server', 'tls-server-name', 'proxy-url'] as const) {
      const value = getGlobalFlag(this.flags, flag);
      if (value) merged[flag] = value;
    }
    return merged;
  }

  private user(): Record<string, Json> {
    const flagged = getGlobalFlag(this.flags, 'user');
    const named = this.config.users.get(this.userName)?.value;
    if (flagged && !named) throw new CommandError(`auth info ${goQuote(flagged)} does not exist`);
    const merged: Record<string, Json> = { ...named };
    for (const flag of ['token', 'username', 'password', 'client-certificate', 'client-key'] as const) {
      const value = getGlobalFlag(this.flags, flag);
      if (!value) continue;
      merged[flag] = value;
      delete merged[`${flag}-data`];
      if (flag === 'token') delete merged.tokenFile;
    }
    return merged;
  }

  private clusterProblems(cluster: Record<string, Json>): string[] {
    const name = this.clusterName;
    const authority = cluster['certificate-authority'];
    return authority && !cluster['certificate-authority-data']
      ? this.unreadable('certificate-authority', authority, name)
      : [];
  }

  /** Resolves the TLS verification settings. Throws for a configuration that the transport would reject. */
  private trust(cluster: Record<string, Json>): ApiServerAccess['trust'] {
    const data = cluster['certificate-authority-data'];
    const file = cluster['certificate-authority'];
    if (cluster['insecure-skip-tls-verify']) {
      if (file || data)
        throw new CommandError('specifying a root certificates file with the insecure flag is not allowed');
      return undefined;
    }
    const authorities = data
      ? Buffer.from(String(data), 'base64').toString('utf8')
      : file
        ? this.environment.files.readFile(file)
        : '';
    if ((file || data) && splitPemCertificates(authorities).length === 0)
      throw new CommandError('unable to load root certificates: unable to parse bytes as PEM block');
    const name = cluster['tls-server-name'];
    return serverAddress(cluster.server).startsWith('https://')
      ? { authorities, ...(name ? { name } : {}) }
      : undefined;
  }

  private userProblems(user: Record<string, Json>): string[] {
    const name = this.userName;
    const methods = [
      user.token || user.tokenFile ? 'token' : '',
      user.username || user.password ? 'basicAuth' : '',
    ].filter(Boolean);
    const problems = this.certificateProblems(user, name);
    if (methods.length > 1)
      problems.push(
        `more than one authentication method found for ${name}; found [${methods.join(' ')}], only one is allowed`,
      );
    const { groups, uid, extra } = this.impersonated(user);
    if (!this.actingAs(user) && (groups.length > 0 || uid || Object.keys(extra).length > 0))
      problems.push(`requesting uid, groups or user-extra for ${name} without impersonating a user`);
    return problems;
  }

  private certificateProblems(user: Record<string, Json>, name: string): string[] {
    const problems: string[] = [];
    const certificate = user['client-certificate'];
    const key = user['client-key'];
    if (!certificate && !user['client-certificate-data']) return problems;

    if (!key && !user['client-key-data'])
      problems.push(
        `client-key-data or client-key must be specified for ${name} to use the clientCert authentication method.`,
      );

    if (certificate && !user['client-certificate-data'])
      problems.push(...this.unreadable('client-cert', certificate, name));
    if (key && !user['client-key-data']) problems.push(...this.unreadable('client-key', key, name));
    return problems;
  }

  /** Without credentials, kubectl prompts for a username. No input is available here, so the prompt fails with EOF. */
  private promptForUser(server: string, user: Record<string, Json>): void {
    const known = [
      'client-certificate',
      'client-certificate-data',
      'token',
      'tokenFile',
      'username',
      'password',
      'auth-provider',
      'exec',
    ].some((field) => user[field]);
    if (known || !server.startsWith('https://')) return;
    this.environment.stdout('Please enter Username: ');
    throw new CommandError('EOF');
  }

  private unreadable(subject: string, path: string, name: string): string[] {
    try {
      this.environment.files.readFile(path);
      return [];
    } catch (error) {
      return [`unable to read ${subject} ${path} for ${name} due to ${errorMessage(error)}`];
    }
  }

  private credential(user: Record<string, Json>): Credential {
    if (user['client-certificate-data'])
      return {
        kind: 'certificate',
        certificate: Buffer.from(String(user['client-certificate-data']), 'base64').toString('utf8'),
      };
    if (user['client-certificate'])
      return { kind: 'certificate', certificate: this.environment.files.readFile(user['client-certificate']) };
    if (user.token) return { kind: 'token', token: user.token };
    if (user.tokenFile) return { kind: 'token', token: this.environment.files.readFile(user.tokenFile).trim() };
    return { kind: 'none' };
  }

  private actingAs(user: Record<string, Json>): string {
    return getGlobalFlag(this.flags, 'as') || user.as || '';
  }

  private impersonated(user: Record<string, Json>): {
    groups: readonly string[];
    uid: string;
    extra: Record<string, readonly string[]>;
  } {
    const groups = this.flags.list('as-group').length > 0 ? this.flags.list('as-group') : (user['as-groups'] ?? []);
    return { groups, uid: getGlobalFlag(this.flags, 'as-uid') || user['as-uid'] || '', extra: this.extra(user) };
  }

  private impersonation(user: Record<string, Json>): Impersonation | undefined {
    const name = this.actingAs(user);
    if (!name) return undefined;
    const { groups, uid, extra } = this.impersonated(user);
    return { user: name, groups, ...(uid ? { uid } : {}), ...(Object.keys(extra).length > 0 ? { extra } : {}) };
  }

  private extra(user: Record<string, Json>): Record<string, readonly string[]> {
    const extra = new Map<string, string[]>(Object.entries(user['as-user-extra'] ?? {}));
    for (const pair of this.flags.list('as-user-extra')) {
      const [key = '', ...value] = pair.split('=');
      extra.getOrInsert(key, []).push(value.join('='));
    }
    return Object.fromEntries(extra);
  }

  /** Returns the in-cluster configuration from the ServiceAccount files, if kubectl runs in a container. */
  private podAccess(): ApiServerAccess | undefined {
    const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port } = this.environment.env;
    if (!host || !port) return undefined;
    try {
      const token = this.environment.files.readFile(`${serviceAccountDirectory}/token`).trim();
      return { server: `https://${host}:${port}`, credential: { kind: 'token', token }, isDefault: false };
    } catch {
      return undefined;
    }
  }

  private podNamespace(): string | undefined {
    if (!this.environment.env.KUBERNETES_SERVICE_HOST) return undefined;
    return tryOr(() => this.environment.files.readFile(`${serviceAccountDirectory}/namespace`).trim(), undefined);
  }
}

const serviceAccountDirectory = '/var/run/secrets/kubernetes.io/serviceaccount';

const serverAddress = (server: string): string =>
  (/^[a-z]+:\/\//.test(server) ? server : `http://${server}`).replace(/\/+$/, '');
