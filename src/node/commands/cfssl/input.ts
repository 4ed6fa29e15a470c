// The flags and JSON input of cfssl: certificate requests and signing profiles.

import { type GoStructs, unmarshalValue } from '#kubernetes/componentconfig/structs.ts';
import { errorMessage, withErrorPrefix } from '#lib/errors.ts';
import { parseIpAddress } from '#lib/formats/ip.ts';
import { parseGoDuration } from '#lib/go/duration.ts';
import { getOwn, type Json } from '#lib/json.ts';
import type { DistinguishedNameAttributes, KeyUsage } from '#lib/pki/x509.ts';
import { type CommandCall, readAll, type ShellProgram } from '#linux/shell/index.ts';
import { mapFileError } from '#linux/shell/tools/fileErrors.ts';
import { type OpensslSubject, subjectFromAttributes } from '../openssl/names.ts';

/** An error that cfssl prints as it is. */
export class CfsslError extends Error {}

export interface CfsslArguments {
  flags: ReadonlyMap<string, string>;
  operands: readonly string[];
}

/** Parses flags as Go's flag package does: they end at the first operand. */
export function parseGoFlags(args: readonly string[], valued: string, switches: string): CfsslArguments {
  const flags = new Map<string, string>();
  let i = 0;
  for (; /^-./.test(args[i] ?? ''); i += 1) {
    const [name = '', attached] = (args[i] as string).replace(/^--?/, '').split(/=(.*)/s);
    const isSwitch = switches.split(' ').includes(name);
    if (!isSwitch && !valued.split(' ').includes(name)) throw new CfsslError(`flag provided but not defined: -${name}`);
    const value = attached ?? (isSwitch ? 'true' : args[++i]);
    if (value === undefined) throw new CfsslError(`flag needs an argument: -${name}`);
    if (!isSwitch || value === 'true') flags.set(name, value);
  }
  return { flags, operands: args.slice(i) };
}

/** Reads a file, or standard input for `-`. */
export function* readInput(call: CommandCall, path: string | undefined): ShellProgram<string> {
  if (path === undefined) throw new CfsslError('not enough arguments are supplied --- please refer to the usage');
  if (path === '-') return yield* readAll(call.input);
  return mapFileError(
    () => call.shell.readFile(path),
    (error) => new CfsslError(`open ${path}: ${error.message.toLowerCase()}`),
  );
}

export function parseJsonObject(text: string, formatError = (cause: string) => cause): Json {
  try {
    const value = JSON.parse(text);
    if (value !== null && typeof value === 'object' && !Array.isArray(value)) return value;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  const [first] = text.trim();
  const isTruncated = first === undefined || (first === '{' && !text.trim().endsWith('}'));
  throw new CfsslError(formatError(isTruncated ? 'unexpected end of JSON input' : 'invalid character in JSON input'));
}

const requestStructs: GoStructs = {
  CertificateRequest: {
    CN: 'string',
    names: '[]csr.Name',
    hosts: '[]string',
    key: 'csr.KeyRequest',
    ca: 'csr.CAConfig',
  },
  Name: { C: 'string', ST: 'string', L: 'string', O: 'string', OU: 'string' },
  KeyRequest: { algo: 'string', size: 'int' },
  CAConfig: { expiry: 'string' },
};

export function parseRequestJson(text: string): Json {
  const request = parseJsonObject(text);
  return withErrorPrefix('', () => unmarshalValue(request, 'CertificateRequest', requestStructs), CfsslError);
}

const listOf = (value: Json): Json[] => (Array.isArray(value) ? value : []);

export function splitHosts(hosts: Json): { dnsNames: string[]; ips: string[] } {
  const all = listOf(hosts).map(String).filter(Boolean);
  return { dnsNames: all.filter((host) => !parseIpAddress(host)), ips: all.filter((host) => parseIpAddress(host)) };
}

/** The attribute types in the order in which Go encodes them. */
const attributeTypes = { C: '2.5.4.6', ST: '2.5.4.8', L: '2.5.4.7', O: '2.5.4.10', OU: '2.5.4.11' };

export function subjectOfRequest({ CN, names }: Json): OpensslSubject {
  const parts: DistinguishedNameAttributes = Object.entries(attributeTypes).flatMap(([key, type]) =>
    listOf(names).flatMap((name) => (name?.[key] ? [[type, String(name[key])] as const] : [])),
  );
  return subjectFromAttributes(CN ? [...parts, ['2.5.4.3', String(CN)]] : parts);
}

export interface SigningProfile {
  usages: KeyUsage[];
  /** In milliseconds. */
  expiry: number;
  isCA: boolean;
}

const usageNames: Readonly<Record<string, KeyUsage>> = {
  signing: 'digital signature',
  'digital signature': 'digital signature',
  'key encipherment': 'key encipherment',
  'cert sign': 'cert sign',
  'server auth': 'server auth',
  'client auth': 'client auth',
};

export const defaultSigning = {
  usages: ['signing', 'key encipherment', 'server auth', 'client auth'],
  expiry: '8760h',
};

export function parseExpiry(text: Json): number {
  try {
    return parseGoDuration(String(text ?? ''));
  } catch (error) {
    throw new CfsslError(JSON.stringify({ code: 5200, message: errorMessage(error) }));
  }
}

/** Selects a profile of a configuration. An unknown name selects the default profile, as in cfssl. */
export function selectProfile(config: Json, name = ''): SigningProfile {
  const { profiles, default: fallback = defaultSigning } = config.signing ?? {};
  const profile: Json = getOwn(profiles ?? {}, name) ?? fallback;
  const expiry = parseExpiry(profile?.expiry ?? fallback?.expiry);
  const usages = listOf(profile?.usages).flatMap((usage) => getOwn(usageNames, usage) ?? []);
  if (usages.length === 0) throw new CfsslError('{"code":5100,"message":"Invalid policy: no key usage available"}');
  return { usages, expiry, isCA: profile.ca_constraint?.is_ca === true };
}
