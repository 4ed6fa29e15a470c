// The output of `cka-lab incident list`.
import type { IncidentCatalog } from '#practice/labs/index.ts';
import { wrapSpans } from '../../ui/text/wrap.ts';
import { toJson } from './json.ts';
import type { OutputStyle } from './outputStyle.ts';

type Faults = IncidentCatalog['faults'];

export const faultsJson = (faults: Faults): string =>
  toJson(faults.map(({ id, layer, symptom, title }) => ({ id, layer, symptom, title })));

/** `faults` must be sorted by layer. */
export function formatFaultList(faults: Faults, { theme, width }: OutputStyle): string {
  const lines = faults.flatMap(({ layer, title }, i) => [
    ...(layer === faults[i - 1]?.layer ? [] : [...(i > 0 ? [''] : []), theme.title(layer)]),
    ...wrapSpans([{ text: title }], width - 4).map((line, row) => `${row === 0 ? '  ' : '    '}${line}`),
  ]);
  return `${lines.join('\n')}\n`;
}
