// The MongoDB shell, for hosts and for the mongo image. It can check the connection to a server, but stores no documents.
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import {
  type CommandCall,
  defineTool,
  networkEnvironmentOf,
  readLine,
  type ShellProgram,
  type ToolOptions,
} from '#linux/shell/index.ts';

const results: readonly (readonly [statement: RegExp, result: string])[] = [
  [/^db\.(run|admin)Command\((['"]ping['"]|\{['"]?ping['"]?:1\})\)\.ok$/, '1'],
  [/^db\.(run|admin)Command\((['"]ping['"]|\{['"]?ping['"]?:1\})\)$/, '{ ok: 1 }'],
  [/^show(dbs|databases)$/, 'admin   40.00 KiB\nconfig  12.00 KiB\nlocal   40.00 KiB'],
];

/** Returns the reason if the server cannot be reached. */
function* connect(call: CommandCall, options: ToolOptions): ShellProgram<string | undefined> {
  const [, urlHost, urlPort] = /^mongodb:\/\/(?:.*@)?([^:/]+)(?::(\d+))?/.exec(options.words[0] ?? '') ?? [];
  const [host = '', hostPort] = (options.value('host') ?? urlHost ?? '127.0.0.1').split(':');
  const port = Number(options.value('port') ?? hostPort ?? urlPort ?? 27017);
  const network = networkEnvironmentOf(call);
  const { address, isTemporary } = yield* network.lookUp(call, host);
  if (address === undefined) return `getaddrinfo ${isTemporary ? 'EAI_AGAIN' : 'ENOTFOUND'} ${host}`;

  const { outcome } = network.connect(call, { host, address, port });
  return outcome === 'open'
    ? undefined
    : `connect ${outcome === 'refused' ? 'ECONNREFUSED' : 'ETIMEDOUT'} ${address}:${port}`;
}

/** Runs the statements of a line. Returns false if one is not simulated. */
const evaluate = ({ out, err }: CommandCall, line: string): boolean =>
  line
    .split(/[;\n]/)
    .map((statement) => statement.replace(/\s/g, ''))
    .filter(Boolean)
    .every((statement) => {
      const result = results.find(([pattern]) => pattern.test(statement))?.[1];
      if (result === undefined)
        err.push(formatLimitNotice('this mongosh command', 'Use the ping command or "show dbs".'));
      else out.push(`${result}\n`);
      return result !== undefined;
    });

export const mongosh = defineTool(
  ['host=', 'port=', 'eval=', 'quiet', 'u|username=', 'p|password=', 'authenticationDatabase='],
  function* (call, options) {
    const problem = yield* connect(call, options);
    if (problem !== undefined) {
      call.err.push(`MongoNetworkError: ${problem}\n`);
      return 1;
    }
    const script = options.value('eval');
    if (script !== undefined) return Number(!evaluate(call, script));
    for (;;) {
      call.out.push('test> ');
      const { line = 'exit' } = (yield* readLine(call.input)) ?? {};
      if (/^\s*(exit|quit)(\(\))?;?\s*$/.test(line)) return 0;
      evaluate(call, line);
    }
  },
);
