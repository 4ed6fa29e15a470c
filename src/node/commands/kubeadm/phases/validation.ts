// Validates kubeadm configurations and returns field errors.

import { type FieldError, formatFieldError, invalidValue, required } from '#kubernetes/apimachinery/fieldErrors.ts';
import { isDNS1123Subdomain, isWildcardDNS1123Subdomain } from '#kubernetes/apimachinery/names.ts';
import { aggregateText } from '#kubernetes/componentconfig/errors.ts';
import { formatIpPrefix, type IpPrefix, networkOf, parseIpAddress, parseIpPrefix } from '#lib/formats/ip.ts';
import type { Release } from '#releases/index.ts';
import type { JoinConfiguration, ResetConfiguration } from './commandConfigurations.ts';
import {
  type BootstrapToken,
  type ClusterConfiguration,
  getArgValue,
  type InitConfiguration,
  type KubeadmApiEndpoint,
  type KubeadmArg,
  type NodeRegistration,
} from './configuration.ts';

export const tokenPattern = String.raw`\A([a-z0-9]{6})\.([a-z0-9]{16})\z`;
export const tokenIDPattern = String.raw`\A([a-z0-9]{6})\z`;
const groupPattern = String.raw`\Asystem:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]\z`;

export const isToken = (text: string): boolean => /^[a-z0-9]{6}\.[a-z0-9]{16}$/.test(text);
export const isTokenID = (text: string): boolean => /^[a-z0-9]{6}$/.test(text);

const algorithms = ['ECDSA-P256', 'ECDSA-P384', 'RSA-2048', 'RSA-3072', 'RSA-4096'];

/** Formats errors like a Go aggregate error. A single error is printed without brackets; no errors yield undefined. */
export function formatAggregateErrors(errors: readonly FieldError[]): string | undefined {
  return aggregateText(errors.map(formatFieldError)) || undefined;
}

const errorIf = (isWrong: boolean, error: () => FieldError): FieldError[] => (isWrong ? [error()] : []);

const validateAbsolutePath = (path: string, at: string): FieldError[] =>
  errorIf(!path.startsWith('/'), () => invalidValue(at, path, 'path is not absolute'));

/** Splits an endpoint into its host and optional port. Returns undefined if either is invalid. */
export function parseHostPort(text: string): { host: string; port: string } | undefined {
  const [, bracketed, plain, port = ''] = /^(?:\[(.*)\]|([^:]*)):([^:]*)$/.exec(text) ?? [];
  const host = bracketed ?? plain ?? text;
  if (port && !(/^\d+$/.test(port) && Number(port) >= 1 && Number(port) <= 65_535)) return undefined;
  return parseIpAddress(host) || isDNS1123Subdomain(host).length === 0 ? { host, port } : undefined;
}

function validateCriSocket(path: string, at: string): FieldError[] {
  if (path === '') return [invalidValue(at, path, 'empty CRI socket')];
  const [, scheme = ''] = /^([a-zA-Z][-+.\w]*):/.exec(path) ?? [];
  return errorIf(scheme !== 'unix', () =>
    invalidValue(at, path, `only URL scheme "unix" is supported, got "${scheme}"`),
  );
}

const validateExtraArgs = (args: readonly KubeadmArg[] = [], at: string): FieldError[] =>
  args.flatMap(({ name }, i) => errorIf(!name, () => invalidValue(at, `index ${i}`, 'argument has no name')));

const validatePullPolicy = (text: string, at: string): FieldError[] =>
  errorIf(!['', 'Always', 'IfNotPresent', 'Never'].includes(text), () => invalidValue(at, text, 'invalid pull policy'));

function validateNodeRegistration({
  name,
  criSocket,
  kubeletExtraArgs,
  imagePullPolicy,
}: NodeRegistration): FieldError[] {
  const at = 'nodeRegistration';
  return [
    ...isDNS1123Subdomain(name).map((reason) => invalidValue(`${at}.name`, name, reason)),
    ...validateCriSocket(criSocket, `${at}.criSocket`),
    ...validateExtraArgs(kubeletExtraArgs, `${at}.kubeletExtraArgs`),
    ...validatePullPolicy(imagePullPolicy, `${at}.imagePullPolicy`),
  ];
}

const validateToken = (text: string, at: string): FieldError[] =>
  errorIf(!isToken(text), () => invalidValue(at, text, 'the bootstrap token is invalid'));

function validateBootstrapToken(
  { token: text, usages = [], groups = [], ttl, expires }: BootstrapToken,
  at: string,
): FieldError[] {
  const unknown = usages.filter((usage) => usage !== 'signing' && usage !== 'authentication');
  const misnamed = groups.filter((group) => !/^system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]$/.test(group));
  return [
    ...validateToken(text, `${at}.token`),
    ...errorIf(unknown.length > 0, () =>
      invalidValue(
        `${at}.usages`,
        usages,
        `invalid bootstrap token usage string: ${unknown.join(',')}, valid usage options: signing,authentication`,
      ),
    ),
    ...errorIf(groups.length > 0 && !usages.includes('authentication'), () =>
      invalidValue(
        `${at}.groups`,
        groups,
        'token groups cannot be specified unless --usages includes "authentication"',
      ),
    ),
    ...misnamed.map((group) =>
      invalidValue(`${at}.groups`, groups, `bootstrap group "${group}" is invalid (must match ${groupPattern})`),
    ),
    ...errorIf(Boolean(ttl && expires), () =>
      invalidValue(at, '', 'the BootstrapToken .TTL and .Expires fields are mutually exclusive'),
    ),
  ];
}

/** Parses and validates a comma-separated list of CIDRs, each of which must have at least `least` addresses. */
function validateCidrs(list: string, least: number, at: string): { errors: FieldError[]; found: IpPrefix[] } {
  const found = list.split(',').map((each) => parseIpPrefix(each.trim()));
  if (!found.every((each) => each !== undefined))
    return { errors: [invalidValue(at, list, "couldn't parse subnet")], found: [] };
  const prefixes = found.map(networkOf);
  const isPair = prefixes.length < 2 || (prefixes.length === 2 && prefixes[0]?.family !== prefixes[1]?.family);
  const sizeOf = ({ family, length }: IpPrefix): number => 2 ** Math.min((family === 4 ? 32 : 128) - length, 62);
  const small = prefixes.filter((each) => sizeOf(each) < least);
  return {
    errors: [
      ...errorIf(!isPair, () =>
        invalidValue(
          at,
          list,
          'expected one (IPv4 or IPv6) CIDR or two CIDRs from each family for dual-stack networking',
        ),
      ),
      ...small.map((each) =>
        invalidValue(
          at,
          formatIpPrefix(each),
          `subnet with ${sizeOf(each)} address(es) is too small, the minimum is ${least}`,
        ),
      ),
    ],
    found: prefixes,
  };
}

function validateServiceSubnet(list: string): FieldError[] {
  const at = 'networking.serviceSubnet';
  const { errors, found } = validateCidrs(list, 10, at);
  const bitsOf = ({ family }: IpPrefix): number => (family === 4 ? 32 : 128);
  const large = found.filter((each) => bitsOf(each) - each.length > 20);
  const formatMessage = (each: IpPrefix): string =>
    `specified service subnet is too large; for ${bitsOf(each)}-bit addresses, the mask must be >= ${bitsOf(each) - 20}`;
  return [...errors, ...large.map((each) => invalidValue(at, formatIpPrefix(each), formatMessage(each)))];
}

function validatePodSubnet(list: string, args?: readonly KubeadmArg[]): FieldError[] {
  const at = 'networking.podSubnet';
  const { errors, found } = validateCidrs(list, 14, at);
  if (getArgValue(args, 'allocate-node-cidrs') === 'false') return errors;
  const sizes = found.flatMap((each) => {
    const node = Number(getArgValue(args, `node-cidr-mask-size-ipv${each.family}`) ?? (each.family === 4 ? 24 : 64));
    if (each.length > node)
      return [
        invalidValue(
          at,
          formatIpPrefix(each),
          `the size of pod subnet with mask ${each.length} is smaller than the size of node subnet with mask ${node}`,
        ),
      ];
    return errorIf(node - each.length > 16, () =>
      invalidValue(
        at,
        formatIpPrefix(each),
        `pod subnet mask (${each.length}) and node-mask (${node}) difference is greater than 16`,
      ),
    );
  });
  return [...errors, ...sizes];
}

function validateCertSans(names: readonly string[] = [], at: string): FieldError[] {
  return names.flatMap((name) => {
    const plain = isDNS1123Subdomain(name);
    const wildcard = isWildcardDNS1123Subdomain(name);
    const isWrong = plain.length > 0 && wildcard.length > 0 && !parseIpAddress(name);
    return errorIf(isWrong, () =>
      invalidValue(
        at,
        name,
        `altname is not a valid IP address, DNS label or a DNS label with subdomain wildcards: ${plain.join('; ')}; ${wildcard.join('; ')}`,
      ),
    );
  });
}

const validateImageRepository = (text: string | undefined, at: string): FieldError[] =>
  errorIf(
    Boolean(text) &&
      !/^(?:[a-zA-Z0-9](?:[-a-zA-Z0-9.]*[a-zA-Z0-9])?(?::\d+)?\/)?[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*(?:\/[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*)*$/.test(
        `${text}/name`,
      ),
    () => invalidValue(at, text, 'invalid image repository format'),
  );

function validateClusterConfiguration(cluster: ClusterConfiguration, { tools }: Release): FieldError[] {
  const {
    apiServer,
    certificatesDir,
    controllerManager,
    controlPlaneEndpoint,
    dns,
    encryptionAlgorithm,
    etcd,
    imageRepository,
    networking,
    scheduler,
  } = cluster;
  const { local } = etcd;
  const gates = cluster.featureGates ?? {};
  return [
    ...validateImageRepository(dns.imageRepository, 'dns.imageRepository'),
    ...isDNS1123Subdomain(networking.dnsDomain).map((reason) =>
      invalidValue('networking.dnsDomain', networking.dnsDomain, reason),
    ),
    ...(networking.serviceSubnet ? validateServiceSubnet(networking.serviceSubnet) : []),
    ...(networking.podSubnet ? validatePodSubnet(networking.podSubnet, controllerManager.extraArgs) : []),
    ...validateCertSans(apiServer.certSANs, 'apiServer.certSANs'),
    ...validateExtraArgs(apiServer.extraArgs, 'apiServer.extraArgs'),
    ...validateExtraArgs(controllerManager.extraArgs, 'controllerManager.extraArgs'),
    ...validateExtraArgs(scheduler.extraArgs, 'scheduler.extraArgs'),
    ...validateAbsolutePath(certificatesDir, 'certificatesDir'),
    ...Object.keys(gates).flatMap((name) =>
      errorIf(!Object.hasOwn(tools.kubeadm.featureGates, name), () =>
        invalidValue('featureGates', gates, `${name} is not a valid feature name.`),
      ),
    ),
    ...errorIf(!!controlPlaneEndpoint && !parseHostPort(controlPlaneEndpoint), () =>
      invalidValue('controlPlaneEndpoint', controlPlaneEndpoint, 'endpoint is not valid'),
    ),
    ...validateImageRepository(imageRepository, 'imageRepository'),
    ...(local
      ? [
          ...validateAbsolutePath(local.dataDir, 'etcd.local.dataDir'),
          ...validateCertSans(local.serverCertSANs, 'etcd.local.serverCertSANs'),
          ...validateCertSans(local.peerCertSANs, 'etcd.local.peerCertSANs'),
        ]
      : []),
    ...errorIf(!algorithms.includes(encryptionAlgorithm), () =>
      invalidValue(
        'encryptionAlgorithm',
        encryptionAlgorithm,
        `Invalid encryption algorithm "${encryptionAlgorithm}". Must be one of [${algorithms.join(' ')}]`,
      ),
    ),
  ];
}

const validateApiEndpoint = ({ advertiseAddress, bindPort }: KubeadmApiEndpoint, at: string): FieldError[] => [
  ...errorIf(!parseIpAddress(advertiseAddress), () =>
    invalidValue(`${at}.advertiseAddress`, advertiseAddress, 'ip address is not valid'),
  ),
  ...errorIf(bindPort < 1 || bindPort > 65_535, () =>
    invalidValue(`${at}.bindPort`, bindPort, 'port number is not valid'),
  ),
];

function validateCertificateKey(key: string | undefined, at: string): FieldError[] {
  if (!key) return [];
  const odd = /[^0-9a-fA-F]/.exec(key)?.[0];
  const lengthError = key.length % 2 ? 'encoding/hex: odd length hex string' : undefined;
  const decodeError =
    odd === undefined
      ? lengthError
      : `encoding/hex: invalid byte: U+00${odd.charCodeAt(0).toString(16).toUpperCase()} '${odd}'`;
  if (decodeError) return [invalidValue(at, key, `certificate key decoding error: ${decodeError}`)];
  return errorIf(key.length !== 64, () =>
    invalidValue(at, key, `invalid certificate key size ${key.length / 2}, the key must be an AES key of size 32`),
  );
}

export const validateInitConfiguration = (config: InitConfiguration, kubeadm: Release): FieldError[] => [
  ...validateNodeRegistration(config.nodeRegistration),
  ...config.bootstrapTokens.flatMap((each, i) => validateBootstrapToken(each, `bootstrapTokens.${i}`)),
  ...validateClusterConfiguration(config.cluster, kubeadm),
  ...validateApiEndpoint(config.localAPIEndpoint, 'localAPIEndpoint'),
  ...validateCertificateKey(config.certificateKey, 'certificateKey'),
];

const missingCaHashesMessage =
  'using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --discovery-token-unsafe-skip-ca-verification flag to continue';

function validateDiscovery({
  bootstrapToken: tokenDiscovery,
  file,
  tlsBootstrapToken = '',
}: JoinConfiguration['discovery']): FieldError[] {
  if (!tokenDiscovery && !file) return [invalidValue('discovery', '', 'bootstrapToken or file must be set')];
  const at = 'discovery.bootstrapToken';
  const endpoint = tokenDiscovery?.apiServerEndpoint ?? '';
  const ofToken = tokenDiscovery && [
    ...errorIf(!tokenDiscovery.apiServerEndpoint, () => required(at, 'APIServerEndpoint is not set')),
    ...errorIf(!tokenDiscovery.caCertHashes?.length && !tokenDiscovery.unsafeSkipCAVerification, () =>
      invalidValue(`${at}.caCertHashes`, '', missingCaHashesMessage),
    ),
    ...validateToken(tokenDiscovery.token, `${at}.token`),
    ...errorIf(!/:[^:]*$/.test(endpoint), () =>
      invalidValue(
        `${at}.apiServerEndpoint`,
        endpoint,
        `${endpoint && `address ${endpoint}: `}missing port in address`,
      ),
    ),
  ];
  return [
    ...errorIf(Boolean(tokenDiscovery && file), () =>
      invalidValue('discovery', '', 'bootstrapToken and file cannot both be set'),
    ),
    ...(ofToken ?? []),
    ...(tokenDiscovery || tlsBootstrapToken ? validateToken(tlsBootstrapToken, 'discovery.tlsBootstrapToken') : []),
  ];
}

export const validateJoinConfiguration = ({
  discovery,
  nodeRegistration,
  controlPlane,
  caCertPath,
}: JoinConfiguration): FieldError[] => [
  ...validateDiscovery(discovery),
  ...validateNodeRegistration(nodeRegistration),
  ...(controlPlane
    ? [
        ...validateApiEndpoint(controlPlane.localAPIEndpoint, 'controlPlane.localAPIEndpoint'),
        ...validateCertificateKey(controlPlane.certificateKey, 'controlPlane.certificateKey'),
      ]
    : []),
  ...errorIf(!/^\/.*\.crt$/.test(caCertPath), () =>
    invalidValue('caCertPath', caCertPath, 'the ca certificate path must be an absolute path'),
  ),
];

export const validateResetConfiguration = ({ criSocket, certificatesDir }: ResetConfiguration): FieldError[] => [
  ...validateCriSocket(criSocket, 'criSocket'),
  ...validateAbsolutePath(certificatesDir, 'certificatesDir'),
];
