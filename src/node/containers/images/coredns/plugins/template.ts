// The template plugin: generates responses from the query with Go templates.
import { errorMessage } from '#lib/errors.ts';
import { type GoRegexp, goRegexp } from '#lib/go/goRegexp.ts';
import { type GoTemplate, parseGoTemplate } from '#lib/go/goTemplate.ts';
import { type DnsResponseCode, dnsResponseCodes, type ResourceRecord } from '#lib/wire/dns.ts';
import type { CoreDnsPluginSetup, CoreDnsReply, CoreDnsRequest, ServerBlockContext } from '../plugin.ts';
import type { CorefileTokenReader } from '../tokens.ts';
import { isWithinZone, parseFallthroughZones, queryTypes, toFqdn, zoneFor, zonesFrom } from '../zones.ts';

interface Template {
  type: string;
  zones: readonly string[];
  patterns: GoRegexp[];
  answers: GoTemplate[];
  additional: GoTemplate[];
  authority: GoTemplate[];
  status: DnsResponseCode;
  fallthroughZones: readonly string[];
}

function compileTemplates(reader: CorefileTokenReader, texts: readonly string[]): GoTemplate[] {
  if (texts.length === 0) throw reader.argumentError();
  return texts.map((text) => {
    try {
      return parseGoTemplate(text, { name: 'answer' });
    } catch (error) {
      throw reader.error(`could not compile template: ${reader.word}, ${errorMessage(error)}`);
    }
  });
}

function compilePatterns(reader: CorefileTokenReader, texts: readonly string[]): GoRegexp[] {
  if (texts.length === 0) throw reader.argumentError();
  return texts.map((text) => {
    try {
      return goRegexp(text);
    } catch (error) {
      throw reader.error(`could not parse regex: ${text}, ${errorMessage(error)}`);
    }
  });
}

function parseTemplateBlock(reader: CorefileTokenReader, site: ServerBlockContext): Template {
  if (!reader.nextArgument()) throw reader.argumentError();
  if (!/^(IN|CH|CS|HS|ANY|NONE)$/.test(reader.word)) throw reader.error(`invalid query class ${reader.word}`);
  if (!reader.nextArgument()) throw reader.argumentError();

  const type = reader.word;
  if (!queryTypes.test(type)) throw reader.error(`invalid RR class ${type}`);

  const template: Template = {
    type,
    zones: zonesFrom(reader.rest(), site),
    patterns: [],
    answers: [],
    additional: [],
    authority: [],
    status: 'NOERROR',
    fallthroughZones: [],
  };
  while (reader.nextProperty()) {
    const property = reader.word;
    if (property === 'fallthrough') template.fallthroughZones = parseFallthroughZones(reader);
    else if (property === 'match') template.patterns.push(...compilePatterns(reader, reader.rest()));
    else if (property === 'answer') template.answers.push(...compileTemplates(reader, reader.rest()));
    else if (property === 'additional' || property === 'authority')
      template[property].push(...compileTemplates(reader, reader.rest()));
    else if (property === 'rcode') {
      const [status = ''] = reader.rest();
      if (!dnsResponseCodes.includes(status)) throw reader.error(`unknown rcode ${status}`);
      template.status = status as DnsResponseCode;
    } else if (/^(upstream|ederror)$/.test(property)) reader.rest();
    else throw reader.argumentError();
  }

  return template;
}

/** Parses a record such as `web.lab. 60 IN A 10.0.0.1`. The TTL and class are optional. */
function parseRecord(text: string): ResourceRecord | undefined {
  const [, name = '', ttl = '3600', type = '', data = ''] =
    /^\s*(\S+)\s+(?:(\d+)\s+)?(?:IN\s+)?(?:\d+\s+)?([A-Z]+)\s+(.+?)\s*$/.exec(text) ?? [];
  return type === '' ? undefined : { name: toFqdn(name), ttl: Number(ttl), type, data };
}

function renderResponse(
  request: CoreDnsRequest,
  template: Template,
  zone: string,
  groups: Readonly<Record<string, string>>,
): CoreDnsReply {
  const { name, type, client, resolve } = request;
  const match = Object.keys(groups)
    .filter((key) => /^\d+$/.test(key))
    .map((key) => groups[key]);
  const data = {
    Zone: zone,
    Name: name,
    Class: 'IN',
    Type: type,
    Match: match,
    Group: groups,
    Remote: client,
    Question: { Name: name },
  };
  const renderRecords = (templates: readonly GoTemplate[]): ResourceRecord[] =>
    templates.map((each) => {
      const text = each.execute(data);
      const record = parseRecord(text);
      if (!record) throw new Error(`dns: not a record: ${JSON.stringify(text)}`);
      return record;
    });
  try {
    const answers = renderRecords(template.answers).flatMap((record) =>
      record.type === 'CNAME' && /^A+$/.test(type) ? [record, ...resolve(toFqdn(record.data)).answers] : [record],
    );
    return {
      status: template.status,
      authoritative: true,
      answers,
      additional: renderRecords(template.additional),
      authority: renderRecords(template.authority),
    };
  } catch (error) {
    return { status: 'SERVFAIL', answers: [], error: errorMessage(error) };
  }
}

export const template: CoreDnsPluginSetup = (reader, site) => {
  const templates: Template[] = [];
  while (reader.next()) templates.push(parseTemplateBlock(reader, site));
  return {
    answer(request, next) {
      for (const each of templates) {
        const zone = zoneFor(request.name, each.zones);
        if (zone === undefined || (each.type !== 'ANY' && request.type !== each.type)) continue;
        const groups =
          each.patterns.length === 0
            ? { 0: request.name }
            : each.patterns.map((pattern) => pattern.groups(request.name)).find(Boolean);
        if (groups)
          return each.status === 'SERVFAIL'
            ? { status: 'SERVFAIL', answers: [] }
            : renderResponse(request, each, zone, groups);
        if (!each.fallthroughZones.some((fallthroughZones) => isWithinZone(request.name, fallthroughZones)))
          return { status: 'SERVFAIL', answers: [] };
      }
      return next(request);
    },
  };
};
