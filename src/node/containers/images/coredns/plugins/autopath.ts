// The autopath plugin: walks the client's search domains on the server, so that the client needs only one query.
import { parseResolvConf } from '#linux/shell/index.ts';
import type { CoreDnsPluginSetup, CoreDnsReply, CoreDnsRequest } from '../plugin.ts';
import { isWithinZone, toFqdn, zoneFor, zonesFrom } from '../zones.ts';

/** Prepends a CNAME from the queried name to the name that resolved. */
function withCname(reply: CoreDnsReply, original: string): CoreDnsReply {
  const other = reply.answers.find(({ name }) => name !== original);
  return other
    ? { ...reply, answers: [{ name: original, ttl: other.ttl, type: 'CNAME', data: other.name }, ...reply.answers] }
    : reply;
}

export const autopath: CoreDnsPluginSetup = (reader, site) => {
  let zones = site.zones;
  let paths: (request: CoreDnsRequest) => readonly string[] = () => [];
  let fault: string | undefined;
  while (reader.next()) {
    const all = reader.rest();
    const source = all.pop();
    if (source === undefined) throw new Error('no resolv-conf specified');
    zones = zonesFrom(all, site);
    if (source.startsWith('@')) {
      const name = source.slice(1);
      paths = (request) => site.other(name)?.searchFor?.(request) ?? [];
      if (site.plugins.includes(name) && name !== 'kubernetes')
        fault = `${name} does not implement the AutoPather interface`;
    } else {
      const text = site.file(source);
      if (text === undefined)
        throw new Error(`failed to parse ${JSON.stringify(source)}: open ${source}: no such file or directory`);
      const search = [...parseResolvConf(text).search.map(toFqdn), '.'];
      paths = () => search;
    }
  }
  return {
    fault: () => fault,
    answer(request, next) {
      const { name } = request;
      const path = zoneFor(name, zones) === undefined ? [] : paths(request);
      const [firstDomain] = path;
      if (firstDomain === undefined || firstDomain === '.' || !isWithinZone(name, firstDomain) || name === firstDomain)
        return next(request);

      const base = name.slice(0, -firstDomain.length - 1);
      let first: CoreDnsReply | undefined;
      for (const domain of path) {
        const reply = next({ ...request, name: domain === '.' ? `${base}.` : `${base}.${domain}` });
        if (reply.error !== undefined) return reply;
        if (reply.status !== 'NXDOMAIN') return withCname(reply, name);
        first ??= reply;
      }

      return first as CoreDnsReply;
    },
  };
};
