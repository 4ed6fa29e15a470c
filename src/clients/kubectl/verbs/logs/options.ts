// Converts the flags of `kubectl logs` to the query of the log subresource.
import { goQuote } from '#lib/go/goFormat.ts';
import { CommandError, type KubectlCall } from '../../call.ts';

/** The number of lines per container with a selector and no --tail. */
const selectorTailLines = 10;
const layout = '2006-01-02T15:04:05Z07:00';

function checkTime(text: string): string {
  if (/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$/.test(text) && !Number.isNaN(Date.parse(text)))
    return text;
  throw new CommandError(
    `parsing time ${goQuote(text)} as ${goQuote(layout)}: cannot parse ${goQuote(text)} as "2006"`,
  );
}

function tailOf({ flags }: KubectlCall): number | undefined {
  const tail = flags.int('tail');
  if (tail !== -1) return tail;
  return flags.string('selector') && !flags.changed('tail') ? selectorTailLines : undefined;
}

export type LogQuery = Record<string, string>;

export function buildLogQuery(call: KubectlCall): LogQuery {
  const { flags } = call;
  const since = flags.duration('since');
  const time = flags.string('since-time');
  const limit = flags.int('limit-bytes');
  const tail = tailOf(call);
  return {
    ...(flags.bool('follow') ? { follow: 'true' } : {}),
    ...(flags.bool('previous') ? { previous: 'true' } : {}),
    ...(flags.bool('timestamps') ? { timestamps: 'true' } : {}),
    ...(time ? { sinceTime: checkTime(time) } : {}),
    ...(since === 0 ? {} : { sinceSeconds: String(Math.round(since / 1000)) }),
    ...(tail === undefined ? {} : { tailLines: String(tail) }),
    ...(limit === 0 ? {} : { limitBytes: String(limit) }),
  };
}

export function validateLogOptions(call: KubectlCall, container: string): void {
  const { flags, args } = call;
  const since = flags.duration('since');
  if (flags.string('since-time') && since !== 0)
    throw new CommandError('at most one of `sinceTime` or `sinceSeconds` may be specified');
  if (flags.bool('all-containers') && container)
    throw new CommandError(`--all-containers=true should not be specified with container name ${container}`);
  if (flags.changed('container') && args.length === 2)
    throw new CommandError('only one of -c or an inline [CONTAINER] arg is allowed');
  if (flags.int('limit-bytes') < 0) throw new CommandError('--limit-bytes must be greater than 0');
  if (since < 0) throw new CommandError('--since must be greater than 0');
  if (flags.int('tail') < -1) throw new CommandError('--tail must be greater than or equal to -1');
}
