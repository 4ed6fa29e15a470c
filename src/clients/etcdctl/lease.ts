// The etcdctl lease commands. Keys attached to a lease are deleted when it is no longer renewed.
import type { EtcdId, LeaseResponse } from '#lib/wire/etcd.ts';
import { type CobraAction, type CobraContext, CobraError } from '../cobra/index.ts';
import { createEtcdClient, invokeEtcdRpc } from './client.ts';
import { badArguments } from './failures.ts';
import { formatOutput, getOutputOptions } from './kv.ts';
import {
  type EtcdOutputOptions,
  field,
  formatJsonLine,
  fromByteString,
  headerFields,
  idField,
  quotedField,
} from './print.ts';

const formatLeaseId = (id: EtcdId): string => id.padStart(16, '0');

function parseLeaseIdArg({ args: [text = '', ...more] }: CobraContext, needs: string): EtcdId {
  if (text === '' || more.length > 0) throw badArguments(needs);
  if (!/^-?[0-9a-f]+$/i.test(text))
    throw badArguments(
      `bad lease ID arg (strconv.ParseInt: parsing ${JSON.stringify(text)}: invalid syntax), expecting ID in Hex`,
    );
  return text.toLowerCase();
}

/** Prints a lease response in the requested format. In JSON, the header's fields are inlined at the top level. */
function printLeaseResponse(
  context: CobraContext,
  { header, ...rest }: Pick<LeaseResponse, 'header'>,
  message: string,
  fields: (outputOptions: EtcdOutputOptions) => string,
  keys: object = rest,
): void {
  const outputOptions = getOutputOptions(context);
  const text = formatOutput(outputOptions, {
    simple: () => `${message}\n`,
    json: () => formatJsonLine({ ...header, ...keys }),
    fields: () => headerFields(header, outputOptions.isHex) + fields(outputOptions),
  });
  context.call.out.push(text);
}

const idAndTtl =
  ({ ID, TTL }: LeaseResponse) =>
  ({ isHex }: EtcdOutputOptions): string =>
    idField('ID', ID, isHex) + field('TTL', TTL);

export const grant: CobraAction = function* (context) {
  const [ttl, ...more] = context.args;
  if (ttl === undefined || more.length > 0) throw badArguments('lease grant command needs TTL argument');
  if (!/^-?\d+$/.test(ttl))
    throw badArguments(`bad TTL (strconv.ParseInt: parsing ${JSON.stringify(ttl)}: invalid syntax)`);
  const response = yield* invokeEtcdRpc<LeaseResponse>(
    createEtcdClient(context),
    'Lease/LeaseGrant',
    { TTL: Number(ttl) },
    (reason) => `failed to grant lease (${reason})`,
  );
  const { ID, TTL } = response;
  printLeaseResponse(context, response, `lease ${formatLeaseId(ID)} granted with TTL(${TTL}s)`, idAndTtl(response), {
    ID,
    TTL,
    Error: undefined,
  });
};

export const revoke: CobraAction = function* (context) {
  const ID = parseLeaseIdArg(context, 'lease revoke command needs 1 argument');
  const response = yield* invokeEtcdRpc<LeaseResponse>(
    createEtcdClient(context),
    'Lease/LeaseRevoke',
    { ID },
    (reason) => `failed to revoke lease (${reason})`,
  );
  printLeaseResponse(context, response, `lease ${formatLeaseId(ID)} revoked`, () => '');
};

export const timeToLive: CobraAction = function* (context) {
  const ID = parseLeaseIdArg(context, 'lease timetolive command needs lease ID as argument');
  const withKeys = context.flags.bool('keys');
  const response = yield* invokeEtcdRpc<LeaseResponse>(createEtcdClient(context), 'Lease/LeaseTimeToLive', {
    ID,
    keys: withKeys,
  });
  const { TTL, grantedTTL = 0, keys = [] } = response;
  const attached = withKeys ? `, attached keys([${keys.map(fromByteString).join(' ')}])` : '';
  const message =
    grantedTTL === 0 && TTL === -1
      ? `lease ${formatLeaseId(ID)} already expired`
      : `lease ${formatLeaseId(ID)} granted with TTL(${grantedTTL}s), remaining(${TTL}s)${attached}`;
  const fields = (outputOptions: EtcdOutputOptions): string =>
    idAndTtl(response)(outputOptions) +
    field('GrantedTTL', grantedTTL) +
    keys.map((key) => quotedField('Key', fromByteString(key))).join('');
  printLeaseResponse(context, response, message, fields, {
    id: ID,
    ttl: TTL,
    'granted-ttl': grantedTTL,
    keys: keys.length > 0 ? keys : null,
  });
};

export const list: CobraAction = function* (context) {
  const response = yield* invokeEtcdRpc<Pick<LeaseResponse, 'header'> & { leases: { ID: EtcdId }[] }>(
    createEtcdClient(context),
    'Lease/LeaseLeases',
    {},
  );
  const { leases } = response;
  const lines = [`found ${leases.length} leases`, ...leases.map(({ ID }) => formatLeaseId(ID))];
  printLeaseResponse(
    context,
    response,
    lines.join('\n'),
    ({ isHex }) => leases.map(({ ID }) => idField('ID', ID, isHex)).join(''),
    {
      leases: leases.map(({ ID }) => ({ id: ID })),
    },
  );
};

export const keepAlive: CobraAction = function* (context) {
  const ID = parseLeaseIdArg(context, 'lease keep-alive command needs lease ID as argument');
  const client = createEtcdClient(context);
  const { shell, out } = context.call;
  for (;;) {
    const response = yield* invokeEtcdRpc<LeaseResponse>(client, 'Lease/LeaseKeepAlive', { ID });
    if (response.TTL === 0) break;
    printLeaseResponse(
      context,
      response,
      `lease ${formatLeaseId(ID)} keepalived with TTL(${response.TTL})`,
      idAndTtl(response),
      {
        ID,
        TTL: response.TTL,
      },
    );
    if (context.flags.bool('once')) return;
    yield* out.drain();
    // Renew after a third of the TTL.
    yield { for: 'instant', at: shell.machine.now() + Math.ceil(response.TTL / 3) * 1000 };
  }
  if (context.flags.bool('once')) throw new CobraError('etcdserver: requested lease not found', 2);
  out.push(`lease ${formatLeaseId(ID)} expired or revoked.\n`);
};
