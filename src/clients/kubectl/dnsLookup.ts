// Detects connection failures that are caused by a hostname that does not resolve.
import { tryOr } from '#lib/errors.ts';
import type { KubectlEnvironment } from './environment.ts';

function readFileOrEmpty({ files }: KubectlEnvironment, path: string): string {
  return tryOr(() => files.readFile(path), '');
}

const isInHostsFile = (environment: KubectlEnvironment, name: string): boolean =>
  readFileOrEmpty(environment, '/etc/hosts')
    .split('\n')
    .some((line) => line.replace(/#.*/, '').split(/\s+/).slice(1).includes(name));

/** Returns Go's error for a hostname that does not resolve; undefined for IP addresses and resolvable names. */
export function dnsLookupError(environment: KubectlEnvironment, host: string): string | undefined {
  const name = host.replace(/:\d*$/, '');
  if (/^([\d.]+|\[.*\]|localhost)$/.test(name)) return undefined;

  const found = environment.resolve?.(name);
  if (found) return 'error' in found ? `dial tcp: ${found.error}` : undefined;
  if (isInHostsFile(environment, name)) return undefined;

  const server = /^nameserver\s+(\S+)/m.exec(readFileOrEmpty(environment, '/etc/resolv.conf'))?.[1];
  return `dial tcp: lookup ${name}${server === undefined ? '' : ` on ${server}:53`}: no such host`;
}
