// Selects the server and location blocks for a request.
import type { NginxConfiguration, NginxServer } from './configuration.ts';
import type { NginxRequestContext } from './requestContext.ts';
import { matchAndCapture } from './rewrite.ts';
import { compilePcre, type NginxDirective } from './syntax.ts';

function matchesServerName(name: string, host: string): boolean {
  if (name.startsWith('~')) return compilePcre(name.slice(1), true).test(host);
  if (name.startsWith('.')) return host === name.slice(1) || host.endsWith(name);
  if (name.startsWith('*')) return host.endsWith(name.slice(1));
  return name.endsWith('.*') ? host.startsWith(name.slice(0, -1)) : host === name.toLowerCase();
}

/** Selects among the servers on a port: exact names first, then patterns, then the port's default server. */
export function selectServer({ servers }: NginxConfiguration, port: number, host: string): NginxServer | undefined {
  const here = servers.filter(({ listens }) => listens.some((listen) => listen.port === port));
  const whole = here.find(({ names }) => names.some((name) => name.toLowerCase() === host));
  return (
    whole ??
    here.find(({ names }) => names.some((name) => matchesServerName(name, host))) ??
    here.find(({ listens }) => listens.some((listen) => listen.port === port && listen.isDefault)) ??
    here[0]
  );
}

/**
 * Selects an exact match, else the first matching regular expression, else the longest prefix. A `^~` prefix skips the
 * regular expressions.
 */
export function selectLocation(
  exchange: NginxRequestContext,
  block: readonly NginxDirective[],
): NginxDirective | undefined {
  const { uri } = exchange;
  const locations = block.filter(({ name, args }) => name === 'location' && !args[0]?.startsWith('@'));
  const hasModifier = (sort: RegExp) => (each: NginxDirective) =>
    each.args.length === 2 && sort.test(each.args[0] as string);
  const exact = locations.find((each) => hasModifier(/^=$/)(each) && each.args[1] === uri);
  if (exact) return exact;

  const prefixes = locations.filter(
    (each) => (each.args.length === 1 || hasModifier(/^\^~$/)(each)) && uri.startsWith(each.args.at(-1) as string),
  );
  const prefix = prefixes.sort((a, b) => (b.args.at(-1) as string).length - (a.args.at(-1) as string).length)[0];
  const inner = prefix && selectLocation(exchange, prefix.block ?? []);
  if (prefix && hasModifier(/^\^~$/)(prefix)) return inner ?? prefix;

  const pattern = locations
    .filter(hasModifier(/^~/))
    .find(({ args }) => matchAndCapture(exchange, uri, args[1] as string, args[0] === '~*'));
  return pattern ?? inner ?? prefix;
}

export const findNamedLocation = ({ server }: NginxRequestContext, name: string): NginxDirective | undefined =>
  server.block.find((each) => each.name === 'location' && each.args[0] === name);
