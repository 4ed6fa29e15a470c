// The etcdctl member and move-leader commands, which manage cluster membership.
import type {
  EtcdId,
  EtcdMemberInfo,
  EtcdResponseHeader,
  EtcdStatusResponse,
  MembersResponse,
} from '#lib/wire/etcd.ts';
import type { CobraAction, CobraContext } from '../cobra/index.ts';
import { createEtcdClient, invokeEtcdRpc } from './client.ts';
import { badArguments } from './failures.ts';
import { formatOutput, getOutputOptions, isSerializable } from './kv.ts';
import { type EtcdOutputOptions, field, formatJsonLine, headerFields, idField, quotedField } from './print.ts';
import { formatEtcdTable } from './table.ts';

function parseMemberId(text: string | undefined, words: (reason: string) => string): EtcdId {
  if (text === undefined || !/^[0-9a-f]{1,16}$/i.test(text))
    throw badArguments(words(`strconv.ParseUint: parsing ${JSON.stringify(text ?? '')}: invalid syntax`));
  return text.toLowerCase().replace(/^0+(?=.)/, '');
}

function parseMemberArg({ args }: CobraContext): EtcdId {
  if (args.length !== 1) throw badArguments('member ID is not provided');
  return parseMemberId(args[0], (reason) => `bad member ID arg (${reason}), expecting ID in Hex`);
}

const parsePeerUrls = ({ flags }: CobraContext): string[] => {
  const text = flags.string('peer-urls');
  if (text === '') throw badArguments('member peer urls not provided');
  return text.split(',');
};

/** Prints the result of a membership change. Only the `simple` and `json` formats are supported. */
function printMemberChange(
  context: CobraContext,
  response: MembersResponse,
  sentence: (cluster: string) => string,
): void {
  context.call.out.push(
    formatOutput(getOutputOptions(context), {
      simple: () => `${sentence(response.header.cluster_id.padStart(16))}\n`,
      json: () => formatJsonLine(response),
    }),
  );
}

const rowOf = ({ ID, name = '', peerURLs, clientURLs = [], isLearner = false }: EtcdMemberInfo): string[] => [
  ID,
  name === '' ? 'unstarted' : 'started',
  name,
  peerURLs.join(','),
  clientURLs.join(','),
  String(isLearner),
];

const memberFields = (
  { ID, name = '', peerURLs, clientURLs = [], isLearner = false }: EtcdMemberInfo,
  isHex: boolean,
): string =>
  [
    idField('ID', ID, isHex),
    quotedField('Name', name),
    ...peerURLs.map((url) => quotedField('PeerURL', url)),
    ...clientURLs.map((url) => quotedField('ClientURL', url)),
    field('IsLearner', isLearner),
    '\n',
  ].join('');

/** With --hex, etcdctl builds the member list JSON by hand and includes fewer fields. */
const hexJson = ({ header, members }: MembersResponse): string => {
  const displayed = members.map(({ ID, name = '', peerURLs, clientURLs = null }) => ({
    ID,
    name,
    peerURLs,
    clientURLs,
  }));
  return `${JSON.stringify({ header: { cluster_id: header.cluster_id, member_id: header.member_id, raft_term: header.raft_term }, ...(displayed.length > 0 ? { members: displayed } : {}) })}\n`;
};

function formatMemberList(response: MembersResponse, outputOptions: EtcdOutputOptions): string {
  const rows = response.members.map(rowOf);
  return formatOutput(outputOptions, {
    simple: () => rows.map((row) => `${row.join(', ')}\n`).join(''),
    table: () =>
      formatEtcdTable(
        outputOptions.clientVersion,
        ['ID', 'Status', 'Name', 'Peer Addrs', 'Client Addrs', 'Is Learner'],
        rows,
      ),
    json: () => (outputOptions.isHex ? hexJson(response) : formatJsonLine(response)),
    fields: () =>
      headerFields(response.header, outputOptions.isHex) +
      response.members.map((member) => memberFields(member, outputOptions.isHex)).join(''),
  });
}

export const list: CobraAction = function* (context) {
  const request = { serializable: isSerializable(context.flags.string('consistency')) };
  context.call.out.push(
    formatMemberList(
      yield* invokeEtcdRpc<MembersResponse>(createEtcdClient(context), 'Cluster/MemberList', request),
      getOutputOptions(context),
    ),
  );
};

/** Formats the environment variables that the new member must be started with. */
function formatMemberEnv(name: string, urls: readonly string[], { member, members }: MembersResponse): string {
  const cluster = members.flatMap((each) =>
    each.peerURLs.map((url) => `${each.ID === member?.ID ? name : (each.name ?? '')}=${url}`),
  );
  return `\nETCD_NAME="${name}"\nETCD_INITIAL_CLUSTER="${cluster.join(',')}"\nETCD_INITIAL_ADVERTISE_PEER_URLS="${urls.join(',')}"\nETCD_INITIAL_CLUSTER_STATE="existing"\n`;
}

export const add: CobraAction = function* (context) {
  const [name, ...more] = context.args;
  if (name === undefined) throw badArguments('member name not provided');
  if (more.length > 0)
    throw badArguments(
      `too many arguments${context.args.flatMap((word) => (/^http/i.test(word) ? [`, did you mean --peer-urls=${word}`] : [])).join('')}`,
    );

  const peerURLs = parsePeerUrls(context);
  const isLearner = context.flags.bool('learner');
  const response = yield* invokeEtcdRpc<MembersResponse>(createEtcdClient(context), 'Cluster/MemberAdd', {
    peerURLs,
    isLearner,
  });
  printMemberChange(
    context,
    response,
    (cluster) =>
      `Member ${response.member?.ID.padStart(16)} added${isLearner ? ' as learner ' : ' '}to cluster ${cluster}`,
  );

  if (getOutputOptions(context).format === 'simple') context.call.out.push(formatMemberEnv(name, peerURLs, response));
};

const createMemberAction = (
  method: string,
  words: string,
  more: (context: CobraContext) => object = () => ({}),
): CobraAction =>
  function* (context) {
    const ID = parseMemberArg(context);
    const response = yield* invokeEtcdRpc<MembersResponse>(createEtcdClient(context), `Cluster/${method}`, {
      ID,
      ...more(context),
    });
    printMemberChange(context, response, (cluster) => `Member ${ID.padStart(16)} ${words} cluster ${cluster}`);
  };

export const remove = createMemberAction('MemberRemove', 'removed from');
export const promote = createMemberAction('MemberPromote', 'promoted in');
export const update = createMemberAction('MemberUpdate', 'updated in', (context) => ({
  peerURLs: parsePeerUrls(context),
}));

/** The transfer request must be sent to the current leader. */
export const moveLeader: CobraAction = function* (context) {
  if (context.args.length !== 1) throw badArguments('move-leader command needs 1 argument');
  const targetID = parseMemberId(context.args[0], (reason) => reason);
  const client = createEtcdClient(context);
  for (const endpoint of client.endpoints) {
    const own = { ...client, endpoints: [endpoint] };
    const { header, leader } = yield* invokeEtcdRpc<EtcdStatusResponse>(own, 'Maintenance/Status', {});
    if (header.member_id !== leader) continue;
    const response = yield* invokeEtcdRpc<{ header: EtcdResponseHeader }>(own, 'Maintenance/MoveLeader', { targetID });
    context.call.out.push(
      formatOutput(getOutputOptions(context), {
        simple: () => `Leadership transferred from ${leader} to ${targetID}\n`,
        json: () => formatJsonLine(response),
      }),
    );
    return;
  }
  throw badArguments(`no leader endpoint given at [${client.endpoints.join(' ')}]`);
};
