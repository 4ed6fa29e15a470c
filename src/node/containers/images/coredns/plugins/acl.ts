// The acl plugin: restricts queries by client network and record type. The first matching policy applies, and unmatched
// queries are allowed.

import { type IpPrefix, parseIpAddress, parseIpPrefix, prefixContains } from '#lib/formats/ip.ts';
import type { DnsMessage } from '#lib/wire/dns.ts';
import type { CoreDnsPluginSetup } from '../plugin.ts';
import type { CorefileTokenReader } from '../tokens.ts';
import { queryTypes, zoneFor, zonesFrom } from '../zones.ts';

type Action = 'allow' | 'block' | 'filter' | 'drop';

interface Policy {
  action: Action;
  /** Undefined matches all. */
  types?: ReadonlySet<string>;
  networks?: readonly IpPrefix[];
}

const actions = /^(allow|block|filter|drop)$/i;
const isSection = (word: string | undefined): boolean => /^(type|net)$/i.test(word ?? '');
const withLength = (network: string): string =>
  network.includes('/') ? network : `${network}/${network.includes(':') ? 128 : 32}`;

function parsePolicy(reader: CorefileTokenReader): Policy {
  const action = reader.word;
  if (!actions.test(action))
    throw reader.error(`unexpected token ${JSON.stringify(action)}; expect 'allow', 'block', 'filter' or 'drop'`);
  const policy: Policy = { action: action.toLowerCase() as Action };
  const rest = reader.rest();
  for (let section = rest.shift(); section !== undefined; section = rest.shift()) {
    if (!isSection(section)) throw reader.error(`unexpected token ${JSON.stringify(section)}; expect 'type | net'`);
    const end = rest.findIndex(isSection);
    const tokens = rest.splice(0, end < 0 ? rest.length : end);
    if (tokens.length === 0)
      throw reader.error(`no token specified in ${JSON.stringify(section.toLowerCase())} section`);
    if (tokens.includes('*')) continue;
    if (section.toLowerCase() === 'type') {
      const wrong = tokens.find((token) => !queryTypes.test(token));
      if (wrong !== undefined) throw reader.error(`unexpected token ${JSON.stringify(wrong)}; expect legal QTYPE`);
      policy.types = new Set(tokens);
    } else
      policy.networks = tokens.map(withLength).map((text) => {
        const network = parseIpPrefix(text);
        if (!network) throw reader.error(`illegal CIDR notation ${JSON.stringify(text)}`);
        return network;
      });
  }
  return policy;
}

/** Builds the plugin's response with an Extended DNS Error (EDE) reason. */
const responseWithReason = (status: DnsMessage['status'], reason: string): DnsMessage => ({
  status,
  answers: [],
  reason,
});

export const acl: CoreDnsPluginSetup = (reader, site) => {
  const rules: { zones: readonly string[]; policies: Policy[] }[] = [];
  while (reader.next()) {
    const zones = zonesFrom(reader.rest(), site);
    const policies: Policy[] = [];
    while (reader.nextProperty()) policies.push(parsePolicy(reader));
    rules.push({ zones, policies });
  }
  return {
    answer(request, next) {
      const { name, type } = request;
      const client = parseIpAddress(request.client);
      const fits = ({ types, networks }: Policy): boolean =>
        (types?.has(type) ?? true) && (networks?.some((network) => client && prefixContains(network, client)) ?? true);
      for (const { zones, policies } of rules) {
        const action = zoneFor(name, zones) === undefined ? undefined : policies.find(fits)?.action;
        if (action === 'block') return responseWithReason('REFUSED', '15 (Blocked)');
        if (action === 'filter') return responseWithReason('NOERROR', '17 (Filtered)');
        if (action === 'drop') return { status: 'NOERROR', answers: [], isDropped: true };
        if (action === 'allow') break;
      }
      return next(request);
    },
  };
};
