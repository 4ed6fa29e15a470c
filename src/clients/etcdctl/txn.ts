// etcdctl txn: reads comparisons and requests line by line and sends them as one transaction.
import { tryOr } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { getOwn } from '#lib/json.ts';
import type { EtcdCompare, RequestOp, ResponseOp, TxnRequest, TxnResponse } from '#lib/wire/etcd.ts';
import { readLine, type ShellProgram } from '#linux/shell/index.ts';
import { type CobraAction, type CobraContext, CobraError, parseCobraCommand } from '../cobra/index.ts';
import { createEtcdClient, invokeEtcdRpc } from './client.ts';
import { badArguments } from './failures.ts';
import {
  buildDeleteRequest,
  buildPutRequest,
  buildRangeRequest,
  formatDeleteResponse,
  formatOutput,
  formatPutResponse,
  formatRangeResponse,
  getOutputOptions,
  toByteString,
} from './kv.ts';
import { type EtcdOutputOptions, field, formatJsonLine, headerFields } from './print.ts';

const invalid = (message: string): CobraError => new CobraError(message, 3);

/** Reads lines until an empty one. */
function* readSection({ call, flags }: CobraContext, title: string): ShellProgram<string[]> {
  if (flags.bool('interactive')) call.out.push(`${title}\n`);
  const lines: string[] = [];
  for (;;) {
    yield* call.out.drain();
    const typed = yield* readLine(call.input);
    if (!typed?.ended) throw invalid('EOF');
    const line = typed.line.trim();
    if (line === '') return lines;
    lines.push(line);
  }
}

const targets: Readonly<Record<string, EtcdCompare['target']>> = {
  ver: 'VERSION',
  version: 'VERSION',
  c: 'CREATE',
  create: 'CREATE',
  m: 'MOD',
  mod: 'MOD',
  val: 'VALUE',
  value: 'VALUE',
  lease: 'LEASE',
};

/** Parses a comparison such as `mod("key") > "0"`. */
function parseComparison(line: string): EtcdCompare {
  const paren = line.indexOf('(');
  if (paren < 0) throw invalid(`malformed comparison: ${line}`);

  const name = line.slice(0, paren);
  const [, key, result, value] =
    /^("(?:[^"\\]|\\.)*")\)\s+(\S+)\s+("(?:[^"\\]|\\.)*")/.exec(line.slice(paren + 1)) ?? [];
  if (key === undefined || result === undefined || value === undefined)
    throw invalid(
      `malformed comparison: ${line}; got ${name}(${goQuote(key ? JSON.parse(key) : '')}) ${result ?? ''} ""`,
    );

  const target = getOwn(targets, name);
  if (!target) throw invalid(`malformed comparison: ${line} (unknown target ${name})`);

  const expected = JSON.parse(value) as string;
  if (target !== 'VALUE' && !/^-?\d+$/.test(expected)) throw invalid(`invalid txn compare request: ${line}`);

  return {
    target,
    key: toByteString(JSON.parse(key) as string),
    result: result as EtcdCompare['result'],
    with: target === 'VALUE' ? toByteString(expected) : Number(expected),
  };
}

const splitArgs = (line: string): string[] =>
  (line.match(/"(?:[^"\\]|\\.)*"|'[^']*'|[^'"\s]\S*[^'"\s]?/g) ?? []).map((word) =>
    word.startsWith("'") ? word.slice(1, -1) : word.startsWith('"') ? (JSON.parse(word) as string) : word,
  );

/** Parses a request like an etcdctl command line. Returns undefined if it is invalid. */
function parseRequestCommand(context: CobraContext, typed: readonly string[]): CobraContext | undefined {
  return tryOr(() => ({ ...context, ...parseCobraCommand(context.app, typed) }), undefined);
}

function* parseOperation(context: CobraContext, line: string): ShellProgram<RequestOp> {
  const typed = splitArgs(line);
  if (typed.length < 2) throw invalid(`invalid txn compare request: ${line}`);
  const command = parseRequestCommand(context, typed);
  if (command?.path === 'get') return { request_range: buildRangeRequest(command) };
  if (command?.path === 'put') return { request_put: yield* buildPutRequest(command) };
  if (command?.path === 'del') return { request_delete_range: buildDeleteRequest(command) };
  throw invalid(`invalid txn request: ${line}`);
}

function* readOperations(context: CobraContext, title: string): ShellProgram<RequestOp[]> {
  const found: RequestOp[] = [];
  for (const line of yield* readSection(context, title)) found.push(yield* parseOperation(context, line));
  return found;
}

function formatResponseOp(response: ResponseOp, outputOptions: EtcdOutputOptions): string {
  if ('response_range' in response) return formatRangeResponse(response.response_range, outputOptions);
  return 'response_put' in response
    ? formatPutResponse(response.response_put, outputOptions)
    : formatDeleteResponse(response.response_delete_range, outputOptions);
}

function formatTxnResponse(response: TxnResponse, outputOptions: EtcdOutputOptions): string {
  const { header, succeeded = false, responses = [] } = response;
  return formatOutput(outputOptions, {
    simple: () =>
      `${succeeded ? 'SUCCESS' : 'FAILURE'}\n${responses.map((each) => `\n${formatResponseOp(each, outputOptions)}`).join('')}`,
    json: () =>
      formatJsonLine({
        ...response,
        ...(responses.length > 0 ? { responses: responses.map((each) => ({ Response: each })) } : {}),
      }),
    fields: () =>
      `${headerFields(header, outputOptions.isHex)}${field('Succeeded', succeeded)}${responses.map((each) => formatResponseOp(each, outputOptions)).join('')}`,
  });
}

export const txn: CobraAction = function* (context) {
  if (context.args.length > 0) throw badArguments('txn command does not accept argument');
  const client = createEtcdClient(context);
  const compare = (yield* readSection(context, 'compares:')).map(parseComparison);
  const success = yield* readOperations(context, 'success requests (get, put, del):');
  const failure = yield* readOperations(context, 'failure requests (get, put, del):');
  const request: TxnRequest = { compare, success, failure };
  context.call.out.push(
    formatTxnResponse(yield* invokeEtcdRpc<TxnResponse>(client, 'KV/Txn', request), getOutputOptions(context)),
  );
};
