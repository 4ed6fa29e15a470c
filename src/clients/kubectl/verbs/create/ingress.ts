// kubectl create ingress: rules such as host/path=service:port,tls=secret.

import { groupPairs } from '#lib/groupPairs.ts';
import type { Json } from '#lib/json.ts';
import { CommandError, type KubectlVerb } from '../../call.ts';
import { clientReleaseOf } from '../../environment.ts';
import { buildObjectMeta, defineCreateSubcommand, splitPair } from './shared.ts';

/** Matches `host/path=service:port`. The rest, such as `,tls[=secret]`, is not validated. */
const ruleForm = /^[\w*\-.]*\/.*=[\w-]+:[\w-]+/;

/** A later kubectl matches the whole rule, so it also rejects a dot in the name of the Secret. */
const strictRuleForm = /^[\w*\-.]*\/[^,=\n]*=[\w-]+:[\w-]+(?:,tls=?[\w-]*)?$/;

function backendOf(text: string): Json {
  const [name = '', port = ''] = text.split(':');
  return { service: { name, port: /^\d+$/.test(port) ? { number: Number(port) } : { name: port } } };
}

interface ParsedRule {
  host: string;
  path: Json;
  /** Undefined without `tls`; '' if no Secret is named. */
  secret: string | undefined;
}

function parseRule(text: string, isStrict: boolean): ParsedRule {
  if (!(isStrict ? strictRuleForm : ruleForm).test(text))
    throw new CommandError(`rule ${text} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]`);
  const [rule = '', ...more] = text.split(',');
  const [host = '', target = ''] = rule.split(/\/(.*)/s);
  const [path = '', backend = ''] = target.split('=');
  const prefix = path.endsWith('*');
  const secret = more.length === 1 ? (more[0]?.split('=')[1] ?? '') : undefined;
  return {
    host,
    path: {
      path: `/${prefix ? path.slice(0, -1) : path}`,
      pathType: prefix ? 'Prefix' : 'Exact',
      backend: backendOf(backend),
    },
    secret,
  };
}

/** Builds one rule per host, in order of first appearance. */
function rulesOf(parsed: readonly ParsedRule[]): Json[] {
  const byHost = groupPairs(parsed.map(({ host, path }) => [host, path]));
  return [...byHost].map(([host, paths]) => ({ ...(host ? { host } : {}), http: { paths } }));
}

/** Builds one TLS entry per Secret. A host belongs to the first Secret it appears with. */
function tlsOf(parsed: readonly ParsedRule[]): Json[] {
  const seen = new Set<string>();
  const bySecret = new Map<string, string[]>();
  for (const { host, secret } of parsed) {
    if (secret === undefined || seen.has(host)) continue;
    seen.add(host);
    const hosts = bySecret.get(secret);
    if (hosts) hosts.push(host);
    else if (host || secret) bySecret.set(secret, host ? [host] : []);
  }
  return [...bySecret].map(([secretName, hosts]) => ({
    ...(hosts.length > 0 ? { hosts } : {}),
    ...(secretName ? { secretName } : {}),
  }));
}

function defaultBackend(text: string, isStrict: boolean): Json {
  const parts = text.split(':');
  if (parts.length !== 2 || (isStrict && parts.includes('')))
    throw new CommandError('default-backend should be in format servicename:serviceport');
  return backendOf(text);
}

function annotationsOf(list: readonly string[], isStrict: boolean): Record<string, string> | undefined {
  if (list.length === 0) return undefined;
  return Object.fromEntries(
    list.map((text) => {
      const pair = splitPair(text);
      if (!pair || (isStrict && pair.includes('')))
        throw new CommandError(`annotation ${text} is invalid and should be in format key=[value]`);
      return pair;
    }),
  );
}

export const ingress: KubectlVerb = defineCreateSubcommand({
  command: 'create ingress',
  failure: 'failed to create ingress: ',
  build(call, name) {
    const { flags } = call;
    const fallback = flags.string('default-backend');
    if (flags.list('rule').length === 0 && !fallback) {
      throw new CommandError(
        'not enough information provided: every ingress has to either specify a default-backend (which catches all traffic) or a list of rules (which catch specific paths)',
      );
    }

    const isStrict = clientReleaseOf(call.environment).features.createValidatesWholeValues;
    const annotations = annotationsOf(flags.list('annotation'), isStrict);
    const parsed = flags.list('rule').map((rule) => parseRule(rule, isStrict));
    const backend = fallback ? defaultBackend(fallback, isStrict) : undefined;
    const className = flags.string('class');
    const rules = rulesOf(parsed);
    const tls = tlsOf(parsed);
    return {
      kind: 'Ingress',
      apiVersion: 'networking.k8s.io/v1',
      metadata: buildObjectMeta(call, name, annotations ? { annotations } : {}),
      spec: {
        ...(className ? { ingressClassName: className } : {}),
        ...(backend ? { defaultBackend: backend } : {}),
        ...(tls.length > 0 ? { tls } : {}),
        ...(rules.length > 0 ? { rules } : {}),
      },
      status: { loadBalancer: {} },
    };
  },
});
