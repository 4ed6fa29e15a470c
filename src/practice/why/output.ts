// Explains a failed command from what it has printed, if neither a response nor a connection accounts for it.
import { textAfterLast } from '#lib/strings.ts';
import { joinSentences, quoteMessage } from './objects.ts';
import { locateInput } from './requests.ts';
import { printingError, sentence, step } from './steps.ts';
import type { Answer, Cause, CommandTrace, WhyContext } from './types.ts';

/** Errors that a client finds by itself, with the sentence for each, and a command that lists what exists. */
const clientErrors: readonly (readonly [pattern: RegExp, key: string, list?: string])[] = [
  [/no matches for kind "(?<kind>.+?)" in version "(?<version>.+?)"/, 'noKind', 'kubectl api-resources'],
  [/doesn't have a resource type "(?<type>.+?)"/, 'noType', 'kubectl api-resources'],
  [/the path "(?<path>.+?)" does not exist/, 'noFile', 'ls'],
  [/unable to find one of 'kustomization\.yaml'.* in directory '(?<path>.+?)'/, 'noKustomization'],
  [/accumulating resources.*lstat (?<path>\S+): no such file/, 'noResource'],
  [/^error: cannot .* completed pod; current phase is Succeeded/m, 'completed'],
  [/conflicting environment variable.*?(?<name>ETCDCTL_\w+)/, 'conflictingVariable'],
  [/taint "node-role\.kubernetes\.io\/master\S*" not found/, 'masterTaint'],
];

/** Errors in the arguments or the files, which no change to the cluster would remove. */
const usageErrors =
  /^error: (unknown (shorthand )?(flag|command)|required flag|invalid argument|error parsing|unable to match a printer|container \S+ is not valid|unable to drain .*\(use --|.*already has .*--overwrite is false)/i;

const gatewayType = /^(gateway(class)?|(http|grpc)route|referencegrant|gtw|gc)(e?s)?$|gateway\.networking\.k8s\.io/i;
const maxErrorLength = 2_000;
const maxTailLines = 5;

function explainClientError(trace: CommandTrace, { cluster }: WhyContext): Answer | undefined {
  for (const [pattern, key, list] of clientErrors) {
    const match = pattern.exec(trace.output);
    if (!match) continue;
    const params = { ...match.groups };
    const text = sentence(`requests.${key}`, params);
    const lacksGatewayApi =
      cluster.state.isSandbox &&
      gatewayType.test(params.type ?? params.version ?? '') &&
      !cluster.server.resourceNamed('gateways.gateway.networking.k8s.io');
    const advice = lacksGatewayApi ? sentence('requests.gatewayProfile') : undefined;
    return {
      steps: list ? [list === 'ls' ? step(text, list, '', trace.host) : step(text, list, 'APIVERSION')] : [],
      cause: { text: joinSentences(text, advice), where: [locateInput(trace)] },
    };
  }
  return undefined;
}

/** Returns the lines from the first error up to the usage text, or else the end of the output. */
function listErrorLines({ output, effects }: CommandTrace): string[] {
  const lines = output.split('\n').filter((line) => line.trim() && !line.startsWith('command terminated'));
  const marked = lines.findIndex((line) => /^(error\b|\s*\[ERROR |\*\* server can't find )/i.test(line));
  const reported = marked >= 0 ? marked : lines.findIndex((line) => line.trim() === effects?.error?.text);

  // kubectl only reports that a container has failed. The reason is in what the container printed before.
  const isRelayed = marked < 0 && effects?.kubectl.some(({ verb, status }) => verb === 'run' && status !== 0);
  const rest = lines.slice(reported < 0 || isRelayed ? -maxTailLines : reported);

  // What follows a usage error only repeats it, unless the line introduces it with a colon.
  if (usageErrors.test(rest[0] ?? '') && !/:\s*$/.test(rest[0] ?? '')) return rest.slice(0, 1);
  const end = rest.findIndex((line) => /^(Usage:|To see the stack trace|(See|Run) '.*' for )/.test(line));
  return end > 0 ? rest.slice(0, end) : rest;
}

/** Returns undefined if the error may come from another program, such as one in a container. */
function findFailedProgram({ effects, output }: CommandTrace, message: string): string | undefined {
  const { program, text = '' } = effects?.error ?? {};
  const name = textAfterLast(program?.argv[0] ?? '', '/');
  const isOwn = message.includes(quoteMessage(text).slice(0, 30)) && !output.includes('command terminated');
  return isOwn && !['', 'ssh', 'sudo'].includes(name) ? name : undefined;
}

export function explainOutput(trace: CommandTrace, context: WhyContext): Answer {
  const { output, command, host, status } = trace;
  const known = explainClientError(trace, context);
  if (known) return known;

  const lines = listErrorLines(trace);
  const [first] = lines;
  if (!command || first === undefined || status === undefined) return { steps: [] };

  const line = quoteMessage([...new Set(lines)].join(' '), maxErrorLength);
  const program = findFailedProgram(trace, line);
  const text = program ? sentence('requests.fails', { program, line }) : sentence('requests.prints', { line });

  // Times and process IDs differ in the next run.
  const evidence = first.split(/\d+/).reduce((longest, part) => (part.length > longest.length ? part : longest));
  const steps = [printingError(step(text, command, evidence.slice(0, 40), host))];
  if (!program) return { steps };

  const checks = lines.flatMap((each) => /\[ERROR (\S+)\]/.exec(each)?.[1] ?? []).join(', ');
  if (program === 'kubeadm' && checks) {
    const where = [{ text: sentence('requests.host', { host: trace.effects?.error?.program?.host ?? host }) }];
    return { steps, cause: { text: sentence('requests.preflight', { checks }), where } };
  }

  const cause: Cause = {
    kind: 'echo',
    text: sentence('requests.rejected', { program, line: line.replace(/^error: /i, '') }),
    where: [locateInput(trace)],
  };
  const help = program === 'kubectl' && /^See '(kubectl [\w -]+)' for (usage|help)/m.exec(output)?.[1];
  if (help) return { steps: [step(sentence('requests.help'), help, 'Usage:', host)], cause };

  return usageErrors.test(first) ? { steps, cause } : { steps };
}
