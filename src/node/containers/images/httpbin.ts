// The httpbin image, which echoes details of the request.
import { sortKeys } from '#lib/json.ts';
import { httpReasonPhrase } from '#linux/shell/index.ts';
import { missingFromDebianSlim } from './image.ts';
import { defineServerImage, type ServerImageRequest } from './server.ts';

/** Formats a value like Python's json.dumps. The caller must sort the keys. */
const pretty = (value: unknown): string => `${JSON.stringify(value, undefined, 2)}\n`;

const notFoundPage = `<!DOCTYPE HTML PUBLIC "-//W3C//DTD HTML 3.2 Final//EN">\n<title>404 ${httpReasonPhrase(404)}</title>\n<h1>${httpReasonPhrase(404)}</h1>\n<p>The requested URL was not found on the server.</p>\n`;

function handleRequest({
  path,
  request: { method, headers, client, body, path: whole },
}: ServerImageRequest): string | { status: number; body: string; headers?: Record<string, string>; took?: number } {
  const query = Object.fromEntries(new URLSearchParams(whole.split('?')[1] ?? ''));
  const echo = {
    args: query,
    headers: sortKeys(headers),
    origin: client,
    url: `http://${headers.Host ?? 'localhost'}${whole}`,
  };
  const [, first, rest = ''] = path.split('/');
  const echoRequest = (more: object): string => {
    const content = { args: query, data: body ?? '', files: {}, form: {} };
    return pretty({ ...content, headers: echo.headers, json: null, ...more, origin: client, url: echo.url });
  };
  switch (first) {
    case '':
      return '<!DOCTYPE html>\n<html lang="en">\n\n<head>\n    <meta charset="UTF-8">\n    <title>httpbin.org</title>\n</head>\n\n</html>';
    case 'get':
      return method === 'GET' ? pretty(echo) : { status: 405, body: '' };
    case 'post':
    case 'put':
    case 'delete':
    case 'patch':
      return method.toLowerCase() === first ? echoRequest({}) : { status: 405, body: '' };
    case 'anything':
      return echoRequest({ method });
    case 'headers':
      return pretty({ headers: echo.headers });
    case 'ip':
      return pretty({ origin: client });
    case 'user-agent':
      return pretty({ 'user-agent': headers['User-Agent'] ?? null });
    case 'status':
      return { status: Number(rest) || 400, body: rest === '418' ? '\n    -=[ teapot ]=-\n' : '' };
    case 'delay':
      return { status: 200, body: pretty(echo), took: Math.min(10, Number(rest) || 0) * 1000 };
    default:
      return { status: 404, body: notFoundPage };
  }
}

export const httpbin = defineServerImage({
  repositories: {
    'kennethreitz/httpbin': { tags: /^latest$/, megabytes: 208 },
    'mccutchen/go-httpbin': { tags: /^(latest|v?2\.\d+(\.\d+)?)$/, megabytes: 5 },
    'istio/httpbin': { tags: /^(latest|1\.\d)$/, megabytes: 130 },
  },
  system: 'debian',
  bash: true,
  missingTools: missingFromDebianSlim,
  program: 'gunicorn',
  entrypoint: [],
  command: ['gunicorn', '-b', '0.0.0.0:80', 'httpbin:app', '-k', 'gevent'],
  ports: [80],
  idle: [1, 38],
  answer: handleRequest,
});
