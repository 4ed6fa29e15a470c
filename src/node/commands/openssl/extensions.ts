// X.509 extensions from openssl's configuration files and from -addext.
import { parseIpAddress } from '#lib/formats/ip.ts';
import { getOwn } from '#lib/json.ts';
import type { KeyUsage } from '#lib/pki/x509.ts';
import { OpensslError } from './errors.ts';

type Setting = readonly [name: string, value: string];

/** The settings of each section. Those before the first header are in the section `default`. */
export type OpensslConfiguration = ReadonlyMap<string, readonly Setting[]>;

interface RequestedExtensions {
  dnsNames: string[];
  ips: string[];
  isCA: boolean;
  usages: KeyUsage[];
}

const usages: Readonly<Record<string, KeyUsage>> = {
  digitalSignature: 'digital signature',
  keyEncipherment: 'key encipherment',
  keyCertSign: 'cert sign',
  clientAuth: 'client auth',
  serverAuth: 'server auth',
};

function parseSetting(line: string): Setting[] {
  const [, name, value = ''] = /^\s*([\w.]+)\s*=\s*(.*?)\s*(?:#.*)?$/.exec(line) ?? [];
  return name === undefined ? [] : [[name, value]];
}

export function parseOpensslConfiguration(lines: readonly string[]): OpensslConfiguration {
  let current: Setting[] = [];
  const sections = new Map([['default', current]]);
  for (const line of lines) {
    const header = /^\s*\[\s*([\w.-]+)\s*\]/.exec(line)?.[1];
    if (header === undefined) current.push(...parseSetting(line));
    else {
      current = sections.getOrInsert(header, []);
    }
  }
  return sections;
}

export const getSetting = (config: OpensslConfiguration, section: string, name: string): string | undefined =>
  config.get(section)?.findLast(([each]) => each === name)?.[1];

/** Splits a value such as `DNS:a.b,IP:10.0.0.1`, and follows section references such as `@alt_names`. */
const expandValues = (config: OpensslConfiguration, text: string): string[] =>
  text
    .split(/\s*,\s*/)
    .flatMap((value) =>
      value.startsWith('@')
        ? (config.get(value.slice(1)) ?? []).map(([name, each]) => `${name.split('.')[0]}:${each}`)
        : [value],
    );

/**
 * Reads the extensions in a section and in `added`, the values of -addext. `purpose` is how openssl refers to the section
 * in an error, such as `request extension`.
 */
export function readExtensions(
  config: OpensslConfiguration,
  section: string | undefined,
  purpose: string,
  added: readonly string[] = [],
): RequestedExtensions {
  const settings = section === undefined ? [] : config.get(section);
  if (!settings) throw new OpensslError(`Error checking ${purpose} section ${section}`);

  const found: RequestedExtensions = { dnsNames: [], ips: [], isCA: false, usages: [] };
  for (const [name, text] of new Map([...settings, ...added.flatMap(parseSetting)])) {
    for (const value of expandValues(config, text)) {
      const [, type, operand = ''] = /^(\w+)(?:\.\d+)?\s*:\s*(.*)$/.exec(value) ?? [];
      const usage = getOwn(usages, value);
      if (name === 'basicConstraints') found.isCA ||= type === 'CA' && /^true$/i.test(operand);
      else if (name === 'subjectAltName' && type === 'DNS') found.dnsNames.push(operand);
      else if (name === 'subjectAltName' && type === 'IP') found.ips.push(operand);
      else if (usage && /keyUsage$/i.test(name)) found.usages.push(usage);
    }
  }

  const invalid = found.ips.find((ip) => !parseIpAddress(ip));
  if (invalid === undefined) return found;

  const source = added.some((line) => line.includes(invalid))
    ? 'extensions defined via -addext'
    : `${purpose} section ${section}`;
  throw new OpensslError(
    `Error checking ${source}\n@:error:11000076:X509 V3 routines:a2i_GENERAL_NAME:bad ip address:../crypto/x509/v3_san.c:556:value=${invalid}`,
  );
}
