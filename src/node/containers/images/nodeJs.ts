// The node command. There is no JavaScript runtime: it recognizes a minimal HTTP server and calls to console.log.
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import { type CommandCall, type ShellCommand, tryReadFile } from '#linux/shell/index.ts';
import type { ContainerRequest, ContainerResponse } from '../program.ts';
import { createServingProgram } from '../serving.ts';
import { blockForever, failWithMessage, worldOf } from '../shell/tools/common.ts';

const stringLiteral = /"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|`(?:[^`\\]|\\.)*`/.source;
const token = new RegExp(`${stringLiteral}|[\\s\\S]`, 'g');
const maxDepth = 8;

/** Splits source text at a separator outside strings and brackets. It ends at the first unmatched closing bracket. */
function splitTopLevel(text: string, separator: RegExp): string[] {
  const parts = [''];
  let depth = 0;
  for (const [part] of text.matchAll(token)) {
    if ('([{'.includes(part)) depth++;
    if (')]}'.includes(part) && depth-- === 0) break;
    if (depth === 0 && separator.test(part)) parts.push('');
    else parts[parts.length - 1] += part;
  }
  return parts.map((part) => part.trim()).filter(Boolean);
}

/** Returns the argument lists of the calls whose callee matches a pattern. */
const findCalls = (source: string, callee: string): string[][] =>
  [...source.matchAll(new RegExp(`${callee}\\s*\\(`, 'g'))].map(({ 0: head, index }) =>
    splitTopLevel(source.slice(index + head.length), /^,$/),
  );

class NotSimulatedError extends Error {}

interface ScriptContext {
  source: string;
  call: CommandCall;
  request?: Pick<ContainerRequest, 'method' | 'path'>;
}

/** Evaluates literals, `+`, `||`, constants, environment variables, the hostname and the request's URL and method. */
function evaluate(expression: string, context: ScriptContext, depth = 0): unknown {
  const text = expression.trim();
  if (depth > maxDepth) throw new NotSimulatedError();

  const inner = (part: string): unknown => evaluate(part, context, depth + 1);
  const alternatives = splitTopLevel(text, /^[|?]$/);
  if (alternatives.length > 1 && /\|\||\?\?/.test(text)) return alternatives.map(inner).find(Boolean);

  const terms = splitTopLevel(text, /^\+$/);
  if (terms.length > 1) return terms.map(inner).reduce((a, b) => (a as string) + (b as string));
  if (new RegExp(`^(?:${stringLiteral})$`).test(text))
    return text
      .slice(1, -1)
      .replace(/\\(.)|\$\{([^}]*)\}/gs, (whole, escaped?: string, code?: string) =>
        escaped ? ({ n: '\n', t: '\t' }[escaped] ?? escaped) : text.startsWith('`') ? String(inner(code ?? '')) : whole,
      );

  if (/^(\d+|true|false|null)$/.test(text)) return JSON.parse(text);
  if (/^\[.*\]$/s.test(text)) return splitTopLevel(text.slice(1), /^,$/).map(inner);
  if (/^\{.*\}$/s.test(text))
    return Object.fromEntries(
      splitTopLevel(text.slice(1), /^,$/).map((entry) => {
        const [key = '', value = key] = splitTopLevel(entry, /^:$/);
        return [key.replace(/^["']|["']$/g, ''), inner(value)];
      }),
    );

  return evaluateReference(text, context, inner);
}

function evaluateReference(
  text: string,
  { source, call, request }: ScriptContext,
  inner: (part: string) => unknown,
): unknown {
  const [, wrapper, argument = ''] = /^(JSON\.stringify|Number|parseInt|)\((.*)\)$/s.exec(text) ?? [];
  if (wrapper !== undefined) {
    const value = inner(splitTopLevel(argument, /^,$/)[0] ?? '');
    return wrapper === '' ? value : wrapper === 'JSON.stringify' ? JSON.stringify(value) : Number(value);
  }

  const variable = /^process\.env\.(\w+)$/.exec(text)?.[1];
  if (variable) return call.env[variable];
  if (/^(os|require\(.(node:)?os.\))\.hostname\(\)$/.test(text)) return call.shell.machine.hostname;
  if (request && /^\w+\.(url|method)$/.test(text)) return text.endsWith('url') ? request.path : request.method;

  const declared = /^\w+$/.test(text) && new RegExp(`\\b(?:const|let|var)\\s+${text}\\s*=(.*)`, 's').exec(source)?.[1];
  if (!declared) throw new NotSimulatedError();

  return inner(splitTopLevel(declared, /^[;\n]$/)[0] ?? '');
}

const formatLogCalls = (code: string, context: ScriptContext): string[] =>
  findCalls(code, 'console\\.log').map((args) => args.map((each) => evaluate(each, context)).join(' '));

/** Builds the response of a request handler that has no branches. */
function respond(handler: string, context: ScriptContext): ContainerResponse {
  const values = (method: string): unknown[][] =>
    findCalls(handler, `\\.${method}`).map((args) => args.map((each) => evaluate(each, context)));
  const [[status, headers] = []] = values('writeHead');
  return {
    status: Number(status ?? /\.statusCode\s*=\s*(\d+)/.exec(handler)?.[1] ?? 200),
    headers: { ...Object.fromEntries(values('setHeader')), ...(headers as object) },
    body: values('(?:write|end)')
      .map(([part = '']) => part)
      .join(''),
    logs: formatLogCalls(handler, context).map((text) => ({ text, stream: 'stdout' })),
  };
}

const controlFlow = /\b(if|for|while|switch|try|await|set(Interval|Timeout))\b/;

const runScript = (source: string): ShellCommand =>
  function* (call) {
    const context = { source, call };
    const code = source.replace(new RegExp(stringLiteral, 'g'), '""');
    const [[given] = []] = findCalls(source, '\\bcreateServer');
    const [[port] = []] = findCalls(source, '\\.listen');
    const isServer = given !== undefined && port !== undefined;
    const lines = formatLogCalls(given ? source.replace(given, '') : source, context);
    if (controlFlow.test(code) || (!isServer && (port !== undefined || lines.length === 0)))
      throw new NotSimulatedError();

    // A handler that is passed by name is declared elsewhere in the script.
    const declaration = new RegExp(`\\b(?:function|const|let|var)\\s+${given?.replace(/\W/g, '')}\\b`).exec(source);
    const handler = declaration && /^\w+$/.test(given ?? '') ? source.slice(declaration.index) : (given ?? '');
    if (isServer) respond(handler, { ...context, request: { method: 'GET', path: '/' } });
    for (const line of lines) call.out.push(`${line}\n`);
    if (!isServer) return 0;

    const world = worldOf(call);
    world.child = createServingProgram(
      { ...world.start, at: world.clock },
      {
        ports: [Number(evaluate(port, context))],
        startsIn: 50,
        stopsIn: 'never',
        respond: (_port, _path, _at, request) => respond(handler, { ...context, request }),
      },
    );

    return yield* blockForever();
  };

export const runNode: ShellCommand = function* (call) {
  const [first, inline = ''] = call.args;
  if (first === undefined) return 0;
  const path = call.shell.resolve(first);
  const { files } = call.shell.machine;
  const source = /^(-e|--eval)$/.test(first) ? inline : (tryReadFile(files, path) ?? tryReadFile(files, `${path}.js`));
  if (source === undefined && !first.startsWith('-'))
    return failWithMessage(
      call,
      `node:internal/modules/cjs/loader:1386\n  throw err;\n  ^\n\nError: Cannot find module '${path}'`,
    );
  try {
    return yield* runScript((source ?? '').replace(/^\s*\/\/.*$/gm, ''))(call);
  } catch (error) {
    if (!(error instanceof NotSimulatedError)) throw error;
    call.err.push(
      formatLimitNotice(
        'this JavaScript',
        'node runs only console.log calls and an http server with one fixed response.',
      ),
    );
    return 1;
  }
};
