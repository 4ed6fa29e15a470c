// nginx's rewrite module (set, if, rewrite and return), which runs before content is generated.
import { readFileAt } from '../../shell/files.ts';
import { isDirectory } from '../files.ts';
import { expandVariables, type NginxRequestContext } from './requestContext.ts';
import { compilePcre, type NginxDirective } from './syntax.ts';

/** The next step: return a response, search for a location again, or stay in the current one. */
export type NginxRewriteResult =
  { sort: 'return'; status: number; text?: string } | { sort: 'again' } | { sort: 'stay' };

const redirects: readonly number[] = [301, 302, 303, 307, 308];

function evaluateReturn(exchange: NginxRequestContext, [code = '', ...rest]: readonly string[]): NginxRewriteResult {
  const text = rest[0] === undefined ? undefined : expandVariables(exchange, rest[0]);
  // A URL without a status code is a 302 redirect.
  if (!/^\d+$/.test(code)) return { sort: 'return', status: 302, text: expandVariables(exchange, code) };
  return { sort: 'return', status: Number(code), ...(text === undefined ? {} : { text }) };
}

/** Matches a regular expression and stores its capture groups in the request context. */
export function matchAndCapture(
  exchange: NginxRequestContext,
  text: string,
  pattern: string,
  ignoresCase = false,
): boolean {
  const compiled = compilePcre(pattern, ignoresCase);
  const found = compiled.exec(text);
  if (!found) return false;
  exchange.captures = found.groups.map((group = '') => group);
  for (const [name, number] of compiled.names) exchange.set.set(name, found.groups[number] ?? '');
  return true;
}

function evaluateCondition(exchange: NginxRequestContext, words: readonly string[]): boolean {
  const [left = '', sign, ...rest] = words
    .join(' ')
    .replace(/^\(\s*|\s*\)$/g, '')
    .split(/\s+/);
  const right = rest.join(' ').replace(/^(["'])(.*)\1$/, '$2');
  if (/^!?-[fdex]$/.test(left)) {
    const path = expandVariables(exchange, sign ?? '');
    const { start, at } = exchange;
    const isFile = readFileAt(start, path, at) !== undefined;
    const exists = left.endsWith('f')
      ? isFile
      : left.endsWith('d')
        ? isDirectory(start, path, at)
        : isFile || isDirectory(start, path, at);
    return exists !== left.startsWith('!');
  }
  const value = expandVariables(exchange, left);
  if (sign === undefined) return value !== '' && value !== '0';
  if (sign === '=' || sign === '!=') return (value === expandVariables(exchange, right)) === (sign === '=');
  return matchAndCapture(exchange, value, right, sign.endsWith('*')) !== sign.startsWith('!');
}

function applyRewrite(
  exchange: NginxRequestContext,
  [pattern = '', target = '', flag]: readonly string[],
): NginxRewriteResult | 'stop' | undefined {
  if (!matchAndCapture(exchange, exchange.uri, pattern)) return undefined;
  const to = expandVariables(exchange, target);
  const [path = '', args] = to.split('?');
  const query = args === undefined ? exchange.args : [args, exchange.args].filter(Boolean).join('&');
  if (flag === 'redirect' || flag === 'permanent' || /^https?:\/\//.test(to))
    return {
      sort: 'return',
      status: flag === 'permanent' ? 301 : 302,
      text: query && args === undefined ? `${to}?${query}` : to,
    };

  exchange.uri = path;
  exchange.args = query;
  return flag === 'last' ? { sort: 'again' } : flag === 'break' ? 'stop' : undefined;
}

/**
 * Runs a block's rewrite directives. After a `rewrite` without a flag, the remaining directives run and then the
 * location search restarts.
 */
export function runRewriteDirectives(
  exchange: NginxRequestContext,
  block: readonly NginxDirective[],
): NginxRewriteResult {
  const before = exchange.uri;
  for (const { name, args, block: inner = [] } of block) {
    if (name === 'return') return evaluateReturn(exchange, args);
    if (name === 'break') return { sort: 'stay' };
    if (name === 'set') exchange.set.set((args[0] as string).slice(1), expandVariables(exchange, args[1] as string));
    if (name === 'rewrite') {
      const turn = applyRewrite(exchange, args);
      if (turn === 'stop') return { sort: 'stay' };
      if (turn) return turn;
    }
    if (name === 'if' && evaluateCondition(exchange, args)) {
      exchange.levels = [inner, ...exchange.levels];
      const turn = runRewriteDirectives(exchange, inner);
      if (turn.sort !== 'stay') return turn;
    }
  }
  return exchange.uri === before ? { sort: 'stay' } : { sort: 'again' };
}

export const isRedirect = (status: number): boolean => redirects.includes(status);
