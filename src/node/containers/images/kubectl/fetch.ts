// Downloads for kubectl and helm, over the same network as curl on that host or in that container.
import { type Download, dialErrorMessages } from '#lib/wire/index.ts';
import { type CommandCall, fetchHttpUrl, getRedirectTarget, parseUrl } from '#linux/shell/index.ts';

const maxRedirects = 10;

/** Returns undefined if the hostname does not resolve. The callers cannot wait, so a timeout is reported at once. */
export function fetchOverNetwork(call: CommandCall, address: string): Download | undefined {
  let url = parseUrl(address);
  for (let redirects = 0; redirects < maxRedirects; redirects++) {
    const headers = { 'User-Agent': 'Go-http-client/1.1' };
    const request = fetchHttpUrl(call, url, { method: 'GET', headers, timeoutMs: 30_000, trusts: false });
    let step = request.next();
    while (!step.done) step = request.next();
    const result = step.value;
    if (result.sort === 'unresolved') return undefined;
    if (result.sort === 'failed')
      return failure(`dial tcp ${result.address}:${url.port}: ${dialErrorMessages[result.why]}`);
    if (result.sort === 'mute') return failure('EOF');
    if (result.sort === 'untrusted')
      return failure('tls: failed to verify certificate: x509: certificate signed by unknown authority');
    const { status, body, notice } = result.answer;
    const next = getRedirectTarget(url, result.answer);
    if (!next) return { code: status, text: body, notice };
    url = next;
  }
  return failure(`stopped after ${maxRedirects} redirects`);
}

const failure = (error: string): Download => ({ code: 0, text: '', error });
