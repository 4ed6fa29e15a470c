// The rewrite plugin: rewrites the client's query and adjusts the response to match.

import { type GoRegexp, goRegexp } from '#lib/go/goRegexp.ts';
import { getOwn } from '#lib/json.ts';
import type { ResourceRecord } from '#lib/wire/dns.ts';
import type { CoreDnsPluginSetup, CoreDnsReply, CoreDnsRequest } from '../plugin.ts';
import { toFqdn } from '../zones.ts';

type Edit = (text: string) => string;
/** Rewrites a record of the response. */
type ResponseRewrite = (record: ResourceRecord) => ResourceRecord;

interface Rule {
  /** Returns the rewritten query, or undefined if the rule does not match. */
  rewrite(request: CoreDnsRequest): CoreDnsRequest | undefined;
  back(request: CoreDnsRequest, other: CoreDnsRequest): readonly ResponseRewrite[];
  continues: boolean;
}

const fill = (template: string, groups: Readonly<Record<string, string>>): string =>
  template.replace(/\{(\d+)\}/g, (all, i: string) => groups[i] ?? all);

const editWith =
  (pattern: GoRegexp, to: string): Edit =>
  (text) => {
    const groups = pattern.groups(text);
    return groups ? fill(to, groups) : text;
  };

function patternOf(from: string, to: string): GoRegexp {
  let pattern: GoRegexp;
  try {
    pattern = goRegexp(from);
  } catch {
    throw new Error(`invalid regex matching pattern: ${from}`);
  }
  if (new Set(to.match(/\{\d+\}/g)).size > pattern.count)
    throw new Error(
      `the rewrite regex pattern (${to}) uses more subexpressions than its corresponding matching regex pattern (${from})`,
    );
  return pattern;
}

const rewriteRecordName =
  (edit: Edit): ResponseRewrite =>
  (record) => ({ ...record, name: edit(record.name) });

/** Rewrites the target name in a record's data. */
const rewriteRecordValue =
  (edit: Edit): ResponseRewrite =>
  (record) => {
    const { type, data } = record;
    if (!/^(CNAME|NS|PTR|SRV|MX|DNAME)$/.test(type)) return record;
    const target = data.lastIndexOf(' ') + 1;
    return { ...record, data: data.slice(0, target) + edit(data.slice(target)) };
  };

const replaceSuffix =
  (from: string, to: string): Edit =>
  (text) =>
    text.endsWith(from) ? text.slice(0, -from.length) + to : text;

/** Replaces a name, including where it is the parent domain of other names. */
const remap =
  (from: string, to: string): Edit =>
  (text) =>
    text === from ? to : text.endsWith(`.${from}`) ? text.slice(0, -from.length) + to : text;

/** Parses `answer auto`, `answer name FROM TO` and `answer value FROM TO`. */
function answerRules(matchType: string, words: readonly string[]): { isAuto: boolean; back: ResponseRewrite[] } {
  const found: { isAuto: boolean; back: ResponseRewrite[] } = { isAuto: false, back: [] };
  if (words.length === 1) throw new Error(`invalid arguments for ${matchType} rule`);
  const left = [...words];
  if (left.length > 0 && left[0] !== 'answer')
    throw new Error(`exceeded the number of arguments for a non-answer rule argument for ${matchType} rule`);
  while (left.length > 0) {
    if (left[0] === 'answer') left.shift();
    const what = left.shift();
    if (what === undefined) throw new Error(`type missing for answer rule for ${matchType} rule`);
    if (what === 'auto') found.isAuto = true;
    else if (what === 'name' || what === 'value') {
      const [from, to] = left.splice(0, 2);
      if (from === undefined || to === undefined)
        throw new Error(`${what} answer rule for ${matchType} rule: 2 arguments required`);
      found.back.push(
        (what === 'name' ? rewriteRecordName : rewriteRecordValue)(editWith(patternOf(from, to), toFqdn(to))),
      );
    } else throw new Error(`invalid type ${JSON.stringify(what)} for answer rule for ${matchType} rule`);
  }
  return found;
}

/** Name rewriters, keyed by match type. */
const nameRewriters: Readonly<Record<string, (from: string, to: string) => (name: string) => string | undefined>> = {
  exact: (from, to) => (name) => (name === from ? to : undefined),
  prefix: (from, to) => (name) => (name.startsWith(from) ? to + name.slice(from.length) : undefined),
  suffix: (from, to) => (name) => (name.endsWith(from) ? name.slice(0, -from.length) + to : undefined),
  substring: (from, to) => (name) => (name.includes(from) ? name.replaceAll(from, to) : undefined),
  regex: (from, to) => {
    const pattern = patternOf(from, to);
    return (name) => {
      const groups = pattern.groups(name);
      return groups && fill(toFqdn(to), groups);
    };
  },
};

function nameRule(args: readonly string[], continues: boolean): Rule {
  if (args.length < 2) throw new Error('too few arguments for a name rule');
  const [matchType = '', from = '', to = '', ...more] =
    args.length === 2 ? ['exact', ...args] : [args[0]?.toLowerCase(), ...args.slice(1)];
  const { isAuto, back } = answerRules(matchType, more);
  const isPattern = matchType === 'regex';
  const rewritten = getOwn(nameRewriters, matchType)?.(isPattern ? from : toFqdn(from), isPattern ? to : toFqdn(to));
  if (!rewritten)
    throw new Error(
      `name rule supports only exact, prefix, suffix, substring, and regex name matching, received: ${matchType}`,
    );

  const auto = (edit: Edit): ResponseRewrite[] => [rewriteRecordName(edit), rewriteRecordValue(edit)];
  return {
    continues,
    rewrite(request) {
      const name = rewritten(request.name);
      return name === undefined ? undefined : { ...request, name };
    },
    back(request, other) {
      if (matchType === 'suffix') return [...(isAuto ? auto(replaceSuffix(toFqdn(to), toFqdn(from))) : []), ...back];
      return [...(isAuto || matchType === 'exact' ? auto(remap(other.name, request.name)) : []), ...back];
    },
  };
}

function typeRule([from = '', to = '', ...more]: readonly string[], continues: boolean): Rule {
  if (to === '' || more.length > 0) throw new Error('type rules must have exactly two arguments');
  return {
    continues,
    rewrite: (request) => (request.type === from.toUpperCase() ? { ...request, type: to.toUpperCase() } : undefined),
    back: () => [],
  };
}

/** Parses `[exact|prefix|...] NAME SECONDS`. */
function ttlRule(args: readonly string[], continues: boolean): Rule {
  if (args.length < 2) throw new Error('too few arguments for a ttl rule');
  const [matchType = '', from = '', ttl = ''] = args.length === 2 ? ['exact', ...args] : args;
  const fits = getOwn(nameRewriters, matchType)?.(matchType === 'regex' ? from : toFqdn(from), '');
  const [least = 0, most = least] = ttl.split('-').map((each) => (each === '' ? undefined : Number(each)));
  if (!fits || Number.isNaN(least) || Number.isNaN(most)) throw new Error(`invalid TTL '${ttl}' for ${matchType} rule`);
  return {
    continues,
    rewrite: (request) => (fits(request.name) === undefined ? undefined : request),
    back: () => [(record) => ({ ...record, ttl: Math.min(most, Math.max(least, record.ttl)) })],
  };
}

const noopRule = (continues: boolean): Rule => ({ continues, rewrite: () => undefined, back: () => [] });

function parseRule(args: readonly string[]): Rule {
  const [first = '', ...rest] = args;
  const isMode = /^(continue|stop)$/i.test(first);
  if (isMode && rest.length === 0) throw new Error(`${first.toLowerCase()} rule must begin with a rule type`);

  const [matchType = '', ...words] = isMode ? rest : args;
  const continues = first.toLowerCase() === 'continue';
  const kind = matchType.toLowerCase();
  if (kind === 'name') return nameRule(words, continues);
  if (kind === 'type') return typeRule(words, continues);
  if (kind === 'ttl') return ttlRule(words, continues);
  if (kind === 'answer') throw new Error('response rewrites must begin with a name rule');
  if (/^(class|edns0|cname|rcode)$/.test(kind)) return noopRule(continues);

  throw new Error(
    args.length === 0 ? 'no rule type specified for rewrite' : `invalid rule type ${JSON.stringify(first)}`,
  );
}

export const rewrite: CoreDnsPluginSetup = (words) => {
  const rules: Rule[] = [];
  while (words.next()) {
    const args = words.rest();
    if (args.length < 2) while (words.nextProperty()) args.push(words.word);
    rules.push(parseRule(args));
  }
  return {
    answer(request, next) {
      let other = request;
      const back: ResponseRewrite[] = [];
      for (const rule of rules) {
        const rewritten = rule.rewrite(other);
        if (!rewritten) continue;
        other = rewritten;
        back.push(...rule.back(request, other));
        if (!rule.continues) break;
      }
      const reply = next(other);
      if (back.length === 0) return reply;
      const changed = (records: readonly ResourceRecord[]): ResourceRecord[] =>
        records.map((record) => back.reduce((each, change) => change(each), record));
      return {
        ...reply,
        answers: changed(reply.answers),
        ...(reply.additional ? { additional: changed(reply.additional) } : {}),
      } satisfies CoreDnsReply;
    },
  };
};
