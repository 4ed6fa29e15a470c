// Reads lists from the API server in Table format, with the columns that kubectl shows and the full objects.
import type { ApiRequest, Credential, Transport } from '#kubernetes/client/index.ts';
import type { Json } from '#lib/json.ts';

/** Sends a GET request to the API server. Throws an Error with the server's message if the request fails. */
export type ApiGetter = (path: string, more?: Pick<ApiRequest, 'query' | 'headers'>) => Json;

export function createApiGetter(transport: Transport, credential: Credential): ApiGetter {
  return (path, more = {}) => {
    const { code, body } = transport.request({ method: 'GET', path, credential, ...more });
    if (code >= 400) throw new Error(body?.message ?? `the server returned status ${code}`);
    return body;
  };
}

export interface DashboardTableRow {
  object: Json;
  /** Cell values by lowercase column name, such as `status`. */
  cells: Readonly<Record<string, string>>;
}

/** Lists the objects at a collection path as table rows. */
export function readTable(apiGet: ApiGetter, path: string): DashboardTableRow[] {
  const { columnDefinitions, rows } = apiGet(path, {
    query: { includeObject: 'Object' },
    headers: { accept: 'table' },
  });
  const names: string[] = columnDefinitions.map(({ name }: Json) => name.toLowerCase());
  return (rows ?? []).map(({ object, cells }: Json) => ({
    object,
    cells: Object.fromEntries(names.map((name, index) => [name, String(cells[index])])),
  }));
}
