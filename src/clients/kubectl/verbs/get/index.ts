// kubectl get: displays one or many resources.
import { isNotFound } from '#kubernetes/apimachinery/status.ts';
import type { KubectlCall, KubectlVerb, Program } from '../../call.ts';
import { aggregateErrors, flattenErrors, withoutErrors } from '../../errors.ts';
import { buildResources, type ResourceBuilderOptions, type ResourceResult } from '../../resources/index.ts';
import { sendRaw } from '../raw.ts';
import { printGeneric } from './generic.ts';
import { printHumanReadable } from './human.ts';
import { type GetOptions, parseGetOptions } from './options.ts';
import { watchResources } from './watch.ts';

function resourceOptions(options: GetOptions): ResourceBuilderOptions {
  const tables = options.human && options.serverPrint;
  return {
    args: options.args,
    files: options.files,
    labelSelector: options.labelSelector,
    fieldSelector: options.fieldSelector,
    subresource: options.subresource,
    allNamespaces: options.allNamespaces,
    chunkSize: options.sortBy ? 0 : options.chunkSize,
    allowEmptySelector: true,
    continueOnError: true,
    latest: true,
    accept: tables ? 'table' : 'json',
    wholeObjects: tables && options.sortBy !== '',
  };
}

function list(call: KubectlCall, options: GetOptions, result: ResourceResult): void {
  const { infos, error: any } = result.gather();
  const error = withoutErrors(any, (each) => options.ignoreNotFound && isNotFound(each));
  if (options.human) {
    printHumanReadable(call, options, infos, error !== undefined);
    if (error) throw new AggregateError([error]);
    return;
  }
  if (error && result.singleItemImplied) throw error;
  if (infos.length > 0 || !options.ignoreNotFound) printGeneric(call, options, infos, result.singleItemImplied);
  if (error) throw aggregateErrors(flattenErrors(error));
}

function* run(call: KubectlCall): Program<number> {
  const options = parseGetOptions(call);
  if (options.raw) return yield* sendRaw(call, 'GET', options.raw);
  const watching = options.watch || options.watchOnly;
  const result = yield* buildResources(call, {
    ...resourceOptions(options),
    ...(watching ? { singleResourceType: true, continueOnError: false } : { flatten: true }),
  });
  if (watching) return yield* watchResources(call, options, result);
  list(call, options, result);
  return 0;
}

export const get: KubectlVerb = {
  command: 'get',
  asksFirst: ({ flags }) => (flags.string('raw') ? 'server' : 'namespace'),
  run,
};
