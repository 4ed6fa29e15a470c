// kubeadm token: manages bootstrap tokens, which are stored as Secrets and let hosts join the cluster.

import { createHash, createPublicKey } from 'node:crypto';
import { type CobraAction, type CobraContext, CobraError } from '#clients/cobra/index.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Client } from '#kubernetes/client/index.ts';
import { hasValidCertificates } from '#kubernetes/componentconfig/pem.ts';
import { formatGoDuration, shortHumanDuration } from '#lib/go/duration.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { type Json, parseTime } from '#lib/json.ts';
import { splitPemCertificates } from '#lib/pki/certificateVerification.ts';
import { parseCertificate } from '#lib/pki/x509.ts';
import type { CommandCall } from '#linux/shell/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { createKubeadmClient, loadKubeconfig, parseCurrentContext, resolveKubeconfigPath } from './client.ts';
import { getInstalledVersion, printLines, tryReadHostFile } from './host.ts';
import { generateBootstrapToken, loadInitConfiguration, validateMixedArguments } from './loadConfig.ts';
import { createKubeadmPrinter, formatKubeadmTable } from './output.ts';
import type { BootstrapToken } from './phases/configuration.ts';
import { buildBootstrapTokenSecret, tokenSecretName } from './phases/objects.ts';
import { isToken, isTokenID, tokenIDPattern, tokenPattern } from './phases/validation.ts';
import { wrapErrors } from './wrapErrors.ts';

const system = 'kube-system';

const kubeconfigOf = ({ call, flags }: CobraContext): string => resolveKubeconfigPath(call, flags.string('kubeconfig'));

const clientFor = (context: CobraContext): Client =>
  createKubeadmClient(context.call, loadKubeconfig(context.call, kubeconfigOf(context)));

/** Creates or updates token Secrets. With `failIfExists`, an existing token is an error. */
export function createOrUpdateTokens(
  call: CommandCall,
  client: Client,
  tokens: readonly BootstrapToken[],
  failIfExists: boolean,
): void {
  for (const token of tokens) {
    const id = token.token.slice(0, 6);
    const old = client.find('secrets', tokenSecretName(id), system);
    if (old && failIfExists) throw new CobraError(`a token with id ${goQuote(id)} already exists`);
    const secret = buildBootstrapTokenSecret(token, machineOf(call).now());
    wrapErrors(`failed to create or update bootstrap token with name ${tokenSecretName(id)}`, () =>
      old ? client.replace('secrets', secret) : client.create('secrets', secret),
    );
  }
}

const hashPublicKey = (certificate: string): string =>
  `sha256:${createHash('sha256')
    .update(createPublicKey(parseCertificate(certificate).publicKey).export({ type: 'spki', format: 'der' }))
    .digest('hex')}`;

export const computeCaCertHashes = (authorities: string): string[] =>
  splitPemCertificates(authorities).filter(hasValidCertificates).map(hashPublicKey);

/** Formats the join command on two lines, or three for a control plane node. */
export function formatJoinCommand(call: CommandCall, kubeconfig: string, token: string, key?: string): string {
  const { server, authority } = parseCurrentContext(call, tryReadHostFile(call, kubeconfig) ?? '');
  if (!authority) throw new CobraError('failed to get join command: no CA certificates found in kubeconfig');
  const pins = computeCaCertHashes(authority).map((hash) => `--discovery-token-ca-cert-hash ${hash} `);
  return `kubeadm join ${server.replace('https://', '')} --token ${token} \\\n\t${pins.join('')}${key === undefined ? '' : `\\\n\t--control-plane ${key && `--certificate-key ${key}`}`}`;
}

const create: CobraAction = function* (context) {
  const { call, flags, args } = context;
  validateMixedArguments(flags);

  const [token = ''] = args;
  if (token && !isToken(token))
    throw new CobraError(`the bootstrap token ${goQuote(token)} was not of the form ${goQuote(tokenPattern)}`);

  const client = clientFor(context);
  const given = {
    token,
    description: flags.string('description'),
    ttl: formatGoDuration(flags.duration('ttl')),
    usages: flags.list('usages'),
    groups: flags.list('groups'),
  };
  const { bootstrapTokens } = yield* loadInitConfiguration(call, flags.string('config'), {
    init: { bootstrapTokens: [given] },
    cluster: { kubernetesVersion: getInstalledVersion(call) },
  });
  if (!flags.bool('dry-run')) createOrUpdateTokens(call, client, bootstrapTokens, true);

  const key = flags.string('certificate-key');
  const created = bootstrapTokens[0]?.token ?? '';
  if (flags.bool('print-join-command'))
    return printLines(
      call,
      formatJoinCommand(call, kubeconfigOf(context), created, key || undefined).replace(/\\\n|\t/g, ''),
    );

  if (key) throw new CobraError('cannot use --certificate-key without --print-join-command');
  printLines(call, created);
};

/** Parses the token in a Secret, or returns an error message. */
function parseTokenSecret({ metadata: { name }, data = {} }: KubeObject): Json | string {
  const get = (key: string): string => Buffer.from(data[key] ?? '', 'base64').toString();
  const id = get('token-id');
  const secret = get('token-secret');
  if (!id) return `bootstrap Token Secret has no token-id data: ${name}`;
  if (name !== tokenSecretName(id))
    return `bootstrap token name is not of the form 'bootstrap-token-(token-id)'. Actual: ${goQuote(name)}. Expected: ${goQuote(tokenSecretName(id))}`;
  if (!secret) return `bootstrap Token Secret has no token-secret data: ${name}`;
  if (!isToken(`${id}.${secret}`))
    return `bootstrap Token Secret is invalid and couldn't be parsed: the bootstrap token ${goQuote(`${id}.${secret}`)} was not of the form ${goQuote(tokenPattern)}`;

  const usages = Object.keys(data)
    .filter((key) => key.startsWith('usage-bootstrap-') && get(key) === 'true')
    .map((key) => key.slice('usage-bootstrap-'.length))
    .sort();
  const groups = get('auth-extra-groups').split(',').filter(Boolean);
  return {
    token: `${id}.${secret}`,
    ...(get('description') ? { description: get('description') } : {}),
    ...(get('expiration') ? { expires: get('expiration') } : {}),
    ...(usages.length > 0 ? { usages } : {}),
    ...(groups.length > 0 ? { groups } : {}),
  };
}

function row({ token, expires, usages = [], description = '', groups = [] }: Json, now: number): string[] {
  const orNone = (text: string): string => text || '<none>';
  const ttl = expires ? shortHumanDuration(parseTime(expires) - now) : '<forever>';
  return [
    token,
    ttl.padEnd(9),
    expires ?? '<never>',
    orNone(usages.join(',')).padEnd(22),
    orNone(description).padEnd(56),
    orNone(groups.join(',')),
  ];
}

const list: CobraAction = (context) => {
  const { call } = context;
  const client = clientFor(context);
  const columns = ['TOKEN', 'TTL', 'EXPIRES', 'USAGES', 'DESCRIPTION', 'EXTRA GROUPS'];
  let isFirst = true;
  // Each row is aligned separately; the first is aligned together with the header.
  const output = createKubeadmPrinter(context, (token) => {
    const rows = [...(isFirst ? [columns] : []), row(token, machineOf(call).now())];
    isFirst = false;
    return formatKubeadmTable(rows);
  });
  const secrets = wrapErrors('failed to list bootstrap tokens', () =>
    client.list('secrets', { namespace: system, fieldSelector: 'type=bootstrap.kubernetes.io/token' }),
  );
  for (const secret of secrets) {
    const token = parseTokenSecret(secret);
    if (typeof token === 'string') call.err.push(token);
    else output.show('BootstrapToken', token);
  }
};

const remove: CobraAction = (context) => {
  const { call, args } = context;
  const patterns = `${goQuote(tokenPattern)} or ${goQuote(tokenIDPattern)}`;
  if (args.length === 0) throw new CobraError(`missing argument; 'token delete' is missing token of form ${patterns}`);
  const client = clientFor(context);
  for (const text of args) {
    if (!isTokenID(text) && !isToken(text)) throw new CobraError(`given token didn't match pattern ${patterns}`);
    const id = text.slice(0, 6);
    wrapErrors(`failed to delete bootstrap token ${goQuote(id)}`, () =>
      client.delete('secrets', tokenSecretName(id), system),
    );
    printLines(call, `bootstrap token ${goQuote(id)} deleted`);
  }
};

const generate: CobraAction = ({ call }) => printLines(call, generateBootstrapToken(call));

export const actions: Readonly<Record<string, CobraAction>> = {
  'token create': create,
  'token delete': remove,
  'token generate': generate,
  'token list': list,
};
