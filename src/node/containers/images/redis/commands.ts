// The commonly used Redis commands.
import { getOwn } from '#lib/json.ts';
import { compileGlob } from '#linux/shell/index.ts';
import type { RedisEntry, RedisReply, RedisStore, RedisValue } from './store.ts';

export interface RedisCommandContext {
  store: RedisStore;
  at: number;
  /** The server's configuration. */
  settings: Readonly<Record<string, string>>;
  version: string;
  since: number;
  /** The kernel release. */
  release: string;
}

type Command = (context: RedisCommandContext, args: readonly string[]) => RedisReply;

const ok: RedisReply = { ok: 'OK' };
const wrongType: RedisReply = { error: 'WRONGTYPE Operation against a key holding the wrong kind of value' };
const noInteger: RedisReply = { error: 'ERR value is not an integer or out of range' };
const syntax: RedisReply = { error: 'ERR syntax error' };

type ValueType = 'text' | 'list' | 'hash' | 'set' | 'scores';
type ValueOfType<S extends ValueType> = S extends 'text'
  ? string
  : S extends 'list' | 'set'
    ? string[]
    : S extends 'hash'
      ? Record<string, string>
      : Record<string, number>;

const unwrapValue = (value: RedisValue, sort: ValueType): unknown =>
  sort in value ? (value as Record<string, unknown>)[sort] : undefined;

/**
 * Calls `run` on a key's value of the given type. A missing key starts as `none`, and a collection that ends up empty
 * is deleted.
 */
function withValue<S extends ValueType>(
  { store }: RedisCommandContext,
  key: string,
  sort: S,
  none: ValueOfType<S>,
  run: (value: ValueOfType<S>) => RedisReply,
): RedisReply {
  const entry = store.get(key);
  const value = entry ? (unwrapValue(entry.value, sort) as ValueOfType<S> | undefined) : none;
  if (value === undefined) return wrongType;
  const reply = run(value);
  const isEmpty = Object.keys(value).length === 0;
  if (isEmpty && sort !== 'text') store.delete(key);
  else if (!entry && sort !== 'text') store.set(key, { value: { [sort]: value } as unknown as RedisValue });
  return reply;
}

function getString({ store }: RedisCommandContext, key: string): string | null | undefined {
  const entry = store.get(key);
  if (!entry) return null;
  return 'text' in entry.value ? entry.value.text : undefined;
}

function putString({ store }: RedisCommandContext, key: string, text: string): void {
  const { expires } = store.get(key) ?? {};
  store.set(key, { value: { text }, ...(expires === undefined ? {} : { expires }) });
}

function set(context: RedisCommandContext, [key = '', text = '', ...options]: readonly string[]): RedisReply {
  const { store, at } = context;
  const before = getString(context, key);
  const entry: RedisEntry = { value: { text } };
  let returnsOldValue = false;
  for (let i = 0; ; i++) {
    const option = options[i]?.toUpperCase();
    if (option === undefined) break;
    const exists = store.has(key);
    if ((option === 'NX' && exists) || (option === 'XX' && !exists)) return null;
    if (option === 'EX' || option === 'PX') {
      const amount = Number(options[++i]);
      if (!Number.isInteger(amount)) return noInteger;
      entry.expires = at + amount * (option === 'EX' ? 1000 : 1);
    } else if (option === 'KEEPTTL')
      Object.assign(entry, store.get(key)?.expires === undefined ? {} : { expires: store.get(key)?.expires });
    else if (option === 'GET') returnsOldValue = true;
    else if (option !== 'NX' && option !== 'XX') return syntax;
  }
  store.set(key, entry);
  return returnsOldValue ? (before ?? null) : ok;
}

const createIncrementCommand =
  (sign: 1 | -1, given?: number): Command =>
  (context, [key = '', by]) => {
    const text = getString(context, key);
    if (text === undefined) return wrongType;
    const now = Number(text ?? 0);
    const amount = given ?? Number(by);
    if (!Number.isInteger(now) || !Number.isInteger(amount)) return noInteger;
    putString(context, key, String(now + sign * amount));
    return now + sign * amount;
  };

/** Returns an inclusive range. Negative indexes count from the end. */
function range<Item>(items: readonly Item[], from = '0', to = '-1'): Item[] {
  const place = (text: string): number => (Number(text) < 0 ? items.length + Number(text) : Number(text));
  return items.slice(Math.max(0, place(from)), place(to) + 1);
}

const strings: Readonly<Record<string, [least: number, command: Command]>> = {
  set: [2, set],
  get: [
    1,
    (context, [key = '']) => {
      const text = getString(context, key);
      return text === undefined ? wrongType : text;
    },
  ],
  getdel: [
    1,
    (context, [key = '']) => {
      const text = getString(context, key) ?? null;
      context.store.delete(key);
      return text;
    },
  ],
  setnx: [2, (context, [key = '', text = '']) => (set(context, [key, text, 'NX']) === null ? 0 : 1)],
  setex: [3, (context, [key = '', seconds = '', text = '']) => set(context, [key, text, 'EX', seconds])],
  mset: [
    2,
    (context, args) => {
      for (let i = 0; i < args.length; i += 2)
        context.store.set(args[i] as string, { value: { text: args[i + 1] ?? '' } });
      return ok;
    },
  ],
  mget: [1, (context, keys) => keys.map((key) => getString(context, key) ?? null)],
  append: [
    2,
    (context, [key = '', more = '']) => {
      const text = (getString(context, key) ?? '') + more;
      putString(context, key, text);
      return Buffer.byteLength(text);
    },
  ],
  strlen: [1, (context, [key = '']) => Buffer.byteLength(getString(context, key) ?? '')],
  incr: [1, createIncrementCommand(1, 1)],
  decr: [1, createIncrementCommand(-1, 1)],
  incrby: [2, createIncrementCommand(1)],
  decrby: [2, createIncrementCommand(-1)],
};

const collections: Readonly<Record<string, [least: number, command: Command]>> = {
  lpush: [
    2,
    (context, [key = '', ...items]) =>
      withValue(context, key, 'list', [], (list) => list.unshift(...[...items].reverse())),
  ],
  rpush: [2, (context, [key = '', ...items]) => withValue(context, key, 'list', [], (list) => list.push(...items))],
  lpop: [1, (context, [key = '']) => withValue(context, key, 'list', [], (list) => list.shift() ?? null)],
  rpop: [1, (context, [key = '']) => withValue(context, key, 'list', [], (list) => list.pop() ?? null)],
  llen: [1, (context, [key = '']) => withValue(context, key, 'list', [], (list) => list.length)],
  lindex: [
    2,
    (context, [key = '', at = '0']) => withValue(context, key, 'list', [], (list) => list.at(Number(at)) ?? null),
  ],
  lrange: [3, (context, [key = '', from, to]) => withValue(context, key, 'list', [], (list) => range(list, from, to))],
  hset: [
    3,
    (context, [key = '', ...pairs]) =>
      withValue(context, key, 'hash', {}, (hash) => {
        let fresh = 0;
        for (let i = 0; i < pairs.length; i += 2) {
          if (!Object.hasOwn(hash, pairs[i] as string)) fresh++;
          hash[pairs[i] as string] = pairs[i + 1] ?? '';
        }
        return fresh;
      }),
  ],
  hget: [2, (context, [key = '', field = '']) => withValue(context, key, 'hash', {}, (hash) => hash[field] ?? null)],
  hgetall: [1, (context, [key = '']) => withValue(context, key, 'hash', {}, (hash) => Object.entries(hash).flat())],
  hkeys: [1, (context, [key = '']) => withValue(context, key, 'hash', {}, (hash) => Object.keys(hash))],
  hvals: [1, (context, [key = '']) => withValue(context, key, 'hash', {}, (hash) => Object.values(hash))],
  hlen: [1, (context, [key = '']) => withValue(context, key, 'hash', {}, (hash) => Object.keys(hash).length)],
  hdel: [
    2,
    (context, [key = '', ...fields]) =>
      withValue(
        context,
        key,
        'hash',
        {},
        (hash) => fields.filter((field) => Object.hasOwn(hash, field) && delete hash[field]).length,
      ),
  ],
  sadd: [
    2,
    (context, [key = '', ...members]) =>
      withValue(context, key, 'set', [], (value) => {
        const fresh = [...new Set(members)].filter((each) => !value.includes(each));
        value.push(...fresh);
        return fresh.length;
      }),
  ],
  smembers: [1, (context, [key = '']) => withValue(context, key, 'set', [], (value) => [...value])],
  sismember: [
    2,
    (context, [key = '', member = '']) => withValue(context, key, 'set', [], (value) => Number(value.includes(member))),
  ],
  scard: [1, (context, [key = '']) => withValue(context, key, 'set', [], (value) => value.length)],
  srem: [
    2,
    (context, [key = '', ...members]) =>
      withValue(context, key, 'set', [], (value) => {
        const gone = value.filter((each) => members.includes(each));
        for (const each of gone) value.splice(value.indexOf(each), 1);
        return gone.length;
      }),
  ],
  zadd: [
    3,
    (context, [key = '', ...pairs]) =>
      withValue(context, key, 'scores', {}, (scores) => {
        const before = Object.keys(scores).length;
        for (let i = 0; i < pairs.length; i += 2) scores[pairs[i + 1] as string] = Number(pairs[i]);
        return Object.keys(scores).length - before;
      }),
  ],
  zrange: [
    3,
    (context, [key = '', from, to, ...options]) =>
      withValue(context, key, 'scores', {}, (scores) => {
        const sorted = range(
          Object.entries(scores).sort(([a, x], [b, y]) => x - y || (a < b ? -1 : 1)),
          from,
          to,
        );
        return options.some((option) => /^withscores$/i.test(option))
          ? sorted.flatMap(([member, score]) => [member, String(score)])
          : sorted.map(([member]) => member);
      }),
  ],
  zscore: [
    2,
    (context, [key = '', member = '']) =>
      withValue(context, key, 'scores', {}, (scores) => (scores[member] === undefined ? null : String(scores[member]))),
  ],
};

const typeNames: Readonly<Record<string, string>> = {
  text: 'string',
  list: 'list',
  hash: 'hash',
  set: 'set',
  scores: 'zset',
};

const getTtlMs = ({ store, at }: RedisCommandContext, key: string): number => {
  const entry = store.get(key);
  return !entry ? -2 : entry.expires === undefined ? -1 : entry.expires - at;
};

const info = ({ store, settings, version, since, at, release }: RedisCommandContext): string =>
  [
    `# Server\r\nredis_version:${version}\r\nredis_mode:standalone\r\nos:Linux ${release} x86_64\r\nprocess_id:1\r\ntcp_port:${settings.port}\r\nuptime_in_seconds:${Math.floor((at - since) / 1000)}\r\n`,
    `# Clients\r\nconnected_clients:1\r\n`,
    `# Memory\r\nused_memory:1052848\r\nused_memory_human:1.00M\r\nmaxmemory:${settings.maxmemory}\r\nmaxmemory_policy:${settings['maxmemory-policy']}\r\n`,
    `# Replication\r\nrole:master\r\nconnected_slaves:0\r\n`,
    `# Keyspace\r\n${store.size > 0 ? `db0:keys=${store.size},expires=${[...store.values()].filter(({ expires }) => expires !== undefined).length},avg_ttl=0\r\n` : ''}`,
  ].join('\r\n');

const flush: Command = ({ store }) => {
  store.clear();
  return ok;
};

const general: Readonly<Record<string, [least: number, command: Command]>> = {
  ping: [0, (_, [text]) => text ?? { ok: 'PONG' }],
  echo: [1, (_, [text = '']) => text],
  select: [1, () => ok],
  save: [0, () => ok],
  bgsave: [0, () => ({ ok: 'Background saving started' })],
  time: [0, ({ at }) => [String(Math.floor(at / 1000)), String((at % 1000) * 1000)]],
  dbsize: [0, ({ store }) => store.size],
  flushall: [0, flush],
  flushdb: [0, flush],
  keys: [
    1,
    ({ store }, [pattern = '*']) => {
      const fits = compileGlob(pattern);
      return [...store.keys()].filter((key) => fits.test(key));
    },
  ],
  exists: [1, ({ store }, keys) => keys.filter((key) => store.has(key)).length],
  del: [1, ({ store }, keys) => keys.filter((key) => store.delete(key)).length],
  unlink: [1, ({ store }, keys) => keys.filter((key) => store.delete(key)).length],
  type: [
    1,
    ({ store }, [key = '']) => ({ ok: typeNames[Object.keys(store.get(key)?.value ?? {})[0] ?? ''] ?? 'none' }),
  ],
  rename: [
    2,
    ({ store }, [from = '', to = '']) => {
      const entry = store.get(from);
      if (!entry) return { error: 'ERR no such key' };
      store.delete(from);
      store.set(to, entry);
      return ok;
    },
  ],
  ttl: [
    1,
    (context, [key = '']) => {
      const time = getTtlMs(context, key);
      return time < 0 ? time : Math.round(time / 1000);
    },
  ],
  pttl: [1, (context, [key = '']) => getTtlMs(context, key)],
  expire: [
    2,
    ({ store, at }, [key = '', seconds = '']) => {
      const entry = store.get(key);
      if (entry) entry.expires = at + Number(seconds) * 1000;
      return entry ? 1 : 0;
    },
  ],
  persist: [
    1,
    ({ store }, [key = '']) => {
      const entry = store.get(key);
      const had = entry?.expires !== undefined;
      if (entry) delete entry.expires;
      return Number(had);
    },
  ],
  info: [0, info],
  config: [
    1,
    ({ settings }, [what = '', pattern = '*']) =>
      what.toLowerCase() === 'get'
        ? Object.entries(settings)
            .filter(([name]) => compileGlob(pattern.toLowerCase()).test(name))
            .flat()
        : ok,
  ],
  client: [1, (_, [what = '']) => (what.toLowerCase() === 'id' ? 1 : ok)],
  role: [0, () => ['master', 0, []]],
};

const all: Readonly<Record<string, [least: number, command: Command]>> = { ...general, ...strings, ...collections };

export function executeRedisCommand(context: RedisCommandContext, [word = '', ...args]: readonly string[]): RedisReply {
  const name = word.toLowerCase();
  const found = getOwn(all, name);
  if (!found)
    return {
      error: `ERR unknown command '${word}', with args beginning with: ${args.map((arg) => `'${arg}' `).join('')}`,
    };
  const [minArgs, command] = found;
  return args.length < minArgs || (name === 'get' && args.length > 1)
    ? { error: `ERR wrong number of arguments for '${name}' command` }
    : command(context, args);
}
