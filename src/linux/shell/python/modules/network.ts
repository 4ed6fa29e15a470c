// Python's socket and urllib modules: name resolution, GET requests and URL quoting.
import type { CommandCall } from '../../machine.ts';
import { lookUpAddress } from '../../resolver.ts';
import { unknownHostMessage } from '../../tools/network/connectFailures.ts';
import { fetchHttpUrl, httpReasonPhrase, parseUrl } from '../../tools/web/request.ts';
import type { PythonProcess } from '../process.ts';
import {
  createModule,
  createObject,
  getExceptionClass,
  PyBytes,
  PyFunction,
  type PyModule,
  raise,
  textOf,
} from '../values.ts';

const urlError = 'urllib.error.URLError';
const httpError = 'urllib.error.HTTPError';

const formatLookupError = (call: CommandCall, name: string, isTemporary = false): string =>
  `[Errno ${isTemporary ? -3 : -2}] ${unknownHostMessage(call, name, isTemporary)}`;

export const createSocketModule = ({ call }: PythonProcess): PyModule =>
  createModule('socket', {
    gaierror: getExceptionClass('socket.gaierror'),
    gethostname: () => call.shell.machine.hostname,
    gethostbyname: new PyFunction('gethostbyname', function* ([name]) {
      const { address, isTemporary } = yield* lookUpAddress(call, textOf(name));
      return address ?? raise('socket.gaierror', formatLookupError(call, textOf(name), isTemporary));
    }),
  });

const createUrlopen = ({ call, installation }: PythonProcess): PyFunction =>
  new PyFunction('urlopen', function* ([address]) {
    const url = parseUrl(textOf(address));
    const found = yield* fetchHttpUrl(call, url, {
      method: 'GET',
      headers: { 'User-Agent': `Python-urllib/${installation.version.replace(/\.\d+$/, '')}` },
      timeoutMs: undefined,
      trusts: false,
    });
    if (found.sort === 'unresolved')
      return raise(urlError, `<urlopen error ${formatLookupError(call, url.host, found.isTemporary)}>`);
    if (found.sort !== 'answer') return raise(urlError, '<urlopen error [Errno 111] Connection refused>');

    const { status, body } = found.answer;
    const code = BigInt(status);
    if (status >= 400) return raise(httpError, `HTTP Error ${status}: ${httpReasonPhrase(status)}`, { code });

    return createObject('HTTPResponse', { status: code, read: () => new PyBytes(body), getcode: () => code });
  });

const quote = (text: string, safe: string): string =>
  text.replace(/[^\w.~-]/gu, (char) =>
    safe.includes(char) ? char : Buffer.from(char).toString('hex').toUpperCase().replace(/../g, '%$&'),
  );

export const createUrllibModule = (process: PythonProcess): PyModule =>
  createModule('urllib', {
    request: createModule('urllib.request', { urlopen: createUrlopen(process) }),
    error: createModule('urllib.error', {
      URLError: getExceptionClass(urlError),
      HTTPError: getExceptionClass(httpError),
    }),
    parse: createModule('urllib.parse', {
      quote: ([text, safe], named) => quote(textOf(text), textOf(safe ?? named.get('safe') ?? '/')),
      unquote: ([text]) =>
        textOf(text).replace(/(%[\da-f]{2})+/gi, (run) => Buffer.from(run.replaceAll('%', ''), 'hex').toString()),
    }),
  });
