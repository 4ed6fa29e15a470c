// Explains why a client cannot use a running API server: its address, the server's certificate, or its own.

import { findDenial, type RequiredRequest } from '#cluster/apiServerConnectivity.ts';
import { servingHosts } from '#cluster/profiles/etcdConnection.ts';
import { commandLineFor } from '#cluster/profiles/programs.ts';
import type { AuthenticatedUser } from '#kubernetes/apiserver/users.ts';
import { tryOr } from '#lib/errors.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { parseTime } from '#lib/json.ts';
import { findSignatureError } from '#lib/pki/certificateVerification.ts';
import { parseCertificate } from '#lib/pki/x509.ts';
import type { ApiAccess, ApiConnectionError, HostState } from '#linux/host/index.ts';
import { staticPodsOf } from '#node/kubelet/staticPods.ts';
import { kubectlCommand, sentence, step } from '../steps.ts';
import type { Answer, Location, Question, Step, WhyContext } from '../types.ts';
import { explainBlockedPort } from './firewall.ts';

interface FailingClient {
  program: string;
  host: HostState;
  access: ApiAccess | undefined;
  /** Its kubeconfig. */
  source: Location | undefined;
  error: Pick<ApiConnectionError, 'layer' | 'cause'>;
}

export const standardManifestDirectory = '/etc/kubernetes/manifests';

/** Locates a flag in the manifest of a control plane component. */
export function locateFlag(host: HostState, program: string, flag: string): Extract<Location, { host: string }> {
  const manifest = staticPodsOf(host).find(({ pod }) => pod.metadata.name.startsWith(`${program}-`));
  return {
    host: host.name,
    path: manifest?.path ?? `${standardManifestDirectory}/${program}.yaml`,
    field: `--${flag}`,
  };
}

export function showFlag(host: HostState, program: string, flag: string, value: string | undefined): Step {
  const { path } = locateFlag(host, program, flag);
  const text = sentence(value === undefined ? 'controlPlane.noFlag' : 'controlPlane.flag', {
    program,
    flag,
    value: value ?? '',
  });
  return step(
    text,
    `sudo grep ${value === undefined ? '-c' : '-n'} -e --${flag} ${quoteWord(path)}`,
    value ?? /^0$/m,
    host.name,
  );
}

/** A kubeconfig may also be the user's own. */
export const sudoFor = (path: string): string => (/^\/(etc|root|var\/lib)\//.test(path) ? 'sudo ' : '');

const withField = (source: Location | undefined, field: string): Location[] =>
  source ? [{ ...source, ...(!('text' in source) && !source.field && { field }) }] : [];

function showServer({ source, access, program }: FailingClient): Step[] {
  if (!source || !access || 'text' in source) return [];
  const text = sentence('controlPlane.server', { program, server: access.server });
  if ('host' in source)
    return [step(text, `${sudoFor(source.path)}grep server: ${quoteWord(source.path)}`, access.server, source.host)];
  const object = {
    apiVersion: 'v1',
    kind: source.kind,
    metadata: { name: source.name, namespace: source.namespace ?? '' },
  };
  return [step(text, kubectlCommand('get', object, '-o yaml | grep server:'), access.server)];
}

function explainAddress(client: FailingClient, server: HostState, context: WhyContext): Answer {
  const { program, host, access, source } = client;
  const { port } = context.cluster;
  const { address } = server.facts;
  const [, ip = '', dialed] = /dial tcp ([\d.]+):(\d+)/.exec(client.error.cause) ?? [];
  const blocked = dialed && explainBlockedPort(host.facts.address, ip, Number(dialed), context);
  if (blocked) return blocked;

  // Only a server on the API server's own host, or one that does not exist, is certainly a wrong address.
  const isOtherHost = context.cluster.state.hosts.some(
    (each) => each !== server && each.facts.address === ip && each.units.haproxy,
  );
  if (!source || !access || isOtherHost) return { steps: showServer(client) };

  const params = { program, server: access.server, actual: `https://${address}:${port}` };
  const isPort = dialed !== undefined && Number(dialed) !== port;
  return {
    steps: [
      ...showServer(client),
      step(sentence('controlPlane.listens', params), 'sudo ss -ltnp | grep kube-apiserver', `:${port}`, server.name),
    ],
    cause: {
      text: sentence('controlPlane.wrongServer', params),
      where: [...withField(source, 'server'), ...(isPort ? [locateFlag(server, 'kube-apiserver', 'secure-port')] : [])],
    },
  };
}

function explainServerCertificate(client: FailingClient, server: HostState): Answer {
  const { program, source, error } = client;
  const path = commandLineFor('kube-apiserver', [server]).text('tls-cert-file');
  const setting = locateFlag(server, 'kube-apiserver', 'tls-cert-file');
  const params = { program, path: path ?? '<none>', error: error.cause.replace(/^.*x509: /, '') };
  const show = (key: string, options: string, evidence: string): Step[] =>
    path
      ? [
          step(
            sentence(`controlPlane.${key}`, params),
            `sudo openssl x509 -in ${quoteWord(path)} -noout ${options}`,
            evidence,
            server.name,
          ),
        ]
      : [];
  if (error.cause.includes('has expired'))
    return {
      steps: show('validity', '-dates', 'notAfter'),
      cause: {
        text: sentence('controlPlane.serverExpired', params),
        where: [{ host: server.name, path: params.path }],
      },
    };

  if (error.cause.includes('unknown authority'))
    return {
      steps: show('issuer', '-issuer', 'issuer'),
      cause: {
        text: sentence('controlPlane.untrustedServer', params),
        where: [...withField(source, 'certificate-authority'), setting],
      },
    };

  if (!error.cause.includes('x509')) return { steps: [] };
  return {
    steps: [...showServer(client), ...show('names', '-ext subjectAltName', 'Subject Alternative Name')],
    cause: { text: sentence('controlPlane.wrongName', params), where: [...withField(source, 'server'), setting] },
  };
}

function explainCredential(
  { program, access, source }: FailingClient,
  server: HostState,
  { cluster }: WhyContext,
): Answer {
  const flags = commandLineFor('kube-apiserver', [server]);
  const where = withField(source, 'users');
  const certificate = tryOr(() => parseCertificate(access?.certificate ?? ''), undefined);
  if (!certificate)
    return source && access?.token
      ? { steps: [], cause: { text: sentence('controlPlane.invalidToken', { program }), where } }
      : { steps: [] };

  const params = {
    program,
    expiry: certificate.notAfter,
    user: certificate.CN,
    path: flags.text('client-ca-file') ?? '<none>',
  };
  if (parseTime(certificate.notAfter) < cluster.now)
    return { steps: [], cause: { text: sentence('hosts.expired', params), where } };
  if (!findSignatureError(certificate.pem, flags.file('client-ca-file') ?? '')) return { steps: [] };

  return {
    steps: [showFlag(server, 'kube-apiserver', 'client-ca-file', flags.text('client-ca-file'))],
    cause: {
      text: sentence('controlPlane.untrustedClient', params),
      where: [locateFlag(server, 'kube-apiserver', 'client-ca-file'), ...where],
    },
  };
}

/** The API server rejects the tokens that it signs. */
export function explainTokenKeys(server: HostState): Answer {
  const flags = commandLineFor('kube-apiserver', [server]);
  const names = ['service-account-key-file', 'service-account-signing-key-file'] as const;
  return {
    steps: names.map((flag) => showFlag(server, 'kube-apiserver', flag, flags.text(flag))),
    cause: {
      text: sentence('controlPlane.tokenKeys'),
      where: names.map((flag) => locateFlag(server, 'kube-apiserver', flag)),
    },
  };
}

/** Authorization is not explained here: see `findDeniedRequest`. */
export function explainApiClient(client: FailingClient, context: WhyContext): Answer {
  const [server] = servingHosts(context.cluster.state.hosts);
  if (!server) return { steps: [], next: { about: 'apiServer', host: 'base' } };
  const { layer } = client.error;
  if (layer === 'address') return explainAddress(client, server, context);
  if (layer === 'tls') return explainServerCertificate(client, server);
  return layer === 'authentication' ? explainCredential(client, server, context) : { steps: [] };
}

/** Returns the question for the first of a client's requests that is forbidden. */
export function findDeniedRequest(
  user: AuthenticatedUser,
  requests: readonly RequiredRequest[],
  { cluster }: WhyContext,
): Question | undefined {
  const denied = requests.find((request) => findDenial(cluster.server, user, request));
  if (!denied) return undefined;
  const { verb, group, resource, namespace, name } = denied;
  return {
    about: 'access',
    attributes: { user, verb, group, resource, namespace, name, subresource: '', isResource: true, path: '' },
  };
}
