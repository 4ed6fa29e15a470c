// The cache plugin. Responses are not actually cached, since repeated queries are free in the simulation. Only the
// effect on TTLs is simulated.
import type { CoreDnsPluginSetup } from '../plugin.ts';
import { zoneFor, zonesFrom } from '../zones.ts';

const defaultMaxTtl = 3600;
const minTtl = 5;

export const cache: CoreDnsPluginSetup = (reader, site) => {
  reader.next();
  const args = reader.rest();
  let maxTtl = defaultMaxTtl;
  if (/^-?\d+$/.test(args[0] ?? '')) {
    maxTtl = Number(args.shift());
    if (maxTtl <= 0) throw new Error(`cache TTL can not be zero or negative: ${maxTtl}`);
  }

  const zones = zonesFrom(args, site);
  while (reader.nextProperty()) {
    const property = reader.word;
    const [first] = reader.rest();
    if (
      !/^(success|denial|prefetch|serve_stale|serve_stale_policy|servfail|disable|keepttl)$/.test(property) ||
      (first === undefined && !/^(serve_stale|keepttl)$/.test(property))
    )
      throw reader.argumentError();
    if (property === 'disable' && !/^(success|denial)$/.test(first ?? ''))
      throw new Error('cache type for disable must be "success" or "denial"');
  }

  if (reader.next()) throw new Error('this plugin can only be used once per Server Block');
  return {
    answer(request, next) {
      const reply = next(request);
      if (zoneFor(request.name, zones) === undefined || reply.status !== 'NOERROR' || reply.answers.length === 0)
        return reply;
      const ttl = Math.min(maxTtl, Math.max(minTtl, Math.min(...reply.answers.map((record) => record.ttl))));
      return { ...reply, answers: reply.answers.map((record) => ({ ...record, ttl })) };
    },
  };
};
