// nginx's built-in pages for HTTP status codes.

// biome-ignore format: a table with one group on each line
const titles: Readonly<Record<number, string>> = {
  301: '301 Moved Permanently', 302: '302 Found', 303: '303 See Other', 307: '307 Temporary Redirect',
  308: '308 Permanent Redirect',
  400: '400 Bad Request', 401: '401 Authorization Required', 403: '403 Forbidden', 404: '404 Not Found',
  405: '405 Not Allowed', 408: '408 Request Time-out', 410: '410 Gone',
  413: '413 Request Entity Too Large', 414: '414 Request-URI Too Large', 429: '429 Too Many Requests',
  500: '500 Internal Server Error', 501: '501 Not Implemented',
  502: '502 Bad Gateway', 503: '503 Service Temporarily Unavailable', 504: '504 Gateway Time-out',
};

/**
 * `server` is the name in the footer, and `reason` appears below the heading. Returns undefined for statuses without a
 * page.
 */
export function renderStatusPage(status: number, server: string, reason = ''): string | undefined {
  const title = titles[status];
  if (!title) return undefined;
  const below = reason ? `<center>${reason}</center>\r\n` : '';
  return `<html>\r\n<head><title>${reason ? `400 ${reason}` : title}</title></head>\r\n<body>\r\n<center><h1>${title}</h1></center>\r\n${below}<hr><center>${server}</center>\r\n</body>\r\n</html>\r\n`;
}
