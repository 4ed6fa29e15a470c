// The log plugin: logs one line per query.
import { getOwn } from '#lib/json.ts';
import { seededInt } from '#lib/sim/index.ts';
import { dnsResponseLength, questionLength } from '#linux/shell/index.ts';
import type { CoreDnsPluginSetup, CoreDnsReply, CoreDnsRequest } from '../plugin.ts';
import { isWithinZone, toFqdn } from '../zones.ts';

const common =
  '{remote}:{port} - {>id} "{type} {class} {name} {proto} {size} {>do} {>bufsize}" {rcode} {>rflags} {rsize} {duration}';
const combined = `${common} "{>opcode}"`;

interface Rule {
  scope: string;
  format: string;
  classes: readonly string[];
}

/** Returns the response class that the `class` option filters on. */
const classOf = ({ status, answers }: CoreDnsReply): string => {
  if (status === 'NOERROR') return answers.length > 0 ? 'success' : 'denial';
  return status === 'NXDOMAIN' ? 'denial' : 'error';
};

const placeholders: Readonly<
  Record<string, (request: CoreDnsRequest, reply: CoreDnsReply) => string | number | boolean>
> = {
  remote: ({ client }) => client,
  port: ({ client, name, type, at }) => 32_768 + seededInt(28_000, 'port', client, name, type, at),
  '>id': ({ client, name, type, at }) => seededInt(65_536, 'id', client, name, type, at),
  type: ({ type }) => type,
  class: () => 'IN',
  name: ({ name }) => name,
  proto: () => 'udp',
  size: questionLength,
  '>do': () => false,
  '>bufsize': ({ size = 512 }) => size,
  '>opcode': () => 0,
  local: ({ start }) => start.ip,
  rcode: (_, { status }) => status,
  '>rflags': (_, { authoritative, recursive }) =>
    ['qr', ...(authoritative ? ['aa'] : []), 'rd', ...(recursive ? ['ra'] : [])].join(','),
  rsize: (request, reply) => dnsResponseLength(request, reply),
  duration: ({ name, at }, { took = 0 }) =>
    `${(took / 1000 + (60_000 + seededInt(400_000, 'took', name, at)) / 1e9).toFixed(9)}s`,
};

function parseClasses(reader: Parameters<CoreDnsPluginSetup>[0]): string[] {
  const classes: string[] = [];
  while (reader.nextProperty()) {
    if (reader.word !== 'class') throw reader.error(`unknown property '${reader.word}'`);
    const named = reader.rest();
    if (named.length === 0) throw reader.argumentError();
    const wrong = named.find((each) => !/^(all|success|denial|error)$/.test(each));
    if (wrong !== undefined) throw new Error(`invalid Class: ${wrong}`);
    classes.push(...named);
  }
  return classes;
}

export const log: CoreDnsPluginSetup = (reader) => {
  const rules: Rule[] = [];
  while (reader.next()) {
    const args = reader.rest();
    const format = args.length > 1 && args.at(-1)?.includes('{') ? (args.pop() as string) : '{common}';
    const classes = parseClasses(reader);
    for (const scope of args.length > 0 ? args : ['.'])
      rules.push({
        scope: toFqdn(scope),
        format: format.replaceAll('{common}', common).replaceAll('{combined}', combined),
        classes,
      });
  }
  return {
    answer(request, next) {
      const reply = next(request);
      const rule = rules.find(({ scope }) => isWithinZone(request.name, scope));
      const shouldLog =
        rule && (rule.classes.length === 0 || rule.classes.includes('all') || rule.classes.includes(classOf(reply)));
      if (shouldLog)
        request.log(
          `[INFO] ${rule.format.replace(/\{([^{}]+)\}/g, (label, name: string) => String(getOwn(placeholders, name)?.(request, reply) ?? (name.startsWith('/') ? '-' : label)))}`,
        );
      return reply;
    },
  };
};
