// Validates RFC 3339 timestamps as strictly as Go's time.Parse, with its error messages.

const layout = '2006-01-02T15:04:05Z07:00';

interface Element {
  /** The element as it appears in the layout string. */
  text: string;
  form: RegExp;
  /** The allowed range, and the element's name for the out-of-range error. */
  range?: { low: number; high: number; name: string };
}

const elements: readonly Element[] = [
  { text: '2006', form: /^\d{4}/ },
  { text: '-', form: /^-/ },
  { text: '01', form: /^\d{2}/, range: { low: 1, high: 12, name: 'month' } },
  { text: '-', form: /^-/ },
  { text: '02', form: /^\d{2}/, range: { low: 1, high: 31, name: 'day' } },
  { text: 'T', form: /^T/ },
  { text: '15', form: /^\d{2}/, range: { low: 0, high: 23, name: 'hour' } },
  { text: ':', form: /^:/ },
  { text: '04', form: /^\d{2}/, range: { low: 0, high: 59, name: 'minute' } },
  { text: ':', form: /^:/ },
  { text: '05', form: /^\d{2}(?:[.,]\d+)?/, range: { low: 0, high: 59, name: 'second' } },
  { text: 'Z07:00', form: /^(?:Z|[+-]\d{2}:\d{2})/ },
];

/** Matches the usual timestamps, which are in UTC, in one step. */
const commonForm = /^[1-9]\d{3}-(0[1-9]|1[0-2])-(0[1-9]|1\d|2\d|3[01])T([01]\d|2[0-3]):[0-5]\d:[0-5]\d(\.\d{1,9})?Z$/;

const isDay = (text: string): boolean => {
  const year = Number(text.slice(0, 4));
  const month = Number(text.slice(5, 7));
  const day = Number(text.slice(8, 10));
  return new Date(Date.UTC(year, month - 1, day)).getUTCDate() === day;
};

/** Returns Go's parse error for an invalid timestamp, or undefined for a valid one. */
export function validateRfc3339(text: string): string | undefined {
  if (commonForm.test(text) && (Number(text.slice(8, 10)) <= 28 || isDay(text))) return undefined;
  const errorPrefix = `parsing time ${JSON.stringify(text)}`;
  let rest = text;
  for (const { text: expected, form, range } of elements) {
    const found = form.exec(rest)?.[0];
    if (found === undefined)
      return `${errorPrefix} as "${layout}": cannot parse ${JSON.stringify(rest)} as "${expected}"`;
    const value = Math.trunc(Number.parseFloat(found.replace(',', '.')));
    if (range && (value < range.low || value > range.high)) return `${errorPrefix}: ${range.name} out of range`;
    rest = rest.slice(found.length);
  }
  if (rest !== '') return `${errorPrefix}: extra text: ${JSON.stringify(rest)}`;
  return isDay(text) ? undefined : `${errorPrefix}: day out of range`;
}
