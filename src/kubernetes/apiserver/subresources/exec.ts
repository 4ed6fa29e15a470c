// POST pods/NAME/exec: runs a command in a container through the kubelet. Instead of a stream, the response holds the
// output with its timing.
import { badRequest } from '../../apimachinery/status.ts';
import type { ResourceContext } from '../context.ts';
import { getObject } from '../handlers/read.ts';
import { queryFlag } from '../route.ts';
import { kubeletOfPod, preflightOkResponse, resolveContainerName } from './podContainer.ts';
import type { SubresourceHandlers } from './types.ts';

function commandOf({ request }: ResourceContext): string[] {
  const command = [request.query?.command ?? []].flat();
  if (command.length === 0) throw badRequest('you must specify at least one command for the container');
  return [...command];
}

export const exec: SubresourceHandlers = {
  POST(context) {
    const pod = getObject(context);
    const container = resolveContainerName(context, pod);
    const command = commandOf(context);
    const kubelet = kubeletOfPod(context, pod);
    const { isProbe, stdin, byLines, session, since } = context.request.body ?? {};
    if (isProbe) return preflightOkResponse;

    // Without the stdin parameter, the command reads EOF immediately.
    const input = queryFlag(context.request, 'stdin') ? stdin : '';
    return {
      code: 200,
      body: kubelet.exec(pod, container, {
        command,
        input,
        byLines,
        session,
        since,
        terminal: queryFlag(context.request, 'tty'),
      }),
    };
  },
};
