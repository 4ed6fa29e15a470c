// The MongoDB image. Its shell can check the connection to a server, but the server stores no documents.
import { defineTool, readAll } from '#linux/shell/index.ts';
import type { ClientRepl } from '../shell/repl.ts';
import { failWithMessage, printLines } from '../shell/tools/common.ts';
import { missingFromDebianSlim } from './image.ts';
import { sendProtocolRequest } from './protocolClient.ts';
import { defineServerImage } from './server.ts';

const results: readonly (readonly [statement: RegExp, result: string])[] = [
  [/^db\.(run|admin)Command\((['"]ping['"]|\{['"]?ping['"]?:1\})\)\.ok$/, '1'],
  [/^db\.(run|admin)Command\((['"]ping['"]|\{['"]?ping['"]?:1\})\)$/, '{ ok: 1 }'],
  [/^show(dbs|databases)$/, 'admin   40.00 KiB\nconfig  12.00 KiB\nlocal   40.00 KiB'],
];

const mongosh = defineTool(
  ['host=', 'port=', 'eval=', 'quiet', 'u|username=', 'p|password=', 'authenticationDatabase='],
  function* (call, options) {
    const [, urlHost, urlPort] = /^mongodb:\/\/(?:.*@)?([^:/]+)(?::(\d+))?/.exec(options.words[0] ?? '') ?? [];
    const [host = '', hostPort] = (options.value('host') ?? urlHost ?? 'localhost').split(':');
    const port = Number(options.value('port') ?? hostPort ?? urlPort ?? 27017);
    const text = options.value('eval') ?? (yield* readAll(call.input));
    const reply = yield* sendProtocolRequest(call, host, port, { language: 'mongodb', text });
    // `other` means that the connection is open: the results do not depend on the server.
    if ('why' in reply && reply.why !== 'other')
      return failWithMessage(
        call,
        `MongoNetworkError: ${reply.why === 'unknown' ? `getaddrinfo ENOTFOUND ${host}` : `connect ${reply.why === 'refused' ? 'ECONNREFUSED' : 'ETIMEDOUT'} ${reply.address}:${port}`}`,
      );
    for (const statement of text
      .split(/[;\n]/)
      .map((each) => each.replace(/\s/g, ''))
      .filter(Boolean)) {
      const result = results.find(([pattern]) => pattern.test(statement))?.[1];
      if (result === undefined)
        return failWithMessage(call, 'cka-lab: mongosh simulates only the ping command and "show dbs".');
      printLines(call, [result]);
    }
    return 0;
  },
);

const repl: ClientRepl = {
  isOpenedBy: (args) => !args.some((arg) => arg.startsWith('--eval')),
  prompt: () => 'test> ',
  isEndedBy: (text) => /^(exit|quit)(\(\))?;?$/.test(text),
};

export const mongo = defineServerImage({
  repositories: { mongo: { tags: /^(latest|[3-8](\.\d+){0,2})(-[a-z0-9]+)?$/, megabytes: 281 } },
  system: 'debian',
  bash: true,
  lacks: missingFromDebianSlim,
  program: 'mongod',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['mongod'],
  commands: { mongosh },
  dialogues: { mongosh: repl },
  // The legacy shell was removed in MongoDB 6.
  variant: (tag) =>
    /^[345]/.test(tag) ? { commands: { mongo: mongosh, mongosh }, dialogues: { mongo: repl, mongosh: repl } } : {},
  ports: [27017],
  startsIn: 800,
  idle: [7, 118],
  becomes: 'mongodb',
  // The port uses the native driver protocol; HTTP clients get this notice.
  answer: () => 'It looks like you are trying to access MongoDB over HTTP on the native driver port.\r\n',
});
